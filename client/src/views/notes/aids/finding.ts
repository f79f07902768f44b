/** Searches the text of a note, and counts its words. */
import type { Node } from "@tiptap/pm/model";
import { findFolded } from "../../../model/text/find-folded.ts";

export interface Found {
  readonly from: number;
  readonly to: number;
  readonly text?: string;
}

/** The most matches that are listed. Replace all is not limited. */
export const foundMax = 1_000;

export function findIn(
  doc: Node,
  query: string,
  matchesCase: boolean,
  countMax = foundMax,
  start = 0,
): Found[] {
  const found: Found[] = [];
  if (query === "") return found;
  const sought = new RegExp(query.replaceAll(/[\\^$.*+?()[\]{}|/]/gu, "\\$&"), "gu");
  doc.descendants((node, at) => {
    if (found.length >= countMax) return false;
    if (at < start) return false;
    if (!node.isTextblock) return true;
    // An inline node occupies one position, so it becomes one placeholder character.
    const text = node.textBetween(0, node.content.size, undefined, "\uFFFC");
    const ranges = matchesCase
      ? Array.from(text.matchAll(sought), ({ index }) => [index, index + query.length] as const)
      : findFolded(text, query);
    for (const [from, to] of ranges) {
      if (found.length >= countMax) break;
      found.push({ from: at + 1 + from, to: at + 1 + to, text: text.slice(from, to) });
    }
    return false;
  });
  return found;
}

/** Matches for Replace all. An accent can make another word, so those are only replaced one by one. */
export function replaceableIn(doc: Node, query: string, matchesCase: boolean, start = 0): Found[] {
  const normalize = (text: string): string => text.normalize().toLowerCase();
  return findIn(doc, query, matchesCase, Infinity, start).filter(
    ({ text = "" }) => normalize(text) === normalize(query),
  );
}

/** Counts words in any language, including those written without spaces. */
export function countWords(text: string): number {
  let count = 0;
  for (const { isWordLike } of new Intl.Segmenter(undefined, { granularity: "word" }).segment(
    text,
  )) {
    if (isWordLike === true) count++;
  }
  return count;
}
