/**
 * The titles that lost to a concurrent rename (docs/protocol/catalog.md#other-titles). Automerge
 * keeps them until the next rename, which therefore moves them to a field of their own.
 */
import type { Handle } from "../crdt/engine/automerge-document.ts";
import type { MapOperation } from "../crdt/engine/automerge-change.ts";
import type { DocumentId } from "../id/id.ts";
import { type CatalogItems, type Item, readBucketKey } from "./catalog-items.ts";
import { textOf } from "./catalog-view.ts";

export const otherTitlesField = "otherTitles";
const titlesMax = 32;

/** Maps each title that differs from the shown one to the reference that stands for it. */
export function otherTitlesOf(
  handle: Handle,
  items: CatalogItems,
  item: Item,
): Map<string, string> {
  const valuesOf = (key: string): unknown[] =>
    handle.getAll(item.object, item.prefix + key).map((each) => each[1]);
  const titleOf = (stored: unknown): string | undefined =>
    textOf(items.valueOf(item.id, "title", stored));
  // The value that wins comes last.
  const concurrent = valuesOf("title");
  const lost = [...concurrent.slice(0, -1), ...valuesOf(otherTitlesField).flatMap(referencesIn)];
  const titles = new Map<string, string>();
  for (const reference of lost.slice(0, titlesMax)) {
    const title = titleOf(reference);
    if (typeof reference === "string" && title && title !== titleOf(concurrent.at(-1)))
      titles.set(title, reference);
  }
  return titles;
}

/** The field's value after a rename to `title`. */
export function keptTitles(
  others: ReadonlyMap<string, string>,
  title: unknown,
): string | undefined {
  const kept = [...others].flatMap(([other, reference]) => (other === title ? [] : reference));
  return kept.length === 0 ? undefined : ["1", ...kept].join("\n");
}

/** The items whose titles these operations write. */
export const retitledBy = (handle: Handle, operations: readonly MapOperation[]): DocumentId[] =>
  operations.flatMap(({ object, key }) => {
    const carried = readBucketKey(key);
    if (!["title", otherTitlesField].includes(carried?.field ?? key)) return [];
    return (carried ?? readBucketKey(handle.objInfo(object).path?.at(-1)))?.id ?? [];
  });

function referencesIn(value: unknown): string[] {
  const [version, ...references] = typeof value === "string" ? value.split("\n") : [];
  return version === "1" ? references : [];
}
