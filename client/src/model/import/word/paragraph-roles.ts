/**
 * Works out which paragraphs are headings and list items, and the numbers that Word shows for them. A file stores no
 * numbers: they follow from its styles, its list definitions and the paragraphs before.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { child, childrenOf, descendants, valueAt, type Xml, type XmlDocument } from "./word-xml.ts";

export interface Role {
  /** From 1 to 6. */
  readonly heading?: number;
  /** A number that no list in a note can show, such as "2.1" or "Article IV". It becomes text. */
  readonly label?: string;
  readonly item?: ListItem;
}

export interface ListItem {
  readonly depth: number;
  /** Absent for a bullet. */
  readonly number?: number;
  /** As in HTML's `<ol type>`. Absent for digits. */
  readonly type?: string;
}

const listTypes = new Map([
  ["lowerLetter", "a"],
  ["upperLetter", "A"],
  ["lowerRoman", "i"],
  ["upperRoman", "I"],
]);

/** Styles can be based on each other in a circle. */
const styleDepthMax = 20;

const byId = (elements: readonly Xml[], id: string): ReadonlyMap<string | undefined, Xml> =>
  new Map(elements.map((element) => [element.attribs[id] ?? "", element]));

const levelIn = (parent: Xml | undefined, name: string, depth: number): Xml | undefined =>
  childrenOf(parent).find((each) => each.name === name && each.attribs["w:ilvl"] === String(depth));

export class ParagraphRoles {
  readonly #styles: ReadonlyMap<string | undefined, Xml>;
  readonly #lists: ReadonlyMap<string | undefined, Xml>;
  readonly #definitions: ReadonlyMap<string | undefined, Xml>;
  /** The last number at each depth. Lists that share a definition count together. */
  readonly #counts = new Map<Xml, number[]>();
  /** A list restarts a depth only at its first item. */
  readonly #usedRestarts = new Set<Xml>();

  constructor(styles: XmlDocument, numbering: XmlDocument) {
    this.#styles = byId(descendants(styles, "w:style"), "w:styleId");
    this.#lists = byId(descendants(numbering, "w:num"), "w:numId");
    this.#definitions = byId(descendants(numbering, "w:abstractNum"), "w:abstractNumId");
  }

  /** A paragraph or run, followed by the styles that it inherits from. */
  withStyles(element: Xml, id: string | undefined): Xml[] {
    const chain = [element];
    let style = this.#styles.get(id);
    while (style !== undefined && chain.push(style) < styleDepthMax)
      style = this.#styles.get(valueAt(style, "w:basedOn"));
    return chain;
  }

  /** Call it for each paragraph in order. */
  next(paragraph: Xml): Role {
    const chain = this.withStyles(paragraph, valueAt(paragraph, "w:pPr", "w:pStyle"));
    const inherited = (...path: string[]) =>
      chain.map((each) => valueAt(each, "w:pPr", ...path)).find((value) => value !== undefined);
    const heading = headingLevel(chain);
    const depth = Math.min(8, Math.max(0, Number(inherited("w:numPr", "w:ilvl")) || 0));
    const { label, item } = this.#count(inherited("w:numPr", "w:numId"), depth);
    if (heading !== undefined) return { heading, ...(label && { label }) };
    return item ? { item } : { ...(label && { label }) };
  }

  #definitionOf(list: Xml | undefined): Xml | undefined {
    const own = (of: Xml | undefined) => this.#definitions.get(valueAt(of, "w:abstractNumId"));
    const style = this.#styles.get(valueAt(own(list), "w:numStyleLink"));
    return own(this.#lists.get(valueAt(style, "w:pPr", "w:numPr", "w:numId")) ?? list);
  }

  #count(id: string | undefined, depth: number): Role {
    const list = this.#lists.get(id);
    const definition = this.#definitionOf(list);
    const override = (at: number) => levelIn(list, "w:lvlOverride", at);
    const level = (at: number) => child(override(at), "w:lvl") ?? levelIn(definition, "w:lvl", at);
    if (definition === undefined || level(depth) === undefined) return {};
    const start = (at: number) => Number(valueAt(level(at), "w:start") ?? 1) || 0;
    const type = (at: number) => listTypes.get(valueAt(level(at), "w:numFmt") ?? "");
    const counts = getOrInsert(this.#counts, definition, () => []);
    const restart = child(override(depth), "w:startOverride");
    let number = (counts[depth] ?? start(depth) - 1) + 1;
    if (restart !== undefined && !this.#usedRestarts.has(restart)) {
      this.#usedRestarts.add(restart);
      number = Number(valueAt(restart)) || 0;
    }
    for (let at = 0; at < depth; at++) counts[at] ??= start(at);
    counts.splice(depth, Infinity, number);
    const format = valueAt(level(depth), "w:numFmt");
    if (format === "bullet") return { item: { depth } };
    const pattern = valueAt(level(depth), "w:lvlText") ?? "";
    const isLegal = child(level(depth), "w:isLgl") !== undefined;
    const label = pattern.replaceAll(/%([1-9])/gu, (_, place: string) => {
      const at = Number(place) - 1;
      return format === "none" ? "" : numeral(counts[at] ?? 1, isLegal ? undefined : type(at));
    });
    const shownAs = type(depth);
    const isPlain = format !== "none" && /^\(?%\d[.)]?$/u.test(pattern);
    return {
      label,
      ...(isPlain && { item: { depth, number, ...(shownAs && { type: shownAs }) } }),
    };
  }
}

function headingLevel(chain: readonly Xml[]): number | undefined {
  for (const each of chain) {
    // Built-in styles have English names in every language.
    const name = valueAt(each, "w:name") ?? "";
    if (/^title$/iu.test(name)) return 1;
    const named = /^heading (\d)$/iu.exec(name)?.[1];
    const level = Number(named ?? Number(valueAt(each, "w:pPr", "w:outlineLvl")) + 1);
    // The tenth level stands for body text.
    if (level >= 1) return level < 10 ? Math.min(level, 6) : undefined;
  }
  return undefined;
}

const romanDigits = Object.entries({
  ...{ m: 1000, cm: 900, d: 500, cd: 400, c: 100, xc: 90, l: 50, xl: 40 },
  ...{ x: 10, ix: 9, v: 5, iv: 4, i: 1 },
});

function numeral(number: number, type: string | undefined): string {
  if (type === undefined || number < 1 || number > 3_999) return String(number);
  let text = "";
  if (type.toLowerCase() === "a") {
    text = (10 + ((number - 1) % 26)).toString(36).repeat(Math.ceil(number / 26));
  } else {
    let left = number;
    for (const [digit, value] of romanDigits) for (; left >= value; left -= value) text += digit;
  }
  return type === type.toLowerCase() ? text : text.toUpperCase();
}
