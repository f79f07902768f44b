/**
 * Finds the messages of one space or conversation that a subscription has not handled yet. It holds
 * them back while earlier ones can still appear, as when a snapshot is downloading.
 */
import { postKind } from "@skein/shared/chat/post.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import { allPending } from "@skein/shared/device/snapshot/pending-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { hasBase, stateIn } from "../runtime/backfill/backfill-state.ts";
import type { Space } from "../engine/space.ts";
import { type Arrival, type Cursor, followFork, messagesAfter } from "./cursor.ts";

export interface Unhandled {
  readonly home: Space;
  readonly channel: DocumentId;
  readonly cursor: Cursor;
  readonly arrival: Arrival;
  /** Orders messages across conversations. It never decreases within one. */
  readonly atMs: number;
}

/** The sync status reports a snapshot a moment after it was installed. */
const statusLagMs = 1_000;

export class Backlog {
  /** True if `read` may find more than it did last time. */
  isStale = true;
  readonly close: () => void;
  readonly #home: Space;
  /**
   * When a snapshot was last installed. Undefined once the disappearing messages that snapshots
   * omit have been fetched (the backfill), or cannot be.
   */
  #snapshotAtMs: number | undefined = performance.now();

  constructor(home: Space, onStale: () => void) {
    const { core } = home;
    this.#home = home;
    const invalidate = (): void => {
      this.isStale = true;
      onStale();
    };
    const stops = [
      core.onApplied.on((entries) => {
        if (entries.some(({ operations }) => operations.some(({ kind }) => kind === postKind)))
          invalidate();
      }),
      core.onMissed.on(() => {
        this.#snapshotAtMs = performance.now();
        invalidate();
      }),
      core.onFilled.on(invalidate),
      home.catalog.channels.subscribe(invalidate),
    ];
    this.close = () => stops.forEach((stop) => stop());
  }

  /** Becomes stale again if it holds messages back. */
  async read(cursors: ReadonlyMap<DocumentId, Cursor>): Promise<Unhandled[]> {
    const home = this.#home;
    const { core, tag } = home;
    const { kv, store } = core.device;
    const found: Omit<Unhandled, "atMs">[] = [];
    const scope = [stores.channels, stores.messages, stores.pending, stores.expiries];
    const { isLoading, backfill } = await kv.read(scope, async (tx) => {
      const isLoading = (await allPending(tx, tag)).some(({ document }) => cursors.has(document));
      for (const [channel, cursor] of isLoading ? [] : cursors) {
        for (const arrival of await messagesAfter(tx, tag, channel, (log) =>
          cursor.positions.get(log),
        ))
          found.push({ home, channel, cursor, arrival });
      }
      return { isLoading, backfill: await stateIn(tx, tag) };
    });
    const heads = await store.heads(tag);
    if (
      isLoading ||
      (heads.some(hasBase) && backfill?.isComplete !== true && this.#awaitsBackfill())
    ) {
      this.isStale = true;
      return [];
    }
    const vector = core.vector.get();
    // A removed member's log may never be applied to its end.
    const isApplied = (signer: ReplicaId): boolean =>
      heads.every(
        ({ replica, to }) =>
          core.signerOf(replica) !== signer ||
          seqOf(vector, replica) >= Math.min(to, core.membership.get().reach.get(replica) ?? to),
      );
    const forked = new Set<string>();
    for (const head of heads) {
      if (head.branch === undefined) continue;
      const { signer } = head.branch;
      for (const [channel, cursor] of cursors) {
        if (cursor.branches.has(head.replica)) continue;
        forked.add(signer).add(head.replica);
        if (core.signerOf(head.replica) === signer && isApplied(signer))
          await followFork(core, channel, cursor, head);
      }
    }
    this.isStale ||= forked.size > 0;
    let atMs = 0;
    return found
      .filter(({ arrival }) => !forked.has(core.signerOf(arrival.id.replica)))
      .sort((a, b) => compareStamps(a.arrival, b.arrival))
      .map((each) => ({ ...each, atMs: (atMs = Math.max(atMs, each.arrival.appliedAtMs)) }));
  }

  #awaitsBackfill(): boolean {
    if (this.#snapshotAtMs === undefined) return false;
    const { equal, coming } = this.#home.sync.get();
    if (!equal || coming > 0 || performance.now() < this.#snapshotAtMs + statusLagMs) return true;
    this.#snapshotAtMs = undefined;
    return false;
  }
}
