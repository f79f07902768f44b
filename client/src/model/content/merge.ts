/**
 * A pure three-way merge of content. Additions from both sides are kept. A deletion applies unless
 * the other side changed the deleted part.
 *
 * This file compares blocks. Lines that both sides changed are merged by `merge-line.ts`.
 */
import { mergeBroken } from "./broken-lines.ts";
import { decide, type OnConflict } from "./conflicts.ts";
import { type Content, Element, isLine, isSame, type Piece, Text } from "./content.ts";
import { type Hunk, hunksOf } from "./hunks.ts";
import { mergeAttributes, mergeLine, together } from "./merge-line.ts";
import { withMergedProperties } from "./merge-properties.ts";
import { withMergedTicks } from "./merge-ticks.ts";
import { placesOf } from "./places.ts";
import { mergeTable } from "./tables.ts";

/** @param onConflict See `mergeLine`. */
export function merge(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  return mergeBlocks(...withMergedTicks(...withMergedProperties(base, mine, theirs)), onConflict);
}

function mergeBlocks(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  if ([base, mine, theirs].some(isLine)) return mergeLine(base, mine, theirs, onConflict);
  const [own, others] = [hunksOf(base, mine), hunksOf(base, theirs)];
  const [here, there] = [new SideSlicer(mine, own), new SideSlicer(theirs, others)];
  const merged: Content[] = [];
  for (const { from, to } of changedRanges([...own, ...others])) {
    here.unchangedTo(from);
    merged.push(there.unchangedTo(from));
    merged.push(
      mergeRange(base.slice(from, to), here.changedTo(to), there.changedTo(to), onConflict),
    );
  }
  merged.push(there.unchangedTo(base.length));
  return merged.flat();
}

/** Returns the ranges of the base that either side changed. */
function changedRanges(hunks: readonly Hunk[]): readonly { readonly from: number; to: number }[] {
  const ranges: { readonly from: number; to: number }[] = [];
  for (const { from, to } of hunks.toSorted((a, b) => a.from - b.from)) {
    const last = ranges.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else ranges.push({ from, to });
  }
  return ranges;
}

/** Slices one side's content at positions of the base, which must be given in ascending order. */
class SideSlicer {
  readonly #content: Content;
  readonly #hunks: readonly Hunk[];
  #next = 0;
  #shift = 0;
  #at = 0;

  constructor(content: Content, hunks: readonly Hunk[]) {
    this.#content = content;
    this.#hunks = hunks;
  }

  unchangedTo(place: number): Content {
    const from = this.#at;
    this.#at = place + this.#shift;
    return this.#content.slice(from, this.#at);
  }

  changedTo(place: number): Content {
    for (let hunk = this.#hunks[this.#next]; hunk !== undefined && hunk.from <= place;) {
      this.#shift = hunk.until - hunk.to;
      hunk = this.#hunks[++this.#next];
    }
    return this.unchangedTo(place);
  }
}

function mergeRange(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  if (isSame(base, mine) || isSame(mine, theirs)) return theirs;
  if (isSame(base, theirs)) return mine;
  return mergeBroken(base, mine, theirs, onConflict) ?? mergePieces(base, mine, theirs, onConflict);
}

function mergePieces(
  base: Content,
  mine: Content,
  theirs: Content,
  onConflict?: OnConflict,
): Content {
  const [own, others] = [new Version(base, mine), new Version(base, theirs)];
  const merged: Content[] = [];
  for (const [index, piece] of base.entries()) {
    merged.push(together(own.addedBefore(index), others.addedBefore(index)));
    const [here, there] = [own.of(index), others.of(index)];
    if (here !== undefined && there !== undefined)
      merged.push([mergePiece(piece, here, there, onConflict)]);
    else {
      const left = here ?? there;
      if (left === undefined || left.key === piece.key) continue;
      // One side deleted it and the other edited it, so the edit is kept.
      const winner = left === here ? "mine" : "theirs";
      if (decide({ kind: "block", winner }, onConflict) === winner) merged.push([left]);
    }
  }
  merged.push(together(own.addedBefore(base.length), others.addedBefore(base.length)));
  return merged.flat();
}

function mergePiece(base: Piece, mine: Piece, theirs: Piece, onConflict?: OnConflict): Piece {
  if (mine.key === theirs.key || mine.key === base.key) return theirs;
  if (theirs.key === base.key) return mine;
  if (base instanceof Text || mine instanceof Text || theirs instanceof Text) return mine;
  const versions = [base.children, mine.children, theirs.children] as const;
  const rows =
    base.name === "table"
      ? mergeTable(versions, (...cells) => mergePiece(...cells, onConflict))
      : undefined;
  return new Element(
    mine.name === base.name ? theirs.name : mine.name,
    mergeAttributes(base.attributes, mine.attributes, theirs.attributes),
    rows ?? mergeBlocks(...versions, onConflict),
  );
}

/** One side's version of the base. Its pieces must be queried in order. */
class Version {
  readonly #side: Content;
  /** The new index of each piece of the base, ascending. Undefined if it was deleted. */
  readonly #places: readonly (number | undefined)[];
  #consumed = 0;

  constructor(base: Content, side: Content) {
    this.#side = side;
    this.#places = placesOf(base, side);
  }

  of(index: number): Piece | undefined {
    const place = this.#places[index];
    return place === undefined ? undefined : this.#side[place];
  }

  /**
   * Returns the new pieces before this one of the base, or past the last index those at the end.
   */
  addedBefore(index: number): Content {
    const place = index < this.#places.length ? this.#places[index] : this.#side.length;
    if (place === undefined) return [];
    const added = this.#side.slice(this.#consumed, place);
    this.#consumed = place + 1;
    return added;
  }
}
