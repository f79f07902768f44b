/**
 * Gives lists, items, tables and quotes the direction of their first letter. `dir="auto"` cannot: it skips nested blocks
 * that have the attribute, reads the label of a checkbox, and turns an empty item left to right.
 */
import { Extension } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Plugin } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { direction } from "../../../language/t.ts";
import { isMentionAddress } from "../../../model/note/mention-address.ts";
import { textDirection } from "../../../model/text/direction.ts";

type Direction = "ltr" | "rtl";
/** A block whose direction differs from its parent's. */
type DirectionChange = readonly [from: number, to: number, dir: Direction];

const directed = /(?:List|Item|blockquote|callout|details|table)$/u;

function directionOf({ text, marks, children }: Node): Direction | undefined {
  if (marks.some(({ attrs }) => isMentionAddress(attrs["href"]))) return undefined;
  if (text !== undefined) return textDirection(text);
  for (const child of children) {
    const found = directionOf(child);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Nodes are immutable, so a keystroke revisits only the blocks that contain it. */
const cache = {
  ltr: new WeakMap<Node, DirectionChange[]>(),
  rtl: new WeakMap<Node, DirectionChange[]>(),
};

/** Positions count from the start of the node's content. */
function directionChangesIn(node: Node, inherited: Direction): readonly DirectionChange[] {
  const known = cache[inherited].get(node);
  if (known !== undefined) return known;
  const own = (directed.test(node.type.name) ? directionOf(node) : undefined) ?? inherited;
  const changes: DirectionChange[] = own === inherited ? [] : [[-1, node.nodeSize - 1, own]];
  node.forEach((child, offset) => {
    if (child.isTextblock) return;
    for (const [from, to, dir] of directionChangesIn(child, own))
      changes.push([offset + 1 + from, offset + 1 + to, dir]);
  });
  cache[inherited].set(node, changes);
  return changes;
}

export const BlockDirection = Extension.create({
  name: "blockDirection",
  addProseMirrorPlugins: () => [
    new Plugin({
      props: {
        decorations: ({ doc }) =>
          DecorationSet.create(
            doc,
            directionChangesIn(doc, direction).map(([from, to, dir]) =>
              Decoration.node(from, to, { dir }),
            ),
          ),
      },
    }),
  ],
});
