/**
 * The production relay on its own or a shared store, with disk delays and failures. A crash loses
 * everything except the store.
 */
import { signerOf } from "@skein/shared/log/branch.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Connection, Ending, Wire } from "@skein/shared/sync/connection.ts";
import { Relay } from "../../server/src/sync/relay.ts";
import { StoreUnavailable } from "@skein/server/base/store-errors.ts";
import { type RelayStore } from "../../server/src/store/store.ts";
import { Actor } from "@skein/shared/simulated/actor.ts";
import type { Books } from "./books.ts";
import type { Ground } from "./ground.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { leaseMs, retentionMs } from "./sim-snapshots.ts";
import type { SimStore } from "./sim-store.ts";
import type { SimWire } from "./wire.ts";
import { noteEntries } from "./sim-ticks.ts";

/** The production relay ticks several times a second, but no check depends on the rate. */
const tickMs = 1_000;
const checkWithinMs = 1_000;
const turnsSalt = 7_919;

export class SimRelay {
  readonly name: string;
  readonly store: SimStore;
  readonly wires = new Set<SimWire>();
  process: Actor;
  relay: Relay | undefined;
  diskFails = false;
  /** Crashes the relay after its next commit, before it notifies anyone. */
  diesUntold = false;
  /** The latest hello, for replay attacks. */
  lastHello: Uint8Array | undefined;
  /** Attackers' connections, each with a callback for its end. */
  readonly hostile = new Map<Connection, (end: Ending) => void>();
  readonly #ground: Ground;
  readonly #books: Books;
  /** A separate random stream, so that pinned seeds do not change. */
  readonly #turns: Prng;

  constructor(ground: Ground, books: Books, name: string, store: SimStore) {
    this.#turns = new Prng(ground.options.seed + turnsSalt);
    this.#ground = ground;
    this.#books = books;
    this.name = name;
    this.store = store;
    this.process = new Actor(ground.schedule);
    this.start();
  }

  /** The last seq of each log that would survive a power cut. */
  get durable(): ReadonlyMap<ReplicaId, number> {
    return this.store.durable;
  }

  start(): void {
    const ground = this.#ground;
    const process = new Actor(ground.schedule);
    this.process = process;
    const store = this.#store(process);
    const bus = this.store.bus.connect(process);
    const suite = ground.suiteFor(process);
    this.relay = new Relay({
      env: ground.env(0),
      suite: ground.mutant?.relaySuite?.(suite) ?? suite,
      store: ground.mutant?.relayStore?.(store) ?? store,
      bus: ground.mutant?.relayBus?.(bus) ?? bus,
      maySendEphemeral: () => true,
      turnToCheck: () => this.#turnToCheck(process),
      retentionMs: retentionMs(ground.options),
      leaseMs,
      explain: (error) => {
        if (!(error instanceof StoreUnavailable)) ground.bug(error);
        return { code: codes.unavailable, retryAfterMs: 0, detail: "the store is out of reach" };
      },
      onEnded: (connection, end) => {
        const hostile = this.hostile.get(connection);
        if (hostile === undefined) this.#books.ended(end);
        else hostile(end);
      },
      onBug: (error) => ground.bug(error),
    });
    const tick = (): void => {
      for (const wire of this.wires) {
        wire.connection?.tick();
        if (wire.connection !== undefined) this.#books.backlog(wire.connection.sessions);
      }
      for (const connection of this.hostile.keys()) connection.tick();
      if (ground.options.snapshots) this.#sweep();
      if (this.store.isShared && (this.relay?.lookAround(1) ?? 0) > 0) {
        ground.fire("relay looked around");
      }
      process.after(tickMs, tick);
    };
    process.after(tickMs, tick);
  }

