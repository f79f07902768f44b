/** Detects and ranks autocompletions before the caret: block, member, note, tag or emoji. */
import type { EditorState } from "@tiptap/pm/state";
import { folded } from "../../../model/text/fold.ts";

export interface Completing {
  readonly of: "block" | "member" | "note" | "tag" | "emoji";
  /** The text between the trigger character and the caret. */
  readonly typed: string;
  /** The start position in the document, including the trigger. */
  readonly from: number;
  readonly to: number;
}

/** How far back from the caret to look: enough for the longest name and its trigger. */
const lookbackChars = 80;

const triggers: readonly (readonly [Completing["of"], RegExp])[] = [
  ["note", /\[\[([^\][\n\uFFFC]{0,60})$/u],
  // `#` alone does not trigger, because it may start a heading.
  ["tag", /(?<![\p{L}\p{M}\p{N}_/&#])#([\p{L}\p{M}\p{N}\p{Extended_Pictographic}_/-]{1,64})$/u],
  ["block", /(?<!\S)[/／]((?:[\p{L}\p{N}][\p{L}\p{M}\p{N} ]{0,23})?)$/u],
  ["emoji", /(?<![\p{L}\p{N}:]):([\p{L}\p{M}\p{N}_+-]{2,30}|\p{sc=Han})$/u],
  // Last, because a name can have spaces and would swallow the command in "@Ana /due". A space
  // directly after `@` is ordinary text.
  ["member", /(?:(?<![\p{L}\p{N}])@|＠)((?:[^@＠\s\uFFFC][^@＠\n\uFFFC]{0,59})?)$/u],
];

/** Returns undefined in code, or if there is no trigger before the caret. */
export function completingIn({ selection }: EditorState): Completing | undefined {
  const { $from, empty } = selection;
  const { parent, parentOffset: end } = $from;
  const isCode = parent.type.spec.code === true || $from.marks().some(({ type }) => type.spec.code);
  if (!empty || !parent.isTextblock || isCode) return undefined;
  const before = parent.textBetween(Math.max(0, end - lookbackChars), end, undefined, "\uFFFC");
  for (const [of, pattern] of triggers) {
    const match = pattern.exec(before);
    if (match === null) continue;
    const [whole, typed = ""] = match;
    return { of, typed, from: $from.pos - whole.length, to: $from.pos };
  }
  return undefined;
}

/** Filters and ranks items: matches at the start, then at a word's start, then anywhere. */
export function rankMatches<T>(
  items: readonly T[],
  typed: string,
  wordsOf: (item: T) => string,
): T[] {
  const sought = folded(typed.trim());
  const ranked = items.flatMap((item) => {
    const words = folded(wordsOf(item));
    const at = ` ${words}`.indexOf(` ${sought}`);
    const rank = at === 0 ? 0 : at > 0 ? 1 : words.includes(sought) ? 2 : 3;
    return rank === 3 ? [] : [{ item, rank }];
  });
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item);
}
