/**
 * Tracks the parts of an installed snapshot that have not arrived. Each row has what is needed to
 * fetch, verify and store one object. While a row exists, reads of that document or channel range
 * report that they are incomplete.
 */
import type { OrderKey } from "../../crdt/order-key.ts";
import type { VersionVector } from "../../clock/version-vector.ts";
import type { DocumentId, SpaceTag } from "../../id/id.ts";
import { beginningWith, partOf } from "../key.ts";
import type { Reading, Writing } from "../kv.ts";
import { stores } from "../stores.ts";
import type { Stored } from "./manifest.ts";

export type PendingRow =
  | (Stored & {
      readonly kind: "segment";
      readonly first: OrderKey;
      readonly count: number;
      /**
       * The exclusive end: the next segment's start, or just after the newest message. Older
       * versions left the last one undefined.
       */
      readonly before: OrderKey | undefined;
    })
  | (Stored & { readonly kind: "engine"; readonly vector: VersionVector })
  | (Stored & { readonly kind: "parked" });

export type PendingSegment = Extract<PendingRow, { kind: "segment" }>;

declare const brand: unique symbol;
/** The last element of a row's key, which identifies the object within its document. */
export type PendingName = string & { readonly [brand]: "PendingName" };

export interface PendingPart {
  readonly document: DocumentId;
  readonly name: PendingName;
  readonly row: PendingRow;
}

/** Sorts between "engine" and "parked", so a channel's segments are contiguous. */
export const segmentPrefix = "m";
export const afterSegments = "n";

export const nameOfPending = (row: Pick<PendingRow, "kind"> | PendingSegment): PendingName =>
  ("first" in row ? segmentName(row.first) : row.kind) as PendingName;

export const segmentName = (first: OrderKey): string => segmentPrefix + first;

export function putPending(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  row: PendingRow,
): void {
  tx.put(stores.pending, [space, document, nameOfPending(row)], row);
}

export const pendingRow = async (
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
  name: PendingName,
): Promise<PendingRow | undefined> =>
  (await tx.get(stores.pending, [space, document, name])) as PendingRow | undefined;

/** Whether the document's CRDT snapshot has not arrived yet. */
export const isEnginePending = async (
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
): Promise<boolean> =>
  (await pendingRow(tx, space, document, nameOfPending({ kind: "engine" }))) !== undefined;

/** All pending parts of the space, sorted by document. */
export async function allPending(tx: Reading, space: SpaceTag): Promise<PendingPart[]> {
  const rows = await tx.range(stores.pending, beginningWith(space));
  return rows.map(({ key, value }) => ({
    document: partOf<DocumentId>(key, 1),
    name: partOf<PendingName>(key, 2),
    row: value as PendingRow,
  }));
}
