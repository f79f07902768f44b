/** Carries suggestions to a document that has similar text but no common history. */
import * as Y from "yjs";
import { recordAcceptance } from "@skein/shared/note/acceptances.ts";
import { commentMarks, type CommentPlace } from "@skein/shared/note/comment-places.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import {
  declineSuggestion,
  linkSuggestion,
  recordSuggestion,
  type SuggestionState,
  suggestionStates,
} from "@skein/shared/note/suggestions.ts";
import { FlatNote } from "./flat-note.ts";
import { locateSuggestion } from "./locate-suggestion.ts";

/** A range of a note's plain text, in which lines are joined by a line feed. */
export interface SavedPlace {
  /** In UTF-16 units. */
  readonly offset: number;
  readonly before: string;
  readonly text: string;
  readonly after: string;
}

export interface PortableSuggestion extends SuggestionState {
  /** Undefined if its line is no longer in the note. */
  readonly place: SavedPlace | undefined;
}

const contextUnits = 60;

export function portableSuggestions(doc: Y.Doc): PortableSuggestion[] {
  const states = suggestionStates(doc);
  if (states.size === 0) return [];
  const [flat, marks] = [new FlatNote(doc), commentMarks(doc)];
  return Array.from(states.values(), (suggestion) => {
    const { name, replaced } = suggestion;
    const { from, to, text, isLineGone } = locateSuggestion(flat, replaced, marks.get(name)?.place);
    const before = flat.text.slice(Math.max(0, from - contextUnits), from).toWellFormed();
    const after = flat.text.slice(to, to + contextUnits).toWellFormed();
    return { ...suggestion, place: isLineGone ? undefined : { offset: from, before, text, after } };
  });
}

/** Idempotent. Of a suggestion that `doc` has already, it adds only messages and an acceptance. */
export function addSuggestions(doc: Y.Doc, suggestions: readonly PortableSuggestion[]): void {
  if (suggestions.length === 0) return;
  const [flat, states] = [new FlatNote(doc), suggestionStates(doc)];
  for (const suggestion of suggestions) {
    const { name, place, messages, decision } = suggestion;
    const known = states.get(name);
    doc.transact((transaction) => {
      // It comes first, so that it claims no clocks.
      if (decision?.kind === "accepted" && known?.decision?.kind !== "accepted")
        recordAcceptance(transaction, name, decision);
      if (known === undefined) recordSuggestion(doc, suggestion, anchorAt(flat, place));
      if (known === undefined && decision !== undefined && decision.kind !== "accepted")
        declineSuggestion(doc, name, decision);
      for (const message of messages)
        if (!known?.messages.includes(message)) linkSuggestion(doc, name, message);
    });
  }
}

/** The match with the most context wins, then the nearest. Text that is missing reads as deleted. */
function anchorAt(flat: FlatNote, place: SavedPlace | undefined): CommentPlace {
  if (place === undefined) {
    const outside = Y.createRelativePositionFromTypeIndex(noteContent(flat.doc), 0);
    const position = Y.encodeRelativePosition(outside);
    return { from: position, to: position, quote: "", exact: true };
  }
  const { offset, before, after } = place;
  const all = flat.text;
  const text = all.includes(place.text) ? place.text : "";
  let best = { at: 0, score: -1 };
  for (let at = 0; at + text.length <= all.length; at++) {
    if (!all.startsWith(text, at)) continue;
    let [left, right] = [0, 0];
    while (left < contextUnits && left < at && all[at - left - 1] === before.at(-left - 1)) left++;
    while (
      right < Math.min(contextUnits, after.length) &&
      all[at + text.length + right] === after[right]
    )
      right++;
    const score = left + right;
    const isNearer = Math.abs(at - offset) < Math.abs(best.at - offset);
    if (score > best.score || (score === best.score && isNearer)) best = { at, score };
  }
  const anchor = flat.placeAt(best.at, best.at + text.length);
  return text === "" ? { ...anchor, exact: true } : anchor;
}
