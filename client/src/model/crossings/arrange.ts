/** Builds a merged text: the base with the changes that stand, in the order that both sides' moves give. */
import { needsSpace } from "../content/word-boundaries.ts";
import { type Letter, unwritten } from "./families.ts";
import type { Block, Change, Revision, Wording } from "./revision.ts";

/** A range of the base that no side has divided. */
interface Segment {
  readonly from: number;
  readonly place: number;
  /** The side that put it there. */
  readonly mover: Revision | undefined;
  readonly parts: Part[];
}

interface Part {
  readonly letters: readonly Letter[];
  /** Whether the letters are stored at this place. */
  readonly isInPlace: boolean;
  /** Whether one side's change or move meets the other's just before it. */
  readonly isAfterJoint: boolean;
}

/** Keeps a letter between the places of two stored ones. */
const placeStep = 2 ** -20;

/**
 * @param changes sorted by their start. They overlap only in deleted text.
 */
export function arrange(
  base: Wording,
  revisions: readonly Revision[],
  changes: readonly Change[],
  wereNeighbours: (left: Letter, right: Letter) => boolean,
): readonly Letter[] {
  const segments = segmentsOf(base, revisions);
  const segmentAt = (index: number): Segment =>
    segments.findLast(({ from }) => from <= index) as Segment;
  let [at, isAfterJoint] = [0, false];
  const keepUntil = (end: number): void => {
    while (at < end) {
      const segment = segmentAt(at);
      const [from, to] = [at, Math.min(end, segments[segments.indexOf(segment) + 1]?.from ?? end)];
      const letters = base.letters
        .slice(from, to)
        .map((letter, offset) => segment.mover?.letterAt(from + offset) ?? letter);
      segment.parts.push({ letters, isInPlace: true, isAfterJoint });
      [at, isAfterJoint] = [to, false];
    }
  };
  for (const [index, { from, to, added, anchor }] of changes.entries()) {
    keepUntil(from);
    isAfterJoint ||= (index > 0 && from <= (changes[index - 1]?.to ?? 0)) || from < at;
    const segment = segmentAt(anchor);
    if (added.length > 0) segment.parts.push({ letters: added, isInPlace: false, isAfterJoint });
    isAfterJoint = (added.length === 0 && isAfterJoint) || to < at || segment !== segmentAt(to);
    at = Math.max(at, to);
  }
  keepUntil(base.letters.length);
  return joined(
    segments.toSorted((a, b) => a.place - b.place),
    wereNeighbours,
  );
}

function segmentsOf(base: Wording, revisions: readonly Revision[]): readonly Segment[] {
  const ends = new Set(
    revisions.flatMap(({ blocks }) => blocks.flatMap(({ from, to }) => [from, to])),
  );
  // The last line feed is a segment of its own, so that no text is placed after it.
  ends.add(base.letters.length - 1);
  const sorted = [...ends].toSorted((a, b) => a - b);
  return sorted.slice(0, -1).map((from, at) => {
    const stored = base.letters[from]?.place ?? 0;
    const places = revisions.flatMap((mover) => {
      const block = mover.blockAt(from);
      const place = block && mover.placeOf(from, sorted[at + 1] ?? from, block);
      if (block === undefined || place === undefined) return [];
      const hosted = block.isMoved ? hostedPlace(block, place, mover, revisions) : undefined;
      return [{ place: hosted ?? place, isMoved: block.isMoved, mover }];
    });
    // Of two line splits, only the later line keeps the text in its order.
    const moves = places.filter(({ isMoved }) => isMoved);
    const { place = stored, mover } =
      moves.toSorted((a, b) => b.place - a.place)[0] ??
      places.find((each) => each.place !== stored) ??
      {};
    return { from, place, mover, parts: [] };
  });
}

/**
 * A pasted block stays between its neighbours. Returns its place among the other side's copies of
 * them, unless its stored `place` will do.
 */
function hostedPlace(
  block: Block,
  place: number,
  mover: Revision,
  revisions: readonly Revision[],
): number | undefined {
  const at = mover.blocks.indexOf(block);
  const left = mover.blocks.findLast(({ isMoved }, index) => index < at && !isMoved);
  const right = mover.blocks.find(({ isMoved }, index) => index > at && !isMoved);
  const other = revisions.find((each) => each !== mover);
  if (left === undefined || right === undefined || other === undefined) return undefined;
  const [leftHost, rightHost] = [other.blockAt(left.to - 1), other.blockAt(right.from)];
  const after = leftHost && other.placeOf(left.to - 1, left.to, leftHost);
  if (after !== undefined && (leftHost?.isMoved ? left.to < leftHost.to : after > place))
    return after + place * placeStep;
  if (rightHost?.isMoved !== false) return undefined;
  // Text that was moved away and back keeps its order, but is stored at another place.
  const before = other.firstKept(right.from, Math.min(right.to, rightHost.to))?.place;
  // Letters can be only one step apart. Several blocks keep their order within that step.
  return before !== undefined && before < place ? before - placeStep / (2 + place) : undefined;
}

/** Where texts meet for the first time, exactly one space separates their words. */
function joined(
  segments: readonly Segment[],
  wereNeighbours: (left: Letter, right: Letter) => boolean,
): readonly Letter[] {
  const letters: Letter[] = [];
  let place = -1;
  for (const segment of segments) {
    place = Math.max(place, segment.place - 0.5);
    const limit = segments.find((each) => each.place > segment.place)?.place ?? Infinity;
    for (const [index, part] of segment.parts.entries()) {
      const [left, right] = [letters.at(-1), part.letters[0]];
      if (left && right && (index === 0 || part.isAfterJoint) && !wereNeighbours(left, right)) {
        if (left.text === " " && right.text === " ") letters.pop();
        else if (needsSpace(left.text, right.text)) letters.push(spaceAfter(left));
      }
      for (const letter of part.letters) {
        const isInPlace = part.isInPlace && letter.place > place && letter.place < limit;
        place = isInPlace ? letter.place : place + placeStep;
        letters.push(isInPlace ? letter : { ...letter, place });
      }
    }
  }
  return letters;
}

export function spaceAfter({ unit: { line }, place }: Letter): Letter {
  const unit = unwritten(line, " ");
  return { text: " ", unit, original: unit, id: -1, place };
}
