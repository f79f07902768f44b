/** Applies a change of a definition to its `base` block in a Yjs document. */
import * as Y from "yjs";
import { insert, remove } from "../content/write-text.ts";
import { propertiesBlocks, yamlIn } from "../note/properties-blocks.ts";
import { ownBlockIn } from "./base-block.ts";
import { baseLanguage, type DefinitionChange } from "./list.ts";
import { baseBlocksIn } from "./note-facts.ts";
import { changeDefinition, type DefinitionEdit } from "./write-definition.ts";

export interface BlockChange {
  /** As in `ListSource`. */
  readonly block?: number | undefined;
  readonly change: DefinitionChange;
  /** A random id, for a view that is added. */
  readonly newId: string;
  /** The definition to start from if the note has rows but no block of its own. */
  readonly implied?: (() => string) | undefined;
}

/** Call it in a transaction. It changes nothing unless the result is `edited`. */
export function editBlock(
  fragment: Y.XmlFragment,
  { block, change, newId, implied }: BlockChange,
): DefinitionEdit {
  const blocks = baseBlocksIn(fragment);
  const own = ownBlockIn(blocks.map(yamlIn));
  if (block === undefined && own < 0 && implied !== undefined) {
    const result = changeDefinition(implied(), change, newId);
    if (result.kind !== "edited") return result;
    const added = new Y.XmlElement("codeBlock");
    added.setAttribute("language", baseLanguage);
    added.insert(0, [new Y.XmlText(result.text)]);
    fragment.insert(
      propertiesBlocks(fragment)[0] === fragment.get(0) && fragment.length > 0 ? 1 : 0,
      [added],
    );
    return result;
  }
  const element = blocks[block ?? Math.max(own, 0)];
  if (element === undefined) return { kind: "gone" };
  const result = changeDefinition(yamlIn(element), change, newId);
  if (result.kind !== "edited") return result;
  const textsIn = (): Y.XmlText[] =>
    element.toArray().filter((child) => child instanceof Y.XmlText);
  if (textsIn().length === 0) element.insert(0, [new Y.XmlText()]);
  for (const edit of result.edits) {
    if ("insert" in edit) insert(textsIn(), edit.at, [{ text: edit.insert, marks: {} }]);
    else remove(textsIn(), edit.at, edit.at + edit.deleteCount);
  }
  return result;
}
