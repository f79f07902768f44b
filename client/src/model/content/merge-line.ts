/**
 * Three-way merge of one line, by words and inline elements such as line breaks. A changed word
 * counts as replaced. If both sides changed the same word, one side wins (conflicts.ts).
 */
import { type OnConflict, withoutConflicts } from "./conflicts.ts";
import {
  type Attributes,
  type Content,
  Element,
  isEqual,
  normalized,
  type Run,
  sliced,
  Text,
} from "./content.ts";
import type { Hunk } from "./hunks.ts";
import { needsSpace } from "./word-boundaries.ts";
import { isUnspaced, markedWordsOf, wordHunks } from "./words.ts";

/**
 * Marks the start of a line when several lines are merged as one. All compare equal, because the
 * line's type is merged separately.
 */
export class LineStart extends Element {
  /** The line without its text: a paragraph, with any elements around it. */
  readonly frame: Element;

  constructor(frame: Element) {
    super("\n", {}, []);
    this.frame = frame;
  }
}

export interface MarkedWord {
  /** The text only. Marks are merged separately. */
  readonly key: string;
  readonly isBlank: boolean;
  readonly runs: readonly Run[];
  /** The inline element, if this token is not text. */
  readonly element?: Element;
  /** The element as the text of a suggestion. */
  readonly label?: string;
}

/** @param onConflict Without it, both sides' words are kept. That suits only a merge of one writer's own versions. */
export function mergeLine(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  const words = wordsOfLine(base);
  const sides = [wordsOfLine(mine), wordsOfLine(theirs)] as const;
  const [own, others] = onConflict ? withoutConflicts(words, ...sides, onConflict) : sides;
  const [here, there] = [new Changes(words, own), new Changes(words, others)];
  const merged: MarkedWord[] = [];
  for (let at = 0; at <= words.length; at++) {
    const [ours, other] = [here.at(at), there.at(at)];
    const [written, read] = [
      own.slice(ours?.at, ours?.until ?? 0),
      others.slice(other?.at, other?.until ?? 0),
    ];
    // What is inserted before a word also comes before its replacement.
    const isBefore = other?.to === at && ours !== undefined && ours.to > at;
    const both = isBefore ? sideBySide(read, written) : sideBySide(written, read);
    for (const word of both) merged.push(word);
    const word = words[at];
    if (word === undefined || here.isGone(at) || there.isGone(at)) continue;
    merged.push(mergeMarks(word, own[here.placeOf(at)], others[there.placeOf(at)]));
  }
  const pieces = apart(merged, [words, own, others]).map(
    ({ element, runs }) => element ?? new Text(runs),
  );
  return normalized(pieces);
}

/** Inserts a space between words that were not adjacent in any version, in scripts with spaces. */
function apart(
  merged: readonly MarkedWord[],
  written: readonly (readonly MarkedWord[])[],
): readonly MarkedWord[] {
  const pair = (words: readonly MarkedWord[], at: number) =>
    `${words[at - 1]?.key}\0${words[at]?.key}`;
  const pairs = new Set(written.flatMap((words) => words.map((_, at) => pair(words, at))));
  return merged.flatMap((word, at) => {
    const isJoined = isWord(word) && isWord(merged[at - 1]) && !pairs.has(pair(merged, at));
    return isJoined ? [space, word] : [word];
  });
}

const space: MarkedWord = { key: " ", isBlank: true, runs: [{ text: " ", marks: {} }] };

const isWord = (word: MarkedWord | undefined): boolean =>
  word !== undefined &&
  word.element === undefined &&
  !isUnspaced(word) &&
  /^[\p{L}\p{N}]/u.test(word.key);

/** Like `together`, with a space between two additions that would otherwise touch. */
function sideBySide(
  first: readonly MarkedWord[],
  second: readonly MarkedWord[],
): readonly MarkedWord[] {
  const both = together(first, second);
  const [end, start] = [both[first.length - 1], both[first.length]];
  const isJoined = both.length > second.length && end !== undefined && start !== undefined;
  const touches = isJoined && needsSpace(end.key.slice(-1), start.key.charAt(0));
  return touches ? [...first, space, ...second] : both;
}

