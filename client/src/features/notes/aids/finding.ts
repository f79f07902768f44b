/** Finds words in a note. */
import type { Node } from "@tiptap/pm/model";
import { findFolded } from "../../../model/text/find-folded.ts";

export interface Found {
  readonly from: number;
  readonly to: number;
  readonly text?: string;
}

/** More are not counted: nobody goes through them one by one. All of them can be replaced. */
export const foundMax = 1_000;

export function findIn(
  doc: Node,
  words: string,
  matchesCase: boolean,
  countMax = foundMax,
): Found[] {
  const found: Found[] = [];
  if (words === "") return found;
  const sought = new RegExp(words.replaceAll(/[\\^$.*+?()[\]{}|/]/gu, "\\$&"), "gu");
  doc.descendants((node, at) => {
    if (found.length >= countMax) return false;
    if (!node.isTextblock) return true;
    // What stands in a line and is no text takes one place in it.
    const text = node.textBetween(0, node.content.size, undefined, "\uFFFC");
    const ranges = matchesCase
      ? Array.from(text.matchAll(sought), ({ index }) => [index, index + words.length] as const)
      : findFolded(text, words);
    for (const [from, to] of ranges) {
      if (found.length >= countMax) break;
      found.push({ from: at + 1 + from, to: at + 1 + to, text: text.slice(from, to) });
    }
    return false;
  });
  return found;
}

/** Matches for Replace all. An accent can make another word, so those are only replaced one by one. */
export function replaceableIn(doc: Node, words: string, matchesCase: boolean): Found[] {
  const letters = (text: string): string => text.normalize().toLowerCase();
  return findIn(doc, words, matchesCase, Infinity).filter(
    ({ text = "" }) => letters(text) === letters(words),
  );
}

/** How many words somebody would count, whatever the language. */
export function countWords(text: string): number {
  let count = 0;
  for (const { isWordLike } of new Intl.Segmenter(undefined, { granularity: "word" }).segment(
    text,
  )) {
    if (isWordLike === true) count++;
  }
  return count;
}
