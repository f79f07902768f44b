/** Keeps the groups of a phone or account number in order in right-to-left lines. */
import { Extension } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Plugin, type Transaction } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { digitGroupsIn } from "../../../model/text/digit-ranges.ts";
import { hasRightToLeft } from "../../../model/text/direction.ts";

type Ranges = ReturnType<typeof digitGroupsIn>;

/** Positions count from the start of the node's content. Nodes are immutable, so `cache` stays valid. */
function numbersIn(node: Node, cache: WeakMap<Node, Ranges>): Ranges {
  const known = cache.get(node);
  if (known !== undefined) return known;
  let ranges: Ranges = [];
  if (!node.isTextblock) {
    node.forEach((child, offset) => {
      for (const [from, to] of numbersIn(child, cache))
        ranges.push([offset + 1 + from, offset + 1 + to]);
    });
  } else if (node.type.spec.code !== true && hasRightToLeft(node.textContent)) {
    ranges = digitGroupsIn(node.textBetween(0, node.content.size, "", "\uFFFC"));
  }
  cache.set(node, ranges);
  return ranges;
}

export const DigitOrder = Extension.create({
  name: "digitOrder",
  addProseMirrorPlugins() {
    const cache = new WeakMap<Node, Ranges>();
    const decorate = (doc: Node): DecorationSet =>
      DecorationSet.create(
        doc,
        numbersIn(doc, cache).map(([from, to]) =>
          Decoration.inline(from, to, { nodeName: "bdo", dir: "ltr" }),
        ),
      );
    const plugin: Plugin<DecorationSet> = new Plugin({
      state: {
        init: (_, { doc }) => decorate(doc),
        apply: ({ doc, docChanged }: Transaction, last) => (docChanged ? decorate(doc) : last),
      },
      props: { decorations: (state) => plugin.getState(state) },
    });
    return [plugin];
  },
});
