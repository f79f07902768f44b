/** Lists a note's open suggestions with the text that each would replace now. */
import type * as Y from "yjs";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import { type Suggestion, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { FlatNote } from "./flat-note.ts";
import { type Located, locateSuggestion } from "./locate-suggestion.ts";

export interface OpenSuggestion extends Suggestion {
  readonly now: Located;
  /** The ends of `now`. Unlike offsets, they stay valid when the note changes. */
  readonly ends: readonly [Y.RelativePosition, Y.RelativePosition];
}

export function openSuggestions(doc: Y.Doc): readonly OpenSuggestion[] {
  const open = [...suggestionStates(doc).values()].filter(({ decision }) => !decision);
  if (open.length === 0) return [];
  const [flat, marks] = [new FlatNote(doc), commentMarks(doc)];
  return open.map((suggestion) => {
    const now = locateSuggestion(flat, suggestion.replaced, marks.get(suggestion.name)?.place);
    const ends = [flat.positionAt(now.from, 0), flat.positionAt(now.to, -1)] as const;
    return { ...suggestion, now, ends };
  });
}
