/**
 * The core of the lab (the sync simulator): one space's devices, relays and connections, running
 * production code. Time, randomness and delays derive from a seed, so every run is reproducible.
 */
import type { SigningKey } from "@skein/shared/crypto/suite.ts";
import { RelayLink } from "@skein/shared/device/link.ts";
import { newFrameAllowance, PeerLink } from "@skein/shared/device/peer-link.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Schedule } from "@skein/shared/simulated/schedule.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Retry } from "@skein/shared/sync/retry.ts";
import { LabCatalog } from "./lab-catalog.ts";
import { LabChannel } from "./lab-channel.ts";
import type { DocumentPorts, LabDocument } from "./lab-document.ts";
import { LabNote } from "./lab-note.ts";
import { LabOperations } from "./lab-operations.ts";
import { type LabRelay, LabRelays, relayName } from "./lab-relays.ts";
import { copyOf, LabReplica, newDisk, type Profile } from "./lab-replica.ts";
import { LabStates } from "./lab-states.ts";
import { newOperations } from "./operations.ts";
import { recordedTypists } from "./recording.ts";
import { type NetworkContext, isRelay, Line, relayParty } from "./line.ts";
import {
  type Action,
  type DocumentKind,
  isOperationKind,
  isStateKind,
  type Scenario,
  type Step,
} from "./scenario.ts";
import { newState } from "./states.ts";
import { Trace } from "./trace.ts";

const epochMs = 1_700_000_000_000;
const hourMs = 3_600_000;
const clusterSize = 3;
/** The delay before disconnected peers reconnect. */
const reconnectMs = 500;
/** The delay before a connection to a stopped relay fails. */
const refusedAfterMs = 50;
const names =
  "Ana Ben Cleo Dora Emil Fay Gil Hana Ivo June Kim Leo Mia Noa Oda Pia Quim Ria Sam Tess Udo Vera Wim Xenia Yara Zoe Abel Bea Carl Dina Enno Flo".split(
    " ",
  );

export interface LabPlatform {
  /** Resolves once the microtask queue has drained. */
  readonly settled: () => Promise<void>;
  readonly loadAutomerge: () => Promise<void>;
}

function newDocument(kind: DocumentKind, ports: DocumentPorts): LabDocument {
  switch (kind) {
    case "note":
      return new LabNote(ports, "words");
    case "rich":
      return new LabNote(ports, "bold words");
    case "recorded":
      return new LabNote(ports, "recorded");
    case "plan":
      return new LabNote(ports, "plan");
    case "channel":
      return new LabChannel(ports);
    case "catalog":
      return new LabCatalog(ports);
    default:
      return isOperationKind(kind)
        ? new LabOperations(ports, newOperations[kind])
        : new LabStates(ports, newState[kind]());
  }
}

export class LabWorld {
  readonly scenario: Scenario;
  readonly schedule: Schedule;
  readonly replicas: LabReplica[] = [];
  readonly lines: Line[] = [];
  /** Unexpected errors. The view asks the user to report them. */
  readonly bugs: unknown[] = [];
  readonly ground: NetworkContext;
  /** The scenario's steps plus the user's actions, as a replay link stores them. */
  readonly steps: Step[];
  edits = 0;
  /** The time of the last edit or reconnection, from which convergence is measured. */
  stirredAtMs = 0;
  writes: number;
  readonly #env: Env;
  readonly #random: Prng;
  /** The random source for edits and their timing, independent of the network's. */
  readonly #editRandom: Prng;
  readonly #suite: ReturnType<typeof toySuite>;
  readonly #retries = new Map<Line, Retry>();
  /** Has no relays in peer-to-peer topologies. */
  readonly relays: LabRelays;
  /** The payload written so far, without overhead. */
  readonly written = { entries: 0, bytes: 0 };
  readonly #writtenTo = new Map<ReplicaId, number>();
  readonly #backups = new Map<number, Profile>();
  #space!: NewSpace;
  #writeKey!: SigningKey;
  /** Incremented when the edit rate changes, which cancels the previous edit loop. */
  #editLoop = 0;

  static async begin(scenario: Scenario, platform: LabPlatform): Promise<LabWorld> {
    if (scenario.document === "catalog") await platform.loadAutomerge();
    const world = new LabWorld(scenario, platform);
    await world.#begin();
    return world;
  }

