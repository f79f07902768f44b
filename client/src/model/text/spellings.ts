/**
 * The spellings that `folded` keeps apart but that a search treats as one. Folded terms are stored,
 * so these differences are bridged when matching.
 */
import { folded } from "./fold.ts";

const kanaOffset = 0x60;
const kana = /[ぁ-ゖァ-ヶ]/u;
/** Hindi writes a nasal as a dot, a chandrabindu or, before a stop or sibilant, a half consonant. */
const nasal = /[\u0901\u0902]|[ङञणनम]\u094D(?=[क-घच-झट-ढत-धप-भशषस])/u;
/** Where Ukrainian can have an apostrophe. One of its forms, U+02BC, is classed as a letter. */
const apostrophe = /(?<=[бпвмфр])['\u02BC]?(?=[яюєі])|(?<=\p{sc=Cyrillic})['\u02BC]/u;
const syntax = /[\\^$.*+?()[\]{}|/]/u;

const varying = new RegExp(
  `(${nasal.source})|(${apostrophe.source})([яюєі]?)|(${kana.source})|${syntax.source}`,
  "gu",
);

const shifted = (letter: string, by: number): string =>
  String.fromCodePoint((letter.codePointAt(0) ?? 0) + by);

const hiraganaOf = (letter: string): string =>
  letter >= "ァ" ? shifted(letter, -kanaOffset) : letter;

/** Returns the source of a pattern that matches every spelling of a folded text. */
export const spellingPattern = (plain: string): string =>
  plain.replaceAll(
    varying,
    (found, isNasal?: string, mark?: string, vowel?: string, letter?: string) => {
      if (isNasal !== undefined) return String.raw`(?:\u0901|\u0902|[ङञणनम]\u094D)`;
      if (mark !== undefined) return String.raw`['\u02BC]?${vowel}`;
      if (letter === undefined) return `\\${found}`;
      return `[${hiraganaOf(letter)}${shifted(hiraganaOf(letter), kanaOffset)}]`;
    },
  );

export const hasUmlaut = (text: string): boolean => /[äöü]|[aou]\u0308/iu.test(text);

/** Folds a text, but writes "ü" as "ue", as German does where the letter is not available. */
export const withUmlautsWrittenOut = (text: string): string =>
  folded(text.normalize().replaceAll(/[äöü]/giu, "$&e"));

/** Matches what may be a written-out umlaut. That of "Quelle", "Bauer" or "neue" is not. */
export const writtenOutUmlaut = /ae|oe|(?<![qae])ue/gu;

/** Folds all spellings of a text to one. Unlike `folded`, it keeps "ü" apart from "u". */
export const commonSpelling = (text: string): string =>
  withUmlautsWrittenOut(text)
    .replaceAll(new RegExp(nasal, "gu"), "\u0902")
    .replaceAll(new RegExp(kana, "gu"), hiraganaOf)
    .replaceAll("\u02BC", "'");
