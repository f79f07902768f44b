/** Writes a note as a Word file (.docx). Loaded lazily, with the docx library. */
import {
  CheckBox,
  Document,
  ExternalHyperlink,
  FootnoteReferenceRun,
  ImageRun,
  type INumberingOptions,
  type IParagraphOptions,
  type IRunOptions,
  Math as Equation,
  Packer,
  Paragraph,
  type ParagraphChild,
  Tab,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from "docx";
import { latexToMath } from "docx/math";
import { isLinkAddress } from "../note/links.ts";
import { sourceAt, sourceLanguage, stringOf } from "../note/source-syntax.ts";
import type { SavedNode } from "./space-file.ts";
import { indentTwips, listLevels, markColours, wordStyles } from "./word-styles.ts";

export interface WordPicture {
  readonly type: "png" | "jpg" | "gif";
  readonly data: Uint8Array;
  /** In pixels. */
  readonly width: number;
  readonly height: number;
}

/** @param pictures By the `file` attribute of their nodes. Other files appear by name. */
export function writeWord(
  title: string,
  nodes: readonly SavedNode[],
  pictures: ReadonlyMap<string, WordPicture>,
): Promise<Blob> {
  return Packer.toBlob(new Writer(pictures).document(title, nodes));
}

type Block = Paragraph | Table;

/** What a block inherits from those around it. */
interface Place {
  readonly style?: string;
  /** The number of enclosing lists. */
  readonly depth: number;
  readonly widthPx: number;
  /** A footnote cannot have tables or other footnotes. */
  readonly isInFootnote?: boolean;
}

/** The text area of an A4 page. */
const page = { widthPx: 600, heightPx: 860 };
const twipsPerPx = 15;

/** XML cannot hold most control characters. */
const printable = (text: string): string =>
  text.toWellFormed().replaceAll(/(?![\t\n])[\p{Cc}\uFFFE\uFFFF]/gu, "");

const plainText = ({ text, content = [] }: SavedNode): string =>
  text ?? content.map(plainText).join("");

const flatten = (nodes: readonly SavedNode[]): SavedNode[] =>
  nodes.flatMap((node) => [node, ...flatten(node.content ?? [])]);

/** One run for each line. */
const runs = (text: string, options: IRunOptions = {}): TextRun[] =>
  printable(text)
    .split("\n")
    .map((line, at) => {
      const children = line.split(/(\t)/u).map((piece) => (piece === "\t" ? new Tab() : piece));
      return new TextRun({ ...options, ...(at > 0 && { break: 1 }), children });
    });

/** Undefined unless the whole source is a formula that Word can show. */
function equationOf(source: string): Equation | undefined {
  const span = sourceAt(source, 0);
  if (span?.text !== source || !span.kind.endsWith("math")) return undefined;
  try {
    return new Equation({ children: latexToMath(printable(span.body)) });
  } catch {
    return undefined;
  }
}

class Writer {
  readonly #pictures: ReadonlyMap<string, WordPicture>;
  readonly #lists: INumberingOptions["config"][number][] = [];
  /** By label. */
  readonly #definitions = new Map<string, SavedNode>();
  readonly #referenced = new Set<SavedNode>();
  readonly #footnotes: Record<number, { children: Paragraph[] }> = {};
  #footnoteCount = 0;

  constructor(pictures: ReadonlyMap<string, WordPicture>) {
    this.#pictures = pictures;
  }

  document(title: string, nodes: readonly SavedNode[]): Document {
    const definitions = flatten(nodes).filter(({ type }) => type === "footnote");
    for (const node of definitions.toReversed())
      this.#definitions.set(stringOf(node.attrs?.["label"]), node);
    const place = { depth: 0, widthPx: page.widthPx };
    const children = this.#blocks(nodes, place);
    // Word has no footnotes without a reference.
    for (const { attrs, content = [] } of definitions.filter(
      (each) => !this.#referenced.has(each),
    )) {
      const label = new Paragraph({ children: runs(`[^${stringOf(attrs?.["label"])}]:`) });
      children.push(label, ...this.#blocks(content, { ...place, depth: 1 }));
    }
    // Untranslated: a style's id.
    if (title !== "") children.unshift(new Paragraph({ heading: "Title", children: runs(title) }));
    return new Document({
      title: printable(title),
      creator: "",
      lastModifiedBy: "",
      styles: wordStyles,
      numbering: { config: this.#lists },
      footnotes: this.#footnotes,
      sections: [{ children }],
    });
  }

  #blocks(nodes: readonly SavedNode[], place: Place): Block[] {
    return nodes.flatMap((node) => this.#block(node, place));
  }

  #block(node: SavedNode, place: Place): Block[] {
    const { type, attrs = {}, content = [] } = node;
    const line = (options: IParagraphOptions = {}) =>
      this.#paragraph(node, place, { children: this.#inline(content, place), ...options });
    switch (type) {
      case "paragraph":
        return [line()];
      case "heading":
        return [line({ style: `Heading${Number(attrs["level"] ?? 1)}` })];
      case "detailsSummary":
        return [line({ style: "Summary" })];
      case "horizontalRule":
        return [line({ thematicBreak: true })];
      case "codeBlock": {
        const source = attrs["language"] === sourceLanguage ? plainText(node).trim() : "";
        const span = sourceAt(source, 0);
        if (span?.kind === "comment" && span.text === source) return [];
        const equation = equationOf(source);
        return [line(equation ? { children: [equation] } : { style: "SourceCode" })];
      }
      case "blockquote":
      case "callout":
        return this.#blocks(content, { ...place, style: "Quote" });
      case "bulletList":
      case "orderedList":
      case "taskList":
        return this.#list(node, place);
      case "table":
        return place.isInFootnote ? this.#blocks(content, place) : this.#table(content, place);
      case "file":
        return this.#file(node, place);
      case "footnote":
        return [];
      default:
        return this.#blocks(content, place);
    }
  }

  #paragraph(node: SavedNode, { style, depth }: Place, options: IParagraphOptions): Paragraph {
    const firstLetter = /\p{L}/u.exec(plainText(node))?.[0] ?? "";
    return new Paragraph({
      ...(style && { style }),
      ...(depth > 0 && !options.numbering && { indent: { start: depth * indentTwips } }),
      ...(/[\p{Script=Arabic}\p{Script=Hebrew}]/u.test(firstLetter) && { bidirectional: true }),
      ...options,
    });
  }

  #list({ type, attrs = {}, content = [] }: SavedNode, place: Place): Block[] {
    // Each list has its own definition, so that it starts at its own number.
    const reference = `list-${this.#lists.length}`;
    const start = Number(attrs["start"] ?? 1);
    this.#lists.push({ reference, levels: listLevels(type, start, stringOf(attrs["type"])) });
    const numbering = { reference, level: Math.min(place.depth, 8) };
    const inside = { ...place, depth: place.depth + 1 };
    return content.flatMap(
      ({ attrs: item, content: [first = { type: "paragraph" }, ...rest] = [] }) => {
        const box = [new CheckBox({ checked: item?.["checked"] === true }), new TextRun(" ")];
        const children = [
          ...(type === "taskList" ? box : []),
          ...this.#inline(first.content ?? [], place),
        ];
        return [
          this.#paragraph(first, inside, { numbering, children }),
          ...this.#blocks(rest, inside),
        ];
      },
    );
  }

  #table(rows: readonly SavedNode[], place: Place): Block[] {
    const span = ({ attrs }: SavedNode, name: string) => Number(attrs?.[name] ?? 1);
    const columns = Math.max(
      1,
      ...rows.map(({ content = [] }) =>
        content.reduce((sum, cell) => sum + span(cell, "colspan"), 0),
      ),
    );
    const columnPx = place.widthPx / columns;
    const cellOf = (cell: SavedNode) =>
      new TableCell({
        columnSpan: span(cell, "colspan"),
        rowSpan: span(cell, "rowspan"),
        children: this.#blocks(cell.content ?? [], {
          depth: 0,
          widthPx: Math.max(16, columnPx * span(cell, "colspan") - 16),
          ...(cell.type === "tableHeader" && { style: "TableHeading" }),
        }),
      });
    const table = new Table({
      width: { size: 100, type: "pct" },
      columnWidths: Array.from({ length: columns }, () => Math.round(columnPx * twipsPerPx)),
      margins: { left: 100, right: 100 },
      rows: rows.map(
        ({ content = [] }, at) =>
          new TableRow({
            ...(at === 0 &&
              content.every(({ type }) => type === "tableHeader") && { tableHeader: true }),
            children: content.map(cellOf),
          }),
      ),
    });
    // Word joins adjacent tables.
    return [table, new Paragraph({})];
  }

  #file(node: SavedNode, place: Place): Block[] {
    const text = (name: string) => printable(stringOf(node.attrs?.[name]));
    const picture = this.#pictures.get(text("file"));
    let children: ParagraphChild[] = runs(`[${text("name")}]`);
    if (picture !== undefined) {
      const { type, data, width, height } = picture;
      const share = Math.min(100, Math.max(10, Number(node.attrs?.["width"]) || 100)) / 100;
      const scale = Math.min(1, (place.widthPx * share) / width, page.heightPx / height);
      const transformation = { width: width * scale, height: height * scale };
      const altText = { name: text("name"), description: text("alt") };
      children = [new ImageRun({ type, data, transformation, altText })];
    }
    const caption = { style: "Caption", children: runs(text("caption")) };
    return [{ children }, ...(text("caption") === "" ? [] : [caption])].map((options) =>
      this.#paragraph(node, place, options),
    );
  }

  #inline(nodes: readonly SavedNode[], place: Place): ParagraphChild[] {
    return nodes.flatMap(({ type, text = "", marks = [] }): ParagraphChild[] => {
      if (type === "hardBreak") return [new TextRun({ break: 1 })];
      const mark = (name: string) => marks.find((each) => each.type === name);
      if (mark("source")) return this.#source(text, place);
      const link = stringOf(mark("link")?.attrs?.["href"]);
      const children = runs(text, {
        ...(mark("bold") && { bold: true }),
        ...(mark("italic") && { italics: true }),
        ...(mark("underline") && { underline: {} }),
        ...(mark("strike") && { strike: true }),
        ...(mark("superscript") && { superScript: true }),
        ...(mark("subscript") && { subScript: true }),
        ...(mark("code") && { style: "Code" }),
        ...(isLinkAddress(link) && { style: "Hyperlink" }),
        ...markColours(mark("textStyle"), mark("highlight")),
      });
      return isLinkAddress(link)
        ? [new ExternalHyperlink({ link: printable(link), children })]
        : children;
    });
  }

  /** One text node can hold several formulas and references in a row. */
  #source(text: string, place: Place): ParagraphChild[] {
    const children: ParagraphChild[] = [];
    let at = 0;
    for (let span = sourceAt(text, at); span !== undefined; span = sourceAt(text, at)) {
      at += span.text.length;
      const body =
        span.kind === "inline footnote"
          ? {
              type: "footnote",
              content: [{ type: "paragraph", content: [{ type: "text", text: span.body }] }],
            }
          : span.kind === "footnote" && this.#definitions.get(span.body);
      const child = body && !place.isInFootnote ? this.#footnote(body) : equationOf(span.text);
      // A comment is hidden in the note, so a copy for others leaves it out.
      if (span.kind !== "comment") children.push(...(child ? [child] : runs(span.text)));
    }
    return at < text.length ? [...children, ...runs(text.slice(at))] : children;
  }

  #footnote(definition: SavedNode): FootnoteReferenceRun {
    this.#referenced.add(definition);
    const id = ++this.#footnoteCount;
    const place = { depth: 0, widthPx: page.widthPx, style: "FootnoteText", isInFootnote: true };
    this.#footnotes[id] = {
      children: this.#blocks(definition.content ?? [], place) as Paragraph[],
    };
    return new FootnoteReferenceRun(id);
  }
}
