/** Finds moved text: whole words that a writer deleted, and later inserted again in one edit. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import * as Y from "yjs";
import { wordBoundaries } from "../content/word-boundaries.ts";
import type { CharId, CopiedRange, Copies } from "../history/cuts.ts";
import { type Edit, follows } from "./edits.ts";
import { isIn, type Replay, textOf, type Unit } from "./replay.ts";

/** The text that one edit inserted into one line. */
interface Insertion {
  readonly edit: Edit;
  readonly text: string;
  readonly parts: readonly (CharId & { readonly text: string })[];
  /** The offsets that already count as a copy. */
  readonly taken: Set<number>;
}

/** Shorter text is often typed by chance, so it counts only if an edit inserts nothing else. */
const distinctiveLength = 12;

export class Pastes {
  readonly #replay: Replay;
  readonly #recorded: Copies;
  #insertions: ReadonlyMap<string, readonly Insertion[]> | undefined;

  /** @param recorded the copies that the note itself records, such as those of a line split. */
  constructor(replay: Replay, recorded: Copies) {
    this.#replay = replay;
    this.#recorded = recorded;
  }

  /** The copies of the text that was cut from a line. Call it once for each line. */
  from(line: Y.XmlText): readonly CopiedRange[] {
    const units = this.#replay.unitsOf(line).filter(({ text }) => text !== "");
    const counts = new Map<Edit, number>();
    for (const { deleters } of units)
      for (const edit of deleters) counts.set(edit, (counts.get(edit) ?? 0) + 1);
    return [...counts]
      .filter(([edit, count]) => count > 1 && this.#insertionsAfter(edit).length > 0)
      .flatMap(([edit]) => cutsBy(edit, units).flatMap((cut) => this.#copiesOf(cut, edit, units)));
  }

  #insertionsAfter({ run }: Edit): readonly Insertion[] {
    this.#insertions ??= Map.groupBy(
      this.#replay.edits.flatMap((edit) => this.#insertionsBy(edit)),
      ({ edit }) => edit.run.prefix,
    );
    return this.#insertions.get(run.prefix) ?? [];
  }

  #insertionsBy(edit: Edit): readonly Insertion[] {
    const lines = new Map<unknown, (CharId & { readonly text: string })[]>();
    for (const range of edit.insertions) {
      if (range.length < 2) continue;
      for (const item of this.#replay.itemsIn(range)) {
        if (!(item.content instanceof Y.ContentString)) continue;
        const clock = Math.max(range.clock, item.id.clock);
        const text = item.content.str.slice(
          clock - item.id.clock,
          range.clock + range.length - item.id.clock,
        );
        getOrInsert(lines, item.parent, () => []).push({ client: range.client, clock, text });
      }
    }
    return Array.from(lines.values(), (parts) => ({
      edit,
      text: textOf(parts),
      parts,
      taken: new Set(),
    }));
  }

  #copiesOf(cut: readonly Unit[], deleter: Edit, line: readonly Unit[]): readonly CopiedRange[] {
    const whole = textOf(cut);
    const sought = whole.trim();
    if (sought.length < 2) return [];
    const isDistinctive = sought.length >= distinctiveLength || /\s/u.test(sought);
    const start = whole.indexOf(sought);
    for (const insertion of this.#insertionsAfter(deleter)) {
      const { edit, text, parts, taken } = insertion;
      if (edit.number < deleter.number || text.length < sought.length) continue;
      if (isDistinctive ? !text.includes(sought) : text.trim() !== sought) continue;
      const at = text.indexOf(sought);
      const chars = parts.flatMap(({ client, clock, text: part }) =>
        Array.from({ length: part.length }, (_, offset) => ({ client, clock: clock + offset })),
      );
      if (taken.has(at) || this.#recorded.of(chars[at] as CharId).length > 1) continue;
      if (!isWholeWords(cut, deleter, line)) return [];
      taken.add(at);
      return cut.flatMap(({ client, clock, text: char }, offset) => {
        const copy = chars[at - start + offset];
        return copy && text[at - start + offset] === char
          ? [{ client, clock, length: 1, copy }]
          : [];
      });
    }
    return [];
  }
}

/** Whether the unit was in the line just before the edit. */
const wasThere = (unit: Unit, edit: Edit): boolean =>
  isIn((each) => each !== edit && follows(edit, each), unit);

/** The ranges that an edit deleted without writing anything in their place. */
function cutsBy(edit: Edit, line: readonly Unit[]): readonly (readonly Unit[])[] {
  const isDeleted = ({ deleters }: Unit): boolean => deleters.includes(edit);
  let [from, to] = [line.findIndex(isDeleted), line.findLastIndex(isDeleted)];
  const isKept = (unit: Unit): boolean => !isDeleted(unit) && wasThere(unit, edit);
  while (from > 0 && !isKept(line[from - 1] as Unit)) from--;
  while (to + 1 < line.length && !isKept(line[to + 1] as Unit)) to++;
  const ranges: Unit[][] = [[]];
  for (const unit of line.slice(from, to + 1)) {
    if (isKept(unit)) ranges.push([]);
    else if (isDeleted(unit) || unit.inserter === edit) ranges.at(-1)?.push(unit);
  }
  return ranges.filter((range) => range.length > 1 && range.every(isDeleted));
}

function isWholeWords(cut: readonly Unit[], edit: Edit, line: readonly Unit[]): boolean {
  const before = line.filter((unit) => wasThere(unit, edit));
  const isBoundary = wordBoundaries(textOf(before));
  const at = before.indexOf(cut[0] as Unit);
  return isBoundary(at) && isBoundary(at + cut.length);
}
