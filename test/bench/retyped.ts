/** Replays a recorded session into a note as an editor would, with one paragraph per line. */
import * as Y from "yjs";
import type { Edit } from "./recorded.ts";

export class RetypedNote {
  readonly #content: Y.XmlFragment;
  readonly #lines: Y.XmlText[] = [];

  constructor(content: Y.XmlFragment) {
    this.#content = content;
    content.delete(0, content.length);
    this.#putLine(0, "");
  }

  get text(): string {
    return this.#lines.map(String).join("\n");
  }

  change({ patches }: Edit): void {
    for (const [position, deleted, inserted] of patches) {
      const place = this.#placeOf(position);
      this.#delete(place, deleted);
      this.#insert(place, inserted);
    }
  }

  #placeOf(position: number): Place {
    let at = position;
    for (const [line, { length }] of this.#lines.entries()) {
      if (at <= length) return { line, at };
      at -= length + 1;
    }
    throw new RangeError(`the text does not reach to ${position}`);
  }

  #delete({ line, at }: Place, count: number): void {
    const text = this.#line(line);
    let left = count;
    while (left > 0) {
      const here = Math.min(left, text.length - at);
      if (here > 0) text.delete(at, here);
      left -= here;
      if (left === 0) return;
      // The line break is deleted too, so join the next line.
      const next = String(this.#line(line + 1));
      this.#content.delete(line + 1);
      this.#lines.splice(line + 1, 1);
      if (next !== "") text.insert(at, next);
      left--;
    }
  }

  #insert({ line, at }: Place, inserted: string): void {
    const [first = "", ...others] = inserted.split("\n");
    const text = this.#line(line);
    const last = others.pop();
    if (last === undefined) {
      if (first !== "") text.insert(at, first);
      return;
    }
    const rest = String(text).slice(at);
    if (rest !== "") text.delete(at, rest.length);
    if (first !== "") text.insert(at, first);
    for (const [index, words] of [...others, last + rest].entries()) {
      this.#putLine(line + 1 + index, words);
    }
  }

  #putLine(line: number, words: string): void {
    const paragraph = new Y.XmlElement("paragraph");
    const text = new Y.XmlText(words);
    paragraph.insert(0, [text]);
    this.#content.insert(line, [paragraph]);
    this.#lines.splice(line, 0, text);
  }

  #line(line: number): Y.XmlText {
    const text = this.#lines[line];
    if (text === undefined) throw new RangeError(`no line ${line}`);
    return text;
  }
}

interface Place {
  readonly line: number;
  readonly at: number;
}
