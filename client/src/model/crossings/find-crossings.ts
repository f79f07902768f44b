/** Finds all crossings between the sides of a note's concurrent edits. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import * as Y from "yjs";
import { itemOf } from "../history/cuts.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";
import { crossedAttribute, crossedLinks } from "./crossed-links.ts";
import { crossedWords } from "./crossed-words.ts";
import type { Crossing } from "./crossing.ts";
import type { Edit } from "./edits.ts";
import type { Replay, Unit } from "./replay.ts";
import type { Side, Sides } from "./sides.ts";

export interface Found {
  readonly crossings: readonly Crossing[];
  /** The lines that may need a restoration. */
  readonly lines: readonly (readonly Unit[])[];
}

export function findCrossings(
  replay: Replay,
  edits: readonly Edit[],
  pairs: readonly Sides[],
): Found {
  const found: Crossing[] = [];
  const lines = new Map<Y.XmlText, Sides[]>();
  const settlements = edits.filter(({ isSettlement }) => isSettlement);
  for (const { parent } of settlements.flatMap((edit) => replay.itemsOf(edit)))
    if (isLine(parent)) lines.set(parent, []);
  for (const sides of pairs) {
    const itemsOf = (side: Side): readonly Y.Item[] =>
      edits.filter((edit) => sides.roleOf(edit) === side).flatMap((edit) => replay.itemsOf(edit));
    const [one, other] = [itemsOf(0), itemsOf(1)];
    const parentsOf = (items: readonly Y.Item[]): ReadonlySet<unknown> =>
      new Set(items.map(({ parent }) => parent));
    const touched = parentsOf(other);
    for (const line of parentsOf(one))
      if (touched.has(line) && isLine(line)) getOrInsert(lines, line, () => []).push(sides);
    for (const item of [...one, ...other]) found.push(...crossedAttribute(item, replay, sides));
  }
  for (const [line, crossed] of lines) {
    const units = replay.unitsOf(line);
    const isMoved = (unit: Unit): boolean =>
      replay.copies
        .of(unit)
        .some(
          (copy) =>
            copy.source?.client === unit.client &&
            copy.source.clock === unit.clock &&
            itemOf(replay.doc, copy)?.parent !== line,
        );
    found.push(...crossedWords(units, crossed, replay.repairs, isMoved));
    found.push(...crossedLinks(units, crossed));
  }
  return {
    crossings: [...new Map(found.map((each) => [each.name, each])).values()],
    lines: Array.from(lines.keys(), (line) => replay.unitsOf(line)),
  };
}

/** Front matter repeats a key instead, and is merged when it is read (merge-properties.ts). */
function isLine(type: unknown): type is Y.XmlText {
  if (!(type instanceof Y.XmlText)) return false;
  const block = type.parent;
  return !(block instanceof Y.XmlElement && block.getAttribute("language") === propertiesLanguage);
}
