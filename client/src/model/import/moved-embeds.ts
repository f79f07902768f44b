/** An import gives notes new ids, which the views that are embedded in them have to follow. */
import type { SavedNode } from "../export/space-file.ts";
import { baseLanguage } from "../lists/list.ts";

/** @param ids the new id of each note, by its old one. */
export function withMovedEmbeds(node: SavedNode, ids: ReadonlyMap<string, string>): SavedNode {
  const { type, attrs, content } = node;
  if (content === undefined) return node;
  const isBase = type === "codeBlock" && attrs?.["language"] === baseLanguage;
  const moved = (text = ""): string =>
    text.replace(/(?<=^list: *["']?)\w+/mu, (id) => ids.get(id) ?? id);
  return {
    ...node,
    content: content.map((child) =>
      isBase ? { ...child, text: moved(child.text) } : withMovedEmbeds(child, ids),
    ),
  };
}
