/**
 * Words as search knows them: without case and accents. Scripts that put no spaces between words are taken
 * letter by letter, so that what stands in the middle of a sentence is found as well.
 */
import { unspaced } from "./word-edges.ts";
import { voicing, isPlain, folded } from "./fold.ts";

/** @public */
export { folded } from "./fold.ts";

export interface Word {
  readonly term: string;
  /** Where it stands, in UTF-16 units. */
  readonly at: number;
  readonly end: number;
}

const word = new RegExp(
  String.raw`[${unspaced}\p{Extended_Pictographic}][${voicing}]?|[[\p{L}\p{N}\p{M}]--[${unspaced}]]+`,
  "gv",
);

/** Longer ones are no words: of keys and addresses the beginning is enough. */
const termUnitsMax = 120;

/** Most texts need no more, and take a third of the time with it. */
const plainWord = /[a-z0-9]+/gi;

function* wordsIn(text: string): Generator<Word> {
  for (const match of text.matchAll(isPlain(text) ? plainWord : word)) {
    const term = folded(match[0]).slice(0, termUnitsMax);
    if (term !== "") yield { term, at: match.index, end: match.index + match[0].length };
  }
}

export function termsOf(text: string): string[] {
  if (!isPlain(text)) return Array.from(wordsIn(text), ({ term }) => term);
  // The same without their places, which took most of the time of a first search.
  return (text.toLowerCase().match(plainWord) ?? []).map((term) => term.slice(0, termUnitsMax));
}