  private constructor(scenario: Scenario, { settled }: LabPlatform) {
    this.scenario = scenario;
    this.writes = scenario.writes;
    this.steps = [...scenario.steps];
    this.schedule = new Schedule(settled, this.#onBug);
    this.#random = new Prng(scenario.seed);
    this.#editRandom = new Prng(scenario.seed + 1);
    this.#suite = toySuite(this.#random);
    this.#env = {
      clock: { now: () => epochMs + Math.floor(this.schedule.nowMs) },
      random: this.#random,
    };
    this.ground = {
      schedule: this.schedule,
      random: this.#random,
      trace: new Trace(),
      network: scenario.network,
      changing: new Set(isStateKind(scenario.document) ? ["register"] : ["entry", "entries"]),
      sent: { frames: 0, bytes: 0 },
      arrived: 0,
    };
    const { topology } = scenario;
    const count = topology === "relay" ? 1 : topology === "relays" ? clusterSize : 0;
    const parties = Array.from({ length: count }, (_, index) => relayParty - index);
    for (const [at, party] of parties.entries()) {
      for (const other of parties.slice(0, at))
        this.lines.push(new Line(this.ground, [other, party]));
    }
    const ports = {
      ground: this.ground,
      env: this.#env,
      suite: this.#suite,
      lineBetween: (one: number, two: number) =>
        this.lines.find(({ parties: ends }) => ends.includes(one) && ends.includes(two)),
      onBug: this.#onBug,
    };
    this.relays = new LabRelays(ports, parties);
  }

  get nowMs(): number {
    return this.schedule.nowMs;
  }

  /** Performs a user's action now, and records it for the replay link. */
  do(action: Action): void {
    const step = { ...action, atMs: Math.ceil(this.nowMs) };
    this.steps.push(step);
    this.#plan(step);
  }

  close(): void {
    for (const { document, tab } of this.replicas) {
      document.close();
      tab.close();
    }
  }

