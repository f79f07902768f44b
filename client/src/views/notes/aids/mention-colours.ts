/** Highlights `@name` mentions of members that are stored as plain text, as chat messages do. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { canPaint, keepPainted } from "./painting.ts";
import { rangeOf, textsIn } from "./shown-text.ts";

const afterMs = 200;

/** Nodes are immutable, so this cache limits the search to blocks that changed. */
const mentioning = new WeakMap<Node, boolean>();

function mayMention(block: Node): boolean {
  const known = mentioning.get(block) ?? block.textContent.includes("@");
  mentioning.set(block, known);
  return known;
}

/** Returns a function that stops it. */
export function paintMentions(editor: Editor, names: readonly string[]): () => void {
  if (!canPaint() || names.length === 0) return () => {};
  // Match the longest name first, so that "Ana Maria" is not read as "Ana".
  const all = names
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replaceAll(/[\\^$.*+?()[\]{}|/]/gu, "\\$&"));
  const mention = new RegExp(`(?<![\\p{L}\\p{N}])@(?:${all.join("|")})(?![\\p{L}\\p{N}])`, "giu");
  const painting = keepPainted(editor, ["mention"], afterMs, () => {
    const { view, state } = editor;
    const ranges: Range[] = [];
    state.doc.forEach((block, at) => {
      const shown = mayMention(block) ? view.nodeDOM(at) : null;
      for (const text of shown === null ? [] : textsIn(shown)) {
        if (text.parentElement?.closest("code")) continue;
        for (const { index, 0: match } of text.data.matchAll(mention)) {
          const range = rangeOf([text], index, index + match.length);
          if (range !== undefined) ranges.push(range);
        }
      }
    });
    return new Map([["mention", ranges]]);
  });
  painting.now();
  return painting.end;
}
