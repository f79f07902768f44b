/**
 * Pastes and drops that are too large for one go: inserted in slices, one transaction each, with the page
 * free to paint between them; and those that are larger than a note should ever take, explained.
 * Everything smaller is left to ProseMirror.
 */
import { type Editor, Extension } from "@tiptap/core";
import {
  DOMParser,
  Fragment,
  Slice,
  type Node,
  type ParseOptions,
  type Schema,
} from "@tiptap/pm/model";
import { Plugin, Selection, TextSelection, type Transaction } from "@tiptap/pm/state";
import type { EditorView } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { attempt } from "../../ui/attempt.ts";
import {
  pasteCellsMax,
  pasteCharsDirect,
  pasteCharsMax,
  pasteHtmlCharsMax,
  pasteSlices,
} from "../paste-slices.ts";
import { gapsOf, isTaken } from "./attributes.ts";
import { inPlaceOfSelection, Place } from "./place.ts";
import { gapsAmong } from "./table.ts";

export type PasteNews =
  | { readonly kind: "pasting"; readonly share: number }
  | { readonly kind: "done"; readonly plain: boolean }
  | { readonly kind: "refused"; readonly chars: number };

export interface PasteOptions {
  readonly onNews: (news: PasteNews) => void;
  /** Files were pasted, dropped or chosen; `at` is where they were dropped. */
  readonly onFiles: (files: readonly File[], at: number | undefined) => void;
  /** HTML with pictures was pasted or dropped; answers what to put in for it. Without it they are left out. */
  readonly onPictures?: ((html: string) => Promise<string>) | undefined;
}

declare module "@tiptap/core" {
  interface Commands<ReturnType> {
    largePastes: { putFiles: (files: readonly File[]) => ReturnType };
  }
}

export const LargePastes = Extension.create<PasteOptions>({
  name: "largePastes",
  addOptions: () => ({ onNews: () => {}, onFiles: () => {} }),
  addCommands() {
    return {
      putFiles: (files) => () => {
        this.options.onFiles(files, undefined);
        return true;
      },
    };
  },
  addProseMirrorPlugins() {
    const { editor, options } = this;
    let isPlain = false;
    return [
      new Plugin({
        filterTransaction: (transaction) =>
          !transaction.docChanged ||
          transaction.getMeta(ySyncPluginKey) !== undefined ||
          transaction.selection.$from.depth <= depthMax,
        props: {
          transformPastedHTML: carryStyles,
          transformPasted: (slice) => flattened(cleaned(slice)),
          clipboardParser: new StyleBearingParser(
            editor.schema,
            DOMParser.fromSchema(editor.schema).rules,
          ),
          handleDOMEvents: {
            keydown: (_, { key, shiftKey }) => {
              // Ctrl+Shift+V: the letters as they are.
              if (key.toLowerCase() === "v") isPlain = shiftKey;
            },
            paste: (_, event) =>
              (!isPlain && takeMarkdown(editor, event, options)) ||
              take(editor, event.clipboardData, event, {
                ...options,
                ...(isPlain && { onPictures: undefined }),
              }),
            drop: (view, event) => {
              // Moving text inside the note is ProseMirror's business.
              if (view.dragging !== null) return false;
              const at = view.posAtCoords({ left: event.clientX, top: event.clientY });
              return take(editor, event.dataTransfer, event, options, at?.pos);
            },
          },
          handlePaste: (view, _event, slice) => {
            if (!view.editable || slice.content.size <= pasteCharsDirect) return false;
            void insertInParts(editor, partsOf(slice.content), false, options.onNews);
            return true;
          },
        },
      }),
    ];
  },
});

/**
 * Formatting that a paste carries in style attributes (bold in Google Docs, for one) and that the content
 * security policy takes away when the HTML is parsed: carried over under another name, and set again
 * on the parsed elements, which the policy allows.
 */
const carried = "data-carried-style";