/** Combines two insertions at one place. If one contains the other, only the longer is kept. */
export function together<T extends { readonly key: string }>(
  mine: readonly T[],
  theirs: readonly T[],
): readonly T[] {
  const [longer, shorter] = mine.length < theirs.length ? [theirs, mine] : [mine, theirs];
  for (let from = longer.length - shorter.length; from >= 0; from--) {
    if (shorter.every(({ key }, at) => longer[from + at]?.key === key)) return longer;
  }
  return [...mine, ...theirs];
}

/** Takes the changed value of each attribute. If both sides changed it, mine wins. */
export function mergeAttributes(
  base: Attributes,
  mine: Attributes,
  theirs: Attributes,
): Attributes {
  const merged: Record<string, unknown> = {};
  for (const name of new Set([...Object.keys(theirs), ...Object.keys(mine)])) {
    const value = isEqual(mine[name], base[name]) ? theirs[name] : mine[name];
    if (value !== undefined) merged[name] = value;
  }
  return merged;
}

/** One side's changes to the words. It must be queried in ascending order. */
class Changes {
  readonly #hunks: readonly Hunk[];
  #next = 0;
  #last: Hunk | undefined;

  constructor(base: readonly MarkedWord[], side: readonly MarkedWord[]) {
    this.#hunks = wordHunks(base, side);
  }

  /** Returns the change that begins at this word. */
  at(index: number): Hunk | undefined {
    const hunk = this.#hunks[this.#next];
    if (hunk?.from !== index) return undefined;
    this.#next++;
    this.#last = hunk;
    return hunk;
  }

  isGone(index: number): boolean {
    return this.#last !== undefined && index < this.#last.to;
  }

  /** Returns the new index of a word that was not deleted. */
  placeOf(index: number): number {
    return this.#last === undefined ? index : index + this.#last.until - this.#last.to;
  }
}

// ── words ──────────────────────────────────────────────────────────────────────────────────────

export function wordsOfLine(content: Content): readonly MarkedWord[] {
  return content.flatMap((piece): readonly MarkedWord[] => {
    if (piece instanceof Text) return markedWordsOf(piece.runs);
    const isBlank = piece instanceof LineStart;
    return [{ key: piece.key, isBlank, runs: [], element: piece, label: labelOf(piece) }];
  });
}

function labelOf(element: Element): string {
  if (element instanceof LineStart || element.name === "hardBreak") return "\n";
  const { label, title } = element.attributes;
  return [label, title].find((each) => typeof each === "string") ?? "…";
}

/** Merges the marks of a word whose text is the same in all three versions. */
function mergeMarks(base: MarkedWord, mine = base, theirs = base): MarkedWord {
  if (base.element instanceof LineStart) {
    const isMine = isChanged(base.element, mine.element);
    return isMine ? mine : theirs;
  }
  if (base.element !== undefined) return base;
  let to = 0;
  const ends = [base, mine, theirs].flatMap(({ runs }) => {
    to = 0;
    return runs.map(({ text }) => (to += text.length));
  });
  let from = 0;
  const runs = [...new Set(ends)]
    .sort((a, b) => a - b)
    .flatMap((end) => {
      const [before, own, others] = [base, mine, theirs].map((word) =>
        sliced(word.runs, from, end),
      );
      from = end;
      return (before ?? []).map(({ text, marks }) => ({
        text,
        marks: mergeAttributes(marks, own?.[0]?.marks ?? marks, others?.[0]?.marks ?? marks),
      }));
    });
  return { ...base, runs };
}

const isChanged = (start: LineStart, now: Element | undefined): boolean =>
  now instanceof LineStart && now.frame.key !== start.frame.key;
