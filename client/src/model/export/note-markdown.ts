/**
 * Serializes a note as CommonMark with GitHub's extensions: tasks, strikethrough, tables and
 * alerts. Toggles are written as HTML.
 */
import { getSchema, Node as NodeExtension } from "@tiptap/core";
import { Fragment, type Node } from "@tiptap/pm/model";
import {
  defaultMarkdownSerializer,
  MarkdownSerializer,
  type MarkdownSerializerState,
} from "prosemirror-markdown";
import { type Content, Element, isLine, normalized, type Run, Text } from "../content/content.ts";
import { NoteSchemaFilter } from "../content/note-schema-filter.ts";
import { baseText } from "../lists/base-yaml.ts";
import { baseLanguage } from "../lists/list.ts";
import { isLinkAddress } from "../note/links.ts";
import type { FileAttributes } from "../note/note-file.ts";
import { noteKit } from "../note/note-kit.ts";
import { emptyLine, textColourTag, markerTag, titleHtml } from "./markdown-html.ts";
import { cellTag } from "./markdown-table.ts";
import { nodesOf, type SavedNode } from "./space-file.ts";
import { stringOf } from "../note/source-syntax.ts";
import { hasActiveContent } from "./active-content.ts";
import { calloutKindOf } from "./markdown-blocks.ts";
import { withPlainEdges } from "./emphasis-edges.ts";
import { emphasisMarks } from "./write-emphasis.ts";
import { encodeAnchor } from "./wiki-links.ts";
import { type Addresses, noteLinkRun, withRawNodes } from "./write-source.ts";

const schema = getSchema(noteKit);
/**
 * Source text is Markdown that a note stores verbatim, such as a formula. It is a node while it is
 * written, so that the serializer neither escapes nor trims it.
 */
const Raw = NodeExtension.create({
  name: "raw",
  group: "inline",
  inline: true,
  addAttributes: () => ({ source: { default: "" }, isBlock: { default: false } }),
});
const writingSchema = getSchema([...noteKit, Raw]);
const form = new NoteSchemaFilter();

type WriteNode = (typeof defaultMarkdownSerializer.nodes)[string];

function listKindOf({ type: { name }, attrs }: Node): "numbers" | "bullets" | undefined {
  if (name === "orderedList" || /^\d{1,9}$/u.test(stringOf(attrs["firstNumber"]))) return "numbers";
  return name === "bulletList" || name === "taskList" ? "bullets" : undefined;
}

/** Whether to use the alternate marker. Adjacent lists with the same marker would merge. */
const isSecond = (parent: Node, index: number): boolean => {
  const kind = listKindOf(parent.child(index));
  let changes = 0;
  for (let at = index; at > 0 && listKindOf(parent.child(at - 1)) === kind; at--)
    if (!continuesList(parent, at)) changes++;
  return changes % 2 === 1;
};

/** Tasks and other items are one list in Markdown, and separate lists in a note. */
const continuesList = (parent: Node, index: number): boolean =>
  index > 0 &&
  parent.child(index - 1).type !== parent.child(index).type &&
  [index - 1, index].every((at) => listKindOf(parent.child(at)) === "bullets");

/** The members of the serializer's state that the library does not export. */
const internals = (state: MarkdownSerializerState) =>
  state as unknown as {
    readonly inlineContext: { readonly text: string; readonly start: boolean };
    readonly options: { readonly definitions?: string };
    flushClose(newlines: number): void;
  };

const bullets: WriteNode = (state, node, parent, index) => {
  if (listKindOf(node) === "numbers") return orderedList(state, node, parent, index);
  const mark = isSecond(parent, index) ? "* " : "- ";
  if (continuesList(parent, index)) internals(state).flushClose(1);
  state.renderList(node, "  ", () => mark);
};

/** Omits an item's empty first paragraph, which Markdown cannot express. */
const listItem: WriteNode = (state, node) => {
  const [first, ...others] = node.children;
  const isEmpty = first?.content.size === 0 && others.length > 0;
  state.renderContent(isEmpty ? node.copy(node.content.cut(first.nodeSize)) : node);
};

