/** Tells members about suggestions that were just recorded in a note. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Suggestion, suggestedText } from "@skein/shared/note/suggestions.ts";
import type * as Y from "yjs";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { postConflicts } from "../notes/conflict-comments.ts";

/** Call it while the note is open, after `recordSuggestion`, and commit the note afterwards. */
export async function announceSuggestions(
  core: SpaceCore,
  { id }: { readonly id: DocumentId; readonly doc: Y.Doc },
  suggestions: readonly Suggestion[],
): Promise<void> {
  const conflicts = suggestions.map((each) => ({ kept: each.replaced, lost: suggestedText(each) }));
  await postConflicts(core, id, conflicts);
}
