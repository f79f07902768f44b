/** Writes the merged lines of a note, and the suggestions that keep the changes that lost. */
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { settledKey } from "@skein/shared/note/edit-context.ts";
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import {
  recordSuggestion,
  type Suggestion,
  suggestionsIn,
} from "@skein/shared/note/suggestions.ts";
import * as Y from "yjs";
import { entriesOf, nameOf } from "../history/cuts.ts";
import type { Findings } from "./find-crossings.ts";
import { applyLineEdit, canApply, textAt } from "./line-edit.ts";

export interface Settler {
  readonly memberOf: (replica: ReplicaId) => MemberId | undefined;
  readonly nowMs: number;
}

/** Returns the new suggestions, or undefined if `doc` differs from the note that was read. */
export function writeMerge(
  doc: Y.Doc,
  { lines, lost }: Pick<Findings, "lines" | "lost">,
  { memberOf, nowMs }: Settler,
): readonly Suggestion[] | undefined {
  if (lines.length === 0) return [];
  if (!lines.every((line) => canApply(doc, line))) return undefined;
  const known = new Set(suggestionsIn(doc).map(({ name }) => name));
  const suggestions: Suggestion[] = [];
  doc.transact(() => {
    const copies = lines.flatMap((line) => applyLineEdit(doc, line));
    for (const [key, value] of entriesOf(copies)) noteCopies(doc).set(key, value);
    for (const { name, line, from, to, replaced, runs, by, against } of lost) {
      if (known.has(name)) continue;
      const crossing = { against: against && memberOf(against) };
      const suggestion = { name, replaced, runs, by: by && memberOf(by), crossing, atMs: nowMs };
      const text = textAt(doc, line) as Y.XmlText;
      const positionAt = (index: number, side: number): Uint8Array =>
        Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(text, index, side));
      const place = {
        from: positionAt(from, 0),
        to: positionAt(to, -1),
        quote: replaced,
        exact: true,
      } as const;
      recordSuggestion(doc, suggestion, place);
      suggestions.push(suggestion);
    }
    doc.getMap("meta").set(
      settledKey,
      lines.map(({ line }) => nameOf(line)),
    );
  }, lineRepairOrigin);
  return suggestions;
}
