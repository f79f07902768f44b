/** Accepts a suggestion in a note's document, as one edit that an editor can undo. */
import type * as Y from "yjs";
import { recordAcceptance } from "@skein/shared/note/acceptances.ts";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import { type Decider, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { FlatNote } from "./flat-note.ts";
import { locateSuggestion } from "./locate-suggestion.ts";
import { replaceRange } from "./replace-range.ts";

/** The origin of the transaction that accepts. */
export class Accepting {
  readonly name: string;
  readonly decider: Decider;

  constructor(name: string, decider: Decider) {
    this.name = name;
    this.decider = decider;
  }
}

/** `changed`: the text is not the one that the user saw. `closed`: it is decided or unknown. */
export type AcceptResult = "accepted" | "changed" | "closed";

/** @param seen the text that the user agreed to replace. By default, the suggestion's own. */
export function accept(doc: Y.Doc, name: string, decider: Decider, seen?: string): AcceptResult {
  const suggestion = suggestionStates(doc).get(name);
  if (suggestion === undefined || suggestion.decision !== undefined) return "closed";
  const { replaced, runs } = suggestion;
  const flat = new FlatNote(doc);
  const range = locateSuggestion(flat, replaced, commentMarks(doc).get(name)?.place);
  if (range.text !== (seen ?? replaced)) return "changed";
  doc.transact(
    (transaction) => {
      const copied = replaceRange(transaction, flat, range, runs);
      recordAcceptance(transaction, name, decider, copied);
    },
    new Accepting(name, decider),
  );
  return "accepted";
}
