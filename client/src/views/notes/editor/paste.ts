/**
 * Handles pastes and drops. Content that is large or contains Markdown or images goes to
 * late-paste.ts. Content that is too large for a note is refused with an explanation. ProseMirror
 * handles the rest, after it is sanitized.
 */
import { type Editor, Extension } from "@tiptap/core";
import {
  DOMParser,
  DOMSerializer,
  Fragment,
  Slice,
  type Node,
  type ParseOptions,
  type ResolvedPos,
  type Schema,
} from "@tiptap/pm/model";
import { Plugin, TextSelection } from "@tiptap/pm/state";
import type { EditorView } from "@tiptap/pm/view";
import { getRelativeSelection, type SyncPluginState, ySyncPluginKey } from "@tiptap/y-tiptap";
import { t } from "../../../language/t.ts";
import { attempt } from "../../../ui/attempt.ts";
import {
  pasteCellsMax,
  pasteCharsDirect,
  pasteCharsMax,
  pasteHtmlCharsMax,
} from "../../../model/note/paste-slices.ts";
import { gapsOf, isAllowedAttribute } from "../../../model/note/attributes.ts";
import { type Pasted, putPasted } from "./late-paste.ts";
import { gapsAmong } from "../../../model/note/table.ts";
import { carriedStyle, normalizeHtml } from "../../../model/note/normalize-html.ts";
import { letterOf } from "../../../ui/keys.ts";
import { isCopiedMarkdown } from "../../common/copied-markdown.ts";
import { sizeLimit } from "./size-limit.ts";
import type { NotePlace } from "../../../runtime/audiences/sharing-api.ts";
import type { LinkableNotes } from "../../../runtime/audiences/api.ts";

export type PasteStatus =
  | { readonly kind: "pasting"; readonly share: number }
  | { readonly kind: "done"; readonly plain: boolean; readonly imagesLost?: number }
  /** The text was parsed as Markdown. `asPlainText` is valid until the next status update. */
  | { readonly kind: "done"; readonly plain: false; readonly asPlainText: () => void }
  /** A paste or another edit would exceed the size limit of the note. */
  | { readonly kind: "full" }
  | { readonly kind: "refused"; readonly chars: number };

/** The note that the editor shows. */
export interface PasteTarget extends NotePlace {
  /** The notes that a pasted `[[title]]` can name. */
  readonly linkable: LinkableNotes;
}

export interface PasteOptions {
  readonly target?: PasteTarget | undefined;
  readonly onNews: (news: PasteStatus) => void;
  /** Files were pasted, dropped or chosen; `at` is where they were dropped. */
  readonly onFiles: (files: readonly File[], at: number | undefined) => void;
  /** Stores the pictures and other spaces' files in pasted or dropped HTML, and resolves with the HTML to insert. */
  readonly onPictures?: ((html: string) => Promise<string>) | undefined;
  /**
   * Called when a paste continues asynchronously. The editor must live until it settles, and the
   * listener reports failures.
   */
  readonly onLatePaste?: ((pasting: Promise<void>) => void) | undefined;
}

declare module "@tiptap/core" {
  interface Commands<ReturnType> {
    largePastes: { putFiles: (files: readonly File[]) => ReturnType };
  }
}

