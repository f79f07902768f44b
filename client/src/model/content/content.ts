/**
 * An immutable representation of a rich-text Yjs fragment: elements, and text with marks. It is
 * independent of any schema. Documents are compared and merged in this form, and the result is
 * written back by `live-content.ts`.
 */

/** The attributes of an element, or the marks of a text, by name. Values are arbitrary. */
export type Attributes = Readonly<Record<string, unknown>>;

export type Piece = Element | Text;

/** Always normalized: no text is empty or adjacent to another text. */
export type Content = readonly Piece[];

/** A span of text with the same marks. */
export interface Run {
  readonly text: string;
  readonly marks: Attributes;
}

export class Element {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children: Content;
  #key: string | undefined;
  #isBlank: boolean | undefined;
  #size: number | undefined;

  constructor(name: string, attributes: Attributes, children: Content) {
    this.name = name;
    this.attributes = attributes;
    this.children = children;
  }

  /** A string that is equal exactly for equal pieces. */
  get key(): string {
    this.#key ??= `[${JSON.stringify(this.name)},${canonical(this.attributes)},${keyOf(this.children)}]`;
    return this.#key;
  }

  /** Whether it contains no text other than whitespace. */
  get isBlank(): boolean {
    this.#isBlank ??= this.children.every((child) => child.isBlank);
    return this.#isBlank;
  }

  /** The number of characters, plus one for each piece. */
  get size(): number {
    this.#size ??= 1 + sizeOf(this.children);
    return this.#size;
  }
}

export class Text {
  readonly runs: readonly Run[];
  #key: string | undefined;

  constructor(runs: readonly Run[]) {
    this.runs = runs;
  }

  get key(): string {
    this.#key ??= `{${this.runs.map(({ text, marks }) => `${JSON.stringify(text)}:${canonical(marks)}`).join()}}`;
    return this.#key;
  }

  get isBlank(): boolean {
    return this.runs.every(({ text }) => text.trim() === "");
  }

  get size(): number {
    return this.runs.reduce((sum, { text }) => sum + text.length, 1);
  }
}

export const sizeOf = (content: Content): number =>
  content.reduce((sum, { size }) => sum + size, 0);

export const keyOf = (content: Content): string => `[${content.map(({ key }) => key).join()}]`;

/** Whether this is inline content, meaning that it directly contains text. */
export const isLine = (content: Content): boolean => content.some((piece) => piece instanceof Text);

export const isSame = (a: Content, b: Content): boolean =>
  a.length === b.length && a.every((piece, at) => piece === b[at] || piece.key === b[at]?.key);

/** Builds a text from runs, merging those with equal marks. Returns undefined if it is empty. */
export function textOf(runs: readonly Run[]): Text | undefined {
  const joined: Run[] = [];
  for (const run of runs) {
    if (run.text === "") continue;
    const last = joined.at(-1);
    const isSame = last !== undefined && isEqual(last.marks, run.marks);
    if (isSame) joined[joined.length - 1] = { text: last.text + run.text, marks: last.marks };
    else joined.push(run);
  }
  return joined.length === 0 ? undefined : new Text(joined);
}

/** Merges adjacent texts and drops empty ones. */
export function normalized(pieces: Iterable<Piece>): Content {
  const content: Piece[] = [];
  let texts: Text[] = [];
  const end = (): void => {
    const text = texts.length === 1 ? texts[0] : textOf(texts.flatMap(({ runs }) => runs));
    if (text !== undefined && text.runs.length > 0) content.push(text);
    texts = [];
  };
  for (const piece of pieces) {
    if (piece instanceof Text) texts.push(piece);
    else {
      end();
      content.push(piece);
    }
  }
  end();
  return content;
}

export const isEmptyLine = (piece: Piece): boolean =>
  piece instanceof Element && piece.name === "paragraph" && piece.children.length === 0;

export const textOfRuns = (runs: readonly Run[]): string => runs.map(({ text }) => text).join("");

/** Returns the runs between two offsets, in UTF-16 units. */
export function sliced(runs: readonly Run[], from: number, to: number): Run[] {
  let start = 0;
  return runs.flatMap(({ text, marks }) => {
    const part = text.slice(Math.max(0, from - start), Math.max(0, to - start));
    start += text.length;
    return part === "" ? [] : [{ text: part, marks }];
  });
}

/** Returns the keys of all pieces at every depth. */
export const keysIn = (content: Content): string[] =>
  content.flatMap((piece) => [
    piece.key,
    ...(piece instanceof Element ? keysIn(piece.children) : []),
  ]);

/** Returns all text, with a newline between pieces. */
export const plainText = (content: Content): string =>
  content
    .map((piece) =>
      piece instanceof Text
        ? piece.runs.map(({ text }) => text).join("")
        : plainText(piece.children),
    )
    .join("\n");

export const isEqual = (a: unknown, b: unknown): boolean =>
  Object.is(a, b) || canonical(a) === canonical(b);

/** Far deeper than editors nest attributes, and far below the stack limit. */
const depthMax = 32;

/** Serializes to JSON with sorted keys. Untrusted input may hold values that JSON lacks. */
function canonical(value: unknown, depth = 0): string {
  if (depth > depthMax) return '"…"';
  if (Array.isArray(value)) {
    return `[${value.map((each) => canonical(each, depth + 1)).join()}]`;
  }
  if (typeof value === "object" && value !== null) {
    const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
    const fields = entries.map(
      ([name, each]) => `${JSON.stringify(name)}:${canonical(each, depth + 1)}`,
    );
    return `{${fields.join()}}`;
  }
  return typeof value === "bigint" ? `${value}n` : (JSON.stringify(value) ?? "null");
}
