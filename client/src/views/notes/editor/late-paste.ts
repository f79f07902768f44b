/**
 * Performs asynchronous pastes: Markdown and images after they are processed, and long content in
 * batches of one transaction each, so the page can paint in between. The content lands where it was
 * pasted, even if the selection or text changes meanwhile.
 */
import type { Editor } from "@tiptap/core";
import { Fragment, type Node, type Schema, Slice } from "@tiptap/pm/model";
import { Selection, TextSelection, type Transaction } from "@tiptap/pm/state";
import type { EditorView } from "@tiptap/pm/view";
import {
  pasteCharsDirect,
  pasteHtmlCharsMax,
  pasteSlices,
} from "../../../model/note/paste-slices.ts";
import type { PasteStatus, PasteOptions } from "./paste.ts";
import { TrackedPosition, placeInEditor } from "./place.ts";
import { undoStateOf } from "./undo-selection.ts";
import { growsPastLimit, type NoteSize, noteSizeMax } from "../../../model/note/note-size.ts";
import { fragmentSize, hasRoomFor } from "./size-limit.ts";

export type Pasted =
  | { readonly markdown: string }
  | { readonly blocks: Fragment }
  | {
      readonly text: string;
      readonly html: string;
      /** If false, the HTML is too large and the plain text is pasted. */
      readonly hasPictures: boolean;
      readonly isDropped: boolean;
    };

/** The selection at the time of the paste, also as Yjs relative positions. */
interface PasteSelection {
  readonly selection: Selection;
  readonly inNote: { readonly anchor: unknown; readonly head: unknown };
}

export async function putPasted(
  editor: Editor,
  destination: PasteSelection,
  pasted: Pasted,
  { onNews, onPictures, target }: PasteOptions,
): Promise<void> {
  if (editor.isDestroyed) return;
  const { schema, view } = editor;
  const putParts = (parts: readonly (Fragment | string)[], done: PasteStatus): Promise<void> =>
    inPlaceOf(editor, destination, async () => {
      if (await insertInParts(editor, parts, onNews)) onNews(done);
    });
  if ("blocks" in pasted) return putParts(partsOf(pasted.blocks), { kind: "done", plain: false });
  if ("markdown" in pasted)
    return putMarkdown(editor, destination, pasted.markdown, { onNews, target });
  const { text, html, hasPictures, isDropped } = pasted;
  const rest = hasPictures ? await onPictures?.(html) : undefined;
  // The HTML can still be too large if what looked like an image was not one.
  if (rest !== undefined && rest.length <= pasteHtmlCharsMax) {
    return inPlaceOf(editor, destination, async () => {
      if (isDropped) beginLine(view);
      view.pasteHTML(rest);
    });
  }
  const plain = destination.selection.$from.parent.type.spec.code !== true && html !== "";
  if (text === "" && plain) return onNews({ kind: "refused", chars: html.length });
  // Building millions of paragraphs only to refuse them would take seconds.
  const lineCount = text.split(/\r\n?|\n/u, noteSizeMax.blocks + 1).length;
  if (lineCount > noteSizeMax.blocks) return onNews({ kind: "full" });
  const slices = pasteSlices(text);
  const parts =
    destination.selection.$from.parent.type.spec.code === true
      ? slices.map((lines, index) => (index === 0 ? "" : "\n") + lines.join("\n"))
      : slices.map((lines) => paragraphs(schema, lines));
  const imagesLost = html.match(/<img\s/giu)?.length;
  await putParts(parts, { kind: "done", plain, ...(imagesLost !== undefined && { imagesLost }) });
}

async function putMarkdown(
  editor: Editor,
  destination: PasteSelection,
  text: string,
  { onNews, target }: Pick<PasteOptions, "onNews" | "target">,
): Promise<void> {
  const { schema, view } = editor;
  const { readPastedText } = await import("./pasted-text.ts");
  const json = readPastedText(text, target?.linkable);
  return inPlaceOf(editor, destination, async () => {
    if (json === undefined) return void view.pasteText(text);
    const read = new Slice(schema.nodeFromJSON(json).content, 0, 0);
    const cleaned = view.someProp("transformPasted", (clean) => clean(read, view, false));
    const parts = partsOf((cleaned ?? read).content);
    const { undoManager } = undoStateOf(view.state);
    undoManager.stopCapturing();
    const depth = undoManager.undoStack.length;
    // "Paste as plain text" undoes the paste, so any other local edit withdraws that offer.
    const events = ["stack-item-added", "stack-item-updated"] as const;
    let edits = 0;
    const onEdit = (): void => {
      if (++edits <= parts.length) return;
      for (const event of events) undoManager.off(event, onEdit);
      onNews({ kind: "done", plain: false });
    };
    for (const event of events) undoManager.on(event, onEdit);
    if (!(await insertInParts(editor, parts, onNews))) {
      for (const event of events) undoManager.off(event, onEdit);
      return;
    }
    const asPlainText = (): void => {
      if (!view.editable) return;
      // Yjs skips a step whose text peers have deleted, and would undo an earlier one instead.
      const earlier = undoManager.undoStack.splice(0, depth);
      while (undoManager.canUndo()) undoManager.undo();
      undoManager.undoStack = earlier;
      view.focus();
      view.pasteText(text);
    };
    onNews(
      edits === parts.length
        ? { kind: "done", plain: false, asPlainText }
        : { kind: "done", plain: false },
    );
  });
}

