/**
 * Three-way merge of one line, by words and inline elements such as line breaks. A changed word
 * counts as replaced. If both sides changed the same word, their characters are compared, or one
 * side wins (conflicts.ts).
 */
import { type OnConflict, withoutConflicts } from "./conflicts.ts";
import {
  type Attributes,
  type Content,
  Element,
  isEqual,
  textOfRuns,
  normalized,
  type Run,
  sliced,
  Text,
} from "./content.ts";
import type { Hunk } from "./hunks.ts";
import { inCommon, isUnspaced, markedWordsOf, wordHunks } from "./words.ts";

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

interface Word {
  /** The text only. Marks are merged separately. */
  readonly key: string;
  readonly isBlank: boolean;
  readonly runs: readonly Run[];
  /** The inline element, if this token is not text. */
  readonly element?: Element;
  /** How the element is quoted in a conflict. */
  readonly label?: string;
}

/** @param onConflict Without it, nobody would see a side that loses, so both sides' words are kept. */
export function mergeLine(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  const words = wordsIn(base);
  const sides = [wordsIn(mine), wordsIn(theirs)] as const;
  const [own, others] = onConflict ? withoutConflicts(words, ...sides, onConflict) : sides;
  const [here, there] = [new Changes(words, own), new Changes(words, others)];
  const merged: Word[] = [];
  for (let at = 0; at <= words.length; at++) {
    const [ours, other] = [here.at(at), there.at(at)];
    const [written, read] = [
      own.slice(ours?.at, ours?.until ?? 0),
      others.slice(other?.at, other?.until ?? 0),
    ];
    const isSame = ours !== undefined && ours.to > at && ours.to === other?.to;
    const letters = isSame ? mergeChars(words.slice(at, ours.to), written, read) : undefined;
    // What is inserted before a word also comes before its replacement.
    const isBefore = other?.to === at && ours !== undefined && ours.to > at;
    const both = letters ?? (isBefore ? together(read, written) : together(written, read));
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
function apart(merged: readonly Word[], written: readonly (readonly Word[])[]): readonly Word[] {
  const pair = (words: readonly Word[], at: number) => `${words[at - 1]?.key}\0${words[at]?.key}`;
  const pairs = new Set(written.flatMap((words) => words.map((_, at) => pair(words, at))));
  return merged.flatMap((word, at) => {
    const isJoined = isWord(word) && isWord(merged[at - 1]) && !pairs.has(pair(merged, at));
    return isJoined ? [space, word] : [word];
  });
}

const space: Word = { key: " ", isBlank: true, runs: [{ text: " ", marks: {} }] };

const isWord = (word: Word | undefined): boolean =>
  word !== undefined &&
  word.element === undefined &&
  !isUnspaced(word) &&
  /^[\p{L}\p{N}]/u.test(word.key);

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

  constructor(base: readonly Word[], side: readonly Word[]) {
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

function wordsIn(content: Content): readonly Word[] {
  return content.flatMap((piece): readonly Word[] => {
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
function mergeMarks(base: Word, mine = base, theirs = base): Word {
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

// ── characters ─────────────────────────────────────────────────────────────────────────────────

/** Merges words into which both sides inserted characters. Undefined if either removed any. */
function mergeChars(
  base: readonly Word[],
  mine: readonly Word[],
  theirs: readonly Word[],
): readonly Word[] | undefined {
  if ([...base, ...mine, ...theirs].some(({ element }) => element)) return undefined;
  const [before = [], own = [], others = []] = [base, mine, theirs].map((words) =>
    words.flatMap(({ runs }) => runs),
  );
  // Digits from both would make a number that nobody wrote.
  if ([mine, theirs].every((words) => words.some(({ key }) => /^\p{N}/u.test(key))))
    return undefined;
  const here = typedInto(textOfRuns(before), textOfRuns(own));
  const there = typedInto(textOfRuns(before), textOfRuns(others));
  if (here === undefined || there === undefined) return undefined;
  // Apply their insertion to my version. At the same position, mine comes first.
  const at = there.at + (here.at <= there.at ? here.length : 0);
  const runs = [
    ...sliced(own, 0, at),
    ...sliced(others, there.at, there.at + there.length),
    ...sliced(own, at, Infinity),
  ];
  return [{ key: textOfRuns(runs), isBlank: false, runs }];
}

/** Returns the single insertion that turns `before` into `after`, if there is one. */
function typedInto(
  before: string,
  after: string,
): { readonly at: number; readonly length: number } | undefined {
  const { start, end } = inCommon(before, after);
  return start + end === before.length
    ? { at: start, length: after.length - before.length }
    : undefined;
}
