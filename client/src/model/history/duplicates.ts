/**
 * Concurrent line splits can copy a note's character twice (cut-lines.ts). This chooses the copy
 * that survives. All peers that know the copies must choose the same one, whatever else they know.
 * A copy must also beat everything that its source beats. Otherwise one peer could delete a rival
 * in favour of the source (itself deleted when copied), another delete the copy in favour of the
 * rival, and the character would be lost.
 */
import * as Y from "yjs";
import {
  type Copies,
  type Copy,
  isText,
  isThere,
  itemOf,
  type CharId,
  nameOf,
  type CopiedRange,
} from "./cuts.ts";

/** Returns the duplicates to delete, each paired with the copy that survives. */
export function findDuplicates(
  doc: Y.Doc,
  pieces: readonly CopiedRange[],
  copies: Copies,
): readonly CopiedRange[] {
  const isBefore = documentOrder();
  const seen = new Set<string>();
  const duplicates: CopiedRange[] = [];
  for (const char of copies.lettersOf(pieces)) {
    if (seen.has(nameOf(char))) continue;
    const all = copies.of(char);
    for (const each of all) seen.add(nameOf(each));
    if (all.filter((each) => isThere(doc, each)).length < 2) continue;
    const there = ranked(doc, all, isBefore).filter(({ item }) => !item.deleted);
    const survivor = there.reduce(winner(isBefore));
    for (const each of there) {
      if (each === survivor || charOf(each) !== charOf(survivor)) continue;
      duplicates.push({ client: each.client, clock: each.clock, length: 1, copy: survivor });
    }
  }
  return duplicates;
}

/** Returns a function that picks the winner among some copies, as if all were visible. */
export function winnersIn(doc: Y.Doc) {
  const isBefore = documentOrder();
  return (all: readonly Copy[], isOfThem: (char: CharId) => boolean): CharId | undefined => {
    const some = ranked(doc, all, isBefore).filter(isOfThem);
    return some.length === 0 ? undefined : some.reduce(winner(isBefore));
  };
}

const winner =
  (isBefore: Order) =>
  (one: Ranked, other: Ranked): Ranked =>
    (one.backs === other.backs ? isBefore(one, other) : one.backs < other.backs) ? other : one;

/** @param all Sources must come before their copies. */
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

interface Ranked extends LocatedChar {
  /** How often its chain put a copy before its source, as undoing a split does. */
  readonly backs: number;
}

type Order = (one: LocatedChar, other: LocatedChar) => boolean;

interface LocatedChar extends CharId {
  readonly item: Y.Item;
}

const charOf = ({ clock, item }: LocatedChar): unknown =>
  isText(item) ? (item.content as Y.ContentString).str[clock - item.id.clock] : item;

/**
 * Returns a document order that all peers agree on, since Yjs items never move. For two copies
 * inserted after the same character, Yjs puts the smaller client id first. Here that one counts as
 * later, because text typed after either copy ends up after it.
 */
export function documentOrder(): Order {
  // Cache the positions, because peers control how many blocks and characters are compared.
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
  const pathOf = ({ item }: LocatedChar): readonly number[] => {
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

/** Deeper than any nesting that the editor shows. */
const blocksMax = 256;

/** Returns the item's ancestors, outermost first. */
function blocksAround(item: Y.Item): readonly Y.Item[] {
  const around = ({ parent }: Y.Item) => (parent instanceof Y.AbstractType ? parent._item : null);
  const blocks: Y.Item[] = [];
  for (let at = around(item); at !== null && blocks.length < blocksMax; at = around(at)) {
    blocks.push(at);
  }
  return blocks.reverse();
}