export const LargePastes = Extension.create<PasteOptions>({
  name: "largePastes",
  addOptions: () => ({ onNews: () => {}, onFiles: () => {} }),
  addExtensions() {
    return [sizeLimit(() => this.options.onNews({ kind: "full" }))];
  },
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
          clipboardTextParser: textAsLines,
          clipboardSerializer: serializerFor(editor.schema, options.target),
          clipboardParser: new StyleBearingParser(
            editor.schema,
            DOMParser.fromSchema(editor.schema).rules,
          ),
          handleDOMEvents: {
            keydown: (_, event) => {
              // Ctrl+Shift+V pastes plain text.
              isPlain =
                event.shiftKey && (event.ctrlKey || event.metaKey) && letterOf(event) === "v";
            },
            paste: (view, event) => {
              const literal = isPlain ? (event.clipboardData?.getData("text/plain") ?? "") : "";
              isPlain = false;
              if (literal === "")
                return (
                  takeMarkdown(editor, event, options) ||
                  intercept(editor, event.clipboardData, event, options)
                );
              const data = new DataTransfer();
              data.setData("text/plain", literal);
              event.preventDefault();
              return (
                !view.editable || intercept(editor, data, event, options) || view.pasteText(literal)
              );
            },
            drop: (view, event) => {
              // ProseMirror handles drags within the note.
              if (view.dragging !== null) return false;
              const at = view.posAtCoords({ left: event.clientX, top: event.clientY });
              return intercept(editor, event.dataTransfer, event, options, at?.pos);
            },
          },
          handlePaste: (view, _event, slice) => {
            if (!view.editable || slice.content.size <= pasteCharsDirect) return false;
            track(pasteLate(editor, { blocks: slice.content }, options), options);
            return true;
          },
        },
      }),
    ];
  },
});

/** Copied files name their note, because a paste in another space has to fetch their keys from there. */
function serializerFor(schema: Schema, target: NotePlace | undefined): DOMSerializer {
  const plain = DOMSerializer.fromSchema(schema);
  const toDom = plain.nodes["file"];
  if (target === undefined || toDom === undefined) return plain;
  const file = (node: Node): HTMLElement => {
    const element = DOMSerializer.renderSpec(document, toDom(node)).dom as HTMLElement;
    element.setAttribute("data-source", `${target.space}/${target.note}`);
    return element;
  };
  return new DOMSerializer({ ...plain.nodes, file }, plain.marks);
}

/** One paragraph per line. ProseMirror's own parser drops blank lines. */
function textAsLines(text: string, $at: ResolvedPos): Slice {
  const { schema } = $at.doc.type;
  const lines = text
    .split(/\r\n?|\n/u)
    .map((line) =>
      schema.node("paragraph", null, line === "" ? [] : [schema.text(line, $at.marks())]),
    );
  return new Slice(Fragment.from(lines), 1, 1);
}

/**
 * Preserves formatting in `style` attributes, such as bold from Google Docs. The content security
 * policy strips them when HTML is parsed. So they are renamed here and set again through the DOM,
 * which the policy allows. Event handler attributes are removed.
 */
