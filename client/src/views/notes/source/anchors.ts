/** The heading, `^block` or task of a followed link, to scroll to once the note is open. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Cell } from "../../../platform/observable.ts";

export const wantedAnchor = new Cell<
  { readonly note: string; readonly anchor: string; readonly task?: number } | undefined
>(undefined);

/** Scrolls to `wantedAnchor` when it names this note. Returns a function that stops it. */
export function revealAnchors(editor: Editor, note: string): () => void {
  const reveal = () => {
    const wanted = wantedAnchor.get();
    if (wanted?.note !== note || editor.isDestroyed) return;
    wantedAnchor.set(undefined);
    const { doc } = editor.state;
    const task = wanted.task === undefined ? undefined : taskPositions(doc)[wanted.task];
    const at = task === undefined ? positionOf(doc, wanted.anchor) : task + 1;
    const block = at === undefined ? undefined : editor.view.nodeDOM(at);
    if (at === undefined || !(block instanceof Element)) return;
    editor.commands.setTextSelection(at + 1);
    block.scrollIntoView({ block: "center" });
  };
  reveal();
  return wantedAnchor.subscribe(reveal);
}

/** Where each task starts, in document order. */
export function taskPositions(doc: Node): number[] {
  const positions: number[] = [];
  doc.descendants((node, at) => {
    if (node.type.name === "taskItem") positions.push(at);
    return !node.isTextblock;
  });
  return positions;
}

/** Makes "Winter jobs!" equal to GitHub's `winter-jobs`. */
const slug = (text: string): string =>
  text
    .normalize("NFC")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, "");

function positionOf(doc: Node, anchor: string): number | undefined {
  // `Chapter#Section` names a heading below another.
  const slugs = anchor === "" ? [] : [anchor, anchor.replace(/^.*#/u, "")].map(slug);
  let found: number | undefined;
  doc.descendants((node, at) => {
    if (!node.isTextblock) return found === undefined;
    const text = node.textBetween(0, node.content.size, " ", " ");
    const isIt = anchor.startsWith("^")
      ? text.split(" ").includes(anchor)
      : node.type.name === "heading" && slugs.includes(slug(text));
    if (isIt) found ??= at;
    return false;
  });
  return found;
}
