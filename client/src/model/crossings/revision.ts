/** Finds what one version of a text changed, in whole words, and what it moved. */
import { type IsBoundary, wordBoundaries } from "../content/word-boundaries.ts";
import type { Letter } from "./families.ts";
import { textOf } from "./replay.ts";

/** One version of some lines. It starts and ends with a line feed, which every version has. */
export class Wording {
  readonly letters: readonly Letter[];
  readonly text: string;
  readonly isBoundary: IsBoundary;
  readonly #indexes: Int32Array;

  constructor(letters: readonly Letter[]) {
    this.letters = letters;
    this.text = textOf(letters);
    this.isBoundary = wordBoundaries(this.text);
    this.#indexes = new Int32Array(
      letters.reduce((most, { id }) => Math.max(most, id), 0) + 1,
    ).fill(-1);
    for (let at = 0; at < letters.length; at++) this.#indexes[(letters[at] as Letter).id] = at;
  }

  indexOf({ id }: Letter): number {
    return this.#indexes[id] ?? -1;
  }

  hasWords(from: number, to: number): boolean {
    return this.text.slice(from, to).trim() !== "";
  }
}

/** Replaces the characters of the base from `from` to before `to`. */
export interface Change {
  readonly from: number;
  readonly to: number;
  readonly added: readonly Letter[];
  /** The character of the base with which the change moves. */
  readonly anchor: number;
}

/** A range of the base that stays together in the side. */
export interface Block {
  from: number;
  to: number;
  isMoved: boolean;
}

/** A range of the base, and the range of the side that replaces it. */
interface Span {
  readonly from: number;
  readonly to: number;
  readonly at: number;
  readonly until: number;
  readonly block?: Block;
}

/**
 * Characters are compared by identity, so a phrase that was typed over is one change even if it
 * shares a word with its replacement. Only equal words at its two ends count as unchanged.
 */
export class Revision {
  readonly changes: readonly Change[];
  /** Text that was deleted between two blocks belongs to neither. */
  readonly blocks: readonly Block[];
  readonly #base: Wording;
  readonly #side: Wording;
  /** For each character of one text, its index in the other. It is -1 in a changed word. */
  readonly #inSide: Int32Array;
  readonly #inBase: Int32Array;

