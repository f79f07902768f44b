/**
 * A note as CommonMark, with what GitHub adds to it: tasks, struck words, tables, alerts. What can be folded away is
 * HTML there, too.
 */
import { getSchema } from "@tiptap/core";
import { Fragment, type Node } from "@tiptap/pm/model";
import {
  defaultMarkdownSerializer,
  MarkdownSerializer,
  type MarkdownSerializerState,
} from "prosemirror-markdown";
import { type Content, Element, isLine, normalized, type Run, Text } from "../content/content.ts";
import { NoteForm } from "../content/note-form.ts";
import { isLinkAddress } from "../note/links.ts";
import type { FileAttributes } from "../note/note-file.ts";
import { noteKit } from "../note/note-kit.ts";
import { emptyLine, lettersTag, markerTag, titleHtml } from "./markdown-html.ts";
import { cellTag } from "./markdown-table.ts";
import { nodesOf, type SavedNode } from "./space-file.ts";

const schema = getSchema(noteKit);
const form = new NoteForm();

type WriteNode = (typeof defaultMarkdownSerializer.nodes)[string];

/** Lists that follow each other would be one if they had the same marks. */
const isSecond = (parent: Node, index: number, ...types: readonly string[]): boolean => {
  let before = index;
  while (before > 0 && types.includes(parent.child(before - 1).type.name)) before--;
  return (index - before) % 2 === 1;
};

const bullets: WriteNode = (state, node, parent, index) => {
  const mark = isSecond(parent, index, "bulletList", "taskList") ? "* " : "- ";
  state.renderList(node, "  ", () => mark);
};

/** An item begins with a paragraph, which Markdown knows only with words in it. */
const listItem: WriteNode = (state, node) => {
  const [first, ...others] = node.children;
  const isEmpty = first?.content.size === 0 && others.length > 0;
  state.renderContent(isEmpty ? node.copy(node.content.cut(first.nodeSize)) : node);
};

const spaces: Readonly<Record<string, string>> = { " ": "&#32;", "\t": "&#9;", "\u00A0": "&nbsp;" };

const spelled = (lead: string): string => lead.replaceAll(/./gu, (space) => spaces[space] ?? space);

/** Words that begin with a space would lose it, or be code, and an empty line would be none. */
const paragraph: WriteNode = (state, node, parent) => {
  const { firstChild: first } = node;
  if (first === null && parent.childCount > 1) state.write(emptyLine);
  const isCode = first?.marks.some(({ type }) => type.name === "code") === true;
  const [lead = ""] = (!isCode && /^[ \t\u00A0]+/u.exec(first?.text ?? "")) || [];
  if (lead !== "" && node.textContent.trim() !== "") {
    state.write(spelled(lead));
    state.renderInline(node.cut(lead.length), false);
  } else state.renderInline(node);
  state.closeBlock(node);
};

/** `- ---` is a line and no item. */
const horizontalRule: WriteNode = (state, node, parent) => {
  state.write(parent.type.name.endsWith("Item") ? "___" : "---");
  state.closeBlock(node);
};

const heading: WriteNode = (state, node) => {
  state.write(`${"#".repeat(Number(node.attrs["level"]))} `);
  // Hashes at its end would belong to the mark.
  const endsWithHash = node.lastChild?.text?.endsWith("#") === true;
  state.renderInline(endsWithHash ? node.cut(0, node.content.size - 1) : node, false);
  if (endsWithHash) state.text("\\#", false);
  state.closeBlock(node);
};

