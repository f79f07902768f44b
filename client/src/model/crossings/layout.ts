/**
 * Arranges lines as if Yjs could move text. A character and its copies, from a line split, a paste
 * or an earlier merge, count as one character at the place of one copy, its home. Text that was
 * typed beside the character, by a writer who had not seen that copy, is placed beside it.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import * as Y from "yjs";
import { needsSpace } from "../content/word-boundaries.ts";
import { type CharId, Copies, itemOf, nameOf, piecesIn } from "../history/cuts.ts";
import { winnersIn } from "../history/duplicates.ts";
import { areApart, type Edit, follows, headsOf, type Version } from "./edits.ts";
import { Pastes } from "./pastes.ts";
import { isIn, type Replay, type Unit } from "./replay.ts";

interface Character {
  /** The original comes first. */
  readonly copies: readonly Unit[];
  readonly home: Unit;
}

interface Place {
  readonly beside: Unit;
  readonly side: "before" | "after";
}

/** Lines between which text has moved. They are merged together or not at all. */
export interface Family {
  /** Each line's characters, in all of its versions. */
  readonly lines: ReadonlyMap<Y.XmlText, readonly Unit[]>;
}

export class Layout {
  readonly families: readonly Family[];
  readonly #replay: Replay;
  readonly #copies = new Copies();
  /** Only for units that have copies. */
  readonly #characters = new Map<Unit, Character>();
  readonly #unitsByName = new Map<Y.XmlText, ReadonlyMap<string, Unit>>();

  /** Includes `lines`, and every line that shares a character with them. */
  constructor(replay: Replay, lines: Iterable<Y.XmlText>) {
    this.#replay = replay;
    const records = noteCopies(replay.doc);
    for (const [key, { id }] of records._map)
      this.#copies.learn(
        piecesIn(key, records.get(key)).filter(({ copy }) => copy.client === id.client),
      );
    const pastes = new Pastes(replay, this.#copies);
    const all = new Set(lines);
    const related = new Map<Y.XmlText, Set<Y.XmlText>>();
    for (const line of all) {
      this.#copies.begin();
      this.#copies.learn(pastes.from(line));
      const others = this.#copiedUnits(line).flatMap((unit) =>
        this.#copiesOf(unit).map((each) => each.line),
      );
      const family = new Set(
        [...new Set([line, ...others])].flatMap((each) => [...(related.get(each) ?? [each])]),
      );
      for (const each of family) related.set(each, family);
      for (const each of family) all.add(each);
    }
    this.families = Array.from(new Set(related.values()), (family) => this.#arrange(family));
  }

  /** The unit and its copies. The original comes first. */
  copiesOf(unit: Unit): readonly Unit[] {
    return this.#characters.get(unit)?.copies ?? [unit];
  }

  /** The characters that a version of the note has. */
  inVersion(units: readonly Unit[], version: Version): readonly Unit[] {
    return units.filter(
      (unit) =>
        isIn(version, unit) ||
        this.#characters.get(unit)?.copies.some((each) => isIn(version, each)),
    );
  }

