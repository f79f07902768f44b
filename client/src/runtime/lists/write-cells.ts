/** Sets cells in rows' notes. Every interface changes a cell through this file, which loads Yjs. */
import { clipped } from "@skein/shared/catalog/catalog-view.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { type Content, plainText } from "../../model/content/content.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import { itemsOf } from "../../model/lists/cells.ts";
import { titleColumn } from "../../model/lists/list.ts";
import { contentWithCells, withTargets } from "../../model/lists/list-content.ts";
import { propertiesLengthMax } from "../../model/lists/row-properties.ts";
import { changeNote } from "../notes/change-note.ts";
import type { CellEdit, ListRefusal } from "./api.ts";
import type { ListContext } from "./watch-view.ts";

export const origin = "list";
/** The number of notes that are open at once. */
const batchSize = 32;

export function refusalOf({ core, catalog }: Space, note: DocumentId): ListRefusal | undefined {
  const tree = catalog.tree.get();
  if (tree.get(note) === undefined || tree.is("trashed", note)) return "gone";
  return !core.mayWrite || tree.is("locked", note) ? "refused" : undefined;
}

/** A title that several notes have refers to none of them. */
export function noteFinder(tree: NoteTree): (title: string) => DocumentId | undefined {
  let byTitle: Map<string, readonly { readonly id: DocumentId }[]> | undefined;
  return (title) => {
    byTitle ??= Map.groupBy(
      tree.notes.filter(({ id, kind }) => kind === "page" && !tree.is("trashed", id)),
      (note) => note.title,
    );
    const [note, namesake] = byTitle.get(title) ?? [];
    return namesake === undefined ? note?.id : undefined;
  };
}

/** Longer text would be cut off. */
export const isWithinLimits = (title: string, content: Content): boolean =>
  clipped(title) === title.toWellFormed() &&
  plainText(content.filter(isProperties)).length <= propertiesLengthMax;

export async function setCells(
  { space, index }: ListContext,
  edits: readonly CellEdit[],
): Promise<"saved" | ListRefusal> {
  const noteTitled = noteFinder(space.catalog.tree.get());
  const results: ("saved" | ListRefusal)[] = [];
  for (let at = 0; at < edits.length; at += batchSize) {
    const batch = edits.slice(at, at + batchSize);
    results.push(...(await Promise.all(batch.map((edit) => writeRow(space, edit, noteTitled)))));
  }
  await index.showEdits(edits.filter((_, at) => results[at] === "saved").map(({ row }) => row));
  return results.find((result) => result !== "saved") ?? "saved";
}

async function writeRow(
  space: Space,
  { row, cells }: CellEdit,
  noteTitled: (title: string) => DocumentId | undefined,
): Promise<"saved" | ListRefusal> {
  let refusal = refusalOf(space, row);
  if (refusal !== undefined) return refusal;
  const name = cells[titleColumn];
  const title = name === undefined ? undefined : itemsOf(name).join(", ");
  const { kind } = await changeNote(
    { core: space.core, notes: space.notes.loaded, note: row },
    origin,
    (before) => {
      const after = contentWithCells(before, cells);
      if (after === undefined) refusal = "invalid";
      else if (!isWithinLimits(title ?? "", after)) refusal = "too large";
      else return withTargets(after, cells, noteTitled);
      return before;
    },
    // Concurrent changes then repeat a property instead of mixing its values.
    { wholeWords: true },
  );
  if (kind === "refused") return kind;
  if (refusal === undefined && title !== undefined) await space.notes.rename(row, title);
  return refusal ?? "saved";
}
