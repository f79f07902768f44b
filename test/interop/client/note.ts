/** A note's visible text (section 4.4), without formatting or table layout. */
import * as Y from "yjs";
import { type Entry, forEachOperation, Kind, readPeerSeed } from "./entries.ts";
import { expandUpdate } from "./note-update.ts";

const TEXT_BLOCKS = new Set(["paragraph", "heading", "codeBlock", "detailsSummary"]);

type Node = Y.XmlElement | Y.XmlText | Y.XmlHook;

/** Maps each `line` and `slot` element to the block that is shown in its place. */
function resolveReferences(root: Y.XmlFragment): Map<Node, Y.XmlElement> {
  const elements = [...root.createTreeWalker(() => true)]
    .filter((node) => node instanceof Y.XmlElement)
    .map((node) => ({ node, id: node._item!.id }))
    .sort((a, b) => b.id.clock - a.id.clock || b.id.client - a.id.client);
  const byId = new Map(elements.map(({ node, id }) => [`${id.client}:${id.clock}`, node]));
  const places = new Map<Y.XmlElement, Y.XmlElement>();
  const isWithin = (node: unknown, block: Y.XmlElement): boolean =>
    node === block ||
    (node instanceof Y.XmlElement &&
      isWithin(places.get(node as Y.XmlElement) ?? node.parent, block));

  // Lines come first: a block that a line shows no longer appears in its slot.
  for (const attribute of ["of", "slot"]) {
    for (const { node } of elements) {
      const other = byId.get(node.getAttribute(attribute) ?? "");
      if (!other) continue;
      const [block, place] = attribute === "of" ? [other, node] : [node, other];
      if (!places.has(block) && !isWithin(place, block)) places.set(block, place);
    }
  }
  return new Map([...places].map(([block, place]) => [place, block]));
}

/** Returns the nonempty text blocks. `gone` can be ignored, because it never hides text. */
export function visibleText(root: Y.XmlFragment): string[] {
  const references = resolveReferences(root);
  const shownElsewhere = new Set<Node>(references.values());
  const children = (parent: Y.XmlFragment): Node[] =>
    parent
      .toArray()
      .filter((node) => !shownElsewhere.has(node))
      .map((node) => references.get(node) ?? node);

  function inline(node: Node): string {
    if (node instanceof Y.XmlText) {
      return (node.toDelta() as { insert: string }[]).map(({ insert }) => insert).join("");
    }
    if (!(node instanceof Y.XmlElement)) return "";
    if (node.nodeName === "noteLink") return node.getAttribute("title") ?? "";
    return node.nodeName === "hardBreak" ? "\n" : children(node).map(inline).join("");
  }

  function blocks(node: Node): string[] {
    const isContainer = node instanceof Y.XmlElement && !TEXT_BLOCKS.has(node.nodeName);
    return isContainer ? children(node).flatMap(blocks) : [inline(node)];
  }

  return children(root).flatMap(blocks).filter(Boolean);
}

export function readNote(entries: Entry[], document: Buffer): string[] {
  const note = new Y.Doc();
  forEachOperation(entries, document, (kind, input, entry) => {
    if (kind !== Kind.update) return;
    const writer = Number(readPeerSeed(input, entry).readBigUInt64BE() >> 11n);
    Y.applyUpdate(note, expandUpdate(input, writer));
  });
  return visibleText(note.getXmlFragment("content"));
}
