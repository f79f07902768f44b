/** Holds the indexes of spaces' words beside the page, so that neither filling nor asking them holds anybody up. */
import type { FromIndex, ToIndex } from "../search/index-messages.ts";
import { TextIndex } from "../search/text-index.ts";

declare const self: DedicatedWorkerGlobalScope;

const indexes = new Map<number, TextIndex>();

self.addEventListener("message", ({ data }: MessageEvent<ToIndex>) => {
  const index = indexes.get(data.index) ?? new TextIndex();
  indexes.set(data.index, index);
  switch (data.kind) {
    case "put":
      return index.put(data.texts);
    case "remove":
      return index.remove(data.id);
    case "clear":
      indexes.delete(data.index);
      return;
    case "find": {
      const answer: FromIndex = { ask: data.ask, ids: index.find(data.query) };
      return self.postMessage(answer);
    }
    case "notes naming": {
      const answer: FromIndex = { ask: data.ask, ids: index.notesNaming(data.title) };
      return self.postMessage(answer);
    }
  }
});
