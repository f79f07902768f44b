/** A word of a query, which matches the folded terms of all its spellings. */
import { spellingPattern, withUmlautsWrittenOut, writtenOutUmlaut } from "./spellings.ts";

/** Shorter terms match only the start of a word. Scripts that attach particles have shorter words. */
export const matchesInside = (sought: string): boolean =>
  sought.length >= (/[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Hangul}]/u.test(sought) ? 2 : 3);

export class SoughtTerm {
  readonly term: string;
  /** The source of a pattern for its spellings. Undefined if `term` is the only one. */
  readonly source: string | undefined;
  /**
   * Like `source`, but also for the terms of words that may have had an umlaut: "muller" for
   * "mueller". Only the text can confirm such a match. Undefined if there are no such terms.
   */
  readonly guessSource: string | undefined;
  readonly #pattern: RegExp | undefined;

  /** @param typed the word before it was folded to `term`. */
  constructor(term: string, typed: string) {
    const writtenOut = withUmlautsWrittenOut(typed);
    const own = spellingPattern(term);
    const source = writtenOut === term ? own : `(?:${own}|${spellingPattern(writtenOut)})`;
    const guessSource = source.replaceAll(writtenOutUmlaut, "$&?");
    this.term = term;
    this.source = source === term ? undefined : source;
    this.guessSource = term.search(writtenOutUmlaut) < 0 ? undefined : guessSource;
    this.#pattern = source === term ? undefined : new RegExp(source, "u");
  }

  begins(term: string): boolean {
    return this.#pattern ? term.search(this.#pattern) === 0 : term.startsWith(this.term);
  }

  /** Whether it begins the term or, if it is long enough, is inside it. */
  matches(term: string): boolean {
    if (!matchesInside(this.term)) return this.begins(term);
    return this.#pattern ? this.#pattern.test(term) : term.includes(this.term);
  }
}
