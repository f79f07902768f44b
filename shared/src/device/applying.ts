/**
 * Applies log entries to the derived rows, in the caller's transaction. The engine stores the
 * updates of CRDT documents, raw operations, deferred ones (of unknown kinds) and wall clocks. All
 * other rows belong to a `Projection`.
 */
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { readSessionNonce } from "./device-log.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Reading, Writing } from "./kv.ts";
import { deferredOperations, putOperation, releaseDeferred } from "./operation-rows.ts";
import {
  kept,
  openedBy,
  placedIn,
  type PlacedOperation,
  placementOf,
  type PlacementOf,
  rowsOf,
  updateFrom,
} from "./placement.ts";
import type { ChannelCounts, SnapshotMessage } from "./snapshot/channel-format.ts";
import type { ReadyEntry } from "./store.ts";
import { stores } from "./stores.ts";
import { appendUpdates } from "./tail-rows.ts";

/** An application's read models. The engine calls them inside its own transactions. */
export interface Projection {
  /** The stores that it writes. Keys start with the space, so that the engine can clear them. */
  readonly stores: readonly string[];
  /** Where its operations go. Other kinds are `deferred`, unless the engine places them. */
  readonly placementOf: PlacementOf;
  /** Stores the `projected` operations, which may lack `timeMs`. Returns the writes under way. */
  apply(tx: Writing, space: SpaceTag, operations: readonly PlacedOperation[]): Promise<void>[];
  /** Stores the counts of a snapshot's channel, before any of its messages. */
  restoreCounts?(tx: Writing, space: SpaceTag, channel: DocumentId, counts: ChannelCounts): void;
  /** Stores one segment of a snapshot's channel. Without it, these messages are discarded. */
  restoreMessages?(
    tx: Writing,
    space: SpaceTag,
    channel: DocumentId,
    messages: readonly SnapshotMessage[],
    appliedAtMs: number,
  ): Promise<void>;
}

/** For a program that has only CRDT documents. It parks the operations of any application. */
export const documentsOnly: Projection = { stores: [], placementOf, apply: () => [] };

/** Gives each operation to the first projection that does not park its kind. */
export function combineProjections(all: readonly Projection[]): Projection {
  const ownerOf = (kind: number): Projection | undefined =>
    all.find((each) => each.placementOf(kind) !== "deferred");
  const restoring = all.find((each) => each.restoreMessages !== undefined);
  return {
    ...restoring,
    stores: all.flatMap((each) => each.stores),
    placementOf: (kind) => ownerOf(kind)?.placementOf(kind) ?? placementOf(kind),
    apply: (tx, space, operations) =>
      [...Map.groupBy(operations, ({ kind }) => ownerOf(kind))].flatMap(
        ([owner, own]) => owner?.apply(tx, space, own) ?? [],
      ),
  };
}

/** The stores that `applyEntries` changes. */
export const appliedStores = (projection: Projection): readonly string[] => [
  stores.clocks,
  ...projection.stores,
  stores.documents,
  stores.tails,
  stores.operations,
  stores.deferred,
];

/** The most entries applied per transaction, so that views update and other tabs can write. */
export const applyMax = 2_048;

/** Applies `entries`, which must be in causal order. */
export async function applyEntries(
  projection: Projection,
  tx: Writing,
  space: SpaceTag,
  entries: readonly ReadyEntry[],
): Promise<void> {
  const clocks = await clocksOf(tx, space, timedBy(entries, projection.placementOf));
  const ticked = new Set<ReplicaId>();
  const placed = placedIn(entries, clocks, ticked, projection.placementOf);
  for (const replica of ticked) tx.put(stores.clocks, [space, replica], clocks.get(replica));
  await applyOperations(projection, tx, space, placed);
}

/**
 * Applies the deferred operations whose kind is known now, and returns their number. The transaction
 * must include `appliedStores` and `sessions`.
 */
export async function applyDeferred(
  projection: Projection,
  tx: Writing,
  space: SpaceTag,
): Promise<number> {
  const known = projection.placementOf;
  const deferred = await deferredOperations(tx, space);
  const operations = deferred.filter(({ kind }) => known(kind) !== "deferred");
  const placed: PlacedOperation[] = [];
  for (const operation of operations) {
    releaseDeferred(tx, space, operation);
    const opened = known(operation.kind) === "tail" ? openedBy(operation) : undefined;
    const { replica } = operation.id;
    const nonce =
      opened === undefined ? undefined : await readSessionNonce(tx, space, replica, opened);
    placed.push({ ...operation, nonceAt: (seq) => (seq === opened ? nonce : undefined) });
  }
  await applyOperations(projection, tx, space, placed);
  return operations.length;
}

/** Stores each operation where its kind belongs. The transaction must include `appliedStores`. */
export async function applyOperations(
  projection: Projection,
  tx: Writing,
  space: SpaceTag,
  placed: readonly PlacedOperation[],
): Promise<void> {
  const groups = Map.groupBy(placed, ({ kind }) => projection.placementOf(kind));
  for (const each of groups.get("whole") ?? []) {
    putOperation(tx, stores.operations, space, each.document, kept(each));
  }
  for (const each of groups.get("deferred") ?? []) {
    putOperation(tx, stores.deferred, space, each.document, kept(each));
  }
  const updates = rowsOf(groups.get("tail") ?? [], updateFrom);
  // These finish first, because a projection may append to the same tail.
  if (updates.size > 0)
    await Promise.all(
      [...updates].map(([document, batch]) => appendUpdates(tx, space, document, batch)),
    );
  await Promise.all(projection.apply(tx, space, groups.get("projected") ?? []));
}

const timeless: ReadonlySet<ReturnType<PlacementOf>> = new Set(["projected", "clock"]);

/** The replicas whose wall clock is needed, for operations without their own timestamp. */
function timedBy(entries: readonly ReadyEntry[], known: PlacementOf): ReadonlySet<ReplicaId> {
  const timed = new Set<ReplicaId>();
  for (const { replica, operations } of entries) {
    const isTimed = ({ kind }: { readonly kind: number }) => !timeless.has(known(kind));
    if (!timed.has(replica) && operations.some(isTimed)) timed.add(replica);
  }
  return timed;
}

async function clocksOf(
  tx: Reading,
  space: SpaceTag,
  replicas: ReadonlySet<ReplicaId>,
): Promise<Map<ReplicaId, number>> {
  if (replicas.size > fewClocks) return allClocks(tx, space);
  const clocks = new Map<ReplicaId, number>();
  await Promise.all(
    [...replicas].map(async (replica) => {
      const timeMs = (await tx.get(stores.clocks, [space, replica])) as number | undefined;
      if (timeMs !== undefined) clocks.set(replica, timeMs);
    }),
  );
  return clocks;
}

/** Above this many replicas, one range read is cheaper than separate lookups. */
const fewClocks = 4;

export async function allClocks(tx: Reading, space: SpaceTag): Promise<Map<ReplicaId, number>> {
  const rows = await tx.range(stores.clocks, beginningWith(space));
  return new Map(
    rows.map(({ key, value }) => [partOf<ReplicaId>(key, 1), value as number] as const),
  );
}
