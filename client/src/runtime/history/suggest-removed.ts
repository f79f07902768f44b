/** Keeps the text that a restore removes from other members, as suggestions in their names. */
import * as Y from "yjs";
import type { MemberId } from "@skein/shared/id/id.ts";
import { recordSuggestion, type Suggestion } from "@skein/shared/note/suggestions.ts";
import type { Run } from "../../model/content/content.ts";
import {
  type RemovedText,
  removedText,
  type WrittenLine,
} from "../../model/history/removed-text.ts";
import { type FlatLine, FlatNote, type Span } from "../../model/suggestions/flat-note.ts";

/** `unknown` stands for an author whom this device cannot identify. */
type Author = MemberId | "unknown";

export interface Restoring {
  readonly before: readonly WrittenLine<Author>[];
  readonly by: MemberId;
  /** Unique, and without spaces. */
  readonly name: string;
  readonly atMs: number;
}

const runsOf = ({ parts }: FlatLine): readonly Run[] => parts.flatMap(({ runs }) => runs);

/** @param written the authors of the note's characters. Undefined for the member who restores. */
export function writtenLines(
  doc: Y.Doc,
  written: readonly (readonly [count: number, author: Author | undefined])[],
): Restoring["before"] {
  const authors = written.flatMap(([count, author]) => Array.from({ length: count }, () => author));
  let end = 0;
  return new FlatNote(doc).lines.map((line) => ({
    runs: runsOf(line),
    authors: line.parts.flatMap(({ type, from, to }) =>
      type instanceof Y.XmlText ? authors.slice(end, (end += to - from)) : [undefined],
    ),
  }));
}

/** Call it right after the restore has changed `doc`. */
export function suggestRemoved(doc: Y.Doc, restoring: Restoring): readonly Suggestion[] {
  const { before, by: against, name, atMs } = restoring;
  const flat = new FlatNote(doc);
  return doc.transact(() =>
    removedText(before, flat.lines.map(runsOf)).map((removed, at) => {
      const { from, to, runs } = placed(flat.lines, removed);
      const replaced = flat.text.slice(from, to);
      const by = removed.by === "unknown" ? undefined : removed.by;
      const crossing = { against, isRestore: true } as const;
      const suggestion = { name: `${name}-${at}`, replaced, runs, by, crossing, atMs };
      recordSuggestion(doc, suggestion, flat.placeAt(from, to));
      return suggestion;
    }),
  );
}

/** New lines never go into code or a row's properties. */
function placed(
  lines: readonly FlatLine[],
  { line, range, runs }: RemovedText<Author>,
): Span & { readonly runs: readonly Run[] } {
  const start = lines[line]?.from ?? 0;
  if (range) return { from: start + range.from, to: start + range.to, runs };
  const isProse = ({ block }: FlatLine): boolean => /^(paragraph|heading)$/u.test(block.nodeName);
  const above = lines.slice(0, line + 1).findLast(isProse);
  const { from, to } = above ?? lines.find(isProse) ?? lines.at(-1) ?? { from: 0, to: 0 };
  const feed = from < to ? [{ text: "\n", marks: {} }] : [];
  return above || !lines.some(isProse)
    ? { from: to, to, runs: [...feed, ...runs] }
    : { from, to: from, runs: [...runs, ...feed] };
}
