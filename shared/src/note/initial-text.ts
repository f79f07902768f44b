/** Marks the end of a note's imported or copied text, which history keeps as its own version. */
import type * as Y from "yjs";

const key = "initial text";
const decoder = new TextDecoder();

/** Call it once, after writing that text and before anybody can edit it. */
export function markInitialText(doc: Y.Doc): void {
  doc.getMap("meta").set(key, true);
}

/** The first write to a root map's key spells out both names, each after its length. */
export const endsInitialText = (update: Uint8Array): boolean =>
  decoder.decode(update).includes(`\u0004meta${String.fromCodePoint(key.length)}${key}`);