function carryStyles(html: string): string {
  return html.replace(/<[a-z][^<>]*>/giu, (tag) =>
    tag
      .replace(/\son[a-z]+\s*=\s*(?:"[^"]*"|'[^']*'|[^\s>]+)/giu, "")
      .replace(/\sstyle\s*=/giu, ` ${carriedStyle}=`),
  );
}

class StyleBearingParser extends DOMParser {
  override parseSlice(dom: globalThis.Node, options?: ParseOptions): Slice {
    if (dom instanceof Element) {
      normalizeHtml(dom);
      for (const element of dom.querySelectorAll<HTMLElement>(`[${carriedStyle}]`)) {
        element.style.cssText = element.getAttribute(carriedStyle) ?? "";
        element.removeAttribute(carriedStyle);
      }
    }
    return super.parseSlice(dom, options);
  }
}

/** Keeps only the attribute values that other editors would accept from the note. */
function cleaned({ content, openStart, openEnd }: Slice): Slice {
  const clean = (node: Node): Node => {
    const { type, attrs, children, marks: markdownSyntax } = node;
    const taken = Object.entries(attrs).filter(([name, value]) =>
      isAllowedAttribute(name, value, type.spec.attrs ?? {}),
    );
    const inside = children.map(clean);
    // Keep unchanged nodes, because write-blocks.ts recognizes a dragged block by identity.
    const isClean =
      taken.length === Object.keys(attrs).length &&
      inside.every((each, at) => each === children[at]);
    return isClean ? node : type.create(Object.fromEntries(taken), inside, markdownSyntax);
  };
  return new Slice(Fragment.from(content.content.map(clean)), openStart, openEnd);
}

/** Deeper nesting is never intended, and a note that is too deep cannot be shown (bindable.ts). */
const pasteDepthMax = 16;
const depthMax = 40;

/** Reduces blocks to lines if they nest too deeply, or are tables with too many missing cells. */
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

/** Counts the missing cells of all tables in `nodes`, which may themselves be rows or cells. */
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

/** Syntax that indicates Markdown. */
const markdownSyntax =
  /^(?:#{1,6} \S|[ \t]*(?:[-*+]|\d+[.)]) \S|```|> \S|\|.+\|[ \t]*$)|\*\*\S.*\*\*|\]\((?:https?:|note:)|\[\[[^\s[\]][^[\]\n]*\]\]/mu;

/** Pastes plain text as Markdown if it looks like Markdown. The parser is loaded on first use. */
function takeMarkdown(editor: Editor, event: ClipboardEvent, options: PasteOptions): boolean {
  const { view } = editor;
  const { clipboardData: data } = event;
  const text = data?.getData("text/plain") ?? "";
  const isCode = view.state.selection.$from.parent.type.spec.code === true;
  const isRich = data?.types.includes("text/html") === true;
  if (
    !view.editable ||
    isCode ||
    isRich ||
    text.length > pasteHtmlCharsMax ||
    !(markdownSyntax.test(text) || isCopiedMarkdown(text))
  ) {
    return false;
  }
  event.preventDefault();
  // If the parser cannot be loaded offline, paste the text as it is.
  const pasting = pasteLate(editor, { markdown: text }, options).catch(
    () => void (!view.isDestroyed && view.pasteText(text)),
  );
  track(pasting, options);
  return true;
}

/** Starts an asynchronous paste that replaces the current selection. */
async function pasteLate(editor: Editor, pasted: Pasted, options: PasteOptions): Promise<void> {
  const { state } = editor;
  const { binding } = ySyncPluginKey.getState(state) as SyncPluginState;
  const destination = { selection: state.selection, inNote: getRelativeSelection(binding, state) };
  await putPasted(editor, destination, pasted, options);
}

function track(pasting: Promise<void>, { onLatePaste }: PasteOptions): void {
  if (onLatePaste === undefined) attempt(pasting, t("That could not be pasted. Please try again."));
  else onLatePaste(pasting);
}

/** Takes over files, images and large content. False if ProseMirror should handle the event. */
function intercept(
  editor: Editor,
  data: DataTransfer | null,
  event: Event,
  options: PasteOptions,
  at?: number,
): boolean {
  const { onNews, onFiles, onPictures, target } = options;
  const { view } = editor;
  if (data === null || !view.editable) return false;
  const text = data.getData("text/plain");
  const html = data.getData("text/html");
  // An image copied from a web page comes with HTML that only references it.
  if (
    data.files.length > 0 &&
    (text === "" || (at !== undefined && html.replaceAll(/<[^<>]*>/gu, "").trim() === ""))
  ) {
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
  const $at = view.state.doc.resolve(at ?? view.state.selection.from);
  const inCode = $at.parent.type.spec.code === true;
  const hasForeignFiles =
    html.includes(' data-file="') && !html.includes(` data-source="${target?.space}/`);
  const hasPictures = onPictures !== undefined && (hasForeignFiles || /<img\s/iu.test(html));
  // Inline images are long and are extracted before parsing, so they do not count.
  const markup = hasPictures ? html.replaceAll(/"data:[^"<>]*"/gu, "") : html;
  const isLong = markup.length > pasteHtmlCharsMax;
  const isRich = html !== "" && !isLong && !isGrid;
  const isDirect = isRich ? !hasPictures : text.length <= pasteCharsDirect && !isGrid && !isLong;
  if (isDirect) return false;
  event.preventDefault();
  selectPlace(view, at);
  const pasted = { text, html, hasPictures: isRich && !inCode, isDropped: at !== undefined };
  track(pasteLate(editor, pasted, options), options);
  return true;
}

function selectPlace(view: EditorView, at: number | undefined): void {
  if (at === undefined) return;
  const place = TextSelection.near(view.state.doc.resolve(at));
  view.dispatch(view.state.tr.setSelection(place));
}
