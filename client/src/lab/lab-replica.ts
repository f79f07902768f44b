/**
 * A device in the lab (the sync simulator): an in-memory database, one tab and its connections. It
 * runs the production core, composed as in client/src/runtime, with simulated time and network.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { SigningKey, SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { Env, Random } from "@skein/shared/env.ts";
import type { Lock } from "@skein/shared/device/writer.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { Actor } from "@skein/shared/simulated/actor.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import type { Schedule } from "@skein/shared/simulated/schedule.ts";
import type { NewSpace } from "@skein/shared/space/new-space.ts";
import type { DocumentPorts, LabDocument } from "./lab-document.ts";
import { LabPresence } from "./lab-presence.ts";

/** The resolution of browser timers. */
const alarmMsMin = 1;
const alarmMsMax = 30_000;
const emptyVector: VersionVector = new Map();

/** A connection whose timers the device drives. */
export interface Link {
  wakeAtMs(): number;
  tick(): void;
}

export interface ReplicaPorts {
  readonly schedule: Schedule;
  readonly env: Env;
  readonly suite: Suite;
  readonly space: NewSpace;
  readonly dice: Random;
  readonly newDocument: (ports: DocumentPorts) => LabDocument;
  /** Looks up a replica's public key. Undefined if presence is not simulated. */
  readonly keyOf: ((replica: ReplicaId) => Uint8Array | undefined) | undefined;
  /** Called when the device applies its own entry. `bytes` excludes signatures and framing. */
  readonly onWritten: (log: ReplicaId, seq: number, bytes: number) => void;
  /** Like `onWritten`, for documents that use no log. */
  readonly onChanged: (bytes: number) => void;
  readonly onBug: (error: unknown) => void;
}

export interface Profile {
  readonly pair: SigningPair;
  readonly disk: MemoryDisk;
  /** How far the device's clock is ahead of simulated time. */
  readonly aheadMs: number;
}

export class LabReplica {
  readonly index: number;
  readonly name: string;
  aheadMs: number;
  readonly profile: Profile;
  readonly actor: Actor;
  readonly env: Env;
  readonly tab: Tab;
  readonly document: LabDocument;
  readonly presence: LabPresence | undefined;
  readonly links = new Set<Link>();
  /** Incremented whenever the document may have changed, to skip needless comparisons. */
  version = 0;
  readonly #ports: ReplicaPorts;
  #pulling = false;
  #pullAgain: "pull" | "reopen" | undefined;
  #isRearmScheduled = false;
  /** The sequence number up to which another party has stored this device's log. */
  #storedTo = 0;
  /** The state at the moment the device was switched off. */
  #last: { readonly vector: VersionVector; readonly waiting: number } | undefined;
  #alarmAtMs = Number.POSITIVE_INFINITY;

  constructor(ports: ReplicaPorts, index: number, name: string, profile: Profile) {
    const { schedule, suite, space, dice, onChanged, onBug } = ports;
    this.#ports = ports;
    this.index = index;
    this.name = name;
    this.profile = profile;
    this.actor = new Actor(schedule);
    const { clock, random } = ports.env;
    const env: Env = { clock: { now: () => clock.now() + this.aheadMs }, random };
    this.env = env;
    this.aheadMs = profile.aheadMs;
    const kv: Kv = profile.disk.open();
    const lock = newLock();
    this.tab = new Tab({ env, suite, kv, space, pair: profile.pair, lock, onBug });
    const { actor, tab } = this;
    const own = { env, suite, space, actor, index, tab, kv, dice, onChanged, onBug };
    this.document = ports.newDocument(own);
    tab.onApply = (entries) => {
      for (const { replica, seq, operations } of entries) {
        if (replica !== tab.replicaId) continue;
        const bytes = operations.reduce((sum, { payload }) => sum + payload.length, 0);
        ports.onWritten(replica, seq, bytes);
      }
      // The tab records applied entries for tests. Clear them, since the lab may run for hours.
      tab.applied.length = 0;
      this.#pull(entries.length === 0 ? "reopen" : "pull");
    };
    tab.onBoard = () => {
      if (this.document.versions !== undefined) this.#pull("pull");
    };
    tab.onChange = () => this.look();
    const { keyOf } = ports;
    this.presence =
      keyOf && new LabPresence({ env, suite, tab, keyOf, onChanged: () => this.look(), onBug });
  }

  async begin(): Promise<void> {
    await this.tab.lead();
    await this.document.pull();
    this.version++;
    this.look();
  }

