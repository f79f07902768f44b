/**
 * Handles `#tags` in a note's text. They are plain text, highlighted and clickable. The editor in
 * which a tag is typed also adds it to the note's metadata, so the note list knows it without
 * opening the note (docs/design/notes.md).
 */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import type { Transaction } from "@tiptap/pm/state";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { tagsMax } from "@skein/shared/catalog/note-view.ts";
import type { TagChange } from "@skein/shared/catalog/catalog.ts";
import { writtenTags } from "../../../model/text/written-tags.ts";
import { canPaint, keepPainted } from "./painting.ts";
import { rangeOf, textsIn } from "./shown-text.ts";

/** A line's text, with same-length placeholders for content that cannot contain tags. */
function taggableText(line: Node): string {
  let words = "";
  line.forEach((part) => {
    const isPlain =
      part.isText && !part.marks.some(({ type }) => /^(?:code|link|source)$/u.test(type.name));
    words += isPlain ? (part.text ?? "") : "\uFFFC".repeat(part.nodeSize);
  });
  return words;
}

/** Nodes are immutable, so this cache limits the search to blocks that changed. */
const tagsByBlock = new WeakMap<Node, readonly string[]>();

function tagsOfBlock(block: Node): readonly string[] {
  const known = tagsByBlock.get(block);
  if (known !== undefined) return known;
  const tags: string[] = [];
  if (!block.isTextblock) {
    for (const child of block.children) for (const tag of tagsOfBlock(child)) tags.push(tag);
  } else if (!block.type.spec.code && block.textContent.includes("#")) {
    for (const { tag } of writtenTags(taggableText(block))) tags.push(tag);
  }
  tagsByBlock.set(block, tags);
  return tags;
}

const nothing: ReadonlySet<string> = new Set();
const tagsIn = (doc: Node): ReadonlySet<string> => new Set(tagsOfBlock(doc));

const paintAfterMs = 200;

/** Highlights tags, and calls `follow` when one is clicked. Returns a function that stops it. */
export function showTags(editor: Editor, follow: (tag: string) => void): () => void {
  const { dom } = editor.view;
  const host = dom.parentElement;
  const tagAt = ({ clientX, clientY }: MouseEvent): string | undefined => {
    const at = editor.view.posAtCoords({ left: clientX, top: clientY })?.pos;
    const $at = at === undefined ? undefined : editor.state.doc.resolve(at);
    if ($at?.parent.isTextblock !== true || $at.parent.type.spec.code) return undefined;
    const { parentOffset } = $at;
    for (const { tag, from, to } of writtenTags(taggableText($at.parent))) {
      if (from < parentOffset && parentOffset < to) return tag;
    }
    return undefined;
  };
  const click = (event: MouseEvent) => {
    const tag = editor.state.selection.empty ? tagAt(event) : undefined;
    if (tag !== undefined) follow(tag);
  };
  const move = (event: MouseEvent) => {
    const line = event.target instanceof Element && event.target !== dom ? event.target : undefined;
    const isOver = line?.textContent.includes("#") === true && tagAt(event) !== undefined;
    host?.classList.toggle("is-over-tag", isOver);
  };
  dom.addEventListener("click", click);
  dom.addEventListener("mousemove", move);
  const painting = canPaint()
    ? keepPainted(editor, ["tag"], paintAfterMs, () => {
        const ranges: Range[] = [];
        editor.state.doc.forEach((block, at) => {
          const shown = tagsOfBlock(block).length > 0 ? editor.view.nodeDOM(at) : null;
          for (const text of shown === null ? [] : textsIn(shown)) {
            if (text.parentElement?.closest("code, a, [data-source]")) continue;
            for (const { from, to } of writtenTags(text.data)) {
              const range = rangeOf([text], from, to);
              if (range !== undefined) ranges.push(range);
            }
          }
        });
        return new Map([["tag", ranges]]);
      })
    : undefined;
  painting?.now();
  return () => {
    dom.removeEventListener("click", click);
    dom.removeEventListener("mousemove", move);
    painting?.end();
  };
}

/** The delay before a typed tag is added, so that a pause in mid-word adds no partial tag. */
const applyAfterMs = 3_000;

export interface TagsOfNote {
  readonly all: () => readonly string[];
  readonly change: (change: TagChange) => void;
}

/**
 * Adds locally typed tags to the note, and removes a tag whose last occurrence is deleted locally.
 * Returns a function that stops it.
 */
export function syncTypedTags(editor: Editor, { all, change }: TagsOfNote): () => void {
  /** Tags that were typed here but not added. `#plum` is typed on the way to `#plums`. */
  const passing = new Set<string>();
  const deleted = new Set<string>();
  let { doc } = editor.state;
  let known: ReadonlySet<string> = new Set();
  /** Tags in locally changed blocks. In other blocks a peer may be in the middle of a word. */
  const written = new Set<string>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const applyTags = () => {
    clearTimeout(timer);
    const now = tagsIn(doc);
    const has = all();
    const add = [...written]
      .filter((tag) => now.has(tag) && !known.has(tag) && !has.includes(tag))
      .slice(0, Math.max(0, tagsMax - has.length));
    const remove = [...deleted].filter((tag) => !now.has(tag));
    written.clear();
    deleted.clear();
    known = now;
    for (const tag of passing) if (add.includes(tag) || !now.has(tag)) passing.delete(tag);
    if (add.length + remove.length > 0) change({ add, remove });
  };
  const follow = ({ transaction }: { readonly transaction: Transaction }) => {
    if (!transaction.docChanged) return;
    ({ doc } = transaction);
    const sync = transaction.getMeta(ySyncPluginKey) as
      | { readonly isUndoRedoOperation?: boolean }
      | undefined;
    if (sync !== undefined && sync.isUndoRedoOperation !== true) return;
    const [had, now] = [tagsIn(transaction.before), tagsIn(doc)];
    for (const tag of had) if (!now.has(tag) && !passing.has(tag)) deleted.add(tag);
    for (const tag of now) if (!had.has(tag) && !deleted.has(tag)) passing.add(tag);
    // Undo recreates blocks in which a peer may be in the middle of a word.
    const others = sync === undefined ? nothing : had;
    const { children: old } = transaction.before;
    const before = new Set(old.filter((block, at) => block !== doc.children[at]));
    for (const block of doc.children.filter((each, at) => each !== old[at])) {
      if (before.has(block)) continue;
      for (const tag of tagsOfBlock(block)) if (!others.has(tag)) written.add(tag);
    }
    clearTimeout(timer);
    timer = setTimeout(applyTags, applyAfterMs);
  };
  editor.on("transaction", follow);
  return () => {
    editor.off("transaction", follow);
    applyTags();
  };
}
