/**
 * A worker that holds the spaces' full-text indexes, so that indexing and queries do not block the
 * page.
 */
import { invokeOnIndex, type FromIndex, type ToIndex } from "../model/search/index-messages.ts";
import { TextIndex } from "../model/search/text-index.ts";

declare const self: DedicatedWorkerGlobalScope;

const indexes = new Map<number, TextIndex>();

self.addEventListener("message", ({ data }: MessageEvent<ToIndex>) => {
  if (data.verb === "clear") {
    indexes.delete(data.index);
    return;
  }
  const index = indexes.get(data.index) ?? new TextIndex();
  indexes.set(data.index, index);
  const answer = invokeOnIndex(index, data);
  if (data.ask !== undefined) self.postMessage({ ask: data.ask, answer } satisfies FromIndex);
});
