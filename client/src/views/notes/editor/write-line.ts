/** Writes an edit within one line, which is most keystrokes, without comparing the blocks or the table around it. */
import type { Node, Slice } from "@tiptap/pm/model";
import type { StepMap } from "@tiptap/pm/transform";
import { updateYFragment } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { restoreBlock } from "@skein/shared/note/lines.ts";
import type { Bound } from "./write-blocks.ts";

/** Works like `writeBlocks`. For any other kind of edit it writes nothing and returns undefined. */
export function writeLine(
  binding: Bound,
  before: Node,
  after: Node,
  maps: readonly StepMap[],
): readonly Y.XmlElement[] | undefined {
  const ranges: [from: number, to: number, newFrom: number, newTo: number][] = [];
  maps[0]?.forEach((...range) => void ranges.push(range));
  if (maps.length > 1 || ranges.length > 1 || ranges[0] === undefined) return undefined;
  const [from, to, , newTo] = ranges[0];
  const [$old, $new] = [before.resolve(from), after.resolve(from)];
  if (!$old.parent.isTextblock || to > $old.end() || newTo > $new.end()) return undefined;
  // A line's first or last character can decide whether a deleted row or column is visible.
  if ($old.parent.textContent === "" || $new.parent.textContent === "") return undefined;

  const { type: content, mapping } = binding;
  const path: Y.XmlElement[] = [];
  let type = content as Y.XmlElement;
  for (let depth = 0; depth < $old.depth; depth++) {
    const children = type.toArray();
    type = children[$old.index(depth)] as Y.XmlElement;
    // After concurrent changes the editor may show other blocks than are stored.
    if (children.length !== $old.node(depth).childCount) return undefined;
    if (mapping.get(type) !== $old.node(depth + 1)) return undefined;
    path.push(type);
  }
  for (const [depth, each] of [content, ...path].entries()) mapping.set(each, $new.node(depth));
  restoreBlock(type);
  // Comparing texts cannot tell which of two equal neighbours was typed or deleted.
  if (from === to || from === newTo)
    writeAt(type, $old.parentOffset, to - from, after.slice(from, newTo));
  updateYFragment(content.doc as Y.Doc, type, $new.parent, binding as never);
  return path;
}

/** Inserts or deletes plain text within one of the block's Yjs texts. It writes no other edit. */
function writeAt(block: Y.XmlElement, offset: number, deleted: number, { content }: Slice): void {
  if (!content.content.every(({ isText }) => isText)) return;
  let at = offset;
  for (const child of block.toArray()) {
    if (child instanceof Y.XmlText && at >= 0 && at + deleted <= child.length) {
      if (deleted > 0) child.delete(at, deleted);
      else child.insert(at, content.textBetween(0, content.size));
      return;
    }
    at -= child instanceof Y.XmlText ? child.length : 1;
  }
}
