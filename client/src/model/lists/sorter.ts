/** Sorts a view's rows again and again, with few of the slow comparisons in the reader's language. */
import { compareKeys, type SortKey } from "./ordering.ts";

export interface Sortable {
  /** One for each sorted column. A new array whenever a key changes. */
  readonly keys: readonly SortKey[] | undefined;
}

interface Placed<Item> {
  readonly item: Item;
  readonly keys: readonly SortKey[];
  /** The place in the input, which decides between equal keys. */
  index: number;
}

/** With more changed items than this, sorting again is faster than inserting each. */
const insertedMax = 100;

/** Code units in this text are mostly in the order of the language, and are compared quickly. */
const roughText = (text: string): string =>
  text
    .slice(0, 64)
    .toLowerCase()
    .replaceAll(/\d+/gu, (digits) => String.fromCodePoint(48 + digits.length) + digits);

export class Sorter<Item extends Sortable> {
  readonly #descending: readonly boolean[];
  readonly #placed = new WeakMap<Item, Placed<Item>>();
  #sorted: Placed<Item>[] = [];

  constructor(descending: readonly boolean[]) {
    this.#descending = descending;
  }

  /** Items with equal keys keep their order. */
  sort(items: readonly Item[]): Item[] {
    const fresh: Placed<Item>[] = [];
    const kept: Placed<Item>[] = [];
    const indexes: number[] = [];
    let [lastIndex, isReordered] = [-1, false];
    for (const [index, item] of items.entries()) {
      const known = this.#placed.get(item);
      if (known !== undefined && known.keys === item.keys && known.index >= 0) {
        isReordered ||= known.index < lastIndex;
        lastIndex = known.index;
        kept.push(known);
        indexes.push(index);
      } else fresh.push({ item, keys: item.keys ?? [], index });
    }
    // What is not in this input keeps the index -1.
    for (const placed of this.#sorted) placed.index = -1;
    for (const [at, placed] of kept.entries()) placed.index = indexes[at] ?? 0;
    for (const placed of fresh) this.#placed.set(placed.item, placed);
    const sorted = this.#sorted.filter(({ index }) => index >= 0);
    if (isReordered || fresh.length > insertedMax)
      this.#sorted = [...sorted, ...this.#roughlySorted(fresh)].sort(this.#compare);
    else this.#sorted = fresh.reduce((all, placed) => this.#inserted(all, placed), sorted);
    return this.#sorted.map(({ item }) => item);
  }

  readonly #compare = (a: Placed<Item>, b: Placed<Item>): number => {
    for (let at = 0; at < a.keys.length; at++) {
      const [left, right] = [a.keys[at], b.keys[at]];
      const order = left && right ? compareKeys(left, right, this.#descending[at] === true) : 0;
      if (order !== 0) return order;
    }
    return a.index - b.index;
  };

  /** Sorting what is nearly in order takes about one comparison for each item. */
  #roughlySorted(all: readonly Placed<Item>[]): readonly Placed<Item>[] {
    if (!all.some(({ keys }) => typeof keys[0]?.value === "string")) return all;
    const sign = this.#descending[0] === true ? -1 : 1;
    return all
      .map((placed) => ({ placed, text: roughText(String(placed.keys[0]?.value)) }))
      .sort((a, b) => (a.text === b.text ? 0 : a.text < b.text ? -sign : sign))
      .map(({ placed }) => placed);
  }

  #inserted(sorted: Placed<Item>[], placed: Placed<Item>): Placed<Item>[] {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#compare(sorted[middle] ?? placed, placed) < 0) low = middle + 1;
      else high = middle;
    }
    sorted.splice(low, 0, placed);
    return sorted;
  }
}
