/**
 * Decides line by line what a save's editor had of the text that arrived after its guessed base
 * (docs/design/folder-sync.md#outdated-saves). A merge would add such lines a second time. Pure.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { decide, type OnConflict } from "../../model/content/conflicts.ts";
import type { Alignment } from "./align.ts";
import { counterparts, replacesWords, seenPart } from "./corrected-lines.ts";
import { keyOf, type LinePair, linePairs } from "./line-pairs.ts";
import type { Base, Earlier } from "./records.ts";
import { isWord, sentencesOf, wording } from "./sentences.ts";

export interface SeenLines {
  /** The base, with the arrived text that the editor had. The merge brings back the rest. */
  readonly base: string;
  /** The save. It has the arrived text in each line whose dispute was overruled. */
  readonly saved: string;
  /** Whether `base` has arrived text that the save removes. */
  readonly removesArrived: boolean;
}

interface Version {
  readonly base: { readonly text: string };
  readonly followsGap?: boolean | undefined;
}

/** The share of its words that a corrected line keeps. Two items of a list often share two of three. */
const keptShareMin = { ofNewLine: 0.7, ofFirstText: 0.6, besideKeptLine: 0.5 };
/** Lines that follow each other more quickly count as having arrived together. */
const typingPauseMs = 60_000;

/**
 * Undefined if the save has no arrived text.
 * @param latest the text that the save replaced in the file.
 * @param earlier the versions before that, newest first.
 * @param onConflict hears of arrived words that the save replaces, or deletes in doubt.
 */
export function seenLines(
  base: Base,
  saved: string,
  latest: string,
  earlier: readonly Earlier[],
  onConflict: OnConflict,
): SeenLines | undefined {
  const [old, lines] = [linesOf(base.text), linesOf(latest)];
  const versions = earlier.toReversed();
  const start = linesOf(beforeArrival(base, versions).text);
  const [inBase, pairs] = [counterparts(lines, old), linePairs(start, lines, linesOf(saved))];
  const all = [...versions, { base: { text: latest } }];
  const loaded = loadedLines(start, pairs, all, 2);
  const doubtful = onlyDeleted(pairs, loadedLines(start, pairs, all, 1), linesOf(saved), all);
  const { ofNewLine, ofFirstText, besideKeptLine } = keptShareMin;
  const keepsLine = pairs.some(({ isKept }) => isKept);
  const shareMin = old.length > 0 ? ofNewLine : keepsLine ? besideKeptLine : ofFirstText;
  const own = saved.split("\n");
  const saveWins = (): boolean => decide({ kind: "words", winner: "mine" }, onConflict) === "mine";
  let top = "";
  const putBack = (at: number): void => {
    const gap = (beside: number): string => (lines[beside]?.trim() === "" ? "\n\n" : "\n");
    const above = pairs.slice(0, at).findLast((pair) => pair.saved?.trim());
    if (above) own[above.place] += gap(at - 1) + lines[at];
    else top += lines[at] + gap(at + 1);
  };
  let removesArrived = false;
  const texts = pairs.map(({ text, saved: mine, place, isKept, isWrittenOver }, at) => {
    const before = old[inBase[at] ?? -1];
    if (mine === text || before === text) return text;
    if (isKept && keyOf(before ?? "") !== keyOf(text)) return text;
    if (at === doubtful && !loaded.has(at)) {
      removesArrived = true;
      if (!saveWins()) putBack(at);
      return text;
    }
    if (loaded.has(at)) {
      // A new line at the end of a list may be a further item, typed without seeing the last one.
      const isRewritten = (): boolean =>
        (mine !== undefined &&
          seenPart("", keyOf(mine), keyOf(text), besideKeptLine) !== undefined) ||
        isBetweenKept(pairs, at);
      if ((mine === undefined && !isWrittenOver) || isRewritten()) {
        removesArrived = true;
        if (mine === undefined) {
          if (isWrittenOver && !saveWins()) putBack(at);
        } else if (replacesWords(keyOf(text), keyOf(mine)) && !saveWins()) own[place] = text;
        return text;
      }
    }
    if (mine === undefined) return before;
    const seen = seenPart(before ?? "", mine, text, shareMin);
    if (seen?.isReplaced && !saveWins()) own[place] = seen.text;
    return seen?.text ?? before;
  });
  const isNew = (at: number): boolean => texts[at] !== old[inBase[at] ?? -1];
  if (!texts.some((text, at) => isNew(at) && isWord(text ?? ""))) return undefined;
  const end = latest.endsWith("\n") ? "\n" : "";
  const seen = withLines(old, lines, inBase, texts).join("\n") + end;
  return { base: seen, saved: top + own.join("\n"), removesArrived };
}

/**
 * The version before the lines began to arrive. While someone types, the file passes through many
 * versions, and the base may be one of them only because the save happens to contain it.
 * @param versions oldest first.
 */