  get isOn(): boolean {
    return this.#last === undefined;
  }

  /** Simulates a power cut: only the disk survives. */
  stop(): void {
    if (!this.isOn) return;
    this.#last = { vector: this.applied, waiting: this.waiting };
    this.actor.dead = true;
    this.tab.close();
  }

  /** The applied position of each log, or the version of each device's register. */
  get applied(): VersionVector {
    const { versions } = this.document;
    return this.#last?.vector ?? versions ?? this.tab.replica?.applied.vector ?? emptyVector;
  }

  /** The number of this device's entries that no other party has stored. */
  get waiting(): number {
    const { replica } = this.tab;
    if (replica === undefined) return this.#last?.waiting ?? 0;
    const { exchange, ownLog } = replica;
    const others = [...exchange.sessions].filter(
      ({ durable, isFollowing }) => durable && isFollowing,
    );
    // Keep the last value while disconnected, because the other parties still hold those entries.
    if (others.length > 0)
      this.#storedTo = Math.max(...others.map((each) => each.storedTo(ownLog)));
    return Math.max(0, exchange.holdings.to(ownLog) - this.#storedTo);
  }

  get hasUnread(): boolean {
    return this.#pulling || (this.tab.replica?.unapplied ?? 0) > 0;
  }

  write(text: string | undefined): void {
    this.document.write(text);
    this.version++;
    this.look();
  }

  access(writeKey: SigningKey): ReturnType<Tab["access"]> {
    return this.tab.access(writeKey);
  }

  /** Copies the whole disk, like copying a browser profile. */
  async copyProfile(): Promise<Profile> {
    const { pair, disk } = this.profile;
    return { pair, disk: await copyOf(disk), aheadMs: this.aheadMs };
  }

  /** Schedules a recomputation of the next wake-up time. */
  look(): void {
    if (this.#isRearmScheduled) return;
    this.#isRearmScheduled = true;
    this.actor.after(0, () => {
      this.#isRearmScheduled = false;
      this.#arm();
    });
  }

  #arm(): void {
    const { schedule } = this.#ports;
    const { env } = this;
    const { replica } = this.tab;
    if (replica === undefined) return;
    let wakeAtMs = replica.wakeAtMs();
    for (const link of this.links) wakeAtMs = Math.min(wakeAtMs, link.wakeAtMs());
    wakeAtMs = Math.min(wakeAtMs, this.presence?.wakeAtMs ?? wakeAtMs);
    const delayMs = Math.ceil(wakeAtMs - env.clock.now());
    const atMs = schedule.nowMs + Math.min(Math.max(alarmMsMin, delayMs), alarmMsMax);
    if (this.#alarmAtMs <= atMs) return;
    this.#alarmAtMs = atMs;
    this.actor.after(atMs - schedule.nowMs, () => {
      if (this.#alarmAtMs !== atMs) return;
      this.#alarmAtMs = Number.POSITIVE_INFINITY;
      this.tab.replica?.tick();
      for (const link of [...this.links]) link.tick();
      this.presence?.tick();
      this.#arm();
    });
  }

  #pull(how: "pull" | "reopen"): void {
    if (this.#pulling) {
      if (this.#pullAgain !== "reopen") this.#pullAgain = how;
      return;
    }
    this.#pulling = true;
    this.document[how]().then(() => {
      this.#pulling = false;
      this.version++;
      const again = this.#pullAgain;
      this.#pullAgain = undefined;
      if (again !== undefined) this.#pull(again);
    }, this.#ports.onBug);
  }
}

export const newDisk = (): MemoryDisk => new MemoryDisk(deviceStores);

export async function copyOf(original: MemoryDisk): Promise<MemoryDisk> {
  const copy = newDisk();
  await original.open().read(deviceStores, (reading) =>
    copy.open().write(deviceStores, "strict", async (to) => {
      for (const store of deviceStores) {
        for (const { key, value } of await reading.range(store, everyKey)) {
          to.put(store, key, value);
        }
      }
    }),
  );
  return copy;
}

/** A range that covers all keys: numbers sort first and arrays last. */
const everyKey = { from: Number.NEGATIVE_INFINITY, before: ["\uffff"] } as const;

/** A FIFO mutex. It is enough because the device has only one tab. */
function newLock(): Lock {
  let last: Promise<unknown> = Promise.resolve();
  return (body) => {
    const mine = last.then(body);
    last = mine.catch(() => {});
    return mine;
  };
}
