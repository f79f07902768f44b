/** Converts Mammoth's tree of a Word file to a note's blocks. Pure. */
import type { Hyperlink, Paragraph, Part, Run, Table } from "mammoth/lib/docx/docx-reader.js";
import { t } from "../../../language/t.ts";
import type { SavedNode } from "../../export/space-file.ts";
import { encodeAddress } from "../../export/wiki-links.ts";
import { plainMarker } from "../../note/colour-marks.ts";
import { isLinkAddress } from "../../note/links.ts";
import { textNode } from "../foreign-text.ts";
import type { ReadContext } from "../note-source.ts";
import { losses } from "./losses.ts";
import { type Block, nestLists } from "./nest-lists.ts";
import type { Role } from "./paragraph-roles.ts";
import { formulaStyle, roleMark } from "./prepare-part.ts";
import type { WordFile } from "./read-word.ts";

type Marks = NonNullable<SavedNode["marks"]>;

/** @param pathOf Gives the path in the import of a file in the archive. */
export function wordNodes(
  file: WordFile,
  context: ReadContext,
  pathOf: (name: string) => string,
): SavedNode[] {
  return new Conversion(file, context, pathOf).nodes();
}

export const wordText = (parts: readonly Part[]): string =>
  parts
    .map((part) => {
      if (part.type === "text") return part.value;
      if (part.type === "tab" || part.type === "break") return " ";
      const inside = "children" in part ? wordText(part.children) : "";
      return part.type === "paragraph" ? `${inside}\n` : inside;
    })
    .join("");

const flatten = (parts: readonly Part[]): Part[] =>
  parts.flatMap((part) => ("children" in part ? [part, ...flatten(part.children)] : [part]));

const bookmarksIn = (parts: readonly Part[]): string[] =>
  parts.flatMap((part) => (part.type === "bookmarkStart" ? [part.name] : []));

const codeStyle = /^(?:code|source (?:code|text)|verbatim char|html (?:code|preformatted))$/iu;
const quoteStyle = /^(?:(?:intense )?quote|quotations|block text)$/iu;

const markers: Readonly<Record<string, string>> = {
  green: "lightgreen",
  cyan: "lightblue",
  blue: "lightblue",
  magenta: "plum",
  red: "pink",
  lightGray: "lightgray",
};

function marksOf(run: Run): Marks {
  if (run.styleId === formulaStyle) return [{ type: "source" }];
  const style = run.styleName ?? "";
  if (codeStyle.test(style)) return [{ type: "code" }];
  const color = run.highlight && (markers[run.highlight] ?? plainMarker);
  const types = Object.entries({
    bold: run.isBold || /^strong/iu.test(style),
    italic: run.isItalic || /^emphasis$/iu.test(style),
    underline: run.isUnderline,
    strike: run.isStrikethrough,
    superscript: run.verticalAlignment === "superscript",
    subscript: run.verticalAlignment === "subscript",
  });
  return [
    ...types.flatMap(([type, isSet]) => (isSet ? [{ type }] : [])),
    ...(color ? [{ type: "highlight", attrs: { color } }] : []),
  ];
}

const isBlank = (nodes: readonly SavedNode[]): boolean =>
  nodes.every(({ type, text }) => type === "hardBreak" || text?.trim() === "");

/** A cell or a footnote cannot be empty. */
const filled = (nodes: SavedNode[]): SavedNode[] =>
  nodes.length > 0 ? nodes : [{ type: "paragraph" }];

class Conversion {
  readonly #file: WordFile;
  readonly #context: ReadContext;
  readonly #pathOf: (name: string) => string;
  /** By bookmark, the text of the heading that it is in. */
  readonly #headings = new Map<string, string>();
  /** The bodies of footnotes and endnotes with their labels, in the order of their references. */
  readonly #footnotes = new Map<readonly Part[], string>();

  constructor(file: WordFile, context: ReadContext, pathOf: (name: string) => string) {
    this.#file = file;
    this.#context = context;
    this.#pathOf = pathOf;
  }