/** A hyphen or an apostrophe in a word, a separator in a number: people type "wifi", "dont" and "1000". */
const joint = /[\p{L}\p{M}\p{N}][-‐‑'’\u00AD\u200C][\p{L}\p{N}]|\d[,.]\d/uy;
const mayHaveJoint = /\S[-‐‑'’\u00AD\u200C]\S|\d[,.]\d/u;

/** Those that are written in parts, each as one. */
function* compoundsIn(text: string): Generator<Word> {
  if (!mayHaveJoint.test(text)) return;
  let whole: Word | undefined;
  let isCompound = false;
  for (const part of wordsIn(text)) {
    joint.lastIndex = part.at - 2;
    if (whole?.end === part.at - 1 && joint.test(text)) {
      const term = (whole.term + part.term).slice(0, termUnitsMax);
      [whole, isCompound] = [{ term, at: whole.at, end: part.end }, true];
      continue;
    }
    if (whole !== undefined && isCompound) yield whole;
    [whole, isCompound] = [part, false];
  }
  if (whole !== undefined && isCompound) yield whole;
}

/** By which a text is found: its terms, and those of `compoundsIn`. */
export function indexedTermsOf(text: string): string[] {
  const terms = termsOf(text);
  if (!isPlain(text)) return [...terms, ...Array.from(compoundsIn(text), ({ term }) => term)];
  for (const compound of text.toLowerCase().match(plainCompound) ?? []) {
    terms.push(compound.replaceAll(/[-',.]/g, "").slice(0, termUnitsMax));
  }
  return terms;
}

/** What was typed, and where it has words in parts the same with each as one: a text is to have either. */
export function spellingsOf(typed: string): string[] {
  let [joined, done] = ["", 0];
  for (const { term, at, end } of compoundsIn(typed)) {
    if (decimal.test(typed.slice(at, end))) continue;
    [joined, done] = [joined + typed.slice(done, at) + term, end];
  }
  return done === 0 ? [typed] : [typed, joined + typed.slice(done)];
}

/** 1.5 is not 15. */
const decimal = /\d[,.](?!\d{3}(?!\d))/u;

/** Shorter terms match only the start of a word. Scripts that attach particles have shorter words. */
export const matchesInside = (sought: string): boolean =>
  sought.length >= (/[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Hangul}]/u.test(sought) ? 2 : 3);

const hasTerm = (term: string, sought: string): boolean =>
  matchesInside(sought) ? term.includes(sought) : term.startsWith(sought);

/** The terms of that spelling by which a text was found. */
function soughtIn(text: string, typed: string): string[] {
  const [parted = [], joined] = spellingsOf(typed).map(termsOf);
  if (joined === undefined) return parted;
  const terms = indexedTermsOf(text);
  const isThere = (sought: string) => terms.some((term) => hasTerm(term, sought));
  const isBegun = (sought: string) => terms.some((term) => term.startsWith(sought));
  return !parted.every(isBegun) && joined.every(isThere) ? joined : parted;
}

const plainCompound = /(?<![a-z0-9])[a-z0-9]+(?:(?:[-']|(?<=\d)[,.](?=\d))[a-z0-9]+)+/g;

/**
 * Finds a title wherever a text names it: as words of its own, in any case, in one line. Undefined for those that
 * say too little to be meant.
 */
export function naming(title: string): RegExp | undefined {
  const words = title.trim().split(/\s+/u);
  if (termsOf(title).length === 0 || title.trim().length < 2) return undefined;
  const said = words.map((each) => each.replaceAll(/[\\^$.*+?()[\]{}|/]/gu, "\\$&"));
  const letter = String.raw`[[\p{L}\p{M}\p{N}]--[${unspaced}]]`;
  const [begins, ends] = [words[0]?.at(0) ?? "", words.at(-1)?.at(-1) ?? ""];
  const isLetter = new RegExp(letter, "v");
  const before = isLetter.test(begins) ? `(?<!${letter})` : "";
  const after = isLetter.test(ends) ? `(?!${letter})` : "";
  return new RegExp(`${before}${said.join(String.raw`[^\S\n]+`)}${after}`, "giv");
}

export interface Piece {
  readonly text: string;
  readonly isMatch: boolean;
}

/** The text in pieces: those words that match a word of `typed` are matches. */
export function marked(text: string, typed: string): Piece[] {
  const pieces: Piece[] = [];
  let shown = 0;
  for (const { at, end } of matchesIn(text, soughtIn(text, typed))) {
    if (at < shown) continue;
    if (at > shown) pieces.push({ text: text.slice(shown, at), isMatch: false });
    pieces.push({ text: text.slice(at, end), isMatch: true });
    shown = end;
  }
  if (shown < text.length) pieces.push({ text: text.slice(shown), isMatch: false });
  return pieces;
}

/** In the order in which they stand. A word in parts is one only for what none of its parts begins with. */
function matchesIn(text: string, sought: readonly string[]): Word[] {
  const beginningWith = (some: readonly string[]) => (each: Word) =>
    some.some((begun) => hasTerm(each.term, begun));
  const words = [...wordsIn(text)].filter(beginningWith(sought));
  const left = sought.filter((each) => !words.some(beginningWith([each])));
  if (left.length === 0) return words;
  const compounds = [...compoundsIn(text)].filter(beginningWith(left));
  return [...compounds, ...words].sort((a, b) => a.at - b.at);
}

const unitsBefore = 32;
const unitsMax = 200;

/** A line of the text with a match near its beginning: the first of the longest word, which says most. */
export function excerptAround(text: string, typed: string): string {
  for (const sought of soughtIn(text, typed).sort((a, b) => b.length - a.length)) {
    for (const words of [wordsIn(text), compoundsIn(text)]) {
      for (const { term, at } of words) if (hasTerm(term, sought)) return excerptAt(text, at);
    }
  }
  return excerptAt(text, 0);
}

/** The same for what stands at a place. */
export function excerptAt(text: string, at: number): string {
  let from = 0;
  if (at > unitsBefore) from = text.indexOf(" ", at - unitsBefore) + 1 || at;
  if (from > at) from = at;
  const end = from + unitsMax;
  const line = text.slice(from, end).toWellFormed().replaceAll(/\s+/gu, " ").trim();
  return `${from > 0 ? "… " : ""}${line}${end < text.length ? " …" : ""}`;
}