  /** A busy relay delays signature checks, so that one check covers more entries. */
  #turnToCheck(process: Actor): Promise<void> | undefined {
    if (this.#turns.chance(0.4)) return undefined;
    return process.delay(this.#turns.between(0, checkWithinMs));
  }

  /** Deletes expired data, as the production relay does every hour. */
  #sweep(): void {
    const { relay } = this;
    if (relay === undefined || this.diskFails) return;
    const failed = (error: unknown): void => {
      if (!(error instanceof StoreUnavailable)) this.#ground.bug(error);
    };
    relay.carryOutCommands(1).then((count) => {
      for (; count > 0; count--) this.#ground.struck("order carried out");
    }, failed);
  }

  connect(wire: Wire): Connection | undefined {
    return this.relay?.connect(wire, this.name);
  }

  crash(): void {
    this.process.dead = true;
    this.relay = undefined;
    this.hostile.clear();
    for (const wire of [...this.wires]) wire.cut();
  }

  #dieUntold(): void {
    const ground = this.#ground;
    this.diesUntold = false;
    ground.struck("died before it told");
    this.crash();
    ground.schedule.after(ground.dice.between(200, 5_000), () => {
      if (this.relay === undefined) this.start();
    });
  }

  /** Wraps the store with delays and failures. A resolved write is durable. */
  #store(process: Actor): RelayStore {
    const ground = this.#ground;
    const { disk, durable, isShared } = this.store;
    const slow = async <T>(verb: () => Promise<T>, isTold = false): Promise<T> => {
      await ground.pause(process, ground.options.diskMsMax);
      if (this.diskFails && ground.dice.chance(0.5)) {
        throw new StoreUnavailable("failed", "the disk refuses");
      }
      const value = await verb();
      // If a relay dies between a commit and its publication, the other relays miss it.
      const mayLeaveUntold = !isTold || !isShared || ground.options.busForgets;
      if (!mayLeaveUntold) return value;
      const dies = isTold && isShared && this.diesUntold;
      if (dies) this.#dieUntold();
      await ground.pause(process, ground.options.diskMsMax);
      // The write is on disk, but a dead process never continues.
      return dies ? new Promise<never>(() => {}) : value;
    };
    return {
      heads: (space) => slow(() => disk.heads(space)),
      append: (space, batches) =>
        slow(async () => {
          for (const batch of batches) this.#books.stores(this.name, signerOf(batch));
          const outcomes = await disk.append(space, batches);
          this.store.gave((store) => store.append(space, batches));
          outcomes.forEach((outcome, index) => {
            const replica = batches[index]?.replica;
            if (outcome.kind !== "held" || replica === undefined) return;
            durable.set(replica, outcome.head.to);
            if (ground.options.forks) noteEntries(this.store.entriesEver, batches[index]);
          });
          return outcomes;
        }, true),
      begin: (space, bases) =>
        slow(async () => {
          this.store.gave((store) => store.begin(space, bases));
          const begun = await disk.begin(space, bases);
          for (const { head } of begun) {
            durable.set(head.replica, Math.max(head.to, durable.get(head.replica) ?? 0));
          }
          return begun;
        }, true),
      split: (space, split) =>
        slow(async () => {
          this.store.gave((store) => store.split(space, split));
          const outcome = await disk.split(space, split);
          if (outcome.kind === "split") {
            ground.fire("log taken apart at a relay");
            if (outcome.proven) noteEntries(this.store.entriesEver, split.proof);
            durable.set(split.into, outcome.branch.to);
            const left = outcome.proven ?? outcome.rest;
            if (left === undefined) durable.delete(split.replica);
            else durable.set(split.replica, left.to);
          }
          return outcome;
        }, true),
      read: (space, replica, first, bytesMax) =>
        slow(() => disk.read(space, replica, first, bytesMax)),
      hashes: (space, replica, first, last) => slow(() => disk.hashes(space, replica, first, last)),
      registers: (space) => slow(() => disk.registers(space)),
      addressedRegisters: (space, filter) => slow(() => disk.addressedRegisters(space, filter)),
      putRegisters: (space, registers) =>
        slow(async () => {
          for (const { replica } of registers) {
            const isRetiredList = ground.formerMembers !== undefined && /^0+$/.test(replica);
            if (!isRetiredList) this.#books.stores(this.name, replica);
          }
          this.store.gave((store) => store.putRegisters(space, registers));
          return disk.putRegisters(space, registers);
        }, true),
      dropRegisters: (space, groups) =>
        slow(async () => {
          this.store.gave((store) => store.dropRegisters(space, groups));
          return disk.dropRegisters(space, groups);
        }),
      putMarkers: (space, keys) => disk.putMarkers(space, keys),
      sponsorSpace: (space, sponsor, countMax) => disk.sponsorSpace(space, sponsor, countMax),
      clearSponsor: (space) => disk.clearSponsor(space),
      listBlobs: (space, countMax) => disk.listBlobs(space, countMax),
      reclaimBlobs: (scope, endedByMs, countMax) => disk.reclaimBlobs(scope, endedByMs, countMax),
      restoreBodies: (space, log, bodies) => disk.restoreBodies(space, log, bodies),
      certificate: (space) => slow(() => disk.certificate(space)),
      putCertificate: (space, certificate, before) =>
        slow(async () => {
          this.store.gave((store) => store.putCertificate(space, certificate, before));
          return disk.putCertificate(space, certificate, before);
        }),
      usage: (space) => slow(() => disk.usage(space)),
      keepBlobs: (space, ids, untilMs) =>
        slow(async () => {
          this.store.gave((store) => store.keepBlobs(space, ids, untilMs));
          return disk.keepBlobs(space, ids, untilMs);
        }),
      putBlob: (space, id, bytes, untilMs) =>
        slow(async () => {
          this.store.gave((store) => store.putBlob(space, id, bytes, untilMs));
          const outcome = await disk.putBlob(space, id, bytes, untilMs);
          this.store.blobsEver.add(id);
          return outcome;
        }),
      blob: (space, id) => slow(() => disk.blob(space, id)),
      dropBlobs: (space, ids, untilMs) => slow(() => disk.dropBlobs(space, ids, untilMs)),
      sweepBlobs: (nowMs, countMax) => slow(() => disk.sweepBlobs(nowMs, countMax)),
      dropBodies: (space, log, bodies) =>
        slow(async () => {
          this.store.gave((store) => store.dropBodies(space, log, bodies));
          return disk.dropBodies(space, log, bodies);
        }),
      putExpiries: (space, log, bodies, dueMs) =>
        slow(() => disk.putExpiries(space, log, bodies, dueMs)),
      eraseExpired: (nowMs, countMax) => slow(() => disk.eraseExpired(nowMs, countMax)),
      putRotation: (space, rotation) =>
        slow(async () => {
          this.store.gave((store) => store.putRotation(space, rotation));
          return disk.putRotation(space, rotation);
        }),
      rotations: (space, previous) => slow(() => disk.rotations(space, previous)),
      putCommand: (space, command) =>
        slow(async () => {
          this.store.gave((store) => store.putCommand(space, command));
          return disk.putCommand(space, command);
        }),
      command: (space) => slow(() => disk.command(space)),
      dueCommands: (nowMs, countMax, after) => slow(() => disk.dueCommands(nowMs, countMax, after)),
      commandDone: (space, number) =>
        slow(async () => {
          this.store.gave((store) => store.commandDone(space, number));
          return disk.commandDone(space, number);
        }),
      putInvite: (space, invite, nowMs) => slow(() => disk.putInvite(space, invite, nowMs)),
      revokeInvite: (space, codeHash) => slow(() => disk.revokeInvite(space, codeHash)),
      peekInvite: (codeHash, nowMs) => slow(() => disk.peekInvite(codeHash, nowMs)),
      useInvite: (codeHash, nowMs) => slow(() => disk.useInvite(codeHash, nowMs)),
      ping: () => slow(() => disk.ping()),
      close: async () => {},
    };
  }
}
