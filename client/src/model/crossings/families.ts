/**
 * Reads lines as if Yjs could move text. A character and its copies, from a line split, a paste or an
 * earlier merge, count as one character, and lines that share characters form a family.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type * as Y from "yjs";
import { documentOrder } from "../history/duplicates.ts";
import type { Version } from "./edits.ts";
import { Lineage } from "./lineage.ts";
import { isIn, type Replay, type Unit } from "./replay.ts";

/** A character in one version of a family. */
export interface Letter {
  readonly text: string;
  readonly unit: Unit;
  /** The same for all copies of a character. */
  readonly original: Unit;
  /** A small number that stands for `original`. It is -1 for a space that a merge has added. */
  readonly id: number;
  /** Grows from the family's first line to its last. */
  readonly place: number;
}

export class Family {
  readonly lines: readonly Y.XmlText[];
  /** All stored characters, with a line feed before each line and one at the end. */
  readonly #letters: Letter[] = [];
  /** For each letter, its character's copies if it has any. */
  readonly #copies: (readonly Unit[] | undefined)[] = [];
  readonly #feeds = new Set<Unit>();
  readonly #spares = new Map<Letter, Letter>();
  readonly #lineage: Lineage;

  constructor(replay: Replay, lineage: Lineage, lines: readonly Y.XmlText[]) {
    this.lines = lines;
    this.#lineage = lineage;
    const ids = new Map<Unit, number>();
    const add = (unit: Unit): void => {
      const place = this.#letters.length;
      const copies = lineage.copiesOf(unit);
      const original = copies?.[0] ?? unit;
      const id = copies ? getOrInsert(ids, original, () => place) : place;
      this.#letters.push({ text: unit.text, unit, original, id, place });
      this.#copies.push(copies);
    };
    const addFeed = (line: Y.XmlText): void => {
      const feed = unwritten(line, "\n");
      this.#feeds.add(feed);
      add(feed);
    };
    for (const line of lines) {
      addFeed(line);
      for (const unit of replay.unitsOf(line)) if (unit.text !== "") add(unit);
    }
    addFeed(lines[0] as Y.XmlText);
  }

  /** If a version has several copies of a character, only the one that an editor would keep counts as it. */
  inVersion(version: Version): readonly Letter[] {
    const letters: Letter[] = [];
    let previous: Unit | undefined;
    let isIncluded = false;
    for (const letter of this.#letters) {
      const { unit } = letter;
      // Most characters have the same edits as the one before them.
      if (unit.inserter !== previous?.inserter || unit.deleters !== previous?.deleters)
        isIncluded = isIn(version, unit);
      previous = unit;
      if (!isIncluded) continue;
      const copies = this.#copies[letter.place];
      const hasTwin = copies?.some((each) => each !== letter.unit && isIn(version, each));
      const isSpare =
        hasTwin &&
        this.#lineage.winnerOf(copies?.filter((each) => isIn(version, each)) ?? []) !== letter.unit;
      letters.push(isSpare ? this.#spareOf(letter) : letter);
    }
    return letters;
  }

  #spareOf(letter: Letter): Letter {
    const id = this.#letters.length + letter.place;
    return getOrInsert(this.#spares, letter, () => ({
      ...letter,
      original: { ...letter.unit },
      id,
    }));
  }

  /** The unit and its copies. The original comes first. */
  copiesOf(unit: Unit): readonly Unit[] {
    return this.#lineage.copiesOf(unit) ?? [unit];
  }

  /** For each line, the index of its first letter in a version and that of its end. */
  rangesIn(letters: readonly Letter[]): readonly (readonly [from: number, to: number])[] {
    const feeds: number[] = [];
    for (const [at, { text, unit }] of letters.entries())
      if (text === "\n" && this.#feeds.has(unit)) feeds.push(at);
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
  let families: Set<Y.XmlText>[] = [];
  for (const first of lines) {
    const family = new Set([first]);
    for (const line of family) for (const other of lineage.learn(line)) family.add(other);
    const related = families.filter((other) => [...family].some((line) => other.has(line)));
    for (const other of related) for (const line of other) family.add(line);
    families = [...families.filter((other) => !related.includes(other)), family];
  }
  const isBefore = documentOrder();
  const startOf = (line: Y.XmlText): Parameters<typeof isBefore>[0] => {
    const item = line._start as Y.Item;
    return { client: item.id.client, clock: item.id.clock, item };
  };
  const inOrder = (a: Y.XmlText, b: Y.XmlText): number =>
    isBefore(startOf(a), startOf(b)) ? -1 : 1;
  return families.map((family) => new Family(replay, lineage, [...family].toSorted(inOrder)));
}