const spaces: Readonly<Record<string, string>> = { " ": "&#32;", "\t": "&#9;", "\u00A0": "&nbsp;" };

const spelled = (lead: string): string => lead.replaceAll(/./gu, (space) => spaces[space] ?? space);

/**
 * Escapes leading spaces, which would be lost or start a code block, and preserves empty
 * paragraphs.
 */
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

/** `- ---` would parse as a rule instead of an item that contains one. */
const horizontalRule: WriteNode = (state, node, parent) => {
  // Untranslated: a node type.
  state.write(parent.type.name.endsWith("Item") ? "___" : "---");
  state.closeBlock(node);
};

const heading: WriteNode = (state, node) => {
  state.write(`${"#".repeat(Number(node.attrs["level"]))} `);
  // A trailing `#` would be read as heading syntax.
  const endsWithHash = node.lastChild?.text?.endsWith("#") === true;
  state.renderInline(endsWithHash ? node.cut(0, node.content.size - 1) : node, false);
  if (endsWithHash) state.text("\\#", false);
  state.closeBlock(node);
};

const codeBlock: WriteNode = (state, node) => {
  const { language, info } = node.attrs;
  const head = `${stringOf(language)} ${stringOf(info)}`.replaceAll(/[\r\n]/gu, " ").trim();
  const [sign, runs] = head.includes("`") ? ["~", /~{3,}/gu] : ["`", /`{3,}/gu];
  const inside = node.textContent.match(runs) ?? [];
  const fence = sign.repeat(Math.max(2, ...inside.map((each) => each.length)) + 1);
  state.write(`${fence}${head.startsWith(sign) ? " " : ""}${head}\n`);
  state.text(language === baseLanguage ? baseText(node.textContent) : node.textContent, false);
  state.write("\n");
  state.write(fence);
  state.closeBlock(node);
};

const orderedList: WriteNode = (state, node, parent, place) => {
  const mark = isSecond(parent, place) ? ")" : ".";
  const { start } = node.attrs as { readonly start?: number };
  const first = start ?? Number(node.attrs["firstNumber"] ?? 1);
  // Only a list that starts at 1 can follow a paragraph without a blank line.
  // Untranslated: a node type.
  if (first !== 1 && place > 0 && parent.type.name.endsWith("Item")) state.write();
  const indent = " ".repeat(String(first + node.childCount - 1).length + 2);
  state.renderList(node, indent, (index) => `${first + index}${mark} `.padEnd(indent.length));
};

const taskItem: WriteNode = (state: MarkdownSerializerState, node) => {
  const [status = " "] = /^[^\s[\]\\`]$/u.exec(stringOf(node.attrs["status"])) ?? [];
  state.write(`[${node.attrs["checked"] === true ? "x" : status}] `);
  const { firstChild: first } = node;
  // A file is the only block that can share the checkbox's line.
  if (first?.content.size === 0 && node.maybeChild(1)?.type.name !== "file")
    state.closeBlock(first);
  listItem(state, node, node, 0);
};

