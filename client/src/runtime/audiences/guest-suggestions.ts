/**
 * Passes the words that lost a merge between a note and its guests' copy, so that the members and
 * the guests both see them. Suggestions that people make stay where they are, like comments.
 */
import type * as Y from "yjs";
import type { MemberId } from "@skein/shared/id/id.ts";
import { suggestedText, suggestionsIn } from "@skein/shared/note/suggestions.ts";
import { type Content, Text } from "../../model/content/content.ts";
import { type Located, locatedIn, withNoteSide } from "../../model/suggestions/record-losses.ts";

/** Guests can write any record, so they cannot bring a note above this many suggestions. */
const suggestionsMax = 500;
const charactersMax = 10_000;

/**
 * The suggestions from edits that crossed within the copy, as when a guest was offline. Call it
 * before the copy is merged into the note, while the note still has the member's words.
 * @param host the user, as a member of the guests' space.
 */
export function crossedInCopy(note: Y.Doc, copy: Y.Doc, host: MemberId | undefined): Located {
  const known = new Set(suggestionsIn(note).map(({ name }) => name));
  const { text, suggestions } = locatedIn(
    copy,
    (each) =>
      each.crossing !== undefined &&
      !known.has(each.name) &&
      /^\S{1,200}$/u.test(each.name) &&
      each.replaced.length + suggestedText(each).length <= charactersMax,
  );
  const allowed = suggestions.slice(0, Math.max(0, suggestionsMax - known.size));
  const found = withNoteSide(note, { text, suggestions: allowed }, host);
  return { text, suggestions: found.suggestions.map((each) => ({ ...each, ...noAuthors })) };
}

/** The two spaces have different members, and a guest must not choose or learn an author. */
const noAuthors = { by: undefined, crossing: { against: undefined } } as const;

export const withoutAuthors = ({ text, suggestions }: Located): Located => ({
  text,
  suggestions: suggestions.map((each) => ({ ...each, ...noAuthors, inNote: undefined })),
});

export const withMappedText = (
  { text, suggestions }: Located,
  map: (content: Content) => Content,
): Located => ({
  text,
  suggestions: suggestions.map((each) => ({
    ...each,
    runs: map([new Text(each.runs)]).flatMap((piece) => (piece instanceof Text ? piece.runs : [])),
  })),
});
