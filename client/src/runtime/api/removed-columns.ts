/** Reads which of a row's values its list no longer shows. Importing this file loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { isListYaml } from "../../model/lists/base-block.ts";
import { readDefinition } from "../../model/lists/definition.ts";
import type { RemovedColumns } from "../../model/lists/hidden-cells.ts";
import type { Definition } from "../../model/lists/list.ts";
import { baseBlocksIn } from "../../model/lists/note-facts.ts";
import { yamlIn } from "../../model/note/properties-blocks.ts";
import { Cell, type Observable, sameValue } from "../../platform/observable.ts";
import { watchListOf } from "./watch-list.ts";

/** Lets a list that is open in this tab apply the change first. */
const rereadAfterMs = 200;

/** Empty for a note that is not a row. */
export const removedColumnsOf = (space: Space, row: DocumentId): Promise<RemovedColumns> =>
  removedColumnsIn(space, space.catalog.tree.get().listOf(row));

/** Resolves once the columns are known. */
export async function watchRemovedColumns(
  space: Space,
  row: DocumentId,
): Promise<{ readonly removed: Observable<RemovedColumns>; readonly stop: () => void }> {
  const removed = new Cell<RemovedColumns>("unknown");
  const read = async (): Promise<void> => {
    const now = await removedColumnsOf(space, row).catch(() => "unknown" as const);
    if (!sameValue(now, removed.get())) removed.set(now);
  };
  const task = space.core.device.scheduler.coalesce(rereadAfterMs, read, "removed columns");
  const stop = watchListOf(space, row, () => task.request());
  await read();
  return { removed, stop };
}

export async function removedColumnsIn(
  space: Space,
  list: DocumentId | undefined,
): Promise<RemovedColumns> {
  const definition = await definitionIn(space, list);
  return definition === "unknown" ? definition : (definition?.removed.map(({ id }) => id) ?? []);
}

/** It reads the note and not the index, which can lag behind a removal. */
export async function definitionIn(
  { notes }: Space,
  list: DocumentId | undefined,
): Promise<Definition | "unknown" | undefined> {
  if (list === undefined) return undefined;
  const { doc, fragment, close } = await notes.loaded.carry(list, { despiteLock: true });
  try {
    const yaml = baseBlocksIn(doc.getXmlFragment(fragment)).map(yamlIn).find(isListYaml);
    return yaml === undefined ? undefined : (readDefinition(yaml) ?? "unknown");
  } finally {
    await close();
  }
}
