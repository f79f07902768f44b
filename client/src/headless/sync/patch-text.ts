/** Applies a note's change to its Markdown file, and keeps the rest of the file as typed. */
import { hunksOf } from "../../model/content/hunks.ts";
import { align, alignLines, comparable, prefixOf } from "./align.ts";

type Lines = readonly string[];

/** Whole top-level blocks, as typed and as Skein prints them before and after the change. */
interface Section {
  readonly typed: Lines;
  readonly before: Lines;
  readonly after: Lines;
}

/** Each attempt parses the whole text. */
const sectionsTriedMax = 20;
const halvingsTriedMax = 40;

/**
 * @param before how Skein prints `typed`.
 * @param isRight whether a text means the same as `after`. Every patch is checked with it.
 * @returns undefined if no patch is right.
 */
export function patchText(
  typed: string,
  before: string,
  after: string,
  isRight: (text: string) => boolean,
): string | undefined {
  if (typed === before || typed.trim() === "") return [after].find(isRight);
  const whole = { typed: linesOf(typed), before: linesOf(before), after: linesOf(after) };
  const sections = sectionsOf(whole);
  const options = sections.map(optionsFor);
  const textOf = (chosen: readonly (Lines | undefined)[]): string =>
    chosen.flat().join("\n") + (typed.endsWith("\n") ? "\n" : "");
  for (let level = 0; options.some(({ length }) => level < length); level++) {
    const chosen = options.map((each) => each[level] ?? each[0]);
    if (!isRight(textOf(chosen))) continue;
    const changed = [...options.entries()].filter(([, { length }]) => length > 1);
    for (const [at, each] of changed.slice(0, sectionsTriedMax))
      chosen[at] =
        each.slice(0, level).find((lines) => isRight(textOf(chosen.with(at, lines)))) ?? chosen[at];
    return textOf(chosen);
  }
  const printed = sections.map(reprinted);
  if (!isRight(textOf(printed))) return [textOf([reprinted(whole)])].find(isRight);
  const patches = options.map(([first = []]) => first);
  return textOf(withRightOnes(printed, patches, (chosen) => isRight(textOf(chosen))));
}

/** Replaces as many `safe` sections as it can with `wanted` ones. It finds wrong ones by halving. */
function withRightOnes(
  safe: readonly Lines[],
  wanted: readonly Lines[],
  isRight: (sections: readonly Lines[]) => boolean,
): readonly Lines[] {
  const differing = [...safe.keys()].filter((at) => safe[at]?.join() !== wanted[at]?.join());
  const groups = [differing];
  let chosen = safe;
  for (const [tried, group] of groups.entries()) {
    if (tried === halvingsTriedMax) break;
    const indexes = new Set(group);
    const more = chosen.map((lines, at) => (indexes.has(at) ? (wanted[at] ?? lines) : lines));
    const half = Math.ceil(group.length / 2);
    if (isRight(more)) chosen = more;
    else if (group.length > 1) groups.push(group.slice(0, half), group.slice(half));
  }
  return chosen;
}

const linesOf = (text: string): Lines => text.replace(/\n$/u, "").split("\n");

