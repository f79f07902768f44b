/**
 * Splits the texts of merging stories into words. It knows only their vocabulary, and shares no
 * code with the merge.
 */

export interface Word {
  readonly text: string;
  /** Offsets in the text. */
  readonly from: number;
  readonly to: number;
}

/** Stand between Japanese words, as spaces do between others. */
export const particles = ["の", "と", "を", "に", "、"] as const;

const runs = new RegExp(`(\\p{sc=Han}+)|[^\\s\\p{sc=Han}。${particles.join("")}]+`, "gu");
const segmenter = new Intl.Segmenter("ja", { granularity: "word" });

/** A number, time, date or address is one word. A full stop at either end is no part of a word. */
export function findWords(text: string): readonly Word[] {
  return [...text.matchAll(runs)].flatMap(({ 0: run, 1: kanji, index }) => {
    const parts =
      kanji === undefined
        ? [...run.matchAll(/[^.](?:.*[^.])?/gu)].map((part) => [part[0], part.index] as const)
        : [...segmenter.segment(kanji)].map((part) => [part.segment, part.index] as const);
    return parts.map(([text, at]) => ({ text, from: index + at, to: index + at + text.length }));
  });
}

export const wordsIn = (text: string): readonly string[] => findWords(text).map(({ text }) => text);