/** Runs `put` with the paste's original range selected, then restores a caret that had moved. */
async function inPlaceOf(
  editor: Editor,
  { selection, inNote }: PasteSelection,
  put: () => Promise<void>,
): Promise<void> {
  if (editor.isDestroyed) return;
  const { doc, selection: now } = editor.state;
  if (doc === selection.$from.doc && now.eq(selection)) return put();
  const ends = [inNote.anchor, inNote.head].map((end) => placeInEditor(editor, end) ?? now.to);
  const to = Math.min(Math.max(...ends), doc.content.size);
  const begin = Math.min(...ends, to);
  // If the selected text has changed in the meantime, do not replace it.
  const isSame =
    doc.textBetween(begin, to) === selection.$from.doc.textBetween(selection.from, selection.to);
  const from = isSame ? begin : to;
  if (now.from === from && now.to === to) return put();
  const elsewhere = [
    new TrackedPosition(editor, now.anchor, 1),
    new TrackedPosition(editor, now.head, 1),
  ] as const;
  select(editor, from, to);
  const done = put();
  for (const place of elsewhere) place.leave();
  select(editor, elsewhere[0].now, elsewhere[1].now);
  return done;
}

function select({ state: { doc, tr }, view }: Editor, anchor: number, head: number): void {
  view.dispatch(tr.setSelection(TextSelection.between(doc.resolve(anchor), doc.resolve(head))));
}

/** Starts a paragraph below the current line, which pasted blocks would otherwise merge with. */
function beginLine(view: EditorView): void {
  const { state } = view;
  const { $from } = state.selection;
  const paragraph = state.schema.nodes["paragraph"]?.create();
  if (!paragraph || $from.depth === 0 || $from.parent.content.size === 0) return;
  const [holder, index] = [$from.node(-1), $from.indexAfter(-1)];
  if (!holder.canReplaceWith(index, index, paragraph.type)) return;
  const tr = state.tr.insert($from.after(), paragraph);
  view.dispatch(tr.setSelection(TextSelection.near(tr.doc.resolve($from.after() + 1))));
}

function paragraphs(schema: Schema, lines: readonly string[]): Fragment {
  const type = schema.nodes["paragraph"];
  if (type === undefined) return Fragment.empty;
  return Fragment.from(
    lines.map((line) => type.create(null, line === "" ? null : schema.text(line))),
  );
}

/** Groups whole blocks, so that each part is about the size of a slice of plain text. */
function partsOf(content: Fragment): Fragment[] {
  const parts: Fragment[] = [];
  let nodes: Node[] = [];
  let size = 0;
  content.forEach((node) => {
    if (size > 0 && size + node.nodeSize > pasteCharsDirect) {
      parts.push(Fragment.from(nodes));
      nodes = [];
      size = 0;
    }
    nodes.push(node);
    size += node.nodeSize;
  });
  if (nodes.length > 0) parts.push(Fragment.from(nodes));
  return parts;
}

/**
 * Inserts the first part in place of the selection, and each further part after the previous one.
 * Returns false if they do not fit in the note.
 */
async function insertInParts(
  editor: Editor,
  parts: readonly (Fragment | string)[],
  onNews: PasteOptions["onNews"],
): Promise<boolean> {
  const { view, schema } = editor;
  const refuse = (): false => {
    onNews({ kind: "full" });
    return false;
  };
  if (!hasRoomFor(view.state, totalSize(parts))) return refuse();
  let end: number | undefined;
  for (const [index, part] of parts.entries()) {
    const { tr } = view.state;
    const slice =
      typeof part === "string"
        ? new Slice(Fragment.from(part === "" ? null : schema.text(part)), 0, 0)
        : joining(schema, part, parts[index - 1]);
    if (end === undefined) tr.replaceSelection(slice);
    else tr.replaceRange(end, end, slice);
    const last = endOfChange(tr) ?? end ?? tr.selection.to;
    if (end !== undefined) tr.setSelection(Selection.near(tr.doc.resolve(last), -1));
    // Peers may have filled the note in the meantime.
    if (growsPastLimit(fragmentSize(tr.doc.content), fragmentSize(tr.before.content)))
      return refuse();
    view.dispatch(tr.setMeta("paste", true));
    if (parts.length > 1) onNews({ kind: "pasting", share: (index + 1) / parts.length });
    const place = new TrackedPosition(editor, last, -1);
    await nextFrame();
    place.leave();
    if (editor.isDestroyed) return true;
    end = place.now;
  }
  view.dispatch(view.state.tr.scrollIntoView());
  return true;
}

function totalSize(parts: readonly (Fragment | string)[]): NoteSize {
  const total = { characters: 0, blocks: 0 };
  for (const part of parts) {
    total.characters += typeof part === "string" ? part.length : part.size;
    total.blocks += typeof part === "string" ? 0 : part.childCount;
  }
  return total;
}

/** Returns the position after the inserted content. */
function endOfChange({ mapping }: Transaction): number | undefined {
  let end: number | undefined;
  mapping.maps.at(-1)?.forEach((_from, _to, _newFrom, newTo) => (end ??= newTo));
  return end;
}

/**
 * Builds a slice that is open at both ends, so it joins the paragraph at the caret. It does not
 * join the last paragraph of the previous part.
 */
function joining(schema: Schema, content: Fragment, before: Fragment | string | undefined): Slice {
  const opens = (node: Node | null) => (node?.type.name === "paragraph" ? 1 : 0);
  const paragraph = schema.nodes["paragraph"]?.create();
  const isInLine = before instanceof Fragment && opens(before.lastChild) === 1;
  const whole = isInLine && paragraph !== undefined ? content.addToStart(paragraph) : content;
  return new Slice(whole, opens(whole.firstChild), opens(whole.lastChild));
}

function nextFrame(): Promise<void> {
  // Not requestAnimationFrame: a page in the background would never finish.
  return new Promise((resolve) => setTimeout(resolve, 12));
}
