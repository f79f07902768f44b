/**
 * Three-way merge of a Markdown file's text: by lines, and by words where both sides changed a
 * line. The text has what a note lacks or holds as one value, such as a tag's attributes or the parts
 * of an address. Changes of structure are left to the merge of blocks (merge.ts). Pure.
 */
import type { OnConflict } from "../../model/content/conflicts.ts";
import { type Content, plainText, Text } from "../../model/content/content.ts";
import { type Hunk, hunksOf } from "../../model/content/hunks.ts";
import { mergeLine, together } from "../../model/content/merge-line.ts";
import { likeness } from "../../model/content/places.ts";
import { wordHunks, wordsOf } from "../../model/content/words.ts";
import { parseFrontMatter } from "../../model/import/front-matter.ts";
import { comparable, prefixOf } from "./align.ts";
import { isWord, tokensOf } from "./sentences.ts";

export interface TextMerge {
  /** The base with those of their changes that the text merge has settled. */
  readonly base: string;
  /** My text, merged with the same changes. */
  readonly mine: string;
  /** The text with all changes. Where the structure changed, only its spelling can be trusted. */
  readonly whole: string;
}

/** Each ends with a line break. */
type Lines = readonly string[];

/** Lines of the base that one side or both changed, in each version. */
interface Region {
  readonly from: number;
  readonly to: number;
  readonly kinds: ReadonlySet<LineKind>;
  /** Whether it has blank lines on both sides. */
  readonly isBlock: boolean;
  readonly base: Lines;
  readonly mine: Lines;
  readonly theirs: Lines;
}

export function mergeText(
  base: string,
  mine: string,
  theirs: string,
  onConflict: OnConflict,
): TextMerge {
  const [lines, own, others] = [linesOf(base), linesOf(mine), linesOf(theirs)];
  const regions = regionsOf(lines, own, others, kindsOf(base, lines));
  const settled = settledRegions(regions);
  const merged = { base: "", mine: "", whole: "" };
  let next = 0;
  for (const [at, region] of regions.entries()) {
    const unchanged = lines.slice(next, region.from).join("");
    const isDone = settled.has(region);
    // The merge of blocks meets the other regions' conflicts again.
    const words = mergeWords(region, isDone ? onConflict : () => {});
    const text = withoutLostIndent(words, region, regions[at - 1]);
    merged.base += unchanged + (isDone ? region.theirs : region.base).join("");
    merged.mine += unchanged + (isDone ? text : region.mine.join(""));
    // Properties are merged by key, and the note has them as typed.
    merged.whole += unchanged + (region.kinds.has("properties") ? region.theirs.join("") : text);
    next = region.to;
  }
  const rest = lines.slice(next).join("");
  const hasEnd = (mine.endsWith("\n") === base.endsWith("\n") ? theirs : mine).endsWith("\n");
  const finished = (text: string): string => (text + rest).slice(0, hasEnd ? undefined : -1);
  return {
    base: finished(merged.base),
    mine: finished(merged.mine),
    whole: finished(merged.whole),
  };
}

const linesOf = (text: string): Lines =>
  text
    .replace(/\n$/u, "")
    .split("\n")
    .map((line) => `${line}\n`);

const isSame = (a: Lines, b: Lines): boolean => a.join("") === b.join("");

function regionsOf(base: Lines, mine: Lines, theirs: Lines, kinds: readonly LineKind[]): Region[] {
  const [own = [], others = []] = [mine, theirs].map((side) =>
    wordHunks(base.map(comparable), side.map(comparable)),
  );
  const ranges: { readonly from: number; to: number; readonly hunks: Set<Hunk> }[] = [];
  for (const hunk of [...own, ...others].sort((a, b) => a.from - b.from || a.to - b.to)) {
    const last = ranges.at(-1);
    // Hunks that only touch are separate, except two insertions at one place.
    if (last && (hunk.from < last.to || hunk.to === last.from)) {
      last.to = Math.max(last.to, hunk.to);
      last.hunks.add(hunk);
    } else ranges.push({ from: hunk.from, to: hunk.to, hunks: new Set([hunk]) });
  }
  return ranges.map(({ from, to, hunks }) => {
    const versionIn = (side: Lines, all: readonly Hunk[]): Lines => {
      const inside = all.filter((hunk) => hunks.has(hunk));
      const [first, last] = [inside[0], inside.at(-1)];
      if (!first || !last) return base.slice(from, to);
      return side.slice(first.at - (first.from - from), last.until + (to - last.to));
    };
    return {
      from,
      to,
      kinds: new Set(kinds.slice(from, Math.max(to, from + 1))),
      isBlock: [base[from - 1], base[to]].every((line) => !line?.trim()),
      base: base.slice(from, to),
      mine: versionIn(mine, own),
      theirs: versionIn(theirs, others),
    };
  });
}

