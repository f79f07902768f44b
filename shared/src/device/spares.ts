/**
 * Stores a spare copy of each own entry, in a separate row, until a peer has the entry. Peers can
 * repair other corrupted entries, but not these. The rarely needed reading code is in
 * spare-reading.ts.
 */
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { Writing } from "./kv.ts";
import { packBatch, type StoredBatch } from "./log-segments.ts";
import { stores } from "./stores.ts";

/** A row of `spares`. Its key holds the seq of the first entry. */
export interface SpareRow {
  /** The batch, encoded as a group of a segment. */
  readonly bytes: Uint8Array;
  /** H(label, bytes). */
  readonly check: Uint8Array;
}

export const spareLabel = "skein/spare/1";

/** @param signer the log's signer. Spares are keyed by it, because a fork changes the log's id. */
export function putSpare(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  signer: ReplicaId,
  batch: StoredBatch,
): void {
  const bytes = packBatch(batch);
  const row: SpareRow = { bytes, check: suite.hash(spareLabel, bytes) };
  tx.put(stores.spares, [space, signer, batch.first], row);
}

/** Deletes the spares up to `seq`, once a peer has those entries. */
export function dropSpares(tx: Writing, space: SpaceTag, signer: ReplicaId, seq: number): void {
  tx.deleteRange(stores.spares, [space, signer], [space, signer, seq + 1]);
}