  nodes(): SavedNode[] {
    const { children } = this.#file.document;
    let pending: string[] = [];
    for (const part of children) {
      // A bookmark is in its heading, or just before it.
      pending.push(...bookmarksIn(flatten([part])));
      if (part.type === "bookmarkStart") continue;
      const { heading, label = "" } = part.type === "paragraph" ? this.#roleOf(part) : {};
      for (const name of heading === undefined ? [] : pending)
        this.#headings.set(name, `${label} ${wordText([part])}`.trim());
      pending = [];
    }
    const nodes = this.#blocks(children);
    for (const [body, label] of this.#footnotes)
      nodes.push({ type: "footnote", attrs: { label }, content: filled(this.#blocks(body)) });
    return filled(nodes);
  }

  #roleOf({ children }: Paragraph): Role {
    const mark = bookmarksIn(children).findLast((name) => name.startsWith(roleMark));
    return this.#file.roles[Number(mark?.slice(roleMark.length))] ?? {};
  }

  #blocks(parts: readonly Part[]): SavedNode[] {
    return nestLists(
      parts.flatMap((part): Block[] => {
        if (part.type === "table") return [{ nodes: this.#table(part) }];
        if (part.type === "paragraph") return [this.#paragraph(part)];
        return [{ nodes: lines(this.#inline([part], []), { type: "paragraph" }) }];
      }),
    );
  }

  #paragraph(paragraph: Paragraph): Block {
    const { heading, label, item } = this.#roleOf(paragraph);
    const style = paragraph.styleName ?? "";
    const inline = this.#inline(paragraph.children, []);
    const isOnlyText = inline.every(({ type }) => type === "text" || type === "hardBreak");
    if (codeStyle.test(style) && isOnlyText && !isBlank(inline) && !item && !label) {
      const code = inline.map(({ text = "\n" }) => text).join("");
      return { nodes: [{ type: "codeBlock", content: [textNode(code)] }] };
    }
    const [first] = flatten(paragraph.children).filter(
      ({ type }) => type === "checkbox" || type === "text",
    );
    const isTask = first?.type === "checkbox" && !heading && !label && item?.number === undefined;
    if (isTask)
      inline.splice(
        inline.findIndex(({ type }) => type === "text"),
        1,
      );
    if (label) inline.unshift(textNode(`${label} `));
    const nodes = lines(
      inline,
      heading === undefined
        ? { type: "paragraph" }
        : { type: "heading", attrs: { level: heading } },
    );
    if (isTask) return { nodes, item: item ?? { depth: 0 }, isChecked: first.checked };
    if (item) return { nodes, item };
    const isQuote = quoteStyle.test(style) && nodes.length > 0;
    return { nodes: isQuote ? [{ type: "blockquote", content: nodes }] : nodes };
  }

  #table({ children }: Table): SavedNode[] {
    const rows = children
      .filter((row) => row.type === "tableRow")
      .map(({ children: cells, isHeader }) => ({
        type: "tableRow",
        content: cells
          .filter((cell) => cell.type === "tableCell")
          .map((cell) => ({
            type: isHeader ? "tableHeader" : "tableCell",
            attrs: { colspan: cell.colSpan, rowspan: cell.rowSpan },
            content: filled(this.#blocks(cell.children)),
          })),
      }));
    return rows.some(({ content }) => content.length > 0) ? [{ type: "table", content: rows }] : [];
  }

  /** The result also has the pictures, which are blocks in a note. */
  #inline(parts: readonly Part[], marks: Marks): SavedNode[] {
    const text = (value: string): SavedNode[] =>
      value === "" ? [] : [{ ...textNode(value), marks }];
    return parts.flatMap((part): SavedNode[] => {
      switch (part.type) {
        case "text":
          return text(part.value.replaceAll(/[\r\n]/gu, " "));
        case "tab":
          return text("\t");
        case "checkbox":
          return text(part.checked ? "☑" : "☐");
        case "break":
          return [{ type: "hardBreak" }];
        case "run":
          return this.#inline(part.children, marksOf(part));
        case "hyperlink":
          return this.#link(part, this.#inline(part.children, marks));
        case "noteReference": {
          const body = this.#file.document.notes.resolve(part)?.body;
          if (body === undefined) return [];
          const label = this.#footnotes.get(body) ?? String(this.#footnotes.size + 1);
          this.#footnotes.set(body, label);
          return [{ ...textNode(`[^${label}]`), marks: [{ type: "source" }] }];
        }
        case "image": {
          const name = part.readAsArrayBuffer();
          if (/\.(?:emf|wmf|[ew]mz|tiff?|pict|eps)$/iu.test(name))
            this.#context.remark("changed", losses.oddPictures);
          return [{ type: "file", attrs: { file: this.#pathOf(name), alt: part.altText ?? "" } }];
        }
        default:
          return "children" in part ? this.#inline(part.children, marks) : [];
      }
    });
  }

  #link({ href, anchor = "", children }: Hyperlink, nodes: SavedNode[]): SavedNode[] {
    const { lookUp, remark } = this.#context;
    const label = wordText(children).trim();
    const hasPicture = nodes.some(({ type }) => type === "file");
    if (label === "" && !hasPicture) return nodes;
    if (href && isLinkAddress(href)) {
      const link = { type: "link", attrs: { href: encodeAddress(href) } };
      // Code excludes every other mark, and a link has its own underline.
      const linked = ({ marks = [], ...node }: SavedNode): SavedNode => {
        const kept = marks.filter(({ type }) => !/^(?:code|underline|link)$/u.test(type));
        return node.type === "text" ? { ...node, marks: [link, ...kept] } : node;
      };
      return [...nodes, ...(label === "" ? [textNode(href)] : [])].map(linked);
    }
    const heading = href ? undefined : this.#headings.get(anchor);
    const found = href || heading ? lookUp(href ?? "#", false) : undefined;
    if (found?.kind === "note" && !hasPicture) {
      const attrs = { note: found.note, title: found.title, label, anchor: heading ?? null };
      return [{ type: "noteLink", attrs }];
    }
    if (found?.kind === "file")
      return [...nodes, { type: "file", attrs: { file: found.file.file } }];
    remark(
      href ? "kept" : "changed",
      href
        ? t("has a link that Skein does not open: {href}", {
            href,
            context: "remark after a file name",
          })
        : losses.places,
    );
    return nodes;
  }
}

/** Splits a paragraph at its pictures. Word users press Enter for spacing, so empty lines are dropped. */
function lines(inline: readonly SavedNode[], block: SavedNode): SavedNode[] {
  const blocks: SavedNode[] = [];
  let line: SavedNode[] = [];
  const end = () => {
    const isShown = (node: SavedNode) => !isBlank([node]);
    const content = line.slice(line.findIndex(isShown), line.findLastIndex(isShown) + 1);
    if (content.length > 0) blocks.push({ ...block, content });
    line = [];
  };
  for (const node of inline) {
    if (node.type === "file") end();
    (node.type === "file" ? blocks : line).push(node);
  }
  end();
  return blocks;
}
