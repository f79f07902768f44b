/** Marks the updates in which a program replaced whole words, as opposed to a person who typed. */
import type * as Y from "yjs";

const mark = "skein:program";
const decoder = new TextDecoder();

/** Call it in the transaction of the edit. */
export function markProgramEdit(doc: Y.Doc): void {
  doc.getMap("meta").set("last edit", mark);
}

/** A string value is encoded as the type 119, its length and its characters. */
export const isProgramEdit = (update: Uint8Array): boolean =>
  decoder.decode(update).includes(`${String.fromCodePoint(119, mark.length)}${mark}`);
