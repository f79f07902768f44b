/**
 * Which of several letters that stand for the same one stays. All who know them must choose alike, whatever else they
 * know, and a copy must win against all that its source wins against: else one person takes away the first for the
 * source's sake, another the copy for the first one's, and the source has gone when it was copied.
 */
import * as Y from "yjs";
import {
  type Copies,
  type Copy,
  isText,
  isThere,
  itemOf,
  type Letter,
  nameOf,
  type Piece,
} from "./cuts.ts";

/** Of all that stand for the same letter those that are to go, each with the one that stays. */
export function thereTwice(doc: Y.Doc, pieces: readonly Piece[], copies: Copies): readonly Piece[] {
  const isBefore = orderOfLetters();
  const seen = new Set<string>();
  const twice: Piece[] = [];
  for (const letter of copies.lettersOf(pieces)) {
    if (seen.has(nameOf(letter))) continue;
    const all = copies.of(letter);
    for (const each of all) seen.add(nameOf(each));
    if (all.filter((each) => isThere(doc, each)).length < 2) continue;
    const there = ranked(doc, all, isBefore).filter(({ item }) => !item.deleted);
    const stays = there.reduce(winner(isBefore));
    for (const each of there) {
      if (each === stays || charOf(each) !== charOf(stays)) continue;
      twice.push({ client: each.client, clock: each.clock, length: 1, copy: stays });
    }
  }
  return twice;
}

/** Finds which of some of those that stand for one letter would stay, were they there. */
export function winnersIn(doc: Y.Doc) {
  const isBefore = orderOfLetters();
  return (all: readonly Copy[], isOfThem: (letter: Letter) => boolean): Letter | undefined => {
    const some = ranked(doc, all, isBefore).filter(isOfThem);
    return some.length === 0 ? undefined : some.reduce(winner(isBefore));
  };
}

const winner =
  (isBefore: Order) =>
  (one: Ranked, other: Ranked): Ranked =>
    (one.backs === other.backs ? isBefore(one, other) : one.backs < other.backs) ? other : one;

/** @param all sources before their copies. */
function ranked(doc: Y.Doc, all: readonly Copy[], isBefore: Order): readonly Ranked[] {
  const found = new Map<Copy | undefined, Ranked>();
  for (const copy of all) {
    const item = itemOf(doc, copy);
    if (item === undefined) continue;
    const here = { client: copy.client, clock: copy.clock, item };
    const source = found.get(copy.source);
    const backs = source === undefined ? 0 : source.backs + Number(isBefore(here, source));
    found.set(copy, { ...here, backs });
  }
  return [...found.values()];
}

interface Ranked extends Standing {
  /** How often it was put before its source on its way here, as when a cut is undone. */
  readonly backs: number;
}

type Order = (one: Standing, other: Standing) => boolean;

interface Standing extends Letter {
  readonly item: Y.Item;
}

const charOf = ({ clock, item }: Standing): unknown =>
  isText(item) ? (item.content as Y.ContentString).str[clock - item.id.clock] : item;

/**
 * It is everybody's: nothing in Yjs moves. Of two that were put behind the same letter Yjs has the one with the smaller
 * client first; it is the later one here, as what was written on behind either stands behind it.
 */
function orderOfLetters(): Order {
  // Each is found once: others decide how many blocks there are, and how many letters are compared.
  const places = new Map<Y.Item, number>();
  const paths = new Map<unknown, readonly number[]>();
  const placeOf = (block: Y.Item): number => {
    if (block.parentSub === null && !places.has(block) && block.parent instanceof Y.AbstractType) {
      let place = 0;
      for (let item = block.parent._start; item !== null; item = item.right) {
        places.set(item, place++);
      }
    }
    return places.get(block) ?? -1;
  };
  const pathOf = ({ item }: Standing): readonly number[] => {
    const path = paths.get(item.parent) ?? blocksAround(item).map(placeOf);
    paths.set(item.parent, path);
    return path;
  };
  return (one, other) => {
    if (one.item.parent === other.item.parent) {
      return (other.client - one.client || one.clock - other.clock) < 0;
    }
    const [mine, theirs] = [pathOf(one), pathOf(other)];
    const at = mine.findIndex((place, depth) => place !== theirs[depth]);
    return (mine[at] ?? 0) < (theirs[at] ?? 0);
  };
}

/** Deeper than anything that is shown. */
const blocksMax = 256;

/** The outermost first. */
function blocksAround(item: Y.Item): readonly Y.Item[] {
  const around = ({ parent }: Y.Item) => (parent instanceof Y.AbstractType ? parent._item : null);
  const blocks: Y.Item[] = [];
  for (let at = around(item); at !== null && blocks.length < blocksMax; at = around(at)) {
    blocks.push(at);
  }
  return blocks.reverse();
}
