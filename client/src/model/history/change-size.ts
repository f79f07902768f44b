/** Measures how much two versions of a note differ. Pure. */
import { type Content, Element, isSame, sizeOf } from "../content/content.ts";
import { wordsOf } from "../content/words.ts";
import { growsPastLimit } from "../note/note-size.ts";
import type { Shown } from "./compare.ts";

/** In words. Both are 0 for a change such as a tick or a picture. */
export interface ChangeSize {
  readonly added: number;
  readonly removed: number;
}

const withoutEmptyLines = (content: Content): Content =>
  content.filter(
    (piece) =>
      !(piece instanceof Element && piece.name === "paragraph" && piece.children.length === 0),
  );

/** It ignores empty lines, which an editor adds by itself. */
export const readsTheSame = (a: Content, b: Content): boolean =>
  isSame(withoutEmptyLines(a), withoutEmptyLines(b));

/** Whether comparing or showing it can take minutes. */
export const isVeryLarge = (content: Content = []): boolean =>
  growsPastLimit({ characters: sizeOf(content), blocks: content.length });

export const changeSizeOf = (shown: readonly Shown[]): ChangeSize => ({
  added: countWords(shown, "added"),
  removed: countWords(shown, "gone"),
});

function countWords(shown: readonly Shown[], change: "added" | "gone"): number {
  let count = 0;
  for (const part of shown) {
    if (part.kind === "element") count += countWords(part.children, change);
    else if (part.change === change)
      count += wordsOf(part.run.text).filter(({ key }) => /[\p{L}\p{N}]/u.test(key)).length;
  }
  return count;
}
