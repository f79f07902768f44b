/** Implements the SDK's methods that rename, move, trash and restore notes. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { foldedName } from "../model/chat/channel-names.ts";
import type { Space } from "../engine/space.ts";
import { checkUnlocked } from "../runtime/api/note-locked.ts";
import type { Lifetime } from "./lifetime.ts";
import { pick } from "./pick.ts";
import { change } from "./turns.ts";
import type { FullSpace, Note } from "./types.ts";

type Tree = Pick<
  FullSpace,
  "trashedNotes" | "renameNote" | "moveNote" | "trashNote" | "restoreNote"
>;

export function noteOf(tree: NoteTree, id: DocumentId): Note {
  const folder: string[] = [];
  for (let at = tree.parentOf(id); at !== undefined; at = tree.parentOf(at))
    folder.unshift(tree.get(at)?.title ?? "");
  const { title = "", otherTitles } = tree.get(id) ?? {};
  return { id, title, ...(otherTitles && { otherTitles }), ...(folder.length > 0 && { folder }) };
}

export async function noteRows(
  space: Space,
  inTrash: boolean,
): Promise<{ id: DocumentId; name: string }[]> {
  await space.core.ready;
  await space.catalog.catchUp();
  return space.catalog.notes
    .get()
    .flatMap(({ id, title, trashed }) => (trashed === inTrash ? [{ id, name: title }] : []));
}

export function noteTreeFacade(space: Space, life: Lifetime): Tree {
  const edit = (
    note: string,
    task: (id: DocumentId) => Promise<unknown>,
    inTrash = false,
  ): Promise<void> =>
    life.write(() =>
      change(space, life, async () => {
        await task(
          pick(inTrash ? "trashed note" : "note", await noteRows(space, inTrash), note).id,
        );
      }),
    );

  async function move(note: DocumentId, path: readonly string[]): Promise<void> {
    checkUnlocked(space.catalog.tree.get(), note);
    let parent: DocumentId | undefined;
    for (const name of path) {
      const tree = space.catalog.tree.get();
      const folders = tree
        .childrenOf(parent)
        .filter(({ id, kind }) => kind === "folder" && tree.isListed(id));
      const found =
        folders.find(({ title }) => title === name) ??
        folders.find(({ title }) => foldedName(title) === foldedName(name));
      parent = found?.id ?? (await space.catalog.createFolder(name, parent));
    }
    if (space.catalog.tree.get().parentOf(note) !== parent)
      await space.catalog.moveNote(note, parent, "last");
  }

  return {
    trashedNotes: () =>
      life.read(space, async () =>
        (await noteRows(space, true)).map(({ id }) => noteOf(space.catalog.tree.get(), id)),
      ),
    renameNote: (note, title) => edit(note, (id) => space.notes.rename(id, title)),
    moveNote: (note, folder) => edit(note, (id) => move(id, folder)),
    trashNote: (note) => edit(note, (id) => space.trashAndAnnounce(id, true)),
    restoreNote: (note) => edit(note, (id) => space.trashAndAnnounce(id, false), true),
  };
}
