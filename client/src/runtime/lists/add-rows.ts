/**
 * Creates lists and rows. A note's text is written before the note is listed, so an interruption
 * leaves only whole rows.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { Space } from "../../engine/space.ts";
import { definitionLengthMax } from "../../model/lists/base-yaml.ts";
import type { Content } from "../../model/content/content.ts";
import { columnsMax, rowsMax } from "../../model/lists/list.ts";
import { listContent, rowContent, withTargets } from "../../model/lists/list-content.ts";
import { definitionYaml } from "../../model/lists/write-definition.ts";
import { writeFirstText } from "../import/first-text.ts";
import type { Added, NewList, NewRow, Progress } from "./api.ts";
import type { ListContext } from "./watch-view.ts";
import { isWithinLimits, noteFinder, refusalOf } from "./write-cells.ts";

/** The number of notes that are committed together. */
const batchSize = 128;

interface NewNote {
  readonly id: DocumentId;
  readonly title: string;
  readonly parent: DocumentId | undefined;
  readonly content: Content;
}

export async function createList(
  { space, index }: ListContext,
  { title, parent, rows = [], ...definition }: NewList,
  progress: Progress = {},
): Promise<Added<{ readonly list: DocumentId }>> {
  const refusal = space.core.mayWrite ? parent && refusalOf(space, parent) : "refused";
  if (refusal !== undefined) return { kind: refusal };
  if (rows.length > rowsMax || definition.columns.length > columnsMax) return { kind: "too large" };
  const list = space.catalog.newNoteId();
  const [yaml, notes] = [definitionYaml(definition), notesOf(space, list, rows)];
  if (notes === undefined || yaml.length > definitionLengthMax) return { kind: "too large" };
  await writeNotes(space, [{ id: list, title, parent, content: listContent(yaml) }]);
  await writeNotes(space, notes, progress);
  await index.showEdits([list, ...notes.map(({ id }) => id)]);
  return { kind: "saved", list };
}

export async function addRows(
  { space, index }: ListContext,
  list: DocumentId,
  rows: readonly NewRow[],
  progress: Progress = {},
): Promise<Added<{ readonly rows: readonly DocumentId[] }>> {
  await space.catalog.catchUp();
  const tree = space.catalog.tree.get();
  const refusal = tree.get(list)?.kind === "page" ? refusalOf(space, list) : "gone";
  if (refusal !== undefined) return { kind: refusal };
  // Only the shared note is copied back from a guest's space.
  if (kindOf(space.core) === "guest copy") return { kind: "refused" };
  const count = tree.childrenOf(list).filter(({ trashed }) => !trashed).length + rows.length;
  const notes = count > rowsMax ? undefined : notesOf(space, list, rows);
  if (notes === undefined) return { kind: "too large" };
  await writeNotes(space, notes, progress);
  const ids = notes.map(({ id }) => id);
  await index.showEdits(ids);
  return { kind: "saved", rows: ids };
}

/** Undefined if a row is too large. */
function notesOf(
  { catalog }: Space,
  parent: DocumentId,
  rows: readonly NewRow[],
): NewNote[] | undefined {
  const noteTitled = noteFinder(catalog.tree.get());
  const notes = rows.map(({ title, cells = {}, body }) => {
    const content = withTargets(rowContent(cells, body), cells, noteTitled);
    return { id: catalog.newNoteId(), title, parent, content };
  });
  return notes.every(({ title, content }) => isWithinLimits(title, content)) ? notes : undefined;
}

async function writeNotes(
  { core, peers, catalog }: Space,
  notes: readonly NewNote[],
  { onProgress }: Progress = {},
): Promise<void> {
  const write = async (batch: readonly NewNote[]): Promise<void> => {
    await Promise.all(
      batch.map(({ id, content }) => writeFirstText(core, peers, id, { content, files: [] })),
    );
    await catalog.createNotes(batch.map(({ id, title, parent }) => ({ id, title, parent })));
  };
  // On a full disk a write waits for free space. Fail instead of keeping the user waiting.
  const problem = Promise.withResolvers<never>();
  const unsubscribe = core.onTrouble.on((error) => error !== undefined && problem.reject(error));
  try {
    for (let done = 0; done < notes.length; done += batchSize) {
      await Promise.race([write(notes.slice(done, done + batchSize)), problem.promise]);
      onProgress?.(Math.min(done + batchSize, notes.length), notes.length);
    }
  } finally {
    unsubscribe();
  }
}
