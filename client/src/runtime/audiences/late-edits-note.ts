/** Finds the place of the private note that keeps a user's late edits of a shared note. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import { bytesOfId, type DocumentId } from "@skein/shared/id/id.ts";
import { onlyMe } from "../conversations/only-me.ts";
import { type NoteRef, parentOf } from "./note-ref.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

/** The id is derived, so that a retry finds the same note. */
export const lateEditsId = (suite: Suite, note: DocumentId, occasion: Uint8Array): DocumentId =>
  toHex(suite.hash("skein/late-edits", bytesOfId(note), occasion).subarray(0, 8)) as DocumentId;

/**
 * Returns undefined if an earlier attempt has created the note.
 * @param occasion tells these edits from other late edits of the same note.
 */
export async function newLateEditsNote(
  held: OpenSpaces,
  from: NoteRef,
  occasion: Uint8Array,
): Promise<NoteRef | undefined> {
  const space = held.space(await onlyMe(held, parentOf(held, from.space).tag));
  // Untranslated: an error for programs.
  if (space === undefined) throw new Error("The private notes are not open on this device.");
  const note = lateEditsId(space.core.device.suite, from.note, occasion);
  await space.core.ready;
  await space.catalog.catchUp();
  const exists =
    space.catalog.tree.get().get(note) !== undefined || space.catalog.deleted.get().has(note);
  return exists ? undefined : { space, note };
}
