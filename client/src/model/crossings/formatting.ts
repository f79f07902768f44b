/** Reads the formatting of characters as their writer saw it, or just before they were deleted. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { SuggestedRun } from "@skein/shared/note/suggestions.ts";
import type * as Y from "yjs";
import { areApart, type Edit, follows, type Run, type Version } from "./edits.ts";
import type { Letter } from "./families.ts";
import { isIn, type Replay, type Unit } from "./replay.ts";

type Marks = SuggestedRun["marks"];

const plain: Marks = {};

export class Formatting {
  readonly #replay: Replay;
  readonly #lines = new Map<Y.XmlText, Map<Edit | Run | undefined, ReadonlyMap<Unit, Marks>>>();

  constructor(replay: Replay) {
    this.#replay = replay;
  }

  runsOf(letters: readonly Letter[]): readonly SuggestedRun[] {
    const runs: { text: string; readonly marks: Marks }[] = [];
    for (const { unit } of letters) {
      const [marks, last] = [this.#marksOf(unit), runs.at(-1)];
      if (last && JSON.stringify(last.marks) === JSON.stringify(marks)) last.text += unit.text;
      else runs.push({ text: unit.text, marks });
    }
    return runs;
  }

  #marksOf(unit: Unit): Marks {
    const { line, deleters, inserter } = unit;
    const [deleter] = deleters;
    const version: Version = deleter
      ? (edit) => edit !== deleter && follows(deleter, edit)
      : (edit) => inserter === undefined || !areApart(edit, inserter);
    const known = getOrInsert(this.#lines, line, () => new Map());
    return (
      getOrInsert(known, deleter ?? inserter?.run, () => this.#read(line, version)).get(unit) ?? {}
    );
  }

  #read(line: Y.XmlText, version: Version): ReadonlyMap<Unit, Marks> {
    const found = new Map<Unit, Marks>();
    let marks = plain;
    for (const unit of this.#replay.unitsOf(line)) {
      if (unit.marker === undefined) {
        if (marks !== plain) found.set(unit, marks);
      } else if (isIn(version, unit)) {
        const { key, value } = unit.marker as { readonly key: string; readonly value: unknown };
        const { [key]: _, ...others } = marks;
        marks = value === null ? others : { ...others, [key]: value };
      }
    }
    return found;
  }
}
