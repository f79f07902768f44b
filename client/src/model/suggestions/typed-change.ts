/** Turns the text that a user typed for a range into the smallest suggestion of whole words. */
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import type { Suggestion } from "@skein/shared/note/suggestions.ts";
import { isEqual, type Run, sliced } from "../content/content.ts";
import { wordsOf } from "../content/words.ts";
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
  // An addition is formatted like the text on both of its sides.
  const marks = from < to ? sharedMarks(flat, from, to) : sharedMarks(flat, from - 1, to + 1);
  const runs = text === "" ? [] : [{ text, marks }];
  return { replaced: flat.text.slice(from, to), runs, place: flat.placeAt(from, to) };
}

const tokensOf = (text: string): readonly string[] => wordsOf(text).map(({ key }) => key);

function commonLength(a: readonly string[], b: readonly string[]): number {
  const differs = a.findIndex((word, at) => word !== b[at]);
  return (differs < 0 ? a : a.slice(0, differs)).join("").length;
}

function sharedMarks({ lines }: FlatNote, from: number, to: number): Run["marks"] {
  const runs = lines
    .flatMap(({ parts }) => parts)
    .flatMap((part) => sliced(part.runs, from - part.from, to - part.from));
  const shared = Object.entries(runs[0]?.marks ?? {}).filter(([name, value]) =>
    runs.every(({ marks }) => isEqual(marks[name], value)),
  );
  return Object.fromEntries(shared);
}
