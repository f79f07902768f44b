/** Turns the text that a user typed for a range into the smallest suggestion of whole words. */
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import type { Suggestion } from "@skein/shared/note/suggestions.ts";
import { isEqual, type Run, textOf } from "../content/content.ts";
import { markedWordsOf, wordHunks, wordsOf } from "../content/words.ts";
import type { FlatNote, Span } from "./flat-note.ts";

export interface TypedChange extends Pick<Suggestion, "replaced" | "runs"> {
  readonly place: CommentPlace;
}

/** Undefined if the text is unchanged. */
export function typedChange(flat: FlatNote, range: Span, typed: string): TypedChange | undefined {
  const old = flat.text.slice(range.from, range.to);
  if (old === typed) return undefined;
  const start = commonLength(tokensOf(old), tokensOf(typed));
  const [oldRest, typedRest] = [old.slice(start), typed.slice(start)];
  const end = commonLength(tokensOf(oldRest).toReversed(), tokensOf(typedRest).toReversed());
  const [from, to] = [range.from + start, range.to - end];
  const text = typed.slice(start, typed.length - end);
  const runs = formatted(flat, { from, to }, text);
  return { replaced: flat.text.slice(from, to), runs, place: flat.placeAt(from, to) };
}

const tokensOf = (text: string): readonly string[] => wordsOf(text).map(({ key }) => key);

function commonLength(a: readonly string[], b: readonly string[]): number {
  const differs = a.findIndex((word, at) => word !== b[at]);
  return (differs < 0 ? a : a.slice(0, differs)).join("").length;
}

/** Unchanged words keep their formatting, and a new word takes that of the word it replaces. */
function formatted(flat: FlatNote, range: Span, text: string): readonly Run[] {
  const [old, typed] = [markedWordsOf(flat.runsIn(range.from, range.to)), wordsOf(text)];
  const runs: Run[] = [];
  let next = 0;
  for (const { from, to, at, until } of wordHunks(old, typed)) {
    runs.push(...old.slice(next, from).flatMap((word) => word.runs));
    next = to;
    const replaced = old.slice(from, to);
    const offset = old.slice(0, from).reduce((sum, { key }) => sum + key.length, range.from);
    // An addition is formatted like the text on both of its sides.
    const fallback = replaced.at(-1)?.runs ?? flat.runsIn(offset - 1, offset + 1).filter(isInLine);
    const unpaired = Map.groupBy(replaced, ({ isBlank }) => isBlank);
    for (const { key, isBlank } of typed.slice(at, until)) {
      const marks = sharedMarks(unpaired.get(isBlank)?.shift()?.runs ?? fallback);
      runs.push({ text: key, marks });
    }
  }
  return textOf([...runs, ...old.slice(next).flatMap((word) => word.runs)])?.runs ?? [];
}

const isInLine = ({ text }: Run): boolean => text !== "\n";

function sharedMarks(runs: readonly Run[]): Run["marks"] {
  const shared = Object.entries(runs[0]?.marks ?? {}).filter(([name, value]) =>
    runs.every(({ marks }) => isEqual(marks[name], value)),
  );
  return Object.fromEntries(shared);
}