const footnote: WriteNode = (state, node, parent, index) => {
  const previous = parent.maybeChild(index - 1);
  // One-paragraph footnotes follow each other without blank lines.
  if (
    previous?.type === node.type &&
    previous.childCount === 1 &&
    previous.textContent !== "" &&
    previous.firstChild?.type.name === "paragraph"
  ) {
    internals(state).flushClose(1);
  }
  const label = stringOf(node.attrs["label"]).replaceAll(/[\s[\]<`]/gu, "-") || "note";
  state.wrapBlock("    ", `[^${label}]: `, node, () => state.renderContent(node));
};

const raw: WriteNode = (state, { attrs }) => {
  const source = stringOf(attrs["source"]);
  // `text` would escape an exclamation mark before a footnote.
  if (/^\[\^.*$/u.test(source)) state.write(source);
  else state.text(source, false);
};

const table: WriteNode = (state, node, parent, index) => {
  const isHeader = node.firstChild?.children.every(isHeaderCell) === true;
  const below = isHeader ? node.children.slice(1) : node.children;
  const isPlain =
    node.children.every(({ children }) => children.every(isOfLines)) &&
    !below.some(({ children }) => children.some(isHeaderCell)) &&
    !(isHeader && node.firstChild?.children.every((cell) => cellMarkdown(cell) === ""));
  if (!isPlain) return htmlTable(state, node, parent, index);
  const rows = node.children.map(({ children }) => children.map(cellMarkdown));
  const width = Math.max(...rows.map(({ length }) => length));
  const [first, ...others] = rows;
  // Markdown requires a header row, so a table without one gets an empty one.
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

/** Whether a cell fits a Markdown table: only text and files, and no spans. */
function isOfLines({ attrs, children }: Node): boolean {
  const { colspan, rowspan } = attrs as { readonly colspan?: number; readonly rowspan?: number };
  const isLine = ({ type, content }: Node) =>
    type.name === "file" ||
    (type.name === "paragraph" &&
      content.firstChild?.attrs["isBlock"] !== true &&
      (content.size > 0 || !children[1]));
  return (colspan ?? 1) === 1 && (rowspan ?? 1) === 1 && children.every(isLine);
}

/**
 * Writes an HTML table with Markdown in its cells, between blank lines. markdown-table.ts parses
 * it.
 */
const htmlTable: WriteNode = (state, node) => {
  const writeLine = (writeText: string) => {
    state.write(writeText);
    state.ensureNewLine();
  };
  writeLine("<table>");
  for (const row of node.children) {
    writeLine("<tr>");
    for (const cell of row.children) {
      const name = isHeaderCell(cell) ? "th" : "td";
      writeLine(cellTag(name, cell.attrs));
      state.closeBlock(cell);
      // Forces the blank line, even before a tight list.
      state.write();
      state.renderContent(cell);
      writeLine(`</${name}>`);
    }
    writeLine("</tr>");
  }
  writeLine("</table>");
  state.closeBlock(node);
};

/** Serializes a cell on one line, as Markdown tables require. */
const cellMarkdown = (cell: Node): string =>
  serializer
    .serialize(cell, { tightLists: true })
    .trim()
    .replaceAll(/\\?\n+/gu, "<br>")
    .replaceAll("|", "\\|");

const callout: WriteNode = (state, node) =>
  state.wrapBlock("> ", null, node, () => {
    const [kind, stored] = [String(node.attrs["kind"]), stringOf(node.attrs["marker"])];
    const marker = calloutKindOf(stored) === kind ? stored : `[!${kind.toUpperCase()}]`;
    const { firstChild: first } = node;
    const isLine =
      first?.type.name === "paragraph" &&
      !first.children.some(({ type, attrs }) => type.name === "hardBreak" || attrs["isBlock"]);
    const isTitled = marker.endsWith(" ") && (isLine || first?.type.name === "file");
    // A rule or a numbered list directly below the marker would join its paragraph.
    state.write(isTitled ? marker : `${marker.trim()}\n`);
    if (!isTitled && first?.type.name !== "paragraph") state.closeBlock(node);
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
  const titlePart = caption === "" ? "" : ` "${state.esc(caption).replaceAll('"', '\\"')}"`;
  const isPicture = pictureWidth > 0 || node.attrs["syntax"] === "embed";
  // The width goes in the URL fragment, which other programs ignore. The attribute is untrusted, so
  // it is checked.
  const isDrawn = isPicture && Number.isInteger(width) && width >= 10 && width < 100;
  const place = isDrawn
    ? `${address}#width=${width}`
    : address + encodeAnchor(stringOf(node.attrs["anchor"]));
  state.write(`${isPicture ? "!" : ""}[${state.esc(alt || name)}](${place}${titlePart})`);
  state.closeBlock(node);
};

const { nodes, marks } = defaultMarkdownSerializer;
const known = <T>(from: Readonly<Record<string, T>>, name: string): T => {
  const found = from[name];
  if (found === undefined) throw new Error(`prosemirror-markdown has no serializer for ${name}.`);
  return found;
};

/** A break that was imported as a plain newline is one again, unless that would end the paragraph. */
const hardBreak: WriteNode = (state, node, parent, index) => {
  const isBetweenText = [index - 1, index + 1].every((at) => {
    const beside = parent.maybeChild(at);
    return beside !== null && beside.type !== node.type;
  });
  const isBlank = parent.maybeChild(index - 1)?.text?.trim() === "";
  if (parent.type.name === "heading") state.write("<br>");
  else if (node.attrs["soft"] && isBetweenText && !isBlank) state.write("\n");
  else known(nodes, "hard_break")(state, node, parent, index);
};

const dollarsByBlock = new WeakMap<Node, boolean>();

/** Whether a dollar sign in the block's text could be read as the start or end of a formula. Prices cannot. */
function escapesDollars(block: Node): boolean {
  let escapes = dollarsByBlock.get(block);
  if (escapes === undefined) {
    const all = block.children.map(({ text, attrs }) => text ?? stringOf(attrs["source"]));
    escapes = /\$[^$]*\$(?!\d)|\$\$/u.test(all.join(" "));
    dollarsByBlock.set(block, escapes);
  }
  return escapes;
}

// Escapes HTML, which would otherwise become part of any page that shows the file. Also escapes
// `==text==`, which some programs highlight, and `%%text%%`, which they hide.
const escaped = /<(?!\s|[^a-zA-Z/!?\s@>][^\s@>]*[\s>])|&|=(?==[^\s=])|(?<=%)%|%(?=%)/g;
const escapedWithDollars = new RegExp(`${escaped.source}|\\$`, "g");

/** Matches syntax that would start a block at the beginning of a line. */
const blockMark =
  /^(?:[->]|\+(?=\s|$)|#(?=#*(?:\s|$))|=(?==*\s*$)|[|:](?=[-|:\s]*$)|\d+[.)](?=\s|$))/u;

/**
 * Escapes block syntax after a line break too. prosemirror-markdown only does so on a block's first
 * line.
 */
const writeText: WriteNode = (state, node, parent, index) => {
  const { text = "" } = node;
  state.options.escapeExtraCharacters = escapesDollars(parent) ? escapedWithDollars : escaped;
  const beginsLine = parent.maybeChild(index - 1)?.type.name === "hardBreak";
  const [lead = ""] = (beginsLine && (/^[ \t]+/u.exec(text) ?? blockMark.exec(text))) || [];
  // `!` before a link would make it an image. The library misses this case after a backslash.
  const end = text.endsWith("\\!") && parent.maybeChild(index + 1) !== null ? "!" : "";
  if (lead === "" && end === "") {
    const hasBrackets = /^.*\[.*$/u.test(text) && node.marks.length === 0;
    return (hasBrackets ? writeBracketedText : known(nodes, "text"))(state, node, parent, index);
  }
  const isSpace = lead.trim() === "";
  state.write(isSpace ? spelled(lead) : `${lead.slice(0, -1)}\\${lead.slice(-1)}`);
  state.text(text.slice(lead.length, text.length - end.length));
  if (end !== "") state.write("&#33;");
};

/** Brackets that cannot be read as a link, a footnote or a task stay as they are, as in `[due:: tomorrow]`. */
const writeBracketedText: WriteNode = (state, { text = "" }, parent, index) => {
  const { inlineContext: written, options } = internals(state);
  const edge = (at: number): string =>
    (parent.maybeChild(at)?.type.name ?? "hardBreak") === "hardBreak" ? "\n" : "[";
  const line = state.esc(text, written.start && written.text === "");
  const plain = line.replaceAll(
    /\\\[((?:[^\\]|\\[^[\]])+)\\\]|\\./gu,
    (whole: string, inside: string | undefined, at: number) => {
      const label = folded(inside ?? "");
      const before = line[at - 1] ?? edge(index - 1);
      const after = line[at + whole.length] ?? edge(index + 1);
      const isSyntax =
        /^(?:[!^]|.?$)/u.test(label) ||
        /[[\]^]/u.test(before) ||
        /[[(:\\]/u.test(after) ||
        options.definitions?.includes(`[${label}]:`) !== false;
      return isSyntax ? whole : `[${inside}]`;
    },
  );
  state.text(plain, false);
};

/** At least as tolerant as the comparison of link labels. */
const folded = (text: string): string =>
  text
    .replaceAll(/[\s>\\]/gu, "")
    .toLowerCase()
    .toUpperCase();

const serializer: MarkdownSerializer = new MarkdownSerializer(
  {
    blockquote: known(nodes, "blockquote"),
    hardBreak,
    footnote,
    raw,
    text: writeText,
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
    ...emphasisMarks((block) =>
      inlineSerializer.serialize(writingSchema.topNodeType.create(null, block)),
    ),
    code: known(marks, "code"),
    link: known(marks, "link"),
    underline: { open: "<u>", close: "</u>" },
    superscript: { open: "<sup>", close: "</sup>" },
    subscript: { open: "<sub>", close: "</sub>" },
    highlight: { open: (_, { attrs }) => markerTag(attrs["color"]), close: "</mark>" },
    textStyle: {
      open: (_, { attrs }) => textColourTag(attrs["color"]) ?? "",
      close: (_, { attrs }) => (textColourTag(attrs["color"]) === undefined ? "" : "</span>"),
    },
  },
  { escapeExtraCharacters: escaped, hardBreakNodeName: "hardBreak" },
);

const inlineOnly: WriteNode = (state, node) => state.renderInline(node);
const inlineSerializer: MarkdownSerializer = new MarkdownSerializer(
  { ...serializer.nodes, paragraph: inlineOnly, heading: inlineOnly },
  serializer.marks,
  serializer.options,
);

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

/** Converts content to ProseMirror JSON that uses only the note schema's types. */
export const noteNodes = (content: Content, addresses: Addresses): readonly SavedNode[] =>
  nodesOf(addressed(form.hold(unwrapped(content), []), addresses));

export const documentOf = (nodes: readonly SavedNode[]): Node =>
  schema.nodeFromJSON({ type: "doc", content: nodes });

/** @param nodes Must use only the note schema's types. */
export function markdownOf(nodes: readonly SavedNode[]): string {
  const write = (isRaw: (source: string) => boolean) =>
    serialized(withRawNodes(nodes, isRaw).map(withSafeLines));
  const sources: string[] = [];
  const verbatim = write((source) => sources.push(source) > 0);
  if (sources.length === 0 || !hasActiveContent(verbatim)) return verbatim;
  // Any member can type a script into a formula, and not every reader of the file knows formulas.
  const cautious = write((source) => !/<[a-z!?/]|`|\][(:]/iu.test(source));
  return hasActiveContent(cautious) ? write(() => false) : cautious;
}

function serialized(nodes: readonly SavedNode[]): string {
  const document = writingSchema.nodeFromJSON({ type: "doc", content: nodes });
  // Drop trailing empty paragraphs, which are only there to type in.
  const last = document.children.findLastIndex(
    ({ type, content }) => type.name !== "paragraph" || content.size > 0,
  );
  const written = document.copy(Fragment.from(document.children.slice(0, last + 1)));
  const sources: string[] = [];
  written.descendants(({ attrs }) => void sources.push(stringOf(attrs["source"])));
  const options = { tightLists: true, definitions: folded(sources.join("")) };
  return serializer.serialize(withPlainEdges(written), options);
}

/**
 * Normalizes carriage returns, which also end a line in Markdown. Inline code is not escaped, so it
 * must stay on one line.
 */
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
      if (name === "noteLink") return new Text([noteLinkRun(attributes, addresses)]);
      if (name !== "file") return new Element(name, attributes, addressed(children, addresses));
      const file = addresses.file(String(attributes["file"]));
      if (file !== undefined) return new Element(name, { ...attributes, file }, []);
      const missing = `${String(attributes["name"])} is missing`;
      return new Element("paragraph", {}, [new Text([{ text: missing, marks: { italic: {} } }])]);
    }),
  );

/** Removes links that the editor would refuse to open, such as script URLs. */
function withoutWrongLink({ text, marks: all }: Run): Run {
  const { link, ...others } = all as { readonly link?: { readonly href?: string } };
  return { text, marks: isLinkAddress(link?.href) ? all : others };
}

/** Removes unknown elements from newer versions, but keeps their text. */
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
