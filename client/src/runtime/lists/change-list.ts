/** Changes the columns and views in a `base` block. Importing this file loads Yjs. */
import { impliedYaml } from "../../model/lists/definition.ts";
import { editBlock } from "../../model/lists/edit-block.ts";
import type { DefinitionChange } from "../../model/lists/list.ts";
import type { Added, ListSource } from "./api.ts";
import type { ListContext } from "./watch-view.ts";
import { origin, refusalOf } from "./write-cells.ts";

export async function changeList(
  { space, index, reader }: ListContext,
  { note, block }: ListSource,
  change: DefinitionChange,
): Promise<Added<{ readonly id?: string }>> {
  const refusal = refusalOf(space, note);
  if (refusal !== undefined) return { kind: refusal };
  const hasRows = space.catalog.tree.get().childrenOf(note).length > 0;
  const implied = hasRows ? () => impliedYaml(reader.rowsOf(note).rows) : undefined;
  const newId = space.catalog.newNoteId().slice(0, 8);
  const { doc, fragment, readOnly, close } = await space.notes.loaded.carry(note);
  let result;
  try {
    if (readOnly.get()) return { kind: "refused" };
    const content = doc.getXmlFragment(fragment);
    result = doc.transact(() => editBlock(content, { block, change, newId, implied }), origin);
  } finally {
    await close();
  }
  if (result.kind !== "edited") return result;
  await index.showEdits([note]);
  return { kind: "saved", ...(result.id !== undefined && { id: result.id }) };
}
