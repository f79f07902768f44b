/** Names the authors of the suggestions that a merge by content has recorded, and tells them. */
import type * as Y from "yjs";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { AuthoredUpdate } from "@skein/shared/crdt/engine/yjs-document.ts";
import { resolveUpdate } from "@skein/shared/crdt/engine/yjs-update.ts";
import { isUpdate } from "@skein/shared/device/retained-edit-rows.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import { recordSuggestion } from "@skein/shared/note/suggestions.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Recorded } from "../../model/suggestions/record-losses.ts";
import { announceSuggestions } from "../comments/announce-suggestions.ts";
import { readEdits } from "./retained-edits.ts";

/** Call it while the note is open, and commit the note afterwards. */
export async function announceLosses(
  core: SpaceCore,
  note: { readonly id: DocumentId; readonly doc: Y.Doc },
  recorded: readonly Recorded[],
): Promise<void> {
  if (recorded.length === 0) return;
  await core.untilApplied(core.head.get());
  const { steps = [] } = (await readEdits(core, note.id)) ?? {};
  const [updates, authors] = [steps.filter(isUpdate), new NoteAuthors(core.device.suite, note.id)];
  const authorOf = (characters: readonly Y.ID[]): MemberId | undefined => {
    const newest = updates.findLast((step) =>
      authors.authored([step]).some((update) => insertsAny(update, characters)),
    );
    return newest && core.memberOf(newest.id.replica);
  };
  const marks = commentMarks(note.doc);
  const named = note.doc.transact(() =>
    recorded.map(({ inNote, ...suggestion }) => {
      const [author, place] = [
        inNote && authorOf(inNote.characters),
        marks.get(suggestion.name)?.place,
      ];
      if (author === undefined || place === undefined) return suggestion;
      const role = inNote?.hasLost ? { by: author } : { crossing: { against: author } };
      recordSuggestion(note.doc, { ...suggestion, ...role }, place);
      return { ...suggestion, ...role };
    }),
  );
  await announceSuggestions(core, note, named);
}

function insertsAny({ client, update }: AuthoredUpdate, characters: readonly Y.ID[]): boolean {
  const clocks = characters.filter((id) => id.client === client).map(({ clock }) => clock);
  const parts = clocks.length > 0 ? resolveUpdate(update, client) : undefined;
  const span = isMalformed(parts) ? undefined : parts?.span;
  return span !== undefined && clocks.some((clock) => span.start <= clock && clock < span.end);
}