function mergeWords(region: Region, onConflict: OnConflict): string {
  const { base, mine, theirs } = region;
  if (isSame(base, mine) || isSame(mine, theirs)) return theirs.join("");
  if (isSame(base, theirs)) return mine.join("");
  if (![base, mine, theirs].every(hasLines))
    return together(mine.map(comparable), theirs.map(comparable))
      .map(({ key }) => key)
      .join("");
  if (isNewText(region) || fillsBlankTwice(region)) {
    const isParagraph = region.isBlock && prefixOf(theirs[0] ?? "") === "";
    return [...mine, isParagraph ? "\n" : "", ...theirs].join("");
  }
  const asLine = (lines: Lines): Content => [new Text([{ text: lines.join(""), marks: {} }])];
  return plainText(mergeLine(asLine(base), asLine(mine), asLine(theirs), onConflict));
}

/**
 * Moves list items that one side added to the level of their parent, if the other side deleted it
 * with the lines between. Without a parent, the indented items would be read as code.
 */
function withoutLostIndent(text: string, region: Region, above: Region | undefined): string {
  const indentOf = (line: string): string => /^[\t ]*/u.exec(line)?.[0] ?? "";
  const isItem = (line: string): boolean => /[^\s>]/u.test(prefixOf(line));
  if (above?.to !== region.from || hasLines(region.base) || !isItem(text)) return text;
  const isDeleted = (side: Lines, other: Lines): boolean =>
    !hasLines(side) && isSame(other, above.base);
  const isOrphan =
    (isDeleted(above.mine, above.theirs) && !hasLines(region.mine)) ||
    (isDeleted(above.theirs, above.mine) && !hasLines(region.theirs));
  const [parent = "", indent] = [above.base.find(isItem), indentOf(text)];
  if (!isOrphan || above.kinds.has("code") || !parent || indentOf(parent).length >= indent.length)
    return text;
  return linesOf(text)
    .map((line) => (line.startsWith(indent) ? indentOf(parent) + line.slice(indent.length) : line))
    .join("");
}

/**
 * The regions that the text merge decides. That is all of them but the properties, unless the merge
 * of blocks has work to do, for which it must see every line that was added or removed.
 */
function settledRegions(regions: readonly Region[]): ReadonlySet<Region> {
  const hasMovedAway = movesIn(regions);
  const isSafe = (region: Region): boolean => !hasMovedAway(region) && isRightByWords(region);
  const needsBlocks = (region: Region, at: number): boolean => {
    const { kinds, from, to, base, mine, theirs } = region;
    if (kinds.has("properties")) return false;
    if (!isSame(base, mine) && !isSame(base, theirs)) return !isSafe(region);
    const hasNeighbour = regions[at - 1]?.to === from || regions[at + 1]?.from === to;
    const mayChangeColumns = kinds.has("table head") && [base, mine, theirs].every(hasLines);
    return mayChangeColumns || (hasNeighbour && hasMovedAway(region));
  };
  const isClean = !regions.some(needsBlocks);
  return new Set(
    regions.filter((region) => (isClean && !region.kinds.has("properties")) || isSafe(region)),
  );
}

const hasLines = (lines: Lines): boolean => lines.length > 0;

/** Returns a test of whether a side has taken one of a region's lines to another region. */
function movesIn(regions: readonly Region[]): (region: Region) => boolean {
  const only = (lines: Lines, other: Lines): string[] => {
    const known = new Set(other);
    return lines.filter((line) => /[\p{L}\p{N}]/u.test(line) && !known.has(line));
  };
  const tests = (["mine", "theirs"] as const).map((side) => {
    const added = new Set(regions.flatMap((region) => only(region[side], region.base)));
    return (region: Region): boolean =>
      only(region.base, region[side]).some((line) => added.has(line));
  });
  return (region) => tests.some((test) => test(region));
}

