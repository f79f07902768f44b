/**
 * The view model of the lab (the sync simulator): a snapshot as plain data, shared by all views.
 * Unchanged parts keep their identity, so that React can skip them.
 */
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { shareUnchanged } from "./share-unchanged.ts";
import type { TextLine } from "./lab-document.ts";
import type { LabReplica } from "./lab-replica.ts";
import type { LabWorld } from "./lab-world.ts";
import type { Network } from "./line.ts";

export interface ShownUnit {
  readonly text: string;
  readonly isBold: boolean;
  /** Whether every device shows it. */
  readonly isCommon: boolean;
}

export interface ShownLine {
  readonly key: string;
  readonly by: string | undefined;
  readonly depth: number;
  readonly units: readonly ShownUnit[];
}

/** The state common to devices and relays. */
export interface PartyState {
  readonly party: number;
  readonly name: string;
  readonly isOn: boolean;
  readonly isFrozen: boolean;
  readonly hasBackup: boolean;
}

export interface DeviceState extends PartyState {
  readonly aheadMs: number;
}

/** The content that one device holds. */
export interface ReplicaState {
  readonly lines: readonly ShownLine[];
  /** A prefix of its state's hash. */
  readonly hash: string;
  /** The number of entries that another device has applied and this one has not. */
  readonly lacks: number;
  /** The number of its own entries that exist only on this device. */
  readonly waiting: number;
  /** Whether it considers each device online, by index. Undefined if presence is not simulated. */
  readonly believesIn: readonly boolean[] | undefined;
  /** Its position in each log, in the order of `LabState.logs`. */
  readonly has: readonly number[];
}

export interface LineState {
  readonly name: string;
  readonly parties: readonly [number, number];
  readonly isCut: boolean;
  /** Overrides the default network settings, if set. */
  readonly network: Network | undefined;
}

export interface LabState {
  readonly atMs: number;
  readonly devices: readonly DeviceState[];
  /** In the order of `devices`. */
  readonly replicas: readonly ReplicaState[];
  readonly relays: readonly PartyState[];
  readonly lines: readonly LineState[];
  readonly logs: readonly { readonly name: string; readonly most: number }[];
  /** Whether all devices have converged. */
  readonly isEqual: boolean;
  /** The number of distinct states. */
  readonly states: number;
  /** The time to converge after the last edit or reconnection. */
  readonly tookMs: number | undefined;
  readonly frames: number;
  readonly bytes: number;
  readonly edits: number;
  /** The ideal cost: each entry sent once to each party, without overhead. */
  readonly least: { readonly frames: number; readonly bytes: number };
  readonly network: Network;
  /** Edits per minute, across all devices. */
  readonly writes: number;
  readonly hasBug: boolean;
}

interface Read {
  readonly version: number;
  readonly lines: readonly TextLine[];
  readonly hash: string;
}

const hashLength = 6;

/** Takes successive snapshots of one simulation. */
export class LabView {
  readonly #world: LabWorld;
  readonly #read = new Map<LabReplica, Read>();
  #tookMs: number | undefined;
  #shown: LabState | undefined;

  constructor(world: LabWorld) {
    this.#world = world;
  }

  /** Whether all devices have converged. It compares version vectors first, and caches hashes. */
  get isEqual(): boolean {
    const [first, ...others] = this.#world.replicas.map(({ applied }) => applied);
    if (first !== undefined && !others.every((each) => sameVector(first, each))) return false;
    const hashes = this.#world.replicas.map((replica) => this.#readReplica(replica).hash);
    return new Set(hashes).size === 1;
  }

