/** Writes the merged lines of a note, and the suggestions that keep the changes that lost. */
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { settledKey } from "@skein/shared/note/edit-context.ts";
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import {
  recordSuggestion,
  type Suggestion,
  suggestedText,
  suggestionsIn,
} from "@skein/shared/note/suggestions.ts";
import * as Y from "yjs";
import { nameOf } from "../history/cuts.ts";
import { recordMoves } from "../history/moved-text.ts";
import { openSuggestions } from "../suggestions/open-suggestions.ts";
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
    recordMoves(
      doc,
      lines.flatMap((line) => applyLineEdit(doc, line)),
    );
    // A change can lose a second time, under the name of a copy of its text.
    const open = new Set(
      lost.length > 0
        ? openSuggestions(doc).map((each) => keyOf(each, each.now.text, each.ends[0]))
        : [],
    );
    for (const { name, line, from, to, standing, runs, by, against } of lost) {
      const replaced = suggestedText({ runs: standing });
      const crossing = { against: against && memberOf(against) };
      const suggestion = { name, replaced, runs, by: by && memberOf(by), crossing, atMs: nowMs };
      const text = textAt(doc, line) as Y.XmlText;
      let at = from;
      for (const { text: part, marks } of standing) {
        if (Object.keys(marks).length > 0) text.format(at, part.length, { ...marks });
        at += part.length;
      }
      const start = Y.createRelativePositionFromTypeIndex(text, from, 0);
      const end = Y.createRelativePositionFromTypeIndex(text, to, -1);
      const key = keyOf(suggestion, replaced, start);
      if (known.has(name) || open.has(key)) continue;
      open.add(key);
      const [first, last] = [Y.encodeRelativePosition(start), Y.encodeRelativePosition(end)];
      recordSuggestion(doc, suggestion, { from: first, to: last, quote: replaced, exact: true });
      suggestions.push(suggestion);
    }
    const names = lines.map(({ line }) => nameOf(line));
    doc.getMap("meta").set(settledKey, names);
  }, lineRepairOrigin);
  return suggestions;
}

const keyOf = (suggestion: Suggestion, replaced: string, { item }: Y.RelativePosition): string =>
  JSON.stringify([item && nameOf(item), replaced, suggestedText(suggestion)]);
