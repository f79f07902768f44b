/**
 * Pairs the lines that arrived in a file with those of a save, given a version older than both. Equal
 * text is not enough: two people may each write "Blockers: none" under their own name. Pure.
 */
import { likeness } from "../../model/content/places.ts";
import { type Alignment, prefixOf } from "./align.ts";
import { counterparts, wordsIn } from "./corrected-lines.ts";
import { evidenceWords, isWord, lengthOf } from "./sentences.ts";

/** A line of the text that the save replaced. */
export interface LinePair {
  readonly text: string;
  /** Whether the old version has it as it is. */
  readonly isOld: boolean;
  /** The saved line that is the same item, or the most similar one in its place. */
  readonly saved: string | undefined;
  /** Its index in the save, or -1. */
  readonly place: number;
  /** Whether that line is the same but for its list marker and tick. It may have been moved. */
  readonly isKept: boolean;
  /** Whether the save lacks it, and has a new line in its place. */
  readonly isWrittenOver: boolean;
  /** Names the list that it is an item of. */
  readonly list: string | undefined;
}

/** What a line stands under: a heading, a parent item, or the paragraph above its list. */
interface Parent {
  /** The nearest one that the base has too, and below it the nearest that both texts have added. */
  readonly old: number;
  readonly added: string;
  /** Whether one between them is in this text only. */
  readonly isOwn: boolean;
}

interface Side {
  readonly lines: readonly string[];
  readonly keys: readonly string[];
  readonly inBase: Alignment;
}

const top: Parent = { old: -1, added: "", isOwn: false };
/** A parent that shares this much of its words with another is a corrected version of it. */
const sameParentLikeness = 0.7;

export function linePairs(
  old: readonly string[],
  lines: readonly string[],
  own: readonly string[],
): LinePair[] {
  const inPlace = counterparts(lines, own);
  const [theirs, mine] = [sideOf(lines, old), sideOf(own, old)];
  const corrected = [...mine.keys];
  for (const [at, line] of lines.entries()) {
    const place = inPlace[at] ?? -1;
    const other = own[place] ?? line;
    if (other !== line && likeness(wordsIn(line), wordsIn(other)) >= sameParentLikeness)
      corrected[place] = theirs.keys[at] ?? "";
  }
  const renamed = { ...mine, keys: corrected };
  const [parents, ownParents] = [parentsIn(theirs, renamed), parentsIn(renamed, theirs)];
  const areSiblings = (at: number, place: number): boolean =>
    isSameParent(parents[at] ?? top, ownParents[place] ?? top);

  const kept = keptLines(old, theirs, mine, inPlace, areSiblings);
  const taken = new Set(kept.values());
  const places = lines.map((line, at) => {
    const place = inPlace[at];
    if (place === undefined || theirs.inBase[at] !== undefined || !isWord(line)) return place;
    const isPair = taken.has(place) ? kept.get(at) === place : areSiblings(at, place);
    return isPair ? place : undefined;
  });
  const isTyped = (place: number): boolean =>
    isWord(own[place] ?? "") && mine.inBase[place] === undefined && !taken.has(place);
  const writtenOver = linesWrittenOver(lines, places, own.length, isTyped);
  return lines.map((text, at) => ({
    text,
    isOld: text === old[theirs.inBase[at] ?? -1],
    saved: own[kept.get(at) ?? places[at] ?? -1],
    place: kept.get(at) ?? places[at] ?? -1,
    isKept: kept.has(at),
    isWrittenOver: writtenOver.has(at),
    list: isItem(text) ? `${parents[at]?.old} ${parents[at]?.added}` : undefined,
  }));
}

/** A line without its list marker and tick. */
export const keyOf = (line: string): string =>
  line
    .slice(prefixOf(line).length)
    .replace(/^\[.\] /u, "")
    .trim();

const sideOf = (lines: readonly string[], old: readonly string[]): Side => ({
  lines,
  keys: lines.map(keyOf),
  inBase: counterparts(lines, old),
});

/** A table's row counts as an item too. */
const isItem = (line: string): boolean => /[^\s>]/u.test(prefixOf(line)) || /^[\s>]*\|/u.test(line);

const isSameParent = (a: Parent, b: Parent): boolean =>
  a.old === b.old && a.added === b.added && !(a.isOwn && b.isOwn);

/** A parent that only one text has is passed over, so that adding or deleting it moves nothing. */
function parentsIn({ lines, keys, inBase }: Side, other: Side): Parent[] {
  const [otherKeys, otherOld] = [new Set(other.keys), new Set(other.inBase)];
  const below = (parent: Parent, at: number): Parent => {
    const [old, key = ""] = [inBase[at], keys[at]];
    if (old !== undefined) return otherOld.has(old) ? { ...top, old } : parent;
    return otherKeys.has(key) ? { ...parent, added: key } : { ...parent, isOwn: true };
  };
  let [section, aboveList] = [top, top];
  let items: { readonly indent: number; readonly inside: Parent }[] = [];
  return lines.map((line, at) => {
    if (line.trim() === "") return top;
    const indent = line.search(/[^\s>]|$/u);
    if (isItem(line) || (items.length > 0 && /^\s/u.test(line))) {
      items = items.filter((item) => item.indent < indent);
      const parent = items.at(-1)?.inside ?? aboveList;
      if (isItem(line)) items.push({ indent, inside: below(parent, at) });
      return parent;
    }
    const isHeading = /^#+ /u.test(line);
    const parent = isHeading ? { ...section, added: "" } : section;
    [items, aboveList] = [[], below(parent, at)];
    if (isHeading || inBase[at] !== undefined) section = aboveList;
    return parent;
  });
}

/** For each new line that the save has added too, its index there. A long line can be anywhere. */
function keptLines(
  old: readonly string[],
  theirs: Side,
  mine: Side,
  inPlace: Alignment,
  areSiblings: (at: number, place: number) => boolean,
): Map<number, number> {
  const addedIn = ({ keys, inBase }: Side): number[] =>
    [...keys.keys()].filter((at) => inBase[at] === undefined && isWord(keys[at] ?? ""));
  const oldKeys = new Set(old.map(keyOf));
  const free = Map.groupBy(addedIn(mine), (place) => mine.keys[place]);
  const kept = new Map<number, number>();
  // Lines that are in their place go first, so that a repeated line is not taken for a moved one.
  for (const isInPlace of [true, false]) {
    for (const at of addedIn(theirs).filter((each) => !kept.has(each))) {
      const key = theirs.keys[at] ?? "";
      const isUnique = lengthOf(key) >= evidenceWords && !oldKeys.has(key);
      const places = free.get(key) ?? [];
      const index = places.findIndex(
        (place) => (!isInPlace || place === inPlace[at]) && (isUnique || areSiblings(at, place)),
      );
      for (const place of index < 0 ? [] : places.splice(index, 1)) kept.set(at, place);
    }
  }
  return kept;
}

/** The lines without a counterpart, between whose neighbours the save has a typed line. */
function linesWrittenOver(
  lines: readonly string[],
  places: readonly (number | undefined)[],
  ownLength: number,
  isTyped: (place: number) => boolean,
): Set<number> {
  const writtenOver = new Set<number>();
  let [from, ownFrom] = [0, 0];
  for (const [at, place] of [...places, ownLength].entries()) {
    if (place === undefined || lines[at]?.trim() === "") continue;
    let hasTyped = false;
    for (; ownFrom < place; ownFrom++) hasTyped ||= isTyped(ownFrom);
    for (; hasTyped && from < at; from++) writtenOver.add(from);
    [from, ownFrom] = [at + 1, place + 1];
  }
  return writtenOver;
}