function sectionsOf({ typed, before, after }: Section): Section[] {
  const [inTyped, inAfter] = [alignLines(before, typed), alignLines(before, after)];
  /** A block's first printed line may have no counterpart, such as the empty header of an HTML table. */
  const typedStartOf = (start: number): number | undefined => {
    let at = start;
    while (before[at] && inTyped[at] === undefined) at++;
    const place = before[at] ? inTyped[at] : undefined;
    return at === start || typed[(place ?? 0) - 1] === "" ? place : undefined;
  };
  const starts = [[0, 0, 0]];
  let fence: string | undefined;
  for (const [at, line] of before.entries()) {
    const isStart = fence === undefined && before[at - 1] === "" && /^\S/u.test(line);
    const [here, there] = [isStart ? typedStartOf(at) : undefined, inAfter[at]];
    if (isStart && here && there && after[there - 1] === "") starts.push([here, at, there]);
    fence = line === fence ? undefined : (fence ?? /^(?:`{3,}|~{3,})/u.exec(line)?.[0]);
  }
  return starts.map(([here, at, there], index) => ({
    typed: typed.slice(here, starts[index + 1]?.[0]),
    before: before.slice(at, starts[index + 1]?.[1]),
    after: after.slice(there, starts[index + 1]?.[2]),
  }));
}

/** The ways to rewrite a section, from the smallest change to the safest. */
function optionsFor(section: Section, index: number): Lines[] {
  if (section.before.join("\n") === section.after.join("\n")) return [section.typed];
  const patches = [true, false].flatMap((byWords) =>
    [false, true].map((addsBlanks) => patchLines(section, byWords, addsBlanks)),
  );
  return [...patches, reprinted(section), [...(index > 0 ? [""] : []), ...reprinted(section)]];
}

/** Uses Skein's formatting, but keeps link definitions, which other sections may use. */
function reprinted({ typed, before, after }: Section): Lines {
  const definitions = typed.filter(
    (line) => /^ {0,3}\[[^^\]][^\]]*\]:/u.test(line) && !before.includes(line),
  );
  return definitions.length === 0 ? after : [...after, "", ...definitions, ""];
}

/** @param addsBlanks also writes the blank lines that Skein prints and the file omits. */
function patchLines(
  { typed, before, after }: Section,
  byWords: boolean,
  addsBlanks: boolean,
): Lines {
  const [inTyped, origins] = [alignLines(before, typed), alignLines(after, before)];
  const known = new Set(inTyped);
  const styles = before.flatMap((line, at) => {
    const own = typed[inTyped[at] ?? -1];
    return own?.trim() ? [{ at, printed: prefixOf(line), own: prefixOf(own) }] : [];
  });
  const lines: string[] = [];
  let [next, near] = [0, 0];
  const skipTo = (end: number): void => {
    for (; next < end; next++)
      if (!known.has(next) && !isUnderline(next)) lines.push(typed[next] ?? "");
  };
  const isUnderline = (at: number): boolean =>
    known.has(at - 1) && !known.has(at) && /^\s*(?:=+|-+)\s*$/u.test(typed[at] ?? "");
  for (const [index, line] of after.entries()) {
    const origin = origins[index];
    const [old, place] = [before[origin ?? -1], inTyped[origin ?? -1]];
    near = origin ?? near;
    if (old === undefined || place === undefined) {
      const startsBlock = prefixOf(line) === "" && after[index - 1] === "";
      if (old !== line || (addsBlanks && line === prefixOf(line)))
        lines.push(
          line === "" || startsBlock
            ? line
            : styledPrefix(prefixOf(line), styles, near) + bodyOf(line),
        );
      continue;
    }
    skipTo(place);
    const own = typed[next++] ?? "";
    if (line === old) lines.push(own);
    else {
      const body = byWords ? patchWords(bodyOf(own), bodyOf(old), bodyOf(line)) : bodyOf(line);
      lines.push(styledPrefix(prefixOf(line), styles, near) + body);
    }
    if (isUnderline(next) && (byWords || line === old)) lines.push(typed[next++] ?? "");
    while (line === "" && typed[next]?.trim() === "" && !known.has(next)) skipTo(next + 1);
  }
  skipTo(typed.length);
  return lines;
}

const bodyOf = (line: string): string => line.slice(prefixOf(line).length);
const numberIn = (prefix: string): string => /\d+/u.exec(prefix)?.[0] ?? "";

/** Uses the markers and indentation of the nearest such line, since another marker starts another list. */
function styledPrefix(
  prefix: string,
  styles: readonly { readonly at: number; readonly printed: string; readonly own: string }[],
  near: number,
): string {
  const shapeOf = (each: string): string => each.replace(/\d+[.)] +/u, "0. ").replace("*", "-");
  const alike = styles.filter(({ printed }) => shapeOf(printed) === shapeOf(prefix));
  const model = alike.findLast(({ at }) => at <= near) ?? alike[0];
  if (model !== undefined) {
    const isCounted = alike.every(({ printed, own }) => numberIn(printed) === numberIn(own));
    return isCounted ? model.own.replace(/\d+/u, numberIn(prefix)) : model.own;
  }
  const indentOf = (each: string): string => each.replaceAll(/[^\s>]/gu, " ");
  const parent = styles.findLast(
    ({ at, printed }) => at <= near && prefix.startsWith(indentOf(printed)),
  );
  return parent ? indentOf(parent.own) + prefix.slice(parent.printed.length) : prefix;
}

const tokensOf = (text: string): string[] => text.match(/\\.|[\p{L}\p{N}]+|\s+|./gsu) ?? [];
const tokenKey = (token: string): string =>
  token
    .replace(/^\\(?=.)/u, "")
    .replace("_", "*")
    .trim();

function patchWords(typed: string, before: string, after: string): string {
  const [own, old, now] = [tokensOf(typed), tokensOf(before), tokensOf(after)];
  const places = align(old.map(tokenKey), own.map(tokenKey));
  const { length } = tokensOf(typed.trimEnd());
  const isKnown = (place: number | undefined): boolean => place !== undefined;
  for (const { from, to, at, until } of hunksOf(
    old.map(comparable),
    now.map(comparable),
  ).toReversed()) {
    const start =
      from === old.length && !isKnown(places.at(-1))
        ? length
        : (places[from] ?? (places.slice(0, from).findLast(isKnown) ?? -1) + 1);
    const last = places[to - 1] ?? (places.slice(to).find(isKnown) ?? length) - 1;
    own.splice(start, from === to ? 0 : last + 1 - start, now.slice(at, until).join(""));
  }
  return own.join("");
}
