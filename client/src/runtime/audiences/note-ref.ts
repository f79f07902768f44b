/**
 * Types and helpers that refer to a note together with its space. A space's *audiences* are the
 * space itself, its conversations and the user's private notes. Each is stored as a separate space.
 */
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { hostsGuests } from "../../engine/core/space-kind.ts";
import type { Space } from "../../engine/space.ts";
import { lastEdits } from "../erasure/note-writers.ts";
import { SharingRefused } from "./sharing-api.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

export interface NoteRef {
  readonly space: Space;
  readonly note: DocumentId;
}

export const parentOf = (held: OpenSpaces, space: Space): Space =>
  (space.within && held.space(space.within)) ?? space;

/** The other open audiences of the same space. */
export const siblingsOf = (held: OpenSpaces, space: Space): readonly Space[] =>
  held.all
    .get()
    .filter((other) => other !== space && !hostsGuests(other.core))
    .filter(({ within, tag }) => (within ?? tag) === (space.within ?? space.tag));

/**
 * Finds the note in the other audiences. Returns undefined if several have that id, which only a
 * modified app can cause.
 */
export function findOriginal(
  held: OpenSpaces,
  movedTo: Space,
  note: DocumentId,
): NoteRef | undefined {
  const [space, ...more] = siblingsOf(held, movedTo).filter(({ catalog: { tree } }) =>
    tree.get().get(note),
  );
  return space === undefined || more.length > 0 ? undefined : { space, note };
}

/** Whether no other audience has this id. A modified app can reuse the id of a note that it cannot read. */
export const isUnambiguous = (held: OpenSpaces, { space, note }: NoteRef): boolean =>
  !siblingsOf(held, space).some(
    ({ catalog: { tree, deleted: deletedNotes } }) =>
      tree.get().get(note) ?? deletedNotes.get().has(note),
  );

/** Throws unless the note is listed. A device that was just linked may not have listed it yet. */
export function requireNote({ space, note }: NoteRef): CatalogNote {
  const tree = space.catalog.tree.get();
  const row = tree.get(note);
  if (row?.kind === "page" && !tree.is("trashed", note)) return row;
  throw new SharingRefused(
    row !== undefined || space.catalog.deleted.get().has(note)
      ? t("This note has been moved or deleted.")
      : t("This note is still syncing to this device. Try again in a moment."),
  );
}

export function canEdit({ core }: Pick<Space, "core">, member: MemberId | undefined): boolean {
  const known = member && core.membership.get().members.get(member);
  return known !== undefined && !known.hasLeft && known.role !== "reader";
}

/** Whether `to` has a reader that `from` lacks. */
export function hasNewReaders(from: Space, to: Space): boolean {
  const { members } = from.core.membership.get();
  const readers = [...to.core.membership.get().members.values()];
  return readers.some(({ id, hasLeft }) => !hasLeft && members.get(id)?.hasLeft !== false);
}

/** Returns, for each log, the sequence number of its last entry that changed the note. */
export const editsOf = ({ space, note }: NoteRef): Promise<Map<ReplicaId, number>> =>
  lastEdits(space.core, note);