const codeBlock: WriteNode = (state, node) => {
  const ticks = node.textContent.match(/`{3,}/g) ?? [];
  const fence = "`".repeat(Math.max(2, ...ticks.map((each) => each.length)) + 1);
  const { language } = node.attrs as { readonly language?: string | null };
  state.write(`${fence}${language ?? ""}\n`);
  state.text(node.textContent, false);
  state.write("\n");
  state.write(fence);
  state.closeBlock(node);
};

const orderedList: WriteNode = (state, node, parent, place) => {
  const mark = isSecond(parent, place, "orderedList") ? ")" : ".";
  const { start } = node.attrs as { readonly start?: number };
  const first = start ?? 1;
  const indent = " ".repeat(String(first + node.childCount - 1).length + 2);
  state.renderList(node, indent, (index) => `${first + index}${mark} `.padEnd(indent.length));
};

const taskItem: WriteNode = (state: MarkdownSerializerState, node) => {
  state.write(node.attrs["checked"] === true ? "[x] " : "[ ] ");
  listItem(state, node, node, 0);
};

const table: WriteNode = (state, node, parent, index) => {
  const isHeader = node.firstChild?.children.every(isHeaderCell) === true;
  const below = isHeader ? node.children.slice(1) : node.children;
  const isPlain =
    node.children.every(({ children }) => children.every(isOfLines)) &&
    !below.some(({ children }) => children.some(isHeaderCell)) &&
    !(isHeader && node.firstChild?.textContent === "");
  if (!isPlain) return htmlTable(state, node, parent, index);
  const rows = node.children.map(({ children }) => children.map(cellMarkdown));
  const width = Math.max(...rows.map(({ length }) => length));
  const [first, ...others] = rows;
  // A table without a header has an empty one there.
  const [header, body] = isHeader && first ? [first, others] : [[], rows];
  const lines = Array.from({ length: width }, (_, column) => {
    const { align } = (node.firstChild?.maybeChild(column)?.attrs ?? {}) as { align?: string };
    return { left: ":---", center: ":---:", right: "---:" }[align ?? ""] ?? "---";
  });
  for (const row of [header, lines, ...body]) {
    const cells = Array.from({ length: width }, (_, column) => row[column] ?? "");
    state.ensureNewLine();
    state.write(`| ${cells.join(" | ")} |`);
  }
  state.closeBlock(node);
};

const isHeaderCell = ({ type }: Node): boolean => type.name === "tableHeader";

/** Of a cell that Markdown's own tables can have: nothing but words and files, in one column and one row. */
function isOfLines({ attrs, children }: Node): boolean {
  const { colspan, rowspan } = attrs as { readonly colspan?: number; readonly rowspan?: number };
  const isLine = ({ type, content }: Node) =>
    type.name === "file" || (type.name === "paragraph" && (content.size > 0 || !children[1]));
  return (colspan ?? 1) === 1 && (rowspan ?? 1) === 1 && children.every(isLine);
}

/** What is in its cells is Markdown all the same, between empty lines (markdown-table.ts reads it). */
const htmlTable: WriteNode = (state, node) => {
  const writeLine = (words: string) => {
    state.write(words);
    state.ensureNewLine();
  };
  writeLine("<table>");
  for (const row of node.children) {
    writeLine("<tr>");
    for (const cell of row.children) {
      const name = isHeaderCell(cell) ? "th" : "td";
      writeLine(cellTag(name, cell.attrs));
      state.closeBlock(cell);
      // Also where lists stand close to what is before them.
      state.write();
      state.renderContent(cell);
      writeLine(`</${name}>`);
    }
    writeLine("</tr>");
  }
  writeLine("</table>");
  state.closeBlock(node);
};

/** On one line, as a table there takes it. */
const cellMarkdown = (cell: Node): string =>
  serializer
    .serialize(cell, { tightLists: true })
    .trim()
    .replaceAll(/\\?\n+/gu, "<br>")
    .replaceAll("|", "\\|");

const callout: WriteNode = (state, node) =>
  state.wrapBlock("> ", null, node, () => {
    state.write(`[!${String(node.attrs["kind"]).toUpperCase()}]\n`);
    state.renderContent(node);
  });

const details: WriteNode = (state, node) => {
  const [summary, content] = node.children;
  state.write("<details>\n");
  state.write(`<summary>${summary === undefined ? "" : titleHtml(summary)}</summary>`);
  state.closeBlock(node);
  if (content !== undefined) state.renderContent(content);
  state.write("</details>");
  state.closeBlock(node);
};

const file: WriteNode = (state, node) => {
  const { file: address, name, alt, caption, width, pictureWidth } = node.attrs as FileAttributes;
  const said = caption === "" ? "" : ` "${state.esc(caption).replaceAll('"', '\\"')}"`;
  const isPicture = pictureWidth > 0;
  // Programs that know nothing of it show the same picture.
  // Others may have put anything there.
  const isDrawn = isPicture && Number.isInteger(width) && width >= 10 && width < 100;
  const place = isDrawn ? `${address}#width=${width}` : address;
  state.write(`${isPicture ? "!" : ""}[${state.esc(alt || name)}](${place}${said})`);
  state.closeBlock(node);
};

const { nodes, marks } = defaultMarkdownSerializer;
const known = <T>(from: Readonly<Record<string, T>>, name: string): T => {
  const found = from[name];
  if (found === undefined) throw new Error(`prosemirror-markdown writes no ${name}`);
  return found;
};

/** What would begin a block there. */
const blockMark =
  /^(?:[->]|\+(?=\s|$)|#(?=#*(?:\s|$))|=(?==*\s*$)|[|:](?=[-|:\s]*$)|\d+[.)](?=\s|$))/u;

/** prosemirror-markdown sees to the first line of a block only. */
const words: WriteNode = (state, node, parent, index) => {
  const { text = "" } = node;
  const beginsLine = parent.maybeChild(index - 1)?.type.name === "hardBreak";
  const [lead = ""] = (beginsLine && (/^[ \t]+/u.exec(text) ?? blockMark.exec(text))) || [];
  // With a link behind it that would be a picture; the library misses it behind a backslash.
  const end = text.endsWith("\\!") && parent.maybeChild(index + 1) !== null ? "!" : "";
  if (lead === "" && end === "") return known(nodes, "text")(state, node, parent, index);
  const isSpace = lead.trim() === "";
  state.write(isSpace ? spelled(lead) : `${lead.slice(0, -1)}\\${lead.slice(-1)}`);
  state.text(text.slice(lead.length, text.length - end.length));
  if (end !== "") state.write("&#33;");
};

const serializer: MarkdownSerializer = new MarkdownSerializer(
  {
    blockquote: known(nodes, "blockquote"),
    hardBreak: known(nodes, "hard_break"),
    text: words,
    bulletList: bullets,
    taskList: bullets,
    paragraph,
    heading,
    horizontalRule,
    codeBlock,
    orderedList,
    listItem,
    taskItem,
    table,
    callout,
    details,
    file,
  },
  {
    bold: known(marks, "strong"),
    italic: known(marks, "em"),
    code: known(marks, "code"),
    link: known(marks, "link"),
    strike: { open: "~~", close: "~~", mixable: true, expelEnclosingWhitespace: true },
    underline: { open: "<u>", close: "</u>" },
    superscript: { open: "<sup>", close: "</sup>" },
    subscript: { open: "<sub>", close: "</sub>" },
    highlight: { open: (_, { attrs }) => markerTag(attrs["color"]), close: "</mark>" },
    textStyle: {
      open: (_, { attrs }) => lettersTag(attrs["color"]) ?? "",
      close: (_, { attrs }) => (lettersTag(attrs["color"]) === undefined ? "" : "</span>"),
    },
  },
  // Markdown takes HTML: what a member has typed would become part of whatever page shows the file. Some programs
  // take `==words==` for marked ones.
  { escapeExtraCharacters: /[<&]|=(?==[^\s=])/g, hardBreakNodeName: "hardBreak" },
);

/** Where notes and files stand that a note names. */
export interface Addresses {
  readonly note: (id: string) => string;
  /** Undefined for one that is missing. */
  readonly file: (id: string) => string | undefined;
}

const withinSpace: Addresses = { note: (id) => `note:${id}`, file: (id) => `file:${id}` };

export function noteMarkdown(
  title: string,
  content: Content,
  addresses: Addresses = withinSpace,
): string {
  const text = title.replaceAll(/\s+/g, " ").trim();
  const heading = { type: "heading", attrs: { level: 1 }, content: [{ type: "text", text }] };
  return `${markdownOf([...(text === "" ? [] : [heading]), ...noteNodes(content, addresses)])}\n`;
}

/** What a note says, for who knows its own kinds alone. */
export const noteNodes = (content: Content, addresses: Addresses): readonly SavedNode[] =>
  nodesOf(addressed(form.hold(unwrapped(content), []), addresses));

export const documentOf = (nodes: readonly SavedNode[]): Node =>
  schema.nodeFromJSON({ type: "doc", content: nodes });

/** @param nodes of the note's own kinds. */
export function markdownOf(nodes: readonly SavedNode[]): string {
  const document = documentOf(nodes.map(withSafeLines));
  // Empty lines at the end are where somebody would have written on.
  const last = document.children.findLastIndex(
    ({ type, content }) => type.name !== "paragraph" || content.size > 0,
  );
  const written = document.copy(Fragment.from(document.children.slice(0, last + 1)));
  return serializer.serialize(written, { tightLists: true });
}

/** A carriage return ends a line in Markdown, too; and code within a line is not escaped, so it must stay one. */
function withSafeLines(node: SavedNode): SavedNode {
  const { text, marks: all = [], content } = node;
  if (content !== undefined) return { ...node, content: content.map(withSafeLines) };
  if (text === undefined) return node;
  const isCode = all.some(({ type }) => type === "code");
  return { ...node, text: text.replaceAll(/\r\n?|\n/gu, isCode ? " " : "\n") };
}

const addressed = (content: Content, addresses: Addresses): Content =>
  normalized(
    content.map((piece) => {
      if (piece instanceof Text) return piece;
      const { name, attributes, children } = piece;
      if (name === "noteLink") {
        const words = String(attributes["title"]) || "Untitled";
        const href = addresses.note(String(attributes["note"]));
        return new Text([{ text: words, marks: { link: { href } } }]);
      }
      if (name !== "file") return new Element(name, attributes, addressed(children, addresses));
      const file = addresses.file(String(attributes["file"]));
      if (file !== undefined) return new Element(name, { ...attributes, file }, []);
      const missing = `${String(attributes["name"])} is missing`;
      return new Element("paragraph", {}, [new Text([{ text: missing, marks: { italic: {} } }])]);
    }),
  );

/** To where the app's own editor would lead nobody: scripts, for one. */
function withoutWrongLink({ text, marks: all }: Run): Run {
  const { link, ...others } = all as { readonly link?: { readonly href?: string } };
  return { text, marks: isLinkAddress(link?.href) ? all : others };
}

/** What a later version has put around words is left out, not the words. */
function unwrapped(content: Content): Content {
  const isWithinLine = isLine(content);
  return normalized(
    content.flatMap((piece) => {
      if (!(piece instanceof Element)) return [new Text(piece.runs.map(withoutWrongLink))];
      const { name, attributes } = piece;
      const children = unwrapped(piece.children);
      if (schema.nodes[name] !== undefined) return [new Element(name, attributes, children)];
      return isWithinLine || !isLine(children)
        ? children
        : [new Element("paragraph", {}, children)];
    }),
  );
}
