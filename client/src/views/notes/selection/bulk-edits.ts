/** Moves, tags, locks or trashes several notes as one action, which can be undone. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../../engine/space.ts";
import { Refusal } from "../../../platform/refusal.ts";
import { placeOfNote } from "../tree/note-places.ts";

export interface BulkEdit {
  readonly changed: readonly DocumentId[];
  /** The number of notes that a lock kept as they were. */
  readonly refusedCount: number;
  /** Reverts all that it can, and then rejects if a lock has arrived meanwhile. */
  undo(): Promise<void>;
}

type Undo = () => Promise<unknown>;

/** The listed notes in the tree's order, from `tops` down as far as `descends` allows. */
function walk(
  tree: NoteTree,
  tops: readonly CatalogNote[],
  descends: (note: CatalogNote) => boolean,
): CatalogNote[] {
  const found: CatalogNote[] = [];
  const open = tops.toReversed();
  for (let note = open.pop(); note !== undefined; note = open.pop()) {
    if (!tree.isListed(note.id)) continue;
    found.push(note);
    if (descends(note)) for (const child of tree.childrenOf(note.id).toReversed()) open.push(child);
  }
  return found;
}

/** The selected notes that are not inside another selected one. */
export function outermost(tree: NoteTree, notes: Iterable<DocumentId>): CatalogNote[] {
  const selected = new Set(notes);
  return walk(tree, tree.childrenOf(undefined), ({ id }) => !selected.has(id)).filter(({ id }) =>
    selected.has(id),
  );
}

/** The selected notes and folders, and everything inside them. */
export const withContents = (tree: NoteTree, notes: Iterable<DocumentId>): CatalogNote[] =>
  walk(tree, outermost(tree, notes), () => true);

/** @param edit resolves with undefined if it had nothing to do. */
async function editEach(
  notes: readonly CatalogNote[],
  edit: (note: CatalogNote) => Promise<Undo | undefined>,
): Promise<BulkEdit> {
  const undos = new Map<DocumentId, Undo>();
  let refusedCount = 0;
  for (const note of notes) {
    try {
      const undo = await edit(note);
      if (undo !== undefined) undos.set(note.id, undo);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      refusedCount++;
    }
  }
  return {
    changed: [...undos.keys()],
    refusedCount,
    async undo() {
      const errors: unknown[] = [];
      // In the same order, because a moved note returns to its place after the one before it.
      for (const undo of undos.values()) await undo().catch((error: unknown) => errors.push(error));
      if (errors.length > 0) throw errors[0];
    },
  };
}

export function moveNotes(
  { catalog }: Space,
  notes: readonly DocumentId[],
  folder: DocumentId | undefined,
): Promise<BulkEdit> {
  const tree = catalog.tree.get();
  return editEach(outermost(tree, notes), async ({ id }) => {
    const { parent, place } = placeOfNote(tree, id);
    if (parent === folder) return undefined;
    await catalog.moveNote(id, folder, "last");
    return () => catalog.moveNote(id, parent, place);
  });
}

/** A folder stands for the notes in it. */
export function tagNotes(
  { catalog }: Space,
  notes: readonly DocumentId[],
  tags: readonly string[],
): Promise<BulkEdit> {
  const tree = catalog.tree.get();
  const pages = walk(tree, outermost(tree, notes), ({ kind }) => kind === "folder").filter(
    ({ kind }) => kind === "page",
  );
  return editEach(pages, async ({ id, tags: before }) => {
    const add = tags.filter((tag) => !before.includes(tag));
    if (add.length === 0) return undefined;
    await catalog.tagNote(id, { add });
    return () => catalog.tagNote(id, { remove: add });
  });
}

export async function lockNotes(space: Space, notes: readonly DocumentId[]): Promise<BulkEdit> {
  const locks = await space.notes.locks();
  const tree = space.catalog.tree.get();
  return editEach(outermost(tree, notes), async ({ id }) => {
    if (tree.is("locked", id)) return undefined;
    await locks.lock(id);
    return () => locks.unlock(id);
  });
}

/** A note stays locked with its folder, unless that is selected too. */
export async function unlockNotes(space: Space, notes: readonly DocumentId[]): Promise<BulkEdit> {
  const locks = await space.notes.locks();
  const { tree } = space.catalog;
  const selected = withContents(tree.get(), notes).filter(({ id }) => notes.includes(id));
  return editEach(selected, async ({ id, locked }) => {
    if (tree.get().highest("locked", id) !== undefined) throw new Refusal();
    if (locked === undefined) return undefined;
    await locks.unlock(id);
    return () => locks.lock(id);
  });
}

/** @param setTrashed also tells those who are going to an event. */
export function trashNotes(
  { catalog }: Space,
  notes: readonly DocumentId[],
  setTrashed: (note: DocumentId, isTrashed: boolean) => Promise<unknown>,
): Promise<BulkEdit> {
  return editEach(outermost(catalog.tree.get(), notes), async ({ id }) => {
    await setTrashed(id, true);
    return () => setTrashed(id, false);
  });
}
