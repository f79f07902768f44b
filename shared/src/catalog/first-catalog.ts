/**
 * Converts a space's first catalog, whose history holds the titles of deleted notes, to fields
 * without a history (item-fields.ts).
 *
 * A field's rank grows with every write to it that the device knows. So any devices can convert
 * what they have, in any order, and a value never replaces a later one.
 */
import {
  type AuthoredChange,
  AutomergeDocument,
  type Fields,
} from "../crdt/engine/automerge-document.ts";
import type { DocumentId } from "../id/id.ts";
import { catalogGenesis } from "./catalog-genesis.ts";
import { CatalogItems } from "./catalog-items.ts";
import { type FieldWrite, fieldWrites, formerValues } from "./catalog-replay.ts";
import { clipped, isTextField } from "./catalog-view.ts";
import { noExternalFields } from "./field-store.ts";
import {
  fieldNameBytesMax,
  type FieldValue,
  type ItemFields,
  type RankedField,
} from "./item-fields.ts";

export interface FirstCatalog {
  readonly general: DocumentId;
  readonly snapshot: Uint8Array | undefined;
  readonly tail: readonly AuthoredChange[];
}

/**
 * Throws if the catalog is damaged.
 * @param changes if given, only the fields that the changes with these hashes wrote are returned.
 */
export function firstCatalogFields(
  { general, snapshot, tail }: FirstCatalog,
  changes?: ReadonlySet<string>,
): ItemFields[] {
  const document = new AutomergeDocument(catalogGenesis, snapshot);
  try {
    document.apply(tail);
    if (document.damage !== undefined)
      throw new Error(`the catalog cannot be read: ${document.damage}`);
    const items = new CatalogItems(document, noExternalFields, general);
    const listed = { note: items.readAll("note"), channel: items.readAll("channel") };
    const generalItem = items.find("channel", general);
    if (generalItem !== undefined) listed.channel.set(general, items.read(generalItem));
    const byItem = Map.groupBy(fieldWrites(document.handle, general), ({ kind, id }) => kind + id);
    return [...byItem.values()].flatMap((writes): ItemFields[] => {
      const [{ kind, id: item }] = writes as [FieldWrite];
      const fields = rankedFields(writes, listed[kind].get(item), changes);
      const isText = ({ name }: RankedField): boolean => kind === "note" && isTextField(name);
      const both: ItemFields[] = [
        { group: "texts", item, fields: fields.filter(isText) },
        { group: kind, item, fields: fields.filter((field) => !isText(field)) },
      ];
      return both.filter((each) => each.fields.length > 0);
    });
  } finally {
    document.close();
  }
}

/** @param listed undefined if the item was removed. It then has its last written values. */
function rankedFields(
  writes: readonly FieldWrite[],
  listed: Fields | undefined,
  changes: ReadonlySet<string> | undefined,
): RankedField[] {
  const byName = Map.groupBy(writes, ({ name }) => name);
  // Creating the item again replaces all of its fields.
  const creations = byName.get(undefined) ?? [];
  const fields: RankedField[] = [];
  const add = (name: string, own: readonly FieldWrite[], value: unknown): void => {
    const all = [...creations, ...own];
    const isWanted = changes === undefined || all.some(({ change }) => changes.has(change));
    if (!isWanted || new TextEncoder().encode(name).length > fieldNameBytesMax) return;
    const rank = all.reduce((sum, { counter }) => sum + counter, 0);
    fields.push({ name, rank, value: fieldValue(value) });
  };
  for (const [name, own] of byName) {
    if (name !== undefined) add(name, own, listed === undefined ? own.at(-1)?.value : listed[name]);
  }
  const relevant = writes.filter(({ name }) => name === "stays" || name?.startsWith("published"));
  for (const [name, value] of Object.entries(formerValues(relevant))) add(name, relevant, value);
  return fields;
}

function fieldValue(value: unknown): FieldValue {
  if (typeof value === "string") return clipped(value);
  return value === true || typeof value === "number" ? value : undefined;
}
