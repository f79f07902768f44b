/**
 * What stands in a Yjs fragment that editors bind to, as plain values: elements, and text with its marks.
 * Any editor's, whatever its schema: nothing here knows which names there are. Two documents are
 * compared and merged as such values, and what comes out is written back (`live-content.ts`).
 */

/** Of elements, and of marks, by their names: whatever an editor has put there. */
export type Attributes = Readonly<Record<string, unknown>>;

export type Piece = Element | Text;

/** In normal form: no text is empty, and none stands beside another. */
export type Content = readonly Piece[];

/** Text under the same marks. */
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

  /** Equal for equal pieces alone. */
  get key(): string {
    this.#key ??= `[${JSON.stringify(this.name)},${canonical(this.attributes)},${keyOf(this.children)}]`;
    return this.#key;
  }

  /** Whether there is nothing to read in it. */
  get isBlank(): boolean {
    this.#isBlank ??= this.children.every((child) => child.isBlank);
    return this.#isBlank;
  }

  /** Letters, and one for each piece. */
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

/** Whether it is what stands in a line: text, and what may be between words. */
export const isLine = (content: Content): boolean => content.some((piece) => piece instanceof Text);

export const isSame = (a: Content, b: Content): boolean =>
  a.length === b.length && a.every((piece, at) => piece === b[at] || piece.key === b[at]?.key);

/** Runs as one text, those with equal marks joined; undefined if there is nothing. */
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

/** Joins texts that stand side by side, and leaves out empty ones. */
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

export const lettersIn = (runs: readonly Run[]): string => runs.map(({ text }) => text).join("");

/** From one letter to another, in UTF-16 units. */
export function sliced(runs: readonly Run[], from: number, to: number): Run[] {
  let start = 0;
  return runs.flatMap(({ text, marks }) => {
    const part = text.slice(Math.max(0, from - start), Math.max(0, to - start));
    start += text.length;
    return part === "" ? [] : [{ text: part, marks }];
  });
}

/** Of all its pieces, at every depth. */
export const keysIn = (content: Content): string[] =>
  content.flatMap((piece) => [
    piece.key,
    ...(piece instanceof Element ? keysIn(piece.children) : []),
  ]);

/** All there is to read in it, without what stands between. */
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

/** Far beyond what editors nest in attributes, far below what recursion bears. */
const depthMax = 32;

/** JSON with its keys in order. What comes from strangers may hold more than JSON can say. */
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
