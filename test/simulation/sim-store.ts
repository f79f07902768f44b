/**
 * The in-memory store of one or more relays. Its writes are recorded, so that checks know its
 * contents and a restore can replay them.
 */
import type { BlobId, ReplicaId } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import { MemoryRelayStore } from "../../server/src/store/memory.ts";
import type { RelayStore } from "../../server/src/store/store.ts";
import type { Ground } from "./ground.ts";
import { SimBusHub } from "./sim-bus.ts";

export class SimStore {
  disk = new MemoryRelayStore();
  readonly bus: SimBusHub;
  /** Several relays use it. */
  readonly isShared: boolean;
  /** The last seq of each log that would survive a power cut. */
  durable: Map<ReplicaId, number> = new Map();
  /** The number of restores, and the durable state before the last one. */
  restored: { readonly times: number; readonly before: ReadonlyMap<ReplicaId, number> } = {
    times: 0,
    before: new Map(),
  };
  /** Hashes of the entries that were ever on its disk, in worlds with forks. */
  readonly entriesEver = new Set<string>();
  /** Blobs that were ever on its disk. */
  readonly blobsEver = new Set<BlobId>();
  readonly #ground: Ground;
  #given: { readonly atMs: number; readonly give: (store: RelayStore) => Promise<unknown> }[] = [];

  constructor(ground: Ground, isShared: boolean) {
    this.#ground = ground;
    this.bus = new SimBusHub(ground);
    this.isShared = isShared;
  }

  /** Writes data that is older than every backup. */
  async startWith(give: (store: RelayStore) => Promise<unknown>): Promise<void> {
    this.#given.push({ atMs: Number.NEGATIVE_INFINITY, give });
    await give(this.disk);
  }

  gave(give: (store: RelayStore) => Promise<unknown>): void {
    this.#given.push({ atMs: this.#ground.nowMs, give });
  }

  /** Restores the state at `atMs`. No relay may use the store meanwhile. */
  async restore(atMs: number): Promise<void> {
    this.disk = new MemoryRelayStore();
    this.#given = this.#given.filter((each) => each.atMs <= atMs);
    for (const { give } of this.#given) await give(this.disk);
    this.restored = { times: this.restored.times + 1, before: this.durable };
    this.durable = new Map();
    for (const [replica, { to }] of await this.heads()) this.durable.set(replica, to);
  }

  /** The head of each stored log. */
  async heads(): Promise<ReadonlyMap<ReplicaId, LogHead>> {
    const heads = await this.disk.heads(this.#ground.space.tag);
    return new Map(heads.map((head) => [head.replica, head]));
  }
}
