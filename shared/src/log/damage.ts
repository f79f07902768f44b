/**
 * Reporting and repair of corrupted log entries. A store checks hashes on every read, to detect
 * faults of the disk, file system or browser. The hash chain identifies the entries, so
 * replacements can come from any peer, trusted or not.
 */
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import type { VerifiedBatch } from "./store.ts";

/** Entries `first` to `last` should be stored according to the log's head, but cannot be read. */
export class DamagedEntries extends Error {
  override readonly name = "DamagedEntries";
  readonly space: SpaceTag;
  readonly replica: ReplicaId;
  readonly first: number;
  readonly last: number;

  constructor(space: SpaceTag, replica: ReplicaId, first: number, last: number, detail: string) {
    super(`entries ${first} to ${last} of ${replica} are damaged on this device: ${detail}`);
    this.space = space;
    this.replica = replica;
    this.first = first;
    this.last = last;
  }
}

export type Repaired =
  /** The corrupted entries within the batch are readable again. The change is durable. */
  | "repaired"
  /** None of the batch's entries was corrupted. */
  | "whole"
  /** The batch conflicts with the intact entries, or is too long. Nothing changed. */
  | "unfit";

/** A store whose corrupted records can be repaired from peers' copies. */
export interface RepairableStore {
  /** Replaces corrupted entries with those of `batch`, which is already verified. */
  repair(space: SpaceTag, batch: VerifiedBatch): Promise<Repaired>;
}
