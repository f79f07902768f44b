/** Updates text in a Yjs document with minimal character edits. */
import type * as Y from "yjs";
import { type Attributes, isEqual, textOfRuns, type Run, sliced, Text } from "./content.ts";
import { type Hunk, hunksOf } from "./hunks.ts";
import { lacksSpace, startsOf, wordEdits } from "./word-edits.ts";
import { inCommon, wordsOf } from "./words.ts";

const space: Run = { text: " ", marks: {} };

/** @param types The Yjs texts whose concatenation is `before`. */
export function writeText(
  types: readonly Y.XmlText[],
  before: Text,
  now: Text,
  wholeWords = false,
): void {
  const old = textOfRuns(before.runs);
  // Keep the trailing space that an earlier call added (see `isPadded`).
  if (wholeWords && old === `${textOfRuns(now.runs)} ` && now.runs.length > 0 && endsLine(types))
    return writeText(types, before, new Text([...now.runs, space]), wholeWords);
  const edits = (wholeWords ? wordEdits : editsOf)(old, textOfRuns(now.runs));
  const last = edits.at(-1);
  // A space at the end of a line is invisible, and separates two replacements of the whole line.
  const isPadded =
    wholeWords && last && endsLine(types) && lacksSpace(last, old, textOfRuns(now.runs));
  // Work backwards, so that earlier offsets stay valid.
  for (const { from, to, at, until } of edits.toReversed()) {
    // A new word goes inside the old one, so that concurrent text before and after it keeps its side.
    const [first = ""] = (wholeWords && at < until && /^\s?./su.exec(old.slice(from, to))) || [];
    const padding = isPadded && from === last.from ? [space] : [];
    const added = until - at + padding.length;
    const inside = from + first.length;
    if (first === "") remove(types, from, to);
    insert(types, inside, [...sliced(now.runs, at, until), ...padding]);
    if (first === "") continue;
    remove(types, inside + added, to + added);
    remove(types, from, inside);
  }
  let [from, at] = [0, 0];
  const { length } = textOfRuns(now.runs);
  for (const edit of [...edits, { from: Infinity, to: 0, at: length, until: 0 }]) {
    const stayed = sliced(before.runs, from, edit.from);
    for (const [count, was, is] of markSpans(stayed, sliced(now.runs, at, edit.at))) {
      const changed = changesOf(was, is);
      if (Object.keys(changed).length > 0) {
        within(types, at, at + count, (type, start, part) => type.format(start, part, changed));
      }
      at += count;
    }
    [from, at] = [edit.to, edit.until];
  }
}

function endsLine(types: readonly Y.XmlText[]): boolean {
  const last = types.at(-1);
  const name = (last?.parent as Y.XmlElement | null | undefined)?.nodeName;
  return last?.nextSibling === null && (name === "paragraph" || name === "heading");
}

/** Returns the new value of each changed attribute, or null for a removed one. */
export function changesOf(before: Attributes, now: Attributes): Record<string, unknown> {
  const names = new Set([...Object.keys(before), ...Object.keys(now)]);
  const changed = [...names].filter((name) => !isEqual(before[name], now[name]));
  return Object.fromEntries(changed.map((name) => [name, now[name] ?? null]));
}

/** Returns the character ranges to replace. */
function editsOf(before: string, now: string): readonly Hunk[] {
  const { start, end } = inCommon(before, now);
  const [gone, added] = [
    before.slice(start, before.length - end),
    now.slice(start, now.length - end),
  ];
  const [words, others] = [wordsOf(gone), wordsOf(added)];
  const [here, there] = [startsOf(words, start), startsOf(others, start)];
  return hunksOf(words, others).map((hunk) => {
    const [from = 0, to = 0] = [here[hunk.from], here[hunk.to]];
    const [at = 0, until = 0] = [there[hunk.at], there[hunk.until]];
    const same = inCommon(before.slice(from, to), now.slice(at, until));
    return {
      from: from + same.start,
      to: to - same.end,
      at: at + same.start,
      until: until - same.end,
    };
  });
}

/** For two texts with the same characters, yields the ranges in which neither's marks change. */
function* markSpans(
  a: readonly Run[],
  b: readonly Run[],
): Generator<readonly [length: number, a: Attributes, b: Attributes]> {
  let [i, k, ofA, ofB] = [0, 0, 0, 0];
  for (let [one, other] = [a[0], b[0]]; one !== undefined && other !== undefined;) {
    const length = Math.min(one.text.length - ofA, other.text.length - ofB);
    yield [length, one.marks, other.marks];
    [ofA, ofB] = [ofA + length, ofB + length];
    if (ofA === one.text.length) [one, ofA] = [a[++i], 0];
    if (ofB === other.text.length) [other, ofB] = [b[++k], 0];
  }
}

/** Runs `task` on each Yjs text's part of a range, last text first. */
function within(
  types: readonly Y.XmlText[],
  from: number,
  to: number,
  task: (type: Y.XmlText, start: number, length: number) => void,
): void {
  let end = types.reduce((sum, { length }) => sum + length, 0);
  for (const type of types.toReversed()) {
    const start = end - type.length;
    const [first, last] = [Math.max(from, start), Math.min(to, end)];
    end = start;
    if (first < last) task(type, first - start, last - first);
  }
}

export const remove = (types: readonly Y.XmlText[], from: number, to: number): void =>
  within(types, from, to, (type, start, length) => type.delete(start, length));

export function insert(types: readonly Y.XmlText[], place: number, runs: readonly Run[]): void {
  let at = place;
  // At a boundary, append to the earlier text, where its author may still be typing.
  const type = types.find(({ length }) => at <= length || ((at -= length), false));
  for (const { text, marks } of runs.toReversed()) type?.insert(at, text, { ...marks });
}