  constructor(base: Wording, side: Wording, { trims = true } = {}) {
    [this.#base, this.#side] = [base, side];
    this.#inSide = new Int32Array(base.letters.length).fill(-1);
    this.#inBase = new Int32Array(side.letters.length).fill(-1);
    for (let at = 0; at < side.letters.length; at++) {
      const index = base.indexOf(side.letters[at] as Letter);
      if (this.#inSide[index] !== -1) continue;
      this.#inSide[index] = at;
      this.#inBase[at] = index;
    }
    this.#dropBrokenWords();
    const { spans, blocks } = this.#align();
    this.blocks = blocks;
    this.changes = spans
      .map((span) => (trims ? this.#trimmed(span) : span))
      .filter(({ from, to, at, until }) => from < to || at < until)
      .map((span) => this.#changeOf(span));
  }

  /** The side's copy of a character of the base, unless its word is changed. */
  letterAt(index: number): Letter | undefined {
    return this.#side.letters[this.#inSide[index] ?? -1];
  }

  blockAt(index: number): Block | undefined {
    return this.blocks.find(({ from, to }) => from <= index && index < to);
  }

  /** The side's copy of the first unchanged character from `start` towards `end`, which is excluded. */
  firstKept(start: number, end: number): Letter | undefined {
    const step = Math.sign(end - start);
    for (let at = start; at !== end; at += step) if (this.letterAt(at)) return this.letterAt(at);
    return undefined;
  }

  /** Where the side has a range of one block. Undefined if the base's own place will do. */
  placeOf(from: number, to: number, block: Block): number | undefined {
    const isInside = !block.isMoved && from > block.from && to < block.to;
    const neighbour = (): Letter | undefined =>
      this.firstKept(from, block.from - 1) ?? this.firstKept(to, block.to);
    return (this.firstKept(from, to) ?? (isInside ? undefined : neighbour()))?.place;
  }

  /** A character counts as kept only if its whole word is, in both texts. */
  #dropBrokenWords(): void {
    const texts = [
      { wording: this.#base, own: this.#inSide, other: this.#inBase, joints: [] as number[] },
      { wording: this.#side, own: this.#inBase, other: this.#inSide, joints: [] as number[] },
    ] as const;
    const isBroken = (own: Int32Array, at: number): boolean => {
      const left = own[at - 1] ?? -1;
      const right = own[at] ?? -1;
      return left < 0 ? right >= 0 : right !== left + 1;
    };
    for (const { own, joints } of texts)
      for (let at = 1; at < own.length; at++) if (isBroken(own, at)) joints.push(at);
    while (texts.some(({ joints }) => joints.length > 0)) {
      for (const [which, { wording, own, other, joints }] of texts.entries()) {
        const joint = joints.pop();
        if (joint === undefined || !isBroken(own, joint) || wording.isBoundary(joint)) continue;
        for (const at of [joint - 1, joint]) {
          const twin = own[at] ?? -1;
          if (twin < 0) continue;
          own[at] = other[twin] = -1;
          joints.push(at, at + 1);
          texts[1 - which]?.joints.push(twin, twin + 1);
        }
      }
    }
  }

  /** Walks the side, and pairs each run of new words with the deleted words beside it. */
  #align(): { readonly spans: readonly Span[]; readonly blocks: readonly Block[] } {
    const [base, side] = [this.#base.letters, this.#side.letters];
    const deleted = this.#deletedRuns();
    const spans: Span[] = [];
    let block: Block = { from: 0, to: 1, isMoved: false };
    const blocks = [block];
    const take = (run: Deleted | undefined, empty: number): Deleted => {
      if (run) deleted.delete(run.from);
      return run ?? { from: empty, to: empty };
    };
    for (let [at, until] = [1, 1]; until < side.length; until++) {
      const left = block.to - 1;
      const right = this.#inBase[until] ?? -1;
      if (right < 0) continue;
      const after = right === left + 1 ? undefined : deleted.get(left + 1);
      if (right === (after?.to ?? left + 1)) {
        if (after || at < until) spans.push({ ...take(after, right), at, until, block });
      } else {
        const next: Block = { from: right, to: right, isMoved: true };
        const before = [...deleted.values()].find(({ to }) => to === right);
        if (at < until && this.#belongsBefore(side.slice(at, until), after, before, block)) {
          const run = take(after, left + 1);
          block.to = run.to;
          spans.push({ ...run, at, until, block });
        } else if (at < until) {
          const run = take(before, right);
          next.from = run.from;
          spans.push({ ...run, at, until, block: next });
        }
        blocks.push((block = next));
      }
      block.to = right + 1;
      if (side[until]?.place === base[right]?.place) block.isMoved = false;
      at = until + 1;
    }
    for (const run of deleted.values()) spans.push({ ...run, at: 0, until: 0 });
    return { spans, blocks };
  }

  /** By their start. */
  #deletedRuns(): Map<number, Deleted> {
    const runs = new Map<number, Deleted>();
    for (let from = this.#inSide.indexOf(-1); from >= 0;) {
      let to = from;
      while (this.#inSide[to] === -1) to++;
      runs.set(from, { from, to });
      from = this.#inSide.indexOf(-1, to);
    }
    return runs;
  }

  /** Whether new text between two blocks belongs to the first. */
  #belongsBefore(
    added: readonly Letter[],
    after: Deleted | undefined,
    before: Deleted | undefined,
    block: Block,
  ): boolean {
    const score = (run: Deleted | undefined, edge: Letter | undefined): number => {
      if (run === undefined || !this.#base.hasWords(run.from, run.to)) return 0;
      const isIn = (index: number): boolean => run.from <= index && index < run.to;
      if (added.some((letter) => isIn(this.#base.indexOf(letter)))) return 2;
      return Number(edge?.text.trim() !== "");
    };
    const difference = score(after, added[0]) - score(before, added.at(-1));
    return difference === 0 ? !block.isMoved : difference > 0;
  }

  #trimmed(span: Span): Span {
    const [base, side, { from, to, at, until }] = [this.#base, this.#side, span];
    const isCut = (inBase: number, inSide: number): boolean =>
      base.isBoundary(inBase) && side.isBoundary(inSide);
    const length = Math.min(to - from, until - at);
    let [start, end] = [0, 0];
    while (start < length && base.text[from + start] === side.text[at + start]) start++;
    while (start > 0 && !isCut(from + start, at + start)) start--;
    while (end < length - start && base.text[to - 1 - end] === side.text[until - 1 - end]) end++;
    while (end > 0 && !isCut(to - end, until - end)) end--;
    return { ...span, from: from + start, to: to - end, at: at + start, until: until - end };
  }

  /** An addition moves with the word that it touches, or else with the text before it. */
  #changeOf({ from, to, at, until, block }: Span): Change {
    const { text } = this.#base;
    const added = this.#side.letters.slice(at, until);
    const isBefore = text[from] !== "\n" && (text[from - 1] === "\n" || added.at(-1)?.text === " ");
    const shared = added
      .map((letter) => this.#base.indexOf(letter))
      .find((index) => from <= index && index < to && text[index] !== " ");
    const first = from + Math.max(0, text.slice(from, to).search(/\S/u));
    const anchor = shared ?? (from < to ? first : from - Number(!isBefore));
    return {
      from,
      to,
      added,
      anchor: block ? Math.min(Math.max(anchor, block.from), block.to - 1) : anchor,
    };
  }
}

type Deleted = Pick<Span, "from" | "to">;
