/**
 * A device's database. It is slow, can be full, loses data in a power cut, and can be restored from
 * a copy. It tracks the durable state from the transactions themselves, and reports every commit to
 * books.ts.
 */
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import {
  type Durability,
  type Key,
  type Kv,
  KvFailure,
  type Reading,
  type Writing,
} from "@skein/shared/device/kv.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Actor } from "@skein/shared/simulated/actor.ts";
import type { Ground } from "./ground.ts";

/** A transaction's writes to the watched stores. */
export type Commit = readonly {
  readonly store: string;
  readonly key: Key;
  readonly value: unknown;
}[];

/** All rows of all stores at one moment. Stored values are immutable, so they are shared. */
export type DiskCopy = readonly Commit[number][];

const watched: ReadonlySet<string> = new Set([
  stores.heads,
  stores.applied,
  stores.channels,
  stores.documents,
  stores.pending,
  stores.deferred,
]);

export class SimDisk {
  full = false;
  /** The last seq of each log that would survive a power cut. */
  readonly durable = new Map<ReplicaId, number>();
  /** Like `durable`, but a profile restore does not lower it. */
  readonly durableEver = new Map<ReplicaId, number>();
  readonly #ground: Ground;
  readonly #onCommit: (commit: Commit) => void;
  #disk = newDisk();
  /** The heads written with relaxed durability since the last strict transaction. */
  readonly #unsynced = new Map<ReplicaId, number>();

  constructor(ground: Ground, onCommit: (commit: Commit) => void) {
    this.#ground = ground;
    this.#onCommit = onCommit;
  }

  /** Opens a connection that stops with the tab. */
  open(actor: Actor): Kv {
    const ground = this.#ground;
    const inner = this.#disk.open();
    const pause = (): Promise<void> => ground.pause(actor, ground.options.diskMsMax);
    return {
      read: async <T>(names: readonly string[], body: (tx: Reading) => Promise<T>): Promise<T> => {
        await pause();
        const value = await inner.read(names, body);
        await pause();
        return value;
      },
      write: async <T>(
        names: readonly string[],
        durability: Durability,
        body: (tx: Writing) => Promise<T>,
      ): Promise<T> => {
        await pause();
        const commit: Commit[number][] = [];
        const value = await inner.write(names, durability, async (tx) => {
          this.#mayBeFull();
          const result = await body(watching(tx, commit));
          this.#mayBeFull();
          return result;
        });
        this.#committed(durability, commit);
        await pause();
        return value;
      },
      close: () => inner.close(),
    };
  }

  /** Opens the database for checks, without delays or effects on the simulation. */
  inspect(): Kv {
    return this.#disk.open();
  }

  async copy(): Promise<DiskCopy> {
    return this.inspect().read(deviceStores, async (tx) => {
      const copy: Commit[number][] = [];
      for (const store of deviceStores) {
        for (const row of await tx.range(store, everyKey)) copy.push({ store, ...row });
      }
      return copy;
    });
  }

  /** All tabs must have been killed first. */
  async restore(copy: DiskCopy): Promise<void> {
    this.#disk = newDisk();
    this.#unsynced.clear();
    this.durable.clear();
    await this.inspect().write(deviceStores, "strict", async (tx) => {
      for (const { store, key, value } of copy) tx.put(store, key, value);
    });
    for (const [replica, to] of headsIn(copy)) this.durable.set(replica, to);
  }

  cutPower(): void {
    this.#unsynced.clear();
    this.#disk.cutPower(this.#ground.dice.between(0, this.#disk.unsynced));
  }

  /** Some writes still fit on a full disk. A refused write changes nothing. */
  #mayBeFull(): void {
    if (!this.full || this.#ground.dice.chance(0.7)) return;
    this.#ground.fire("refused write");
    throw new KvFailure("quota", "no room");
  }

  #committed(durability: Durability, commit: Commit): void {
    for (const [replica, to] of headsIn(commit)) this.#unsynced.set(replica, to);
    if (durability === "strict") {
      for (const [replica, to] of this.#unsynced) {
        this.durable.set(replica, to);
        if (seqOf(this.durableEver, replica) < to) this.durableEver.set(replica, to);
      }
      this.#unsynced.clear();
    }
    if (commit.length > 0) this.#onCommit(commit);
  }
}

const newDisk = (): MemoryDisk => new MemoryDisk(deviceStores, { losesPower: true });

/** Numbers come first, arrays last. */
const everyKey = { from: Number.NEGATIVE_INFINITY, before: ["\uffff"] } as const;

function* headsIn(commit: Commit): Generator<readonly [ReplicaId, number]> {
  for (const { store, key, value } of commit) {
    if (store !== stores.heads) continue;
    yield [(key as readonly string[])[1] as ReplicaId, (value as { to: number }).to];
  }
}

/** Replaces a row's key to record that the whole store was cleared, as when a snapshot is installed. */
export const cleared = "cleared";

function watching(tx: Writing, commit: Commit[number][]): Writing {
  return {
    get: (store, key) => tx.get(store, key),
    range: (store, range) => tx.range(store, range),
    put: (store, key, value) => {
      if (watched.has(store)) commit.push({ store, key, value });
      tx.put(store, key, value);
    },
    delete: (store, key) => {
      if (store === stores.pending || store === stores.deferred) {
        commit.push({ store, key, value: undefined });
      }
      tx.delete(store, key);
    },
    deleteRange: (store, from, before) => {
      if (store === stores.pending) commit.push({ store, key: from, value: cleared });
      tx.deleteRange(store, from, before);
    },
  };
}
