/** Finds which stored characters are copies of each other. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type * as Y from "yjs";
import {
  type CharId,
  charPairsIn,
  type CopiedRange,
  Copies,
  itemOf,
  nameOf,
} from "../history/cuts.ts";
import { winnersIn } from "../history/duplicates.ts";
import { copiesIn } from "../history/moved-text.ts";
import type { Replay, Unit } from "./replay.ts";

/** A character, or its name if its text is not stored. */
type Member = Unit | string;

/** Records from peers are untrusted, and a few bytes can name thousands of characters. */
const charsMax = 1_000_000;
const copiesMax = 1_000;

export class Lineage {
  readonly #replay: Replay;
  readonly #copies = new Copies();
  readonly #winnerOf: ReturnType<typeof winnersIn>;
  /** The copies from and to each line until the line is read. */
  readonly #unread = new Map<unknown, CopiedRange[]>();
  readonly #read = new Set<CopiedRange>();
  /** All copies of a character. The original comes first. */
  readonly #members = new Map<Member, readonly Member[]>();
  #charsLeft = charsMax;

  constructor(replay: Replay) {
    const pieces = copiesIn(replay.doc);
    this.#replay = replay;
    this.#winnerOf = winnersIn(replay.doc);
    this.#copies.learn(pieces);
    for (const piece of pieces)
      for (const char of [piece, piece.copy])
        getOrInsert(this.#unread, itemOf(replay.doc, char)?.parent, () => []).push(piece);
  }

  /** Reads the copies of a line's characters, and returns the lines that they are in. */
  learn(line: Y.XmlText): ReadonlySet<Y.XmlText> {
    const lines = new Set<Y.XmlText>();
    const passed = new Set<unknown>([line]);
    for (const each of passed) {
      for (const piece of this.#unread.get(each) ?? []) {
        if (this.#read.has(piece) || (this.#charsLeft -= piece.length) < 0) continue;
        this.#read.add(piece);
        for (const pair of charPairsIn(piece))
          for (const unit of this.#join(pair)) lines.add(unit.line);
        // Text that is moved twice in one update is not stored at the place between.
        for (const end of [piece, piece.copy])
          if (!this.#replay.unitAt(end)) passed.add(itemOf(this.#replay.doc, end)?.parent);
      }
      this.#unread.delete(each);
    }
    return lines;
  }

  /** The original comes first. Undefined if the character has no copy. */
  copiesOf(unit: Unit): readonly Unit[] | undefined {
    return this.#members.get(unit)?.filter((each) => typeof each !== "string");
  }

  /** The one of several visible copies that an editor would keep. */
  winnerOf(copies: readonly Unit[]): Unit | undefined {
    const names = copies.map(nameOf);
    this.#copies.begin();
    const winner = this.#winnerOf(this.#copies.of(copies[0] as Unit), (char) =>
      names.includes(nameOf(char)),
    );
    return copies[winner ? names.indexOf(nameOf(winner)) : 0];
  }

  #join(pair: readonly [source: CharId, copy: CharId]): readonly Unit[] {
    const [source, copy] = pair.map((char) => {
      const member = this.#replay.unitAt(char) ?? nameOf(char);
      return this.#members.get(member) ?? [member];
    }) as [readonly Member[], readonly Member[]];
    const members = source.concat(copy);
    const units = members.filter((each) => typeof each !== "string");
    if (
      source === copy ||
      members.length > copiesMax ||
      units.some(({ text }) => text !== units[0]?.text)
    )
      return [];
    for (const each of members) this.#members.set(each, members);
    return units.length > 1 ? units : [];
  }
}
