/**
 * The rules of locked notes. A lock covers a note and its descendants. Every device applies it to
 * its own user's actions only, so a change that was made before the lock arrived is kept.
 */
import { mergeVectors, type VersionVector } from "../clock/version-vector.ts";
import { type DocumentId, idBytes, type MemberId, type ReplicaId } from "../id/id.ts";
import type { Written } from "./catalog-items.ts";
import { type CatalogNote, hexOf, isTextField } from "./catalog-view.ts";
import type { NoteTree } from "./note-tree.ts";

/** An edit of the catalog was refused, and changed nothing. */
export class LockViolation extends Error {
  /** The note or folder that has the lock. */
  readonly holder: CatalogNote;

  constructor(holder: CatalogNote) {
    super(`the note ${holder.id} is locked`);
    this.holder = holder;
  }
}

/** The note and its ancestors, from the top level down. */
function pathTo(tree: NoteTree, id: DocumentId): CatalogNote[] {
  const path: DocumentId[] = [];
  for (let at: DocumentId | undefined = id; at !== undefined; at = tree.parentOf(at)) path.push(at);
  return path.reverse().flatMap((each) => tree.get(each) ?? []);
}

/** The outermost note or folder whose lock covers this note. */
export const lockHolder = (tree: NoteTree, id: DocumentId | undefined): CatalogNote | undefined =>
  id !== undefined && tree.is("locked", id)
    ? pathTo(tree, id).find(({ locked }) => locked !== undefined)
    : undefined;

/** The note or folder whose lock keeps this one out of the trash and the archive. */
export const removalBlocker = (tree: NoteTree, id: DocumentId): CatalogNote | undefined =>
  lockHolder(tree, id) ??
  tree.notes.find(
    (note) =>
      note.locked !== undefined && !tree.is("trashed", note.id) && tree.isWithin(note.id, id),
  );

/** The note or folder whose lock forbids writing these fields of a note. */
export function writeBlocker(
  tree: NoteTree,
  id: DocumentId,
  fields: Written,
): CatalogNote | undefined {
  const { trashed, archived, parent } = fields;
  if (trashed === true || archived === true) return removalBlocker(tree, id);
  // Restoring may move a note. It is allowed, because a lock can cross a trashing.
  if ("trashed" in fields || "archived" in fields) return undefined;
  const isChanged = Object.keys(fields).some(
    (name) => isTextField(name) || name === "parent" || name === "order",
  );
  if (!isChanged) return undefined;
  return lockHolder(tree, id) ?? lockHolder(tree, parent as DocumentId | undefined);
}

export const isLockField = (name: string): boolean => name === "locked" || name === "lockSeen";

export const mayUnlock = (holder: CatalogNote, member: MemberId, role: string): boolean =>
  role === "owner" || (role !== "reader" && holder.locked === member);

/** The number of positions that fit into one change. */
const positionsMax = 1_000;

/** The `lockSeen` or `trashSeen` field. Undefined if there are too many logs. */
export const seenField = (seen: VersionVector): string | undefined =>
  seen.size > positionsMax
    ? undefined
    : ["1", ...Array.from(seen, ([log, seq]) => `${log}:${seq}`)].join(" ");

/**
 * The edits of a locked note that a member knew of when they locked it or accepted its text.
 * Undefined if it is not locked, or nobody recorded them.
 */
export function seenAtLock(tree: NoteTree, id: DocumentId): VersionVector | undefined {
  if (!tree.is("locked", id)) return undefined;
  const vectors = pathTo(tree, id)
    .filter((note) => note.locked !== undefined || note.id === id)
    .flatMap(({ lockSeen }) => seenInField(lockSeen) ?? []);
  return vectors.length === 0 ? undefined : vectors.reduce((a, b) => mergeVectors(a, b));
}

/** Reads `seenField`, in its order. Undefined if it is unset, or of another version. */
export function seenInField(field = ""): VersionVector | undefined {
  const [version, ...positions] = field.split(" ");
  if (version !== "1") return undefined;
  const seen = new Map<ReplicaId, number>();
  for (const position of positions) {
    const [name, digits] = position.split(":");
    const [log, seq] = [hexOf<ReplicaId>(name, idBytes.replica), Number(digits)];
    if (log !== undefined && seq >= (seen.get(log) ?? 0)) seen.set(log, seq);
  }
  return seen;
}
