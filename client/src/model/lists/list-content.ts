/** The place of a definition and of a row's cells in a note's content. */
import { type Content, Element, plainText, Text } from "../content/content.ts";
import { isProperties } from "../content/merge-properties.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";
import { baseLanguage } from "./list.ts";
import { type Cells, rowYaml, withCells } from "./row-properties.ts";

const textOf = (text: string): Content => (text === "" ? [] : [new Text([{ text, marks: {} }])]);
const codeBlock = (language: string, text: string): Element =>
  new Element("codeBlock", { language }, textOf(text));
const emptyLine = new Element("paragraph", {}, []);

export const baseBlock = (yaml: string): Element => codeBlock(baseLanguage, yaml);

export const listContent = (yaml: string): Content => [baseBlock(yaml), emptyLine];

export const rowContent = (cells: Cells, body: Content = []): Content => [
  codeBlock(propertiesLanguage, rowYaml(cells)),
  ...(body.length > 0 ? body : [emptyLine]),
];

/** Undefined if the properties cannot be changed safely. Write it with the option `wholeWords`. */
export function contentWithCells(content: Content, cells: Cells): Content | undefined {
  const hasBlock = content.some(isProperties);
  if (!hasBlock) return rowYaml(cells) === "" ? content : rowContent(cells, content);
  const blocks = content.filter(isProperties);
  const texts = withCells(
    blocks.map((block) => plainText([block])),
    cells,
  );
  if (texts === undefined) return undefined;
  return content.map((piece) =>
    isProperties(piece)
      ? new Element(piece.name, piece.attributes, textOf(texts[blocks.indexOf(piece)] ?? ""))
      : piece,
  );
}