type LineKind = "text" | "code" | "table head" | "table" | "properties";

function kindsOf(text: string, lines: Lines): LineKind[] {
  const head = text.slice(0, text.length - parseFrontMatter(text).body.length);
  const headLines = head === "" ? 0 : linesOf(head).length;
  let isTable = false;
  let fence: string | undefined;
  return lines.map((line, at) => {
    if (at < headLines) return "properties";
    const mark = /^[\s>]*(`{3,}(?!.*`)|~{3,})/u.exec(line)?.[1];
    fence = fence !== undefined && mark?.startsWith(fence) ? undefined : (fence ?? mark);
    if (fence !== undefined) return "code";
    const below = lines[at + 1] ?? "";
    const startsTable = below.includes("|") && below.includes("-") && !/[^\s>|:-]/u.test(below);
    isTable = startsTable || (isTable && line.includes("|"));
    if (startsTable) return "table head";
    return isTable ? "table" : "text";
  });
}

/** Whether the merge by words is right for a region, whatever has changed around it. */
function isRightByWords(region: Region): boolean {
  const { kinds, base, mine, theirs } = region;
  const isTable = kinds.has("table head") || kinds.has("table");
  if (isSame(base, theirs)) return true;
  // A table's row depends on the columns of the others.
  if (isSame(base, mine)) return theirs.length === base.length && !isTable;
  if (![base, mine, theirs].every(hasLines)) return false;
  if (isTable || kinds.has("properties")) return changesSeparateValues(region);
  return isNewText(region) || changesOnlyWords(region);
}

/** Fewer words than this are a value, which replaces another. */
const newTextWordsMin = 3;
const rewordingLikenessMin = 0.4;

/** Whether they wrote something else in place of the lines, which is added text and no rewording. */
function isNewText({ kinds, base, mine, theirs }: Region): boolean {
  const wordsIn = (lines: Lines): Set<string> => new Set(tokensOf(lines.join("")).filter(isWord));
  const words = wordsIn(theirs);
  return (
    [...kinds].every((kind) => kind === "text") &&
    words.size >= newTextWordsMin &&
    [base, mine].every((lines) => likeness(words, wordsIn(lines)) < rewordingLikenessMin)
  );
}

/** Whether both sides wrote on a blank line, and neither text contains the other. */
function fillsBlankTwice({ base, mine, theirs }: Region): boolean {
  const [old = "", own = "", other = ""] = [base, mine, theirs].map((each) => each.join("").trim());
  return old === "" && !own.includes(other) && !other.includes(own);
}

/** One side's change of a region, by words. */
interface WordChange extends Hunk {
  /** The removed and the added text. */
  readonly text: string;
}

function wordChangesOf({ base, mine, theirs }: Region): WordChange[][] {
  const before = wordsOf(base.join(""));
  return [mine, theirs].map((side) => {
    const after = wordsOf(side.join(""));
    return hunksOf(before, after).map((hunk) => ({
      ...hunk,
      text: [...before.slice(hunk.from, hunk.to), ...after.slice(hunk.at, hunk.until)]
        .map(({ key }) => key)
        .join(""),
    }));
  });
}

const touches = (hunk: Hunk, others: readonly Hunk[]): boolean =>
  others.some(({ from, to }) => from <= hunk.to && hunk.from <= to);

/** Whether no side has added or removed lines at a place that the other side changed. */
function changesOnlyWords(region: Region): boolean {
  const [own = [], others = []] = wordChangesOf(region);
  const spansLines = ({ text }: WordChange): boolean => text.includes("\n") && text.trim() !== "";
  return (
    !own.some((change) => spansLines(change) && touches(change, others)) &&
    !others.some((change) => spansLines(change) && touches(change, own))
  );
}

/** Whether both sides changed words within cells or properties, and no two at one place. */
function changesSeparateValues(region: Region): boolean {
  const [own = [], others = []] = wordChangesOf(region);
  return (
    ![...own, ...others].some(({ text }) => /[|\n]/u.test(text)) &&
    !own.some((change) => touches(change, others))
  );
}
