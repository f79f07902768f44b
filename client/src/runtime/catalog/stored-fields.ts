/** Reads and appends the fields that the catalog's Automerge document does not hold. */
import { firstCatalogFields } from "@skein/shared/catalog/first-catalog.ts";
import { FieldStore } from "@skein/shared/catalog/field-store.ts";
import {
  encodeItemFields,
  type ItemFields,
  itemFieldsOf,
} from "@skein/shared/catalog/item-fields.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { DocumentState } from "@skein/shared/device/tail-rows.ts";
import { authoredChanges } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** A reference only has to be unique within its note. */
const referenceBytes = 6;
/** These leave room within an entry's 256 operations and 64 KiB. */
const entryOperationsMax = 250;
const entryBytesMax = 56_000;

export const newFieldStore = ({ device }: SpaceCore): FieldStore =>
  new FieldStore(() => toHex(device.env.random.bytes(referenceBytes)));

export const fieldsIn = (operations: readonly RawOperation[]): ItemFields[] =>
  operations.flatMap((operation) => itemFieldsOf(operation) ?? []);

/** Automerge must be loaded. `changes` is as in `firstCatalogFields`. */
export function convertedFields(
  { device, documents }: SpaceCore,
  { snapshot, updates }: DocumentState,
  changes?: ReadonlySet<string>,
): ItemFields[] {
  if (snapshot === undefined && updates.length === 0) return [];
  const tail = authoredChanges(device.suite, documents.firstCatalog, updates);
  return firstCatalogFields(
    { general: documents.general, snapshot: snapshot?.bytes, tail },
    changes,
  );
}

/** Queues all entries at once. The texts come first, so that no note is listed without its title. */
export function appendFields(core: SpaceCore, all: readonly ItemFields[]): Promise<unknown> {
  const texts = all.filter(({ group }) => group === "texts").flatMap(encodeItemFields);
  const others = all.filter(({ group }) => group !== "texts").flatMap(encodeItemFields);
  return Promise.all(
    [...texts.map((operation) => [operation]), ...inEntries(others)].map((operations) =>
      core.append(core.documents.catalogFields, () => operations, { shares: true }),
    ),
  );
}

function* inEntries(operations: readonly RawOperation[]): Generator<RawOperation[]> {
  const entry: RawOperation[] = [];
  let bytes = 0;
  for (const operation of operations) {
    if (entry.length === entryOperationsMax || bytes + operation.payload.length > entryBytesMax) {
      yield entry.splice(0);
      bytes = 0;
    }
    entry.push(operation);
    bytes += operation.payload.length;
  }
  if (entry.length > 0) yield entry;
}
