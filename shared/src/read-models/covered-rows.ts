/**
 * Stores disappearing messages whose log entries were pruned. Snapshots omit them too, so expiry
 * and erasure find them here. Installing a snapshot deletes these rows together with the messages.
 */
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import type { DecryptedEntry } from "../device/delivery.ts";
import type { Key, Kv, Reading, Writing } from "../device/kv.ts";
import { stores } from "../device/stores.ts";

export interface CoveredEntry extends DecryptedEntry {
  /** The hash of the previous entry. A prune order cites it in order to keep this entry. */
  readonly previous: Uint8Array;
}

interface Position {
  readonly replica: ReplicaId;
  readonly seq: number;
}

const keyOf = (space: SpaceTag, { replica, seq }: Position): Key => [
  space,
  "covered",
  replica,
  seq,
];

export const coveredIn = async (
  tx: Reading,
  space: SpaceTag,
  position: Position,
): Promise<CoveredEntry | undefined> =>
  (await tx.get(stores.expiries, keyOf(space, position))) as CoveredEntry | undefined;

export const readCovered = (
  kv: Kv,
  space: SpaceTag,
  position: Position,
): Promise<CoveredEntry | undefined> =>
  kv.read([stores.expiries], (tx) => coveredIn(tx, space, position));

export const putCovered = (tx: Writing, space: SpaceTag, entry: CoveredEntry): void =>
  tx.put(stores.expiries, keyOf(space, entry), entry);

export const deleteCovered = (tx: Writing, space: SpaceTag, position: Position): void =>
  tx.delete(stores.expiries, keyOf(space, position));
