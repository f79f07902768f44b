/** Merges checkboxes before a three-way merge, so that a tick follows a task that was moved. */
import { type Content, Element, type Piece } from "./content.ts";

type Versions = readonly [base: Content, mine: Content, theirs: Content];

const firstLineOf = ({ name, children }: Element): string | undefined =>
  name === "taskItem" ? children[0]?.key : undefined;

/** The checked state by a task's first line. Undefined if several tasks have the same line. */
type Ticks = Map<string | undefined, boolean | undefined>;

function ticksIn(content: Content, ticks: Ticks = new Map()): Ticks {
  for (const piece of content) {
    if (!(piece instanceof Element)) continue;
    const line = firstLineOf(piece);
    if (line) ticks.set(line, ticks.has(line) ? undefined : piece.attributes["checked"] === true);
    ticksIn(piece.children, ticks);
  }
  return ticks;
}

/** Applies the merged checked state to all three versions, for each task that they all contain. */
export function withMergedTicks(...versions: Versions): Versions {
  const [base, mine, theirs] = versions;
  const [own, others] = [ticksIn(mine), ticksIn(theirs)];
  const changed: Ticks = new Map();
  for (const [line, was] of ticksIn(base)) {
    const all = [was, own.get(line), others.get(line)];
    if (!all.includes(undefined) && all.includes(!was)) changed.set(line, !was);
  }
  if (changed.size === 0) return versions;
  const update = (piece: Piece): Piece => {
    if (!(piece instanceof Element)) return piece;
    const checked = changed.get(firstLineOf(piece));
    const attributes = checked === undefined ? piece.attributes : { ...piece.attributes, checked };
    return new Element(piece.name, attributes, piece.children.map(update));
  };
  return [base.map(update), mine.map(update), theirs.map(update)];
}