  #copiedUnits(line: Y.XmlText): readonly Unit[] {
    const copied: Unit[] = [];
    for (let item = line._start; item !== null; item = item.right) {
      if (!(item.content instanceof Y.ContentString) || !this.#copies.has(item)) continue;
      const { client, clock } = item.id;
      for (let offset = 0; offset < item.length; offset++)
        copied.push(...this.#unitAt({ client, clock: clock + offset }));
    }
    return copied;
  }

  /** Empty if the character's text is no longer stored. */
  #unitAt(char: CharId): readonly Unit[] {
    const item = itemOf(this.#replay.doc, char);
    const line = item?.parent;
    if (!(line instanceof Y.XmlText && item?.content instanceof Y.ContentString)) return [];
    const named = (): Map<string, Unit> =>
      new Map(this.#replay.unitsOf(line).map((unit) => [nameOf(unit), unit]));
    const unit = getOrInsert(this.#unitsByName, line, named).get(nameOf(char));
    return unit ? [unit] : [];
  }

  #copiesOf(unit: Unit): readonly Unit[] {
    return this.#copies
      .of(unit)
      .flatMap((char) => this.#unitAt(char))
      .filter(({ text }) => text === unit.text);
  }

  #arrange(lines: ReadonlySet<Y.XmlText>): Family {
    const stored = new Map(
      Array.from(lines, (line) => [
        line,
        this.#replay.unitsOf(line).filter(({ text }) => text !== ""),
      ]),
    );
    const known = this.#characters.size;
    for (const line of lines) this.#findHomes(line);
    if (this.#characters.size === known) return { lines: stored };
    const places = new Map([...stored.values()].flatMap((units) => this.#placesIn(units)));
    for (const unit of places.keys()) if (isCircular(unit, places)) places.delete(unit);
    const guests = Map.groupBy(places, ([, { beside }]) => beside);
    const withGuests = (unit: Unit): readonly Unit[] => {
      const on = (wanted: Place["side"]): readonly Unit[] =>
        (guests.get(unit) ?? []).flatMap(([guest, { side }]) =>
          side === wanted ? withGuests(guest) : [],
        );
      return guests.has(unit) ? [...on("before"), unit, ...on("after")] : [unit];
    };
    const arranged = (units: readonly Unit[]): readonly Unit[] =>
      units.filter((unit) => this.#homeOf(unit) === unit && !places.has(unit)).flatMap(withGuests);
    return { lines: new Map(Array.from(stored, ([line, units]) => [line, arranged(units)])) };
  }

  /** Of several visible copies, the home is the one that an editor would keep. */
  #findHomes(line: Y.XmlText): void {
    this.#copies.begin();
    const winnerOf = winnersIn(this.#replay.doc);
    for (const unit of this.#copiedUnits(line)) {
      if (this.#characters.has(unit)) continue;
      const copies = this.#copiesOf(unit);
      if (copies.length < 2) continue;
      const visible = copies.filter(({ isVisible }) => isVisible);
      const isVisible = (char: CharId): boolean =>
        visible.some((each) => nameOf(each) === nameOf(char));
      const winner =
        visible.length > 1
          ? winnerOf(this.#copies.of(unit), isVisible)
          : (visible[0] ?? copies.at(-1));
      const [home = unit] = winner ? this.#unitAt(winner) : [];
      for (const each of copies) this.#characters.set(each, { copies, home });
    }
  }

  #homeOf(unit: Unit): Unit {
    return this.#characters.get(unit)?.home ?? unit;
  }

  /** The text of a stored line that belongs elsewhere. */
  #placesIn(units: readonly Unit[]): readonly (readonly [Unit, Place])[] {
    if (units.every((unit) => this.#homeOf(unit) === unit)) return [];
    const inserters = units.flatMap(({ inserter }) => inserter ?? []);
    return headsOf(inserters).flatMap((head) => {
      const isOwn = (edit: Edit | undefined): boolean => edit?.run === head.run;
      const found: (readonly [Unit, Place])[] = [];
      let left: Unit | undefined;
      let added: Unit[] = [];
      const endGap = (right: Unit | undefined): void => {
        const place = added.length > 0 ? this.#placeBetween(left, added, right, isOwn) : undefined;
        const mover = place?.beside.inserter;
        for (const unit of added)
          if (place && mover && areApart(mover, unit.inserter as Edit)) found.push([unit, place]);
        [left, added] = [right, []];
      };
      for (const unit of units) {
        if (isOwn(unit.inserter) && this.#homeOf(unit) === unit) added.push(unit);
        else if (isOwn(unit.inserter) || isIn((edit) => !isOwn(edit) && follows(head, edit), unit))
          endGap(unit);
      }
      endGap(undefined);
      return found;
    });
  }

  /** Added text follows the character before it, unless it replaces or extends the word after it. */
  #placeBetween(
    left: Unit | undefined,
    added: readonly Unit[],
    right: Unit | undefined,
    isOwn: (edit: Edit) => boolean,
  ): Place | undefined {
    const last = added.findLast(({ deleters }) => !deleters.some(isOwn));
    const isReplaced = (unit: Unit | undefined): boolean => unit?.deleters.some(isOwn) === true;
    const belongsRight =
      right &&
      (left === undefined || isReplaced(right) || needsSpace(last?.text ?? "", right.text));
    const neighbour = belongsRight ? right : left;
    if (neighbour === undefined || this.#homeOf(neighbour) === neighbour) return undefined;
    return { beside: this.#homeOf(neighbour), side: belongsRight ? "before" : "after" };
  }
}

/** Two writers may each have moved their text into the other's. */
function isCircular(start: Unit, places: ReadonlyMap<Unit, Place>): boolean {
  const passed = new Set<Unit>();
  for (let at = places.get(start)?.beside; at && !passed.has(at); at = places.get(at)?.beside)
    passed.add(at);
  return passed.has(start);
}
