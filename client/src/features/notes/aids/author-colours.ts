/**
 * Colours the text of a note by who wrote it. The colour is that of the person everywhere; a line below tells
 * people apart without it. Painted over the text, as painting.ts does.
 */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { hueClass } from "../../../ui/hue.ts";
import { keepPainted, type Painting, rangeIn } from "./painting.ts";
import type { LiveAuthors, WrittenBy, Author } from "../../../runtime/api/history.ts";

export interface Passage {
  readonly from: number;
  readonly to: number;
  /** Undefined where nobody knows any more. */
  readonly author: Author | undefined;
}

export interface Part {
  readonly author: Author | undefined;
  readonly letters: number;
  /** Their look, as the legend shows it. */
  readonly hue: string;
  readonly line: string;
}

const unknownHue = "unknown";
const hues = [...Array.from({ length: 12 }, (_, at) => String(at)), unknownHue];
/** Who wrote most has none: most of the text is as plain as it can be. */
const lines = ["none", "dotted", "dashed", "solid", "double", "wavy"];
const paintAfterMs = 200;

const look = (kind: "by" | "line", name: string): string => `${kind}-${name}`;
const looks = [...hues.map((hue) => look("by", hue)), ...lines.map((line) => look("line", line))];

/** Where the letters of each author stand; undefined while the editor shows another text than `written` has. */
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
      // Marks cut a text into pieces, and say nothing of who wrote it.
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

/** Who wrote most comes first. */
export function partsOf(passages: readonly Passage[]): readonly Part[] {
  const letters = new Map<Author | undefined, number>();
  for (const { from, to, author } of passages) {
    letters.set(author, (letters.get(author) ?? 0) + to - from);
  }
  return [...letters]
    .toSorted(([, a], [, b]) => b - a)
    .map(([author, count], rank) => ({
      ...{ author, letters: count },
      hue: author?.id === undefined ? unknownHue : hueClass(author.id).replace("hue-", ""),
      line: lines[rank % lines.length] ?? "none",
    }));
}

export interface AuthorColours {
  readonly painting: Painting;
  /** Paints only what they wrote; undefined: everybody. */
  readonly showOnly: (member: string | undefined) => void;
}

/** @param onPassages told whenever the text is painted anew. */
export function colourAuthors(
  editor: Editor,
  authors: LiveAuthors,
  onPassages: (passages: readonly Passage[]) => void,
): AuthorColours {
  let only: string | undefined;
  const painting = keepPainted(editor, looks, paintAfterMs, () => {
    const passages = passagesOf(editor.state.doc, authors.now()) ?? [];
    onPassages(passages);
    const parts = new Map(partsOf(passages).map((part) => [part.author, part]));
    const ranges = new Map<string, Range[]>();
    for (const passage of passages) {
      const part = parts.get(passage.author);
      if (part === undefined || (only !== undefined && only !== partKey(part))) continue;
      const range = rangeIn(editor, passage);
      for (const name of [look("by", part.hue), look("line", part.line)]) {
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
