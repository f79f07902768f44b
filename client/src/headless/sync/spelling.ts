/**
 * A "spelling" is how a Markdown file was typed, as edits to Skein's printed form of its note. They
 * refer to the words of their own block by position, so a spelling holds none of them. Pure. See
 * docs/design/folder-sync.md#spelling.
 */
import { createHash } from "node:crypto";
import { hunksOf } from "../../model/content/hunks.ts";
import { likeness } from "../../model/content/places.ts";
import { markdownBytesMax } from "../../sdk/notes.ts";
import { alignLines, comparable } from "./align.ts";

/** A JSON value for each passage, by its key. Any member can store any value. */
export type Spelling = ReadonlyMap<string, string>;

/** A top-level block of the printed text, or a part of a long one. */
interface Passage {
  readonly key: string;
  readonly tokens: readonly string[];
  /** A five-bit hash of each token: enough to follow an edit, too little to reveal a word. */
  readonly shape: string;
  readonly firstLine: number;
}

/** Literal text, a token of this passage, or a token of another that was typed in the same block. */
type Part = string | number | readonly [key: string, index: number];
type Edit = readonly [from: number, to: number, ...parts: Part[]];
type Entry = readonly [shape: string, ...edits: Edit[]];

const passageTokensMax = 600;
const likenessMin = 0.35;
const comparisonsMax = 100_000;