  async #begin(): Promise<void> {
    const { replicas, topology, steps } = this.scenario;
    this.#space = await newSpace(this.#suite, this.#random);
    const { secret } = await this.#suite.signingPairFromSeed(this.#space.seeds.write);
    this.#writeKey = secret;
    for (let index = 0; index < replicas; index++) {
      const pair = await this.#suite.newSigningPair();
      const profile = { pair, disk: newDisk(), aheadMs: 0 };
      await this.#add(index, names[index] ?? `Device ${index + 1}`, profile);
      const relay = this.relays.all[Math.floor((index * this.relays.all.length) / replicas)];
      if (relay !== undefined) this.lines.push(new Line(this.ground, [index, relay.party]));
      const others = topology === "mesh" ? index : topology === "ring" ? Math.min(index, 1) : 0;
      for (let back = 1; back <= others; back++) {
        this.lines.push(new Line(this.ground, [index - back, index]));
      }
    }
    if (topology === "ring" && replicas > 2) {
      this.lines.push(new Line(this.ground, [0, replicas - 1]));
    }
    for (const line of this.lines) this.#connect(line);
    // Create the initial content before other devices write.
    this.#write(0, undefined);
    // A plan is complete after one edit, and another would change one of its words.
    if (this.scenario.document !== "plan") this.#write(0, undefined);
    for (const step of steps) this.#plan(step);
    this.#keepWriting();
  }

  async #add(index: number, name: string, profile: Profile): Promise<LabReplica> {
    const kind = this.scenario.document;
    const ports = {
      schedule: this.schedule,
      env: this.#env,
      suite: this.#suite,
      space: this.#space,
      dice: this.#editRandom,
      newDocument: (own: DocumentPorts) => newDocument(kind, own),
      keyOf: this.scenario.isTalkative
        ? (id: ReplicaId) =>
            this.replicas.find(({ tab }) => tab.replicaId === id)?.profile.pair.publicKey
        : undefined,
      onWritten: (log: ReplicaId, seq: number, bytes: number) => {
        if (seq <= (this.#writtenTo.get(log) ?? 0)) return;
        this.#writtenTo.set(log, seq);
        this.written.entries++;
        this.written.bytes += bytes;
      },
      onChanged: (bytes: number) => {
        this.written.entries++;
        this.written.bytes += bytes;
      },
      onBug: this.#onBug,
    };
    const replica = new LabReplica(ports, index, name, profile);
    this.replicas[index] = replica;
    await replica.begin();
    return replica;
  }

  /** Schedules a step at a half millisecond, where no other event falls, to fix the order. */
  #plan(step: Step): void {
    this.schedule.after(step.atMs + 0.5 - this.nowMs, () => this.#do(step));
  }

  #do(action: Action): void {
    this.ground.trace.add({ atMs: this.nowMs, what: "done", action });
    switch (action.kind) {
      case "cut":
        for (const line of this.#between(action.of, action.from)) line.cut();
        return;
      case "heal":
        for (const line of this.#between(action.of, action.from)) {
          if (!line.isCut) continue;
          line.heal();
          this.#reconnect(line);
        }
        return this.#markDisturbed();
      case "freeze":
        for (const party of action.of) this.#party(party)?.actor.freeze();
        return;
      case "wake":
        for (const party of action.of) this.#party(party)?.actor.thaw();
        for (const line of this.lines) this.#connect(line);
        return this.#markDisturbed();
      case "stop":
        for (const party of action.of) this.#stop(party);
        return;
      case "start":
        for (const party of action.of) this.#start(party).catch(this.#onBug);
        return;
      case "backup":
        for (const party of action.of) this.#backUp(party).catch(this.#onBug);
        return;
      case "restore":
        for (const party of action.of) this.#restore(party).catch(this.#onBug);
        return;
      case "clock":
        for (const party of action.of) {
          const replica = this.replicas[party];
          if (replica !== undefined) replica.aheadMs = action.aheadHours * hourMs;
          replica?.look();
        }
        return;
      case "copy":
        this.#copy(action.of).catch(this.#onBug);
        return;
      case "write":
        return this.#write(action.of, action.text);
      case "network": {
        const { of, from, network } = action;
        if (of === undefined) this.ground.network = network;
        else {
          const lines = from === undefined ? this.#around(of) : this.#between(of, from);
          for (const line of lines) line.network = network;
        }
        return;
      }
      case "pace":
        this.writes = action.writes;
        this.#keepWriting();
    }
  }

  #markDisturbed(): void {
    this.stirredAtMs = this.nowMs;
  }

  hasBackup(party: number): boolean {
    return isRelay(party) ? this.relays.hasBackup : this.#backups.has(party);
  }

  #party(party: number): LabRelay | LabReplica | undefined {
    return isRelay(party) ? this.relays.at(party) : this.replicas[party];
  }

  #around(of: readonly number[]): Line[] {
    return this.lines.filter(({ parties }) => parties.some((party) => of.includes(party)));
  }

  #stop(party: number): void {
    this.#party(party)?.stop();
    for (const line of this.#around([party])) line.drop();
  }

  async #start(party: number): Promise<void> {
    const replica = this.replicas[party];
    if (isRelay(party)) this.relays.at(party)?.start();
    else if (replica?.isOn !== false) return;
    else {
      replica.document.close();
      await this.#add(party, replica.name, { ...replica.profile, aheadMs: replica.aheadMs });
    }
    this.#onRestarted(party);
  }

  async #backUp(party: number): Promise<void> {
    if (isRelay(party)) return this.relays.backUp();
    const profile = await this.replicas[party]?.copyProfile();
    if (profile !== undefined) this.#backups.set(party, profile);
  }

  /** Replaces the party's disk with its backup. */
  async #restore(party: number): Promise<void> {
    const replica = this.replicas[party];
    if (isRelay(party)) await this.relays.restore();
    else {
      const backup = this.#backups.get(party);
      if (backup === undefined || replica === undefined) return;
      this.#stop(party);
      replica.document.close();
      // Copy the backup, because it may be restored again.
      const profile = { ...backup, disk: await copyOf(backup.disk) };
      await this.#add(party, replica.name, profile);
    }
    this.#onRestarted(party);
  }

  #onRestarted(party: number): void {
    for (const line of this.#around([party])) {
      if (!isRelay(party)) this.#retries.delete(line);
      this.#reconnect(line);
    }
    this.#markDisturbed();
  }

  #between(of: readonly number[], from?: readonly number[]): Line[] {
    return this.lines.filter(({ parties: [one, two] }) => {
      const leads = (a: number, b: number) =>
        of.includes(a) && (from === undefined ? !of.includes(b) : from.includes(b));
      return leads(one, two) || leads(two, one);
    });
  }

  async #copy(of: number): Promise<void> {
    const original = this.replicas[of];
    if (original === undefined) return;
    const profile = await original.copyProfile();
    const copy = await this.#add(this.replicas.length, `${original.name}’s copy`, profile);
    for (const { parties } of this.lines.filter((line) => line.parties.includes(of))) {
      const [one, two] = parties;
      const line = new Line(this.ground, one === of ? [copy.index, two] : [one, copy.index]);
      this.lines.push(line);
      this.#connect(line);
    }
    this.#markDisturbed();
  }

  #write(of: number, text: string | undefined): void {
    const replica = this.replicas[of];
    if (replica === undefined || replica.actor.frozen || !replica.isOn) return;
    replica.write(text);
    this.edits++;
    this.ground.trace.add({ atMs: this.nowMs, what: "edit", of });
    this.#markDisturbed();
  }

  #keepWriting(): void {
    const pace = ++this.#editLoop;
    const next = (): void => {
      if (pace !== this.#editLoop || this.writes === 0) return;
      const inMs = Math.ceil((60_000 / this.writes) * (0.5 + this.#editRandom.fraction()));
      this.schedule.after(inMs, () => {
        if (pace !== this.#editLoop) return;
        const writing =
          this.scenario.document === "recorded" ? recordedTypists.length : this.replicas.length;
        this.#write(this.#editRandom.between(0, writing - 1), undefined);
        next();
      });
    };
    next();
  }

  /** Reconnects immediately, without backoff. */
  #reconnect(line: Line): void {
    if (line.parties.every(isRelay)) {
      for (const party of line.parties) this.relays.at(party)?.missed();
      return;
    }
    this.#retries.get(line)?.reset();
    this.#connect(line);
  }

  #connect(line: Line): void {
    const [one, two] = line.parties.map((party) => this.replicas[party]);
    const isReady = [one, two].every(
      (replica) => replica === undefined || (replica.isOn && !replica.actor.frozen),
    );
    if (line.isCut || line.isConnected || !isReady || one === undefined) return;
    if (two === undefined) this.#callRelay(line, one);
    else this.#callPeer(line, one, two);
  }

  /** Like a load balancer, reroutes the connection to a running relay. */
  #routeToRelay(line: Line): void {
    const [device, party] = line.parties;
    if (this.relays.at(party)?.isOn === true) return;
    const other = this.relays.all.find(({ isOn }) => isOn);
    if (other !== undefined) line.parties = [device, other.party];
  }

  #callRelay(line: Line, replica: LabReplica): void {
    const retry = this.#retries.get(line) ?? new Retry(replica.env);
    this.#retries.set(line, retry);
    this.#routeToRelay(line);
    const relay = this.relays.at(line.parties[1]);
    const wire = line.connect();
    const link = new RelayLink({
      env: replica.env,
      suite: this.#suite,
      origin: relayName,
      durable: true,
      effects: new Effects(this.#onBug),
      wire: { send: (frame) => wire.send(0, frame), close: () => wire.close() },
      host: {
        onGreeted: () => retry.connected(),
        onEnded: (_, end) => {
          replica.links.delete(link);
          retry.ended(end);
          const { state } = retry;
          const inMs = state.kind === "waiting" ? state.untilMs - replica.env.clock.now() : 0;
          replica.actor.after(inMs, () => {
            if (retry.due) this.#connect(line);
          });
        },
        onSpaceState: () => replica.look(),
        onPresent: (_, present) => replica.presence?.meet(present),
      },
    });
    const toReplica = {
      send: (frame: Uint8Array) => wire.send(1, frame),
      close: () => wire.close(),
    };
    const connection = relay?.connect(wire, toReplica);
    wire.ends[0] = {
      actor: replica.actor,
      receive: (frame) => {
        link.connection.receive(frame);
        replica.look();
      },
      closed: () => link.connection.wireClosed(1006, "cut"),
    };
    if (connection === undefined) this.schedule.after(refusedAfterMs, () => wire.cut());
    else if (relay !== undefined) {
      wire.ends[1] = {
        actor: relay.actor,
        receive: (frame) => connection.receive(frame),
        closed: () => connection.wireClosed(1006, "cut"),
      };
    }
    replica.links.add(link);
    link.add(replica.access(this.#writeKey));
    replica.look();
  }

  #callPeer(line: Line, one: LabReplica, two: LabReplica): void {
    const wire = line.connect();
    const call = (side: 0 | 1, self: LabReplica, other: LabReplica): void => {
      const link = new PeerLink({
        env: self.env,
        suite: this.#suite,
        wire: { send: (frame) => wire.send(side, frame), close: () => wire.close() },
        access: self.access(this.#writeKey),
        peer: other.tab.replicaId,
        hasOffered: side === 0,
        channel: "peer:lab",
        durable: true,
        frames: newFrameAllowance(self.env),
        effects: new Effects(this.#onBug),
        host: {
          onOpen: () => {
            self.presence?.meet([other.tab.replicaId]);
            self.look();
          },
          onEnded: () => {
            self.links.delete(link);
            this.schedule.after(reconnectMs, () => this.#connect(line));
          },
        },
      });
      wire.ends[side] = {
        actor: self.actor,
        receive: (frame) => {
          link.receive(frame);
          self.look();
        },
        closed: () => link.connection.wireClosed(1006, "cut"),
      };
      self.links.add(link);
      self.look();
    };
    call(0, one, two);
    call(1, two, one);
  }

  readonly #onBug = (error: unknown): void => {
    this.bugs.push(error);
  };
}
