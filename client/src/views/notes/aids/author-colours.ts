/**
 * Highlights a note's text by author, using painting.ts. Each author has the same colour as
 * elsewhere in the app, and an underline style so that colour is not the only signal.
 */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { hueClass } from "../../../ui/hue.ts";
import { keepPainted, type Painting, rangeIn } from "./painting.ts";
import type { LiveAuthors, WrittenBy, Author } from "../../../runtime/history/api.ts";

export interface Passage {
  readonly from: number;
  readonly to: number;
  /** Undefined if the author is no longer known. */
  readonly author: Author | undefined;
}

export interface Part {
  readonly author: Author | undefined;
  readonly letters: number;
  /** The author's colour and underline style, as shown in the legend. */
  readonly hue: string;
  readonly line: string;
}

const unknownHue = "unknown";
const hues = [...Array.from({ length: 12 }, (_, at) => String(at)), unknownHue];
/** Underline styles by rank. The main author has none, so most of the text stays plain. */
const lines = ["none", "dotted", "dashed", "solid", "double", "wavy"];
const paintAfterMs = 200;

const highlightName = (kind: "by" | "line", name: string): string => `${kind}-${name}`;
const highlightNames = [
  ...hues.map((hue) => highlightName("by", hue)),
  ...lines.map((line) => highlightName("line", line)),
];

/** Maps authorship to editor ranges. Undefined while the text's length differs from `written`. */
export function passagesOf(doc: Node, written: readonly WrittenBy[]): Passage[] | undefined {
  const passages: Passage[] = [];
  const left = written.map(([count, author]) => ({ count, author }));
  let next = left.shift();
  let isWhole = true;
  doc.descendants((node, at) => {
    for (let begin = 0; begin < (node.text?.length ?? 0);) {
      if (next === undefined) {
        isWhole = false;
        return false;
      }
      const end = Math.min(node.text?.length ?? 0, begin + next.count);
      const [from, to] = [at + begin, at + end];
      const last = passages.at(-1);
      // Formatting splits text into several nodes, so adjacent ranges of one author are merged.
      if (last?.to === from && last.author === next.author) {
        passages[passages.length - 1] = { ...last, to };
      } else passages.push({ from, to, author: next.author });
      next.count -= end - begin;
      if (next.count === 0) next = left.shift();
      begin = end;
    }
    return true;
  });
  return isWhole && next === undefined ? passages : undefined;
}

/** Counts the characters of each author, largest count first. */
export function partsOf(passages: readonly Passage[]): readonly Part[] {
  const letters = new Map<Author | undefined, number>();
  for (const { from, to, author } of passages) {
    letters.set(author, (letters.get(author) ?? 0) + to - from);
  }
  return [...letters]
    .toSorted(([, a], [, b]) => b - a)
    .map(([author, count], rank) => ({
      author,
      letters: count,
      hue: author?.id === undefined ? unknownHue : hueClass(author.id).replace("hue-", ""),
      line: lines[rank % lines.length] ?? "none",
    }));
}

export interface AuthorColours {
  readonly painting: Painting;
  /** Highlights only this member's text, or everyone's if undefined. */
  readonly showOnly: (member: string | undefined) => void;
}

/** @param onPassages Called each time the highlights are redrawn. */
export function colourAuthors(
  editor: Editor,
  authors: LiveAuthors,
  onPassages: (passages: readonly Passage[]) => void,
): AuthorColours {
  let only: string | undefined;
  const painting = keepPainted(editor, highlightNames, paintAfterMs, () => {
    const passages = passagesOf(editor.state.doc, authors.now()) ?? [];
    onPassages(passages);
    const parts = new Map(partsOf(passages).map((part) => [part.author, part]));
    const ranges = new Map<string, Range[]>();
    for (const passage of passages) {
      const part = parts.get(passage.author);
      if (part === undefined || (only !== undefined && only !== partKey(part))) continue;
      const range = rangeIn(editor, passage);
      for (const name of [highlightName("by", part.hue), highlightName("line", part.line)]) {
        const all = ranges.get(name);
        if (all === undefined) ranges.set(name, [range]);
        else all.push(range);
      }
    }
    return ranges;
  });
  return {
    painting,
    showOnly(member) {
      only = member;
      painting.now();
    },
  };
}

export const partKey = ({ author }: Pick<Part, "author">): string => author?.id ?? unknownHue;