function carryStyles(html: string): string {
  return html.replace(/<[a-z][^<>]*>/giu, (tag) =>
    tag
      .replace(/\son[a-z]+\s*=\s*(?:"[^"]*"|'[^']*'|[^\s>]+)/giu, "")
      .replace(/\sstyle\s*=/giu, ` ${carried}=`),
  );
}

class StyleBearingParser extends DOMParser {
  override parseSlice(dom: globalThis.Node, options?: ParseOptions): Slice {
    if (dom instanceof Element) {
      for (const element of dom.querySelectorAll<HTMLElement>(`[${carried}]`)) {
        element.style.cssText = element.getAttribute(carried) ?? "";
        element.removeAttribute(carried);
      }
    }
    return super.parseSlice(dom, options);
  }
}

/** With the attributes that others' editors take from the note, and no others. */
function cleaned({ content, openStart, openEnd }: Slice): Slice {
  const clean = (node: Node): Node => {
    const { type, attrs, children, marks } = node;
    const taken = Object.entries(attrs).filter(([name, value]) =>
      isTaken(name, value, type.spec.attrs ?? {}),
    );
    const inside = children.map(clean);
    // A block that is dragged is known again by being the very same (write-blocks.ts).
    const isClean =
      taken.length === Object.keys(attrs).length &&
      inside.every((each, at) => each === children[at]);
    return isClean ? node : type.create(Object.fromEntries(taken), inside, marks);
  };
  return new Slice(Fragment.from(content.content.map(clean)), openStart, openEnd);
}

/** Deeper than that nobody nests on purpose; a note that is too deep cannot be shown (bindable.ts). */
const pasteDepthMax = 16;
const depthMax = 40;

/** Of blocks that are nested too deeply only the lines stay, and so of tables that would be filled up without end. */
function flattened(slice: Slice): Slice {
  const { content: blocks } = slice.content;
  const isGrid = gapsIn(blocks) > pasteCellsMax;
  const isFlat = (node: Node): boolean =>
    depthOf(node) > pasteDepthMax ||
    (isGrid && (node.type.spec["tableRole"] !== undefined || gapsIn([node]) > 0));
  if (!blocks.some(isFlat)) return slice;
  const nodes = blocks.flatMap((node) => (isFlat(node) ? linesIn(node) : [node]));
  return Slice.maxOpen(Fragment.from(nodes));
}

/** Of all tables in these, which may themselves be rows, or the cells of one. */
function gapsIn(nodes: readonly Node[]): number {
  const isCell = (node: Node) => "colspan" in node.attrs;
  const within = (node: Node): number =>
    node.children.reduce((sum, child) => sum + within(child), gapsAmong(node.children));
  const own = nodes.some(isCell) ? gapsOf([nodes.map(({ attrs }) => attrs)]) : gapsAmong(nodes);
  return nodes.reduce((sum, node) => sum + within(node), own);
}

function depthOf(node: Node): number {
  return node.isTextblock ? 1 : 1 + Math.max(0, ...node.children.map(depthOf));
}

function linesIn(node: Node): Node[] {
  const paragraph = node.type.schema.nodes["paragraph"];
  const lines: Node[] = [];
  node.descendants((child) => {
    if (child.isTextblock && paragraph) lines.push(paragraph.create(null, child.content));
    return !child.isTextblock;
  });
  return lines;
}

/** What only who writes Markdown begins a line with, or has in one. */
const marks =
  /^(?:#{1,6} \S|[ \t]*(?:[-*+]|\d+[.)]) \S|```|> \S|\|.+\|[ \t]*$)|\*\*\S.*\*\*|\]\((?:https?:|note:)/mu;

/** Text that says by its marks what it is becomes that; what reads it is loaded with the first. */
function takeMarkdown(editor: Editor, event: ClipboardEvent, options: PasteOptions): boolean {
  const { view, schema } = editor;
  const { clipboardData: data } = event;
  const text = data?.getData("text/plain") ?? "";
  const isCode = view.state.selection.$from.parent.type.spec.code === true;
  const isRich = data?.types.includes("text/html") === true;
  if (!view.editable || isCode || isRich || text.length > pasteHtmlCharsMax || !marks.test(text)) {
    return false;
  }
  event.preventDefault();
  const reading = import("../../export/read-markdown.ts")
    .then(({ readMarkdown }) => schema.nodeFromJSON(readMarkdown(text).toJSON()))
    .catch(() => undefined);
  const put = inPlaceOfSelection(editor, reading, (read) => {
    // Without a connection it comes as it stands there.
    if (read === undefined) return void view.pasteText(text);
    const { content } = flattened(new Slice(read.content, 0, 0));
    void insertInParts(editor, partsOf(content), false, options.onNews);
  });
  attempt(put, pasteFailed);
  return true;
}

const pasteFailed = "That could not be pasted. Please try again.";

/** Whether it was taken care of, before ProseMirror would have parsed it. */
function take(
  editor: Editor,
  data: DataTransfer | null,
  event: Event,
  { onNews, onFiles, onPictures }: PasteOptions,
  at?: number,
): boolean {
  const { view } = editor;
  if (data === null || !view.editable) return false;
  const text = data.getData("text/plain");
  const html = data.getData("text/html");
  // A picture that is copied from a page comes with HTML that only names it.
  if (text === "" && data.files.length > 0) {
    event.preventDefault();
    onFiles([...data.files], at);
    return true;
  }
  if (text.length > pasteCharsMax || (text === "" && html.length > pasteCharsMax)) {
    event.preventDefault();
    onNews({ kind: "refused", chars: Math.max(text.length, html.length) });
    return true;
  }
  const isGrid = (html.match(/<t[dh][\s>]/giu)?.length ?? 0) > pasteCellsMax;
  const inCode = view.state.selection.$from.parent.type.spec.code === true;
  const hasPictures = onPictures !== undefined && !inCode && /<img\s/iu.test(html);
  // Pictures that stand in it are long, and taken out before it is parsed.
  const markup = hasPictures ? html.replaceAll(/"data:[^"<>]*"/gu, "") : html;
  const isLong = markup.length > pasteHtmlCharsMax;
  const isRich = html !== "" && !isLong && !isGrid;
  const putPlain = (): void => {
    if (text === "") return onNews({ kind: "refused", chars: html.length });
    const slices = pasteSlices(text);
    const parts = inCode
      ? slices.map((lines, index) => (index === 0 ? "" : "\n") + lines.join("\n"))
      : slices.map((lines) => paragraphs(editor.schema, lines));
    void insertInParts(editor, parts, html !== "", onNews);
  };
  if (isRich && hasPictures) {
    event.preventDefault();
    selectPlace(view, at);
    if (at !== undefined) beginLine(view);
    const put = inPlaceOfSelection(editor, onPictures(html), (rest) => {
      // What looked like a picture may have been none.
      if (rest.length > pasteHtmlCharsMax) putPlain();
      else view.pasteHTML(rest);
    });
    attempt(put, pasteFailed);
    return true;
  }
  if (isRich || (text.length <= pasteCharsDirect && !isGrid && !isLong)) return false;
  event.preventDefault();
  selectPlace(view, at);
  putPlain();
  return true;
}

/** Where something was dropped. */
function selectPlace(view: EditorView, at: number | undefined): void {
  if (at === undefined) return;
  const place = TextSelection.near(view.state.doc.resolve(at));
  view.dispatch(view.state.tr.setSelection(place));
}

/** Below what stands there: blocks that come into a line become part of it. */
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

/** The first in place of what is selected, and each of the others where the one before it ends by then. */
async function insertInParts(
  editor: Editor,
  parts: readonly (Fragment | string)[],
  plain: boolean,
  onNews: PasteOptions["onNews"],
): Promise<void> {
  const { view, schema } = editor;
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
    view.dispatch(tr.setMeta("paste", true));
    if (parts.length > 1) onNews({ kind: "pasting", share: (index + 1) / parts.length });
    const place = new Place(editor, last, -1);
    await nextFrame();
    place.leave();
    if (editor.isDestroyed) return;
    end = place.now;
  }
  view.dispatch(view.state.tr.scrollIntoView());
  onNews({ kind: "done", plain });
}

/** Behind what was put in. */
function endOfChange({ mapping }: Transaction): number | undefined {
  let end: number | undefined;
  mapping.maps.at(-1)?.forEach((_from, _to, _newFrom, newTo) => (end ??= newTo));
  return end;
}

/** Open at both ends, so that it joins the paragraph of the caret; but not that with which the part before it ends. */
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
