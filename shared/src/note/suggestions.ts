/**
 * Suggested changes to a note's text (docs/protocol/notes.md#suggestions). They are stored in the
 * note's root map `comments`, and each has an ordinary comment anchor under its name.
 */
import type * as Y from "yjs";
import type { MemberId } from "../id/id.ts";
import { type CommentPlace, placeComment } from "./comment-places.ts";
import { recordsOf } from "./settlements.ts";

/** Text with its formatting, as Yjs stores it. The marks are untrusted input. */
export interface SuggestedRun {
  readonly text: string;
  readonly marks: Readonly<Record<string, unknown>>;
}

export interface Suggestion {
  /** Has no spaces. Devices that derive one suggestion from the same edits give it the same name. */
  readonly name: string;
  /** The whole text of its range when it was made. Empty for an addition. */
  readonly replaced: string;
  /** Empty for a deletion. A line feed starts a new line, as Enter does. */
  readonly runs: readonly SuggestedRun[];
  /** The member who wrote the text. Undefined if that is unknown, or was a guest. */
  readonly by: MemberId | undefined;
  /** Set if this is an edit that could not be applied. `against` wrote the text that stands. */
  readonly crossing?: { readonly against: MemberId | undefined };
  /** In epoch milliseconds, by the clock of the device that recorded it. */
  readonly atMs: number;
}

export const suggestionPrefix = "suggestion ";
const form = 1;

export const suggestedText = ({ runs }: Pick<Suggestion, "runs">): string =>
  runs.map(({ text }) => text).join("");

/** @param place an empty range for an addition. */
export function recordSuggestion(doc: Y.Doc, suggestion: Suggestion, place: CommentPlace): void {
  const { name, replaced, runs, by, crossing, atMs } = suggestion;
  placeComment(doc, name, place);
  recordsOf(doc).set(suggestionPrefix + name, {
    form,
    replaced: replaced.toWellFormed(),
    runs: runs.map(({ text, marks }) => [text.toWellFormed(), marks]),
    by: by ?? null,
    ...(crossing && { against: crossing.against ?? null }),
    time: atMs,
  });
}

/** All suggestions, including those that were accepted or declined. Invalid records are ignored. */
export function suggestionsIn(doc: Y.Doc): readonly Suggestion[] {
  return [...recordsOf(doc)].flatMap(([key, value]) => {
    if (!key.startsWith(suggestionPrefix) || !isRecord(value) || value["form"] !== form) return [];
    const { replaced, runs, by, against, time } = value;
    if (typeof replaced !== "string" || typeof time !== "number" || !Array.isArray(runs)) return [];
    return {
      name: key.slice(suggestionPrefix.length),
      replaced,
      runs: runs.flatMap(runIn),
      by: memberIn(by),
      ...(against !== undefined && { crossing: { against: memberIn(against) } }),
      atMs: time,
    };
  });
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;

const memberIn = (value: unknown): MemberId | undefined =>
  typeof value === "string" ? (value as MemberId) : undefined;

function runIn(row: unknown): readonly SuggestedRun[] {
  const [text, marks] = Array.isArray(row) ? (row as readonly unknown[]) : [];
  return typeof text === "string" && isRecord(marks) ? [{ text, marks }] : [];
}
