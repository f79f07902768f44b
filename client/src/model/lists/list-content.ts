/** The place of a definition and of a row's cells in a note's content. */
import { type Content, Element, plainText, Text } from "../content/content.ts";
import { isProperties } from "../content/merge-properties.ts";
import { propertiesLanguage, targetsOf } from "../note/source-syntax.ts";
import { linkedName } from "./cells.ts";
import { baseLanguage } from "./list.ts";
import { type Cells, rowYaml, withCells } from "./row-properties.ts";

export const textOf = (text: string): Content =>
  text === "" ? [] : [new Text([{ text, marks: {} }])];
const codeBlock = (language: string, text: string): Element =>
  new Element("codeBlock", { language }, textOf(text));
const emptyLine = new Element("paragraph", {}, []);

const baseBlock = (yaml: string): Element => codeBlock(baseLanguage, yaml);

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

/** Records which notes the `[[links]]` in `cells` refer to, so that they survive a rename. */
export function withTargets(
  content: Content,
  cells: Cells,
  noteTitled: (title: string) => string | undefined,
): Content {
  const found = Object.values(cells)
    .flat()
    .flatMap((text) => linkedName(text) ?? [])
    .flatMap((name) => {
      const note = noteTitled(name);
      return note === undefined ? [] : [[name, note] as const];
    });
  const block = content.find(isProperties);
  if (block === undefined || found.length === 0) return content;
  const all = new Map([...targetsOf(block.attributes["targets"]), ...found]);
  const targets = Array.from(all, ([name, note]) => `${note} ${name}`).join("\n");
  const attributes = { ...block.attributes, targets };
  return content.with(content.indexOf(block), new Element(block.name, attributes, block.children));
}
