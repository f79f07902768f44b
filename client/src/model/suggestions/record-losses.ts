/** Records the changes that lost in a merge by content as suggestions in the note. */
import type * as Y from "yjs";
import { concatBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import {
  recordSuggestion,
  type Suggestion,
  suggestionStates,
} from "@skein/shared/note/suggestions.ts";
import { FlatNote, type Span } from "./flat-note.ts";
import { locateSuggestion } from "./locate-suggestion.ts";
import type { Side } from "../content/conflicts.ts";
import { textOf, textOfRuns } from "../content/content.ts";
import { type Hunk, hunksOf } from "../content/hunks.ts";
import type { Losses } from "../content/lost-changes.ts";
import { startsOf } from "../content/word-edits.ts";
import { wordsOf } from "../content/words.ts";

/** Whoever brings an edit to the note. The other side of the merge is the note itself. */
export interface Writer {
  readonly side: Side;
  /** Undefined for a guest or an external editor. */
  readonly member?: MemberId | undefined;
  readonly atMs: number;
}

export interface Recorded extends Suggestion {
  /** The note's side of the conflict. Only the log can tell who wrote its characters. */
  readonly inNote?: { readonly characters: readonly Y.ID[]; readonly hasLost: boolean } | undefined;
}

/** Suggestions with their ranges in a text, so that they can be recorded in any note that has it. */
export interface Located {
  readonly text: string;
  readonly suggestions: readonly (Recorded & Span)[];
}

/**
 * Call it before the merged content is written. The names depend on the characters that the note has
 * there now, so they are the same when the merge is repeated, and differ in a later conflict.
 */
export function suggestionsFor(doc: Y.Doc, { text, changes }: Losses, writer: Writer): Located {
  if (changes.length === 0) return { text, suggestions: [] };
  const note = new FlatNote(doc);
  const edits = editsBetween(text, note.text);
  const { side, member, atMs } = writer;
  const names = new Set<string>();
  const suggestions = changes.map(({ from, to, runs, loser }) => {
    const replaced = text.slice(from, to);
    const old = rangeWithEdits(edits, { from, to });
    const place = note.placeAt(old.from, old.to);
    const identity = concatBytes(
      place.from,
      place.to,
      new TextEncoder().encode(JSON.stringify([replaced, textOfRuns(runs)])),
    );
    let digest = sha256(identity);
    while (names.has(nameOf(digest))) digest = sha256(digest);
    names.add(nameOf(digest));
    const inNote = { characters: charactersIn(note, old), hasLost: loser !== side };
    const [by, against] = inNote.hasLost ? [undefined, member] : [member, undefined];
    return {
      name: nameOf(digest),
      replaced,
      runs,
      by,
      crossing: { against },
      atMs,
      from,
      to,
      inNote,
    };
  });
  return { text, suggestions };
}

const nameOf = (digest: Uint8Array): string => `merge-${toHex(digest.subarray(0, 12))}`;

const charactersIn = (note: FlatNote, { from, to }: Span): Y.ID[] =>
  Array.from({ length: to - from }, (_, step) => from + step).flatMap((offset) =>
    note.text.charAt(offset).trim() === "" ? [] : (note.positionAt(offset, 0).item ?? []),
  );

/**
 * Finds the words that lost in another document in this note, which has not merged it yet. Its
 * records are untrusted, so only the note's exact words that it did replace are attributed.
 * @param writer the member who wrote this note's text into the other document.
 */
export function withNoteSide(doc: Y.Doc, located: Located, writer: MemberId | undefined): Located {
  if (located.suggestions.length === 0 || writer === undefined) return located;
  const note = new FlatNote(doc);
  const edits = editsBetween(located.text, note.text);
  const suggestions = located.suggestions.map((each) => {
    const range = rangeWithEdits(edits, each);
    const runs = note.runsIn(range.from, range.to);
    const isReplaced = textOfRuns(runs) !== located.text.slice(each.from, each.to);
    if (each.by !== writer || !isReplaced || textOf(runs)?.key !== textOf(each.runs)?.key)
      return each;
    return { ...each, inNote: { characters: charactersIn(note, range), hasLost: true } };
  });
  return { ...located, suggestions };
}

/** The open suggestions of a note that `isWanted`. */
export function locatedIn(doc: Y.Doc, isWanted: (suggestion: Suggestion) => boolean): Located {
  const wanted = [...suggestionStates(doc).values()].filter(
    (each) => each.decision === undefined && isWanted(each),
  );
  if (wanted.length === 0) return { text: "", suggestions: [] };
  const [note, marks] = [new FlatNote(doc), commentMarks(doc)];
  const suggestions = wanted.map((each) => {
    const { from, to } = locateSuggestion(note, each.replaced, marks.get(each.name)?.place);
    return { ...each, from, to };
  });
  return { text: note.text, suggestions };
}

/**
 * Runs `write`, and records the suggestions that the note lacks in the same transaction.
 * @returns the new ones.
 */
export function writeWithSuggestions(
  doc: Y.Doc,
  located: readonly Located[],
  origin: unknown,
  write: () => void,
): readonly Recorded[] {
  if (located.every(({ suggestions }) => suggestions.length === 0)) {
    write();
    return [];
  }
  return doc.transact(() => {
    write();
    return located.flatMap((each) => record(doc, each));
  }, origin);
}

function record(doc: Y.Doc, { text, suggestions }: Located): readonly Recorded[] {
  const taken = commentMarks(doc);
  const fresh = suggestions.filter(({ name }) => !taken.has(name));
  if (fresh.length === 0) return [];
  const note = new FlatNote(doc);
  const edits = editsBetween(text, note.text);
  for (const suggestion of fresh) {
    const { from, to } = rangeAfter(edits, suggestion);
    recordSuggestion(doc, suggestion, note.placeAt(from, to));
  }
  return fresh;
}

/** By words, with offsets in UTF-16 units. A line feed is a word, so that no edit hides one. */
function editsBetween(before: string, after: string): readonly Hunk[] {
  const [here = [], there = []] = [before, after].map((text) =>
    text.split(/(\n)/u).flatMap((part) => wordsOf(part)),
  );
  const [starts, others] = [startsOf(here, 0), startsOf(there, 0)];
  return hunksOf(here, there).map(({ from, to, at, until }) => ({
    from: starts[from] ?? 0,
    to: starts[to] ?? 0,
    at: others[at] ?? 0,
    until: others[until] ?? 0,
  }));
}

/** The range after the edits, without text that they insert at its ends. */
function rangeAfter(edits: readonly Hunk[], { from, to }: Span): Span {
  const first = edits.findLast((edit) => edit.from <= from);
  const last = edits.findLast((edit) => edit.from < to);
  const end = last ? last.until + Math.max(0, to - last.to) : to;
  if (first === undefined) return { from, to: end };
  const start = from < first.to ? first.at : first.until + from - first.to;
  return { from: from < to ? Math.min(start, end) : end, to: end };
}

/** The range after the edits, with all that they write at its ends. */
function rangeWithEdits(edits: readonly Hunk[], range: Span): Span {
  // A whole line is inserted before or after a line feed.
  const slack = range.from === range.to ? 1 : 0;
  return edits
    .filter(({ from, to }) => from <= range.to + slack && range.from <= to + slack)
    .reduce(
      ({ from, to }, { at, until }) => ({ from: Math.min(from, at), to: Math.max(to, until) }),
      rangeAfter(edits, range),
    );
}
