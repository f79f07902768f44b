/**
 * Applies log entries to the read models, the database rows that views read: channels, the updates
 * of notes and the catalog, raw operations, parked ones (of unknown kinds) and wall clocks.
 * Everything runs in the caller's transaction.
 */
import { expiryOf } from "../chat/amendment.ts";
import { textChangedAt } from "../crdt/op/amendment.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { readSessionNonce } from "./device-log.ts";
import {
  effectsOf,
  modelOf,
  type ModelOf,
  openedBy,
  placedIn,
  type PlacedOperation,
} from "./entry-effects.ts";
import { amendmentStores, putAmendment } from "./amendment-rows.ts";
import { queueErasure } from "./erasure-queue.ts";
import { putExpiry } from "./expiry-rows.ts";
import { putFileRow } from "./file-rows.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Reading, Writing } from "./kv.ts";
import { insertMessages } from "./message-rows.ts";
import { putOperation, type KeptOperation, parkedOperations, unpark } from "./operation-rows.ts";
import type { ReadyEntry } from "./store.ts";
import { stores } from "./stores.ts";
import { appendUpdates } from "./tail-rows.ts";
import { invalidateSearchIndex } from "./word-rows.ts";

/** The stores that `project` changes. */
export const projectedStores = [
  stores.clocks,
  stores.channels,
  stores.messages,
  ...amendmentStores,
  stores.files,
  stores.words,
  stores.expiries,
  stores.documents,
  stores.tails,
  stores.operations,
  stores.parked,
] as const;

/** The most entries applied per transaction, so that views update and other tabs can write. */
export const applyMax = 2_048;

/** Applies `entries`, which must be in causal order, to the read models. */
export async function project(
  tx: Writing,
  space: SpaceTag,
  entries: readonly ReadyEntry[],
  known: ModelOf = modelOf,
): Promise<void> {
  const clocks = await clocksOf(tx, space, timedBy(entries, known));
  const ticked = new Set<ReplicaId>();
  const placed = placedIn(entries, clocks, ticked, known);
  for (const replica of ticked) tx.put(stores.clocks, [space, replica], clocks.get(replica));
  await place(tx, space, placed, known);
}

/**
 * Applies the parked operations whose kind this version knows, and returns their number. The
 * transaction must include `projectedStores` and `sessions`.
 */
export async function replayParked(
  tx: Writing,
  space: SpaceTag,
  known: ModelOf = modelOf,
): Promise<number> {
  const parked = await parkedOperations(tx, space);
  const operations = parked.filter(({ kind }) => known(kind) !== "parked");
  const placed: PlacedOperation[] = [];
  for (const operation of operations) {
    unpark(tx, space, operation);
    const opened = known(operation.kind) === "tail" ? openedBy(operation) : undefined;
    const { replica } = operation.id;
    const nonce =
      opened === undefined ? undefined : await readSessionNonce(tx, space, replica, opened);
    placed.push({ ...operation, nonceAt: (seq) => (seq === opened ? nonce : undefined) });
  }
  await place(tx, space, placed, known);
  return operations.length;
}

async function place(
  tx: Writing,
  space: SpaceTag,
  placed: readonly PlacedOperation[],
  known: ModelOf,
): Promise<void> {
  const { messages, amendments, files, updates, operations, parked } = effectsOf(placed, known);
  const keep = (
    store: "operations" | "parked",
    document: DocumentId,
    list: readonly KeptOperation[],
  ) => {
    for (const operation of list) putOperation(tx, store, space, document, operation);
  };
  for (const [channel, list] of amendments) {
    for (const amendment of list) putAmendment(tx, space, channel, amendment);
  }
  for (const operation of placed) {
    const expiry = known(operation.kind) === "amendment" ? expiryOf(operation) : undefined;
    if (expiry !== undefined) putExpiry(tx, space, operation.document, operation, expiry);
  }
  for (const [channel, list] of files) {
    for (const file of list) putFileRow(tx, space, channel, file);
  }
  for (const [document, list] of operations) keep(stores.operations, document, list);
  for (const [document, list] of parked) keep(stores.parked, document, list);
  const changedLamports = (channel: DocumentId): number[] => [
    ...[...(messages.get(channel) ?? []), ...(files.get(channel) ?? [])].map(
      ({ lamport }) => lamport,
    ),
    ...(amendments.get(channel) ?? []).flatMap(({ op }) => textChangedAt(op) ?? []),
  ];
  const channels = new Set([...messages.keys(), ...files.keys(), ...amendments.keys()]);
  await Promise.all([
    ...[...channels].map((channel) =>
      invalidateSearchIndex(tx, space, channel, changedLamports(channel)),
    ),
    ...[...amendments].flatMap(([channel, list]) =>
      list.map((each) => queueErasure(tx, space, channel, each)),
    ),
    ...[...messages].map(([channel, batch]) => insertMessages(tx, space, channel, batch)),
    ...[...updates].map(([document, batch]) => appendUpdates(tx, space, document, batch)),
  ]);
}

const timeless: ReadonlySet<ReturnType<ModelOf>> = new Set([
  "channel",
  "amendment",
  "file",
  "clock",
]);

/** The replicas whose wall clock is needed, for operations without their own timestamp. */
function timedBy(entries: readonly ReadyEntry[], known: ModelOf): ReadonlySet<ReplicaId> {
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
