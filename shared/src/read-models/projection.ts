/**
 * The projections of chat, the catalog and note history. Chat's stores the messages, amendments and
 * files of channels as the rows that views read. Everything runs in the caller's transaction.
 */
import { expiryOf } from "../chat/amendment.ts";
import { textChangedAt } from "../crdt/op/amendment.ts";
import {
  appliedStores,
  applyEntries,
  combineProjections,
  type Projection,
} from "../device/applying.ts";
import type { Writing } from "../device/kv.ts";
import type { PlacedOperation } from "../device/placement.ts";
import type { ReadyEntry } from "../device/store.ts";
import { chatStores, stores } from "../device/stores.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { putAmendment } from "./amendment-rows.ts";
import { appendItemFields } from "./catalog-field-rows.ts";
import { putChunkRows } from "./chunk-rows.ts";
import { effectsOf } from "./entry-effects.ts";
import { type ModelOf, modelOf } from "./operation-kinds.ts";
import { queueErasure } from "./erasure-queue.ts";
import { putExpiry } from "./expiry-rows.ts";
import { putFileRow } from "./file-rows.ts";
import { channelCounts, insertMessages, placeMessages } from "./message-rows.ts";
import { invalidateSearchIndex } from "./search-index-rows.ts";

const chatModels: ReadonlySet<string> = new Set(["channel", "amendment", "file"]);

export const chatProjection: Projection = {
  stores: [...chatStores, stores.words, stores.expiries],
  placementOf: (kind) => (chatModels.has(modelOf(kind)) ? "projected" : "deferred"),
  apply: place,
  restoreCounts: (tx, space, channel, counts) => tx.put(stores.channels, [space, channel], counts),
  async restoreMessages(tx, space, channel, messages, appliedAtMs) {
    const kept = messages.map((message) => ({ ...message, appliedAtMs }));
    const newest = (await channelCounts(tx, space, channel))?.newest;
    // They were counted when the manifest was installed.
    await placeMessages(tx, space, channel, kept, newest);
  },
};

export const catalogProjection: Projection = {
  stores: [],
  placementOf: (kind) => (modelOf(kind) === "fields" ? "projected" : "deferred"),
  apply: appendItemFields,
};

/** Named and moved versions are stored as they are. */
export const historyProjection: Projection = {
  stores: [],
  placementOf: (kind) => (modelOf(kind) === "whole" ? "whole" : "deferred"),
  apply: () => [],
};

export const appProjection: Projection = combineProjections([
  chatProjection,
  catalogProjection,
  historyProjection,
]);

/** The projection of an app version that knows fewer kinds. */
export const projectionOf = (known: ModelOf): Projection => ({
  ...appProjection,
  placementOf: (kind) =>
    known(kind) === "deferred" ? "deferred" : appProjection.placementOf(kind),
});

/** The stores that `project` changes. */
export const projectedStores: readonly string[] = appliedStores(appProjection);

/** Applies `entries`, which must be in causal order, to the read models. */
export const project = (
  tx: Writing,
  space: SpaceTag,
  entries: readonly ReadyEntry[],
): Promise<void> => applyEntries(appProjection, tx, space, entries);

function place(tx: Writing, space: SpaceTag, placed: readonly PlacedOperation[]): Promise<void>[] {
  const { messages, amendments, files } = effectsOf(placed);
  for (const [channel, list] of amendments) {
    for (const amendment of list) putAmendment(tx, space, channel, amendment);
  }
  for (const operation of placed) {
    const expiry = modelOf(operation.kind) === "amendment" ? expiryOf(operation) : undefined;
    if (expiry !== undefined) putExpiry(tx, space, operation.document, operation, expiry);
  }
  for (const [channel, list] of files) {
    for (const file of list) {
      putFileRow(tx, space, channel, file);
      putChunkRows(tx, space, channel, file);
    }
  }
  const changedLamports = (channel: DocumentId): number[] => [
    ...[...(messages.get(channel) ?? []), ...(files.get(channel) ?? [])].map(
      ({ lamport }) => lamport,
    ),
    ...(amendments.get(channel) ?? []).flatMap(({ op }) => textChangedAt(op) ?? []),
  ];
  const channels = new Set([...messages.keys(), ...files.keys(), ...amendments.keys()]);
  return [
    ...[...channels].map((channel) =>
      invalidateSearchIndex(tx, space, channel, changedLamports(channel)),
    ),
    ...[...amendments].flatMap(([channel, list]) =>
      list.map((each) => queueErasure(tx, space, channel, each)),
    ),
    ...[...messages].map(([channel, batch]) => insertMessages(tx, space, channel, batch)),
  ];
}
