/**
 * Restores the characters that only losing edits deleted. Yjs cannot undo a deletion, so a copy is
 * inserted directly after each. The copies that a line needs follow from the recorded repairs alone,
 * whichever crossings each device knew of when it made one.
 */
import { keepsPlaces } from "@skein/shared/note/lines.ts";
import { recordRepair, type Repair, type UndoneDeletion } from "@skein/shared/note/repairs.ts";
import * as Y from "yjs";
import { deleteChars, isIn, itemOf, nameOf } from "../history/cuts.ts";
import type { Crossing } from "./crossing.ts";
import type { Edit } from "./edits.ts";
import type { Unit } from "./replay.ts";

export interface Restoration {
  readonly restored: readonly Unit[];
  /** Copies that are duplicates or misplaced, or whose source a standing edit has deleted. */
  readonly dropped: readonly Unit[];
}

/** Devices that have compacted different edits can disagree, and must not take turns for ever. */
const repeatsPerRepairMax = 8;

/** @param crossings those that are about to be settled. */
export function restorationOf(
  line: readonly Unit[],
  repairs: readonly Repair[],
  crossings: readonly Pick<Crossing, "removed" | "undone">[],
): Restoration {
  const undone = [...repairs, ...crossings].flatMap((each) => each.undone ?? []);
  const removed = new Set(crossings.flatMap((each) => each.removed ?? []));
  const isUndone = (unit: Unit, { client }: Edit): boolean =>
    undone.some((each) => each.by === client && isIn(each, each.length, unit));
  const isDeleted = (unit: Unit): boolean =>
    removed.has(unit) ||
    unit.deleters.some((edit) => !isUndone(unit, edit) && !(unit.source && edit.isSettlement));
  const restored: Unit[] = [];
  const characters = line.filter(({ text }) => text !== "");
  const misplaced = misplacedIn(characters);
  const dropped = [...misplaced];
  for (const [first, ...copies] of withCopies(characters)) {
    if (first === undefined) continue;
    const all = [first, ...copies];
    const visible = all.filter((unit) => unit.isVisible && !misplaced.has(unit)).toSorted(byId);
    if (first.source === undefined && isDeleted(first))
      dropped.push(...visible.filter((unit) => unit !== first));
    else if (visible.length > 0) dropped.push(...visible.slice(1));
    else if (!all.some(isDeleted) && first.deleters.some((edit) => isUndone(first, edit)))
      restored.push(first);
  }
  return crossings.length > 0 || mayRepeat(repairs)
    ? { restored, dropped }
    : { restored: [], dropped: dropped.filter((unit) => !misplaced.has(unit)) };
}

function mayRepeat(repairs: readonly Repair[]): boolean {
  const first = repairs.filter(({ undone }) => undone.length > 0);
  const repeats = repairs.filter(({ undone, from, to }) => undone.length === 0 && from < to);
  return repeats.length < first.length * repeatsPerRepairMax;
}

const byId = (a: Unit, b: Unit): number => a.client - b.client || a.clock - b.clock;

/** Each character, followed by its copies. A compaction may have left only the copies. */
function withCopies(characters: readonly Unit[]): Iterable<readonly Unit[]> {
  const originals = new Map<string, string>();
  const originalOf = (unit: Unit): string => {
    const source = nameOf(unit.source ?? unit);
    const original = originals.get(source) ?? source;
    originals.set(nameOf(unit), original);
    return original;
  };
  return Map.groupBy(characters, originalOf).values();
}

/** The copies that Yjs has ordered after text that was typed at the same place meanwhile. */
function misplacedIn(characters: readonly Unit[]): ReadonlySet<Unit> {
  const misplaced = new Set<Unit>();
  /** For each character, the number of visible ones up to it that are not copies. */
  const places = new Map<string, number>();
  let place = 0;
  for (const unit of characters) {
    if (unit.isVisible && unit.source === undefined) place++;
    places.set(nameOf(unit), place);
    if (unit.isVisible && unit.source && (places.get(nameOf(unit.source)) ?? place) !== place)
      misplaced.add(unit);
  }
  return misplaced;
}

/** Joins consecutive characters that one client deleted. */
export function deletionsOf(
  units: readonly Unit[],
  isLosing: (edit: Edit) => boolean,
): readonly UndoneDeletion[] {
  const ranges: UndoneDeletion[] = [];
  for (const { client, clock, deleters } of units) {
    for (const { client: by } of deleters.filter(isLosing)) {
      const last = ranges.at(-1);
      if (last?.by === by && last.client === client && last.clock + last.length === clock)
        ranges[ranges.length - 1] = { ...last, length: last.length + 1 };
      else ranges.push({ by, client, clock, length: 1 });
    }
  }
  return ranges;
}

export function writeRepair(
  transaction: Y.Transaction,
  { restored, dropped }: Restoration,
  undone: readonly UndoneDeletion[],
): void {
  if (restored.length + dropped.length + undone.length === 0) return;
  const { doc } = transaction;
  const from = Y.getState(doc.store, doc.clientID);
  transaction.meta.set(keepsPlaces, true);
  let end = 0;
  // By code point, because Yjs replaces each half of a split surrogate pair.
  for (const text of restored.map((unit) => unit.text).join("")) {
    end += text.length;
    insertAfter(transaction, restored[end - 1] as Unit, text);
  }
  deleteChars(transaction, dropped);
  const to = Y.getState(doc.store, doc.clientID);
  recordRepair(doc, { client: doc.clientID, from, to, undone });
}

/** An index cannot name a place between deleted characters. */
function insertAfter(transaction: Y.Transaction, source: Unit, text: string): void {
  const { doc } = transaction;
  const line = itemOf(doc, source)?.parent;
  if (!(line instanceof Y.XmlText)) return;
  const left = Y.getItemCleanEnd(transaction, doc.store, Y.createID(source.client, source.clock));
  const { right, lastId } = left;
  const id = Y.createID(doc.clientID, Y.getState(doc.store, doc.clientID));
  const content = new Y.ContentString(text);
  const copy = new Y.Item(id, left, lastId, right, right?.id ?? null, line, null, content);
  copy.integrate(transaction, 0);
  line._searchMarker?.splice(0);
}
