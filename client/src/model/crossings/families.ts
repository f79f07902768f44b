/**
 * Reads lines as if Yjs could move text. A character and its copies, from a line split, a paste or an
 * earlier merge, count as one character, and lines that share characters form a family.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import * as Y from "yjs";
import { type CharId, Copies, itemOf, nameOf } from "../history/cuts.ts";
import { documentOrder, winnersIn } from "../history/duplicates.ts";
import { copiesIn } from "../history/moved-text.ts";
import type { Version } from "./edits.ts";
import { isIn, type Replay, type Unit } from "./replay.ts";

/** A character in one version of a family. */
export interface Letter {
  readonly text: string;
  readonly unit: Unit;
  /** The same for all copies of a character. */
  readonly original: Unit;
  /** Grows from the family's first line to its last. */
  readonly place: number;
}

export class Family {
  readonly lines: readonly Y.XmlText[];
  /** All stored characters, with a line feed before each line and one at the end. */
  readonly #letters: Letter[] = [];
  readonly #feeds = new Set<Unit>();
  readonly #spares = new Map<Unit, Unit>();
  readonly #lineage: Lineage;

  constructor(replay: Replay, lineage: Lineage, lines: readonly Y.XmlText[]) {
    this.lines = lines;
    this.#lineage = lineage;
    const add = (unit: Unit, original = unit): void =>
      void this.#letters.push({ text: unit.text, unit, original, place: this.#letters.length });
    const addFeed = (line: Y.XmlText): void => {
      const feed = unwritten(line, "\n");
      this.#feeds.add(feed);
      add(feed);
    };
    for (const line of lines) {
      addFeed(line);
      for (const unit of replay.unitsOf(line))
        if (unit.text !== "") add(unit, lineage.known.get(unit)?.[0]);
    }
    addFeed(lines[0] as Y.XmlText);
  }

  /** If a version has several copies of a character, only the one that an editor would keep counts as it. */
  inVersion(version: Version): readonly Letter[] {
    const letters = this.#letters.filter(({ unit }) => isIn(version, unit));
    return letters.map((letter) => {
      const { unit } = letter;
      const copies = this.#lineage.known.get(unit)?.filter((each) => isIn(version, each));
      if (copies === undefined || copies.length < 2 || this.#lineage.winnerOf(copies) === unit)
        return letter;
      return { ...letter, original: getOrInsert(this.#spares, unit, () => ({ ...unit })) };
    });
  }

  /** The unit and its copies. The original comes first. */
  copiesOf(unit: Unit): readonly Unit[] {
    return this.#lineage.known.get(unit) ?? [unit];
  }

  /** For each line, the index of its first letter in a version and that of its end. */
  rangesIn(letters: readonly Letter[]): readonly (readonly [from: number, to: number])[] {
    const feeds = [...letters.keys()].filter((at) => this.#feeds.has((letters[at] as Letter).unit));
    return feeds.slice(1).map((to, at) => [(feeds[at] ?? 0) + 1, to]);
  }
}

/** A character that no edit has written. */
export const unwritten = (line: Y.XmlText, text: string): Unit => ({
  client: -1,
  clock: -1,
  line,
  text,
  marker: undefined,
  isVisible: false,
  inserter: undefined,
  deleters: [],
});

export function familiesOf(replay: Replay, lines: readonly Y.XmlText[]): readonly Family[] {
  const lineage = new Lineage(replay);
  const families: Set<Y.XmlText>[] = [];
  for (const first of lines) {
    if (families.some((family) => family.has(first))) continue;
    const family = new Set([first]);
    for (const line of family) for (const other of lineage.learn(line)) family.add(other);
    families.push(family);
  }
  const isBefore = documentOrder();
  const startOf = ({ _start: item }: Y.XmlText) => ({
    ...(item as Y.Item).id,
    item: item as Y.Item,
  });
  const inOrder = (a: Y.XmlText, b: Y.XmlText): number =>
    isBefore(startOf(a), startOf(b)) ? -1 : 1;
  return families.map((family) => new Family(replay, lineage, [...family].toSorted(inOrder)));
}

class Lineage {
  /** For each unit that has copies, all of them. */
  readonly known = new Map<Unit, readonly Unit[]>();
  readonly #replay: Replay;
  readonly #copies = new Copies();
  readonly #winnerOf: ReturnType<typeof winnersIn>;
  readonly #unitsByName = new Map<Y.XmlText, ReadonlyMap<string, Unit>>();

  constructor(replay: Replay) {
    this.#replay = replay;
    this.#winnerOf = winnersIn(replay.doc);
    this.#copies.learn(copiesIn(replay.doc));
  }

  /** Finds the copies of a line's characters, and returns the lines that they are in. */
  learn(line: Y.XmlText): readonly Y.XmlText[] {
    this.#copies.begin();
    return this.#copiedUnits(line).flatMap((unit) => {
      const copies = this.known.has(unit) ? [] : this.#copiesOf(unit);
      if (copies.length > 1) for (const each of copies) this.known.set(each, copies);
      return copies.map((each) => each.line);
    });
  }

  winnerOf(copies: readonly Unit[]): Unit | undefined {
    const names = copies.map(nameOf);
    this.#copies.begin();
    const winner = this.#winnerOf(this.#copies.of(copies[0] as Unit), (char) =>
      names.includes(nameOf(char)),
    );
    return copies[winner ? names.indexOf(nameOf(winner)) : 0];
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
}
