/** Reads and accepts the suggestions of a note. */
import type { Space } from "@skein/client/engine/space.ts";
import { accept } from "@skein/client/model/suggestions/accept.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Suggestion, suggestedText, suggestionsIn } from "@skein/shared/note/suggestions.ts";
import { expect } from "vitest";

export async function suggestionsOf(
  space: Space,
  note: DocumentId,
): Promise<readonly Suggestion[]> {
  const open = await space.notes.open(note);
  const suggestions = suggestionsIn(open.doc);
  await open.close();
  return suggestions;
}

/** The text that each one replaces, and its own. */
export const suggestedIn = async (space: Space, note: DocumentId): Promise<string[][]> =>
  (await suggestionsOf(space, note)).map((each) => [each.replaced, suggestedText(each)]);

export async function acceptAll(space: Space, note: DocumentId): Promise<void> {
  const open = await space.notes.open(note);
  for (const { name } of suggestionsIn(open.doc))
    expect(accept(open.doc, name, { by: space.core.me, atMs: 0 })).toBe("accepted");
  await open.close();
}
