/**
 * The app's `Projection`: it stores the messages, amendments and files of channels as the rows that
 * views read. Everything runs in the caller's transaction.
 */
import { expiryOf } from "../chat/amendment.ts";
import { textChangedAt } from "../crdt/op/amendment.ts";
import { appliedStores, applyEntries, type Projection } from "../device/applying.ts";
import type { Writing } from "../device/kv.ts";
import type { PlacedOperation } from "../device/placement.ts";
import type { ReadyEntry } from "../device/store.ts";
import { chatStores, stores } from "../device/stores.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { putAmendment } from "./amendment-rows.ts";
import { appendItemFields } from "./catalog-field-rows.ts";
import { effectsOf } from "./entry-effects.ts";
import { type ModelOf, modelOf } from "./operation-kinds.ts";
import { queueErasure } from "./erasure-queue.ts";
import { putExpiry } from "./expiry-rows.ts";
import { putFileRow } from "./file-rows.ts";
import { channelCounts, insertMessages, placeMessages } from "./message-rows.ts";
import { invalidateSearchIndex } from "./search-index-rows.ts";

/** @param known the operation kinds of an app version. */
export const projectionOf = (known: ModelOf): Projection => ({
  stores: [...chatStores, stores.words, stores.expiries],
  placementOf(kind) {
    const model = known(kind);
    return model === "channel" || model === "amendment" || model === "file" || model === "fields"
      ? "projected"
      : model;
  },
  apply: (tx, space, operations) => place(tx, space, operations, known),
  restoreCounts: (tx, space, channel, counts) => tx.put(stores.channels, [space, channel], counts),
  async restoreMessages(tx, space, channel, messages, appliedAtMs) {
    const kept = messages.map((message) => ({ ...message, appliedAtMs }));
    const newest = (await channelCounts(tx, space, channel))?.newest;
    // They were counted when the manifest was installed.
    await placeMessages(tx, space, channel, kept, newest);
  },
});

export const appProjection: Projection = projectionOf(modelOf);

/** The stores that `project` changes. */
export const projectedStores: readonly string[] = appliedStores(appProjection);

/** Applies `entries`, which must be in causal order, to the read models. */
export const project = (
  tx: Writing,
  space: SpaceTag,
  entries: readonly ReadyEntry[],
  known: ModelOf = modelOf,
): Promise<void> => applyEntries(projectionOf(known), tx, space, entries);

function place(
  tx: Writing,
  space: SpaceTag,
  placed: readonly PlacedOperation[],
  known: ModelOf,
): Promise<void>[] {
  const { messages, amendments, files } = effectsOf(placed, known);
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
  const changedLamports = (channel: DocumentId): number[] => [
    ...[...(messages.get(channel) ?? []), ...(files.get(channel) ?? [])].map(
      ({ lamport }) => lamport,
    ),
    ...(amendments.get(channel) ?? []).flatMap(({ op }) => textChangedAt(op) ?? []),
  ];
  const channels = new Set([...messages.keys(), ...files.keys(), ...amendments.keys()]);
  return [
    ...appendItemFields(tx, space, placed),
    ...[...channels].map((channel) =>
      invalidateSearchIndex(tx, space, channel, changedLamports(channel)),
    ),
    ...[...amendments].flatMap(([channel, list]) =>
      list.map((each) => queueErasure(tx, space, channel, each)),
    ),
    ...[...messages].map(([channel, batch]) => insertMessages(tx, space, channel, batch)),
  ];
}