function beforeArrival(base: Base, versions: readonly Earlier[]): Base {
  const last = versions.findLastIndex((version) => version.base.text === base.text);
  const lasted = ({ isSaved, atMs }: Earlier, at: number): boolean =>
    isSaved === true || atMs - (versions[at - 1]?.atMs ?? -Infinity) >= typingPauseMs;
  return versions.slice(0, last + 1).findLast(lasted)?.base ?? base;
}

const linesOf = (text: string): string[] =>
  text.trim() === "" ? [] : text.replace(/\n$/u, "").split("\n");

const wordingsIn = (text: string): string[] =>
  sentencesOf(text)
    .map((sentence) => wording(sentence))
    .filter(Boolean);

/**
 * The arrived lines that the editor is taken to have had. Chance explains one sentence that two people
 * wrote alike, but not two. They vouch for the lines of their passage or list that arrived no later.
 * @param versions oldest first.
 * @param sharedMin how many sentences a passage or list must share with the save.
 */
function loadedLines(
  old: readonly string[],
  pairs: readonly LinePair[],
  versions: readonly Version[],
  sharedMin: number,
): Set<number> {
  const known = new Set(wordingsIn(old.join("\n")));
  const groups = new Map<string, { readonly lines: number[]; readonly shared: Set<string> }>();
  let passage = 0;
  for (const [at, { text, isOld, saved, list }] of pairs.entries()) {
    if (text.trim() === "") continue;
    if (isOld) {
      passage++;
      continue;
    }
    const own = new Set(wordingsIn(saved ?? ""));
    const shared = wordingsIn(text).filter((each) => own.has(each) && !known.has(each));
    for (const name of [`passage ${passage}`, ...(list === undefined ? [] : [`list ${list}`])]) {
      const group = getOrInsert(groups, name, () => ({ lines: [], shared: new Set<string>() }));
      group.lines.push(at);
      for (const each of shared) group.shared.add(each);
    }
  }
  const vouching = [...groups.values()].filter(({ shared }) => shared.size >= sharedMin);
  if (vouching.length === 0) return new Set();
  const contents = versions.map(({ base: { text }, followsGap }) => ({
    followsGap,
    wordings: new Set(wordingsIn(text)),
    copies: Map.groupBy(linesOf(text), (line) => line),
  }));
  const countIn = (version: number, at: number): number =>
    contents[version]?.copies.get(pairs[at]?.text ?? "")?.length ?? 0;
  return new Set(
    vouching.flatMap(({ lines, shared }) => {
      const first = contents.findIndex(({ wordings }) =>
        [...shared].every((each) => wordings.has(each)),
      );
      // A dropped version may have had them first.
      const version = contents[first]?.followsGap ? first - 1 : first;
      return lines.filter((at) => countIn(version, at) >= countIn(contents.length - 1, at));
    }),
  );
}

/**
 * The one line that a save deletes, if it adds none and keeps one that arrived in the same version.
 * One shared line may be chance, so the caller keeps the deleted one as a suggestion.
 */
function onlyDeleted(
  pairs: readonly LinePair[],
  candidates: ReadonlySet<number>,
  saved: readonly string[],
  versions: readonly Version[],
): number | undefined {
  const keys = new Set(pairs.map(({ text }) => keyOf(text)));
  const [deleted, ...others] = [...candidates].filter((at) => pairs[at]?.saved === undefined);
  if (deleted === undefined || others.length > 0) return undefined;
  if (!saved.every((line) => keys.has(keyOf(line)))) return undefined;
  const arrivalOf = (at: number): number =>
    versions.findIndex(({ base }) => linesOf(base.text).includes(pairs[at]?.text ?? ""));
  const hasCompany = [...candidates].some(
    (at) => pairs[at]?.isKept && arrivalOf(at) === arrivalOf(deleted),
  );
  return hasCompany && !versions[arrivalOf(deleted)]?.followsGap ? deleted : undefined;
}

function isBetweenKept(pairs: readonly LinePair[], at: number): boolean {
  const neighbour = (step: number): LinePair | undefined => {
    let next = at + step;
    while (pairs[next]?.text.trim() === "") next += step;
    return pairs[next];
  };
  return neighbour(-1)?.isKept === true && neighbour(1)?.isKept === true;
}

/** The base's lines, with `texts` in the places of `lines`. */
function withLines(
  old: readonly string[],
  lines: readonly string[],
  inBase: Alignment,
  texts: readonly (string | undefined)[],
): string[] {
  const result: string[] = [];
  let [next, lacksBlank, followsNew] = [0, false, false];
  for (const [at, line] of lines.entries()) {
    const [text, place] = [texts[at], inBase[at]];
    if (place !== undefined) {
      for (const deleted of old.slice(next, place)) result.push(deleted);
      next = place + 1;
    }
    if (text === undefined) {
      lacksBlank ||= line.trim() === "";
      continue;
    }
    // A paragraph that the save moved or deleted must not run into its neighbour.
    const isNew = place === undefined;
    if (lacksBlank && (isNew || followsNew) && text.trim() && result.at(-1)?.trim())
      result.push("");
    result.push(text);
    [lacksBlank, followsNew] = [false, isNew];
  }
  return [...result, ...old.slice(next)];
}
