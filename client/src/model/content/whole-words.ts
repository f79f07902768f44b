/** Widens a difference between two lists of tokens to whole words. One word can be several tokens. */
import type { Hunk } from "./hunks.ts";
import { type IsBoundary, wordBoundaries } from "./word-boundaries.ts";
import type { Word } from "./words.ts";

/** A word, or an inline element with the text that it shows. */
export interface Token extends Word {
  readonly label?: string;
}

/** Stands for an inline element, which takes one position in a line. */
const elementCharacter = "\uFFFC";

export const textOfTokens = (tokens: readonly Token[]): string =>
  tokens.map(({ key, label }) => (label === undefined ? key : elementCharacter)).join("");

/** A link's target, in Markdown or by itself. Its parts are merged separately. */
const linkTarget = /(?<=\]\(|\]: )\S+|^[a-z]+:\/\/\S+$/gu;

/** Like `wordBoundaries`, but for the index of a token. */
export function tokenBoundaries(tokens: readonly Token[]): IsBoundary {
  const isBoundary = wordBoundaries(
    textOfTokens(tokens).replaceAll(linkTarget, (target) => target.replaceAll("/", " ")),
  );
  const offsets = offsetsOf(tokens);
  return (at) => isBoundary(offsets[at] ?? 0);
}

/** Where each token begins in `textOfTokens`, and where the last one ends. */
export function offsetsOf(tokens: readonly Token[]): readonly number[] {
  let offset = 0;
  return [0, ...tokens.map(({ key, label }) => (offset += label === undefined ? key.length : 1))];
}

/** The result can overlap the next hunk, if both change one word. */
export function widened(hunk: Hunk, inBase: IsBoundary, inSide: IsBoundary): Hunk {
  let { from, to, at, until } = hunk;
  while (!inBase(from) || !inSide(at)) [from, at] = [from - 1, at - 1];
  while (!inBase(to) || !inSide(until)) [to, until] = [to + 1, until + 1];
  return { from: Math.max(0, from), to, at: Math.max(0, at), until };
}