  /** Records when the devices converge or diverge. Called after every time slice. */
  watch(): void {
    const { nowMs, stirredAtMs, ground } = this.#world;
    const { isEqual } = this;
    if (isEqual !== (this.#tookMs !== undefined)) {
      ground.trace.add({ atMs: nowMs, what: isEqual ? "equal" : "different" });
    }
    if (!isEqual) this.#tookMs = undefined;
    else this.#tookMs ??= nowMs - stirredAtMs;
  }

  state(): LabState {
    this.#shown = shareUnchanged(this.#shown, this.#compute());
    return this.#shown;
  }

  #compute(): LabState {
    const world = this.#world;
    const { replicas, ground } = world;
    const reads = replicas.map((replica) => this.#readReplica(replica));
    const holders = holdersOf(reads);
    const names = logNames(replicas);
    const logs = [...names].map(([log, name]) => ({
      name,
      most: Math.max(...replicas.map((replica) => appliedTo(replica, log))),
    }));
    const states = new Set(reads.map(({ hash }) => hash)).size;
    return {
      atMs: world.nowMs,
      devices: replicas.map(({ name, isOn, actor, aheadMs }, party) => ({
        party,
        name,
        isOn,
        isFrozen: actor.frozen,
        hasBackup: world.hasBackup(party),
        aheadMs,
      })),
      replicas: replicas.map((replica, index) => {
        const { lines = [], hash = "" } = reads[index] ?? {};
        const has = [...names.keys()].map((log) => appliedTo(replica, log));
        return {
          lines: lines.map(({ key, by, depth = 0, units }) => ({
            key,
            by: by === undefined ? undefined : names.get(by),
            depth,
            units: units.map(({ key: unit, text, isBold = false }) => ({
              text,
              isBold,
              isCommon: holders.get(unit) === replicas.length,
            })),
          })),
          hash: hash.slice(0, hashLength),
          lacks: logs.reduce((sum, { most }, log) => sum + most - (has[log] ?? 0), 0),
          waiting: replica.waiting,
          believesIn:
            replica.presence &&
            replicas.map(({ tab }) => replica.presence?.believesIn(tab.replicaId) === true),
          has,
        };
      }),
      lines: world.lines.map(({ name, parties, isCut, network }) => ({
        name,
        parties: [...parties],
        isCut,
        network: network && { ...network },
      })),
      logs,
      isEqual: states === 1,
      states,
      tookMs: this.#tookMs,
      frames: ground.sent.frames,
      bytes: ground.sent.bytes,
      edits: world.edits,
      least: idealCost(world),
      relays: world.relays.all.map(({ party, isOn, actor }, at) => ({
        party,
        name: world.relays.all.length === 1 ? "Relay" : `Relay ${at + 1}`,
        isOn,
        hasBackup: world.hasBackup(party),
        isFrozen: actor.frozen,
      })),
      network: { ...ground.network },
      writes: world.writes,
      hasBug: world.bugs.length > 0,
    };
  }

  #readReplica(replica: LabReplica): Read {
    const known = this.#read.get(replica);
    if (known?.version === replica.version) return known;
    const { document, version } = replica;
    const read = { version, lines: document.lines, hash: document.digest };
    this.#read.set(replica, read);
    return read;
  }
}

/** Counts the devices that show each unit. */
function holdersOf(reads: readonly Read[]): Map<string, number> {
  const holders = new Map<string, number>();
  for (const { lines } of reads) {
    for (const { units } of lines) {
      for (const { key } of units) holders.set(key, (holders.get(key) ?? 0) + 1);
    }
  }
  return holders;
}

/** The display name of each known log's author. */
function logNames(replicas: readonly LabReplica[]): Map<string, string> {
  const names = new Map<string, string>();
  for (const { tab, name } of replicas) {
    if (!names.has(tab.replicaId)) names.set(tab.replicaId, name);
  }
  for (const { tab } of replicas) {
    for (const { replica, branch } of tab.replica?.exchange.holdings.logs.values() ?? []) {
      const signer = branch === undefined ? undefined : names.get(branch.signer);
      if (signer !== undefined && !names.has(replica)) names.set(replica, `${signer}, branch`);
    }
  }
  return names;
}

/** An entry must reach every device except its author, plus a relay if there is one. */
function idealCost({ replicas, relays, written }: LabWorld): LabState["least"] {
  const lines = replicas.length - 1 + Math.min(1, relays.all.length);
  return { frames: lines * written.entries, bytes: lines * written.bytes };
}

const sameVector = (one: VersionVector, two: VersionVector): boolean =>
  one.size === two.size && [...one].every(([log, seq]) => seqOf(two, log) === seq);

const appliedTo = (replica: LabReplica, log: string): number =>
  seqOf(replica.applied, log as ReplicaId);
