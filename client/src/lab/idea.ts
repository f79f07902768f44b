/**
 * Supplies the input for a simulated edit in the lab: text that the user typed, or random words.
 */
import type { Random } from "@skein/shared/env.ts";

const words =
  "tide lamp north salt rope harbour light fog bell wind gull stone boat map star oar wave sand drift keel".split(
    " ",
  );
/** At this many items, removals become more likely, so that the display stays readable. */
const readableMany = 10;

export const between = (dice: Random, least: number, most: number): number =>
  least + Math.floor(dice.fraction() * (most - least + 1));

export const aWord = (dice: Random): string => words[between(dice, 0, words.length - 1)] ?? "tide";

export const someWords = (dice: Random, count: number): string =>
  Array.from({ length: count }, () => aWord(dice)).join(" ");

export class Idea {
  readonly #dice: Random;
  readonly #typed: string | undefined;

  constructor(dice: Random, typed: string | undefined) {
    this.#dice = dice;
    this.#typed = typed;
  }

  get word(): string {
    return this.#typed ?? aWord(this.#dice);
  }

  get words(): string {
    return this.#typed ?? someWords(this.#dice, 2);
  }

  /** Undefined unless the user typed an integer. */
  get number(): number | undefined {
    return /^-?\d{1,9}$/.test(this.#typed ?? "") ? Number(this.#typed) : undefined;
  }

  /** Parses the input as `key: value`. A missing value is replaced with a random word. */
  get pair(): readonly [string, string] {
    const [key = "", ...value] = this.word.split(":");
    return [key.trim(), value.join(":").trim() || aWord(this.#dice)];
  }

  between(least: number, most: number): number {
    return between(this.#dice, least, most);
  }

  isLikely(part: number): boolean {
    return this.#dice.fraction() < part;
  }

  /** Sometimes picks an item to remove, more often when there are many. */
  tired<T>(things: Iterable<T>): T | undefined {
    const all = [...things];
    if (this.#typed !== undefined || all.length === 0) return undefined;
    const goes = this.isLikely(all.length >= readableMany ? 0.7 : 0.2);
    return goes ? all[this.between(0, all.length - 1)] : undefined;
  }
}