const token = /\n|[^\S\n]+|%[\dA-F]{2}|[^\s!-/:-@[-`{-~]+|./gsu;
const tokensOf = (text: string): string[] => text.match(token) ?? [];
const isWord = (text: string): boolean => /^[^\s!-/:-@[-`{-~]/u.test(text);

export const digestOf = (text: string): string =>
  createHash("sha256").update(text).digest("base64url").slice(0, 8);

function shapeOf(text: string): string {
  if (text.trim() === "") return text === "\n" ? "/" : " ";
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash + text.charCodeAt(at), 0x9e3779b1);
  return (hash >>> 27).toString(32);
}

/** A newline is added to both texts, so that the last passage ends like the others. */
const linesOf = (text: string): string[] => text.split("\n").map((line) => `${line}\n`);

function passagesOf(lines: readonly string[]): Passage[] {
  const groups: { readonly firstLine: number; readonly tokens: string[] }[] = [];
  for (const [at, line] of lines.entries()) {
    const isFull = (groups.at(-1)?.tokens.length ?? 0) > passageTokensMax && line !== "\n";
    if (at === 0 || isFull || (lines[at - 1] === "\n" && /^\S/u.test(line)))
      groups.push({ firstLine: at, tokens: [] });
    for (const each of tokensOf(line)) groups.at(-1)?.tokens.push(each);
  }
  const counts = new Map<string, number>();
  return groups.map((group) => {
    const shape = group.tokens.map(shapeOf).join("");
    const count = counts.get(shape) ?? 0;
    counts.set(shape, count + 1);
    return { ...group, shape, key: `text ${digestOf(shape)} ${count}` };
  });
}

/** Has an entry for every passage, also for those that were typed as they are printed. */
export function spellingOf(printed: string, typed: string): Spelling {
  const lines = linesOf(printed);
  const passages = passagesOf(lines);
  if (printed === typed)
    return new Map(passages.map(({ key, shape }) => [key, JSON.stringify([shape])]));
  const own = linesOf(typed);
  const starts = startsIn(own, lines, passages);
  const typedTokens = starts.map((start, index) =>
    tokensOf(own.slice(start, starts[index + 1]).join("")),
  );
  const elsewhere = displacedWords(passages, typedTokens);
  return new Map(
    passages.map(({ key, tokens, shape }, index) => {
      const wanted = typedTokens[index] ?? [];
      const edits = hunksOf(tokens.map(comparable), wanted.map(comparable)).map(
        ({ from, to, at, until }): Edit => {
          const parts: Part[] = [];
          for (const each of wanted.slice(at, until)) {
            const part = isWord(each)
              ? (nearest(tokens, each, from) ?? elsewhere(each, index))
              : each;
            const last = parts.at(-1);
            if (part !== undefined && typeof part !== "string") parts.push(part);
            else if (typeof last === "string") parts[parts.length - 1] = last + each;
            else parts.push(each);
          }
          return [from, to, ...parts];
        },
      );
      return [key, JSON.stringify([shape, ...edits])];
    }),
  );
}

/**
 * One typed block can be printed as several passages, such as a sentence and the file that it links
 * to. Returns a function that finds a typed word in the other passages of its block.
 */
function displacedWords(
  passages: readonly Passage[],
  typed: readonly (readonly string[])[],
): (word: string, index: number) => Part | undefined {
  let block = new Map<string, Part>();
  const blocks = passages.map(({ key, tokens }, index) => {
    const [previous = [], own = []] = [typed[index - 1], typed[index]];
    if (own.length > 0 && /\n\s*\n$/u.test(previous.slice(-3).join(""))) block = new Map();
    const unmatched = new Map<string, number>();
    for (const each of own) unmatched.set(each, (unmatched.get(each) ?? 0) + 1);
    for (const [at, each] of tokens.entries()) {
      const count = unmatched.get(each) ?? 0;
      if (count > 0) unmatched.set(each, count - 1);
      else if (!block.has(each)) block.set(each, [key, at]);
    }
    return block;
  });
  return (word, index) => blocks[index]?.get(word);
}

function nearest(tokens: readonly string[], word: string, place: number): number | undefined {
  const [before, after] = [tokens.lastIndexOf(word, place), tokens.indexOf(word, place)];
  const isAfter = before < 0 || (after >= 0 && after - place < place - before);
  return isAfter ? (after < 0 ? undefined : after) : before;
}

/** The typed line at which each passage starts. A passage without a counterpart gets no lines. */
function startsIn(
  typed: readonly string[],
  printed: readonly string[],
  passages: readonly Passage[],
): number[] {
  const bare = (lines: readonly string[]): string[] => lines.map((line) => line.slice(0, -1));
  const places = alignLines(bare(printed), bare(typed));
  const known = new Set(places);
  const starts = passages.map(() => 0);
  for (let index = passages.length - 1; index > 0; index--) {
    const [from = 0, to] = [passages[index]?.firstLine, passages[index + 1]?.firstLine];
    const next = starts[index + 1] ?? typed.length;
    let skipped = printed
      .slice(from, to)
      .findIndex((line, at) => line !== "\n" && places[from + at] !== undefined);
    let start = skipped < 0 ? next : (places[from + skipped] ?? next);
    // A wrapped line may be aligned with any of its parts.
    let first = start;
    while (skipped >= 0 && typed[first - 1]?.trim() && !known.has(first - 1)) first--;
    if (typed[first - 1]?.trim() === "") start = first;
    while (skipped-- > 0 && typed[start - 1]?.trim() && !known.has(start - 1)) start--;
    starts[index] = Math.min(start, next);
  }
  return starts;
}

/**
 * The printed text in a spelling. The caller must check that the result still reads as the note.
 * @param followsEdits whether a passage that has changed since takes the spelling of the most similar one.
 */
export function spelled(printed: string, spelling: Spelling, followsEdits = true): string {
  if (spelling.size === 0) return printed;
  const passages = passagesOf(linesOf(printed));
  const byKey = new Map<string, readonly (string | undefined)[]>(
    passages.map(({ key, tokens }) => [key, tokens]),
  );
  const similar = similarKeys(
    new Map(passages.flatMap(({ key, shape }) => (spelling.has(key) ? [] : [[key, shape]]))),
    shapesIn(spelling, (key) => followsEdits && !byKey.has(key)),
  );
  // An entry can refer to a passage as it was before an edit.
  for (const { key, tokens, shape } of passages) {
    const old = similar.get(key);
    if (old === undefined) continue;
    const places = placesIn(entryIn(spelling.get(old))?.[0] ?? "", shape);
    byKey.set(
      old,
      places.map((place) => tokens[place ?? -1]),
    );
  }
  const pieces = passages.flatMap((passage) => {
    const entry = entryIn(spelling.get(similar.get(passage.key) ?? passage.key));
    return entry ? edited(passage, entry, byKey) : passage.tokens;
  });
  if (pieces.reduce((sum, { length }) => sum + length, 0) > markdownBytesMax) return printed;
  const text = pieces.join("").replace(/\n$/u, "");
  // A file with these would not be read as it was written.
  return /^\uFEFF|[\r\0]/u.test(text) || !text.isWellFormed() ? printed : text;
}

/** Applies a spelling's edits to a passage, except those whose tokens have gone. */
function edited(
  { tokens, shape }: Passage,
  [oldShape, ...edits]: Entry,
  passages: ReadonlyMap<string, readonly (string | undefined)[]>,
): string[] {
  const places = placesIn(oldShape, shape);
  const pieces: string[] = [];
  let next = 0;
  for (const [from, to, ...parts] of edits) {
    const [first, previous] = [places[from], from === 0 ? -1 : places[from - 1]];
    const start = from === to && previous !== undefined ? previous + 1 : first;
    const added = parts.map((part) => {
      if (typeof part === "string") return part;
      if (typeof part === "number") return tokens[places[part] ?? -1];
      return passages.get(part[0])?.[part[1]];
    });
    if (start === undefined || start < next || added.includes(undefined)) continue;
    if (from < to && places[to - 1] !== start + to - from - 1) continue;
    for (const each of [...tokens.slice(next, start), ...added]) pieces.push(each ?? "");
    next = start + to - from;
  }
  return [...pieces, ...tokens.slice(next)];
}

/** Where each token is now. One that was replaced by one other is still there. */
function placesIn(before: string, after: string): (number | undefined)[] {
  const split = (shape: string) => shape.split("").map(comparable);
  const places: (number | undefined)[] = [];
  let shift = 0;
  for (const { from, to, at, until } of before === after
    ? []
    : hunksOf(split(before), split(after))) {
    const isReplaced = to - from === until - at;
    while (places.length < to)
      places.push(places.length < from || isReplaced ? places.length + shift : undefined);
    shift = until - to;
  }
  while (places.length < before.length) places.push(places.length + shift);
  return places;
}

function entryIn(value = ""): Entry | undefined {
  const isIndex = (each: unknown): each is number => Number.isInteger(each) && Number(each) >= 0;
  const isPart = (each: unknown): boolean =>
    typeof each === "string" || isIndex(each) || (Array.isArray(each) && isIndex(each[1]));
  const isEdit = (each: unknown): boolean =>
    Array.isArray(each) &&
    isIndex(each[0]) &&
    isIndex(each[1]) &&
    each[0] <= each[1] &&
    each.every(isPart);
  const [shape, ...edits] = listIn(value);
  return typeof shape === "string" && edits.every(isEdit)
    ? [shape, ...(edits as Edit[])]
    : undefined;
}

/** Empty for anything but a JSON array. */
export function listIn(value = ""): readonly unknown[] {
  try {
    return value.startsWith("[") ? (JSON.parse(value) as unknown[]) : [];
  } catch {
    return [];
  }
}

/** Whether the entry is that of a passage without edits. */
export const isPlain = (value: string): boolean => /^\["[^"]*"\]$/u.test(value);

/** Whether the entry refers to a passage that is not in `spelling`. Version 0.4 referred to any passage. */
export const refersBeyond = (value: string | undefined, spelling: Spelling): boolean =>
  (entryIn(value)?.slice(1) as Edit[] | undefined)?.some((edit) =>
    edit.some((part) => typeof part === "object" && !spelling.has(part[0])),
  ) === true;

export const shapesIn = (
  spelling: Spelling,
  isWanted: (key: string) => boolean,
): Map<string, string> =>
  new Map(
    [...spelling].flatMap(([key, value]) => {
      const shape = key.startsWith("text ") && isWanted(key) && entryIn(value)?.[0];
      return shape ? [[key, shape]] : [];
    }),
  );

/** Pairs passages with the older ones that they were probably edited from. Both are shapes by key. */
export function similarKeys(
  passages: ReadonlyMap<string, string>,
  older: ReadonlyMap<string, string>,
): Map<string, string> {
  const similar = new Map<string, string>();
  if (older.size === 0 || passages.size * older.size > comparisonsMax) return similar;
  const [here = [], there = []] = [passages, older].map((shapes) =>
    Array.from(shapes, ([key, shape]) => ({
      key,
      runs: new Set(shape.split("").map((_, at) => `^${shape}$`.slice(at, at + 3))),
    })),
  );
  const pairs = here.flatMap((a) =>
    there.map((b) => ({ key: a.key, old: b.key, score: likeness(a.runs, b.runs) })),
  );
  const used = new Set<string>();
  for (const { key, old, score } of pairs.sort((a, b) => b.score - a.score)) {
    if (score < likenessMin || similar.has(key) || used.has(old)) continue;
    similar.set(key, old);
    used.add(old);
  }
  return similar;
}
