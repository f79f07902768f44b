/**
 * Splits items into batches ("waves") in which each key occurs once, because one SQL statement can
 * write a row only once. Items with the same key go into successive waves in arrival order. Each
 * wave is sorted by key, which is the lock order.
 */

/** Groups items by key, with the groups sorted by key. */
export function chainsOf<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly (readonly Item[])[] {
  const byKey = Map.groupBy(items, keyOf);
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, chain]) => chain);
}

export function wavesOf<Item>(chains: readonly (readonly Item[])[]): Item[][] {
  const waves: Item[][] = [];
  for (const chain of chains) {
    for (const [index, item] of chain.entries()) (waves[index] ??= []).push(item);
  }
  return waves;
}
