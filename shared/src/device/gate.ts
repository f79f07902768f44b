/**
 * The membership check in front of causal delivery: only entries of the space's members are
 * delivered. The replica calls this interface, and `space/membership.ts` implements it.
 */
import type { ReplicaId } from "../id/id.ts";
import type { DecryptedEntry } from "./delivery.ts";
import type { KeptOperation } from "./operation-rows.ts";

/**
 * Whether an entry may be delivered once its dependencies are.
 * - `through`: yes, and it releases the entries that it depends on.
 * - `built on`: only if an admitted entry depends on it, so that entry does not wait forever.
 * - `alone`: yes, but it releases nothing unless an admitted entry depends on it. Otherwise a
 *   member without write access could release all their entries with one new log.
 * - `held back`: no.
 */
export type Passage = "through" | "alone" | "built on" | "held back";

export interface Gate {
  /** Registers a log that split off from the signer's after a fork. It is the same device's. */
  know(branch: ReplicaId, signer: ReplicaId): void;
  /** Whether any entry of the replica's log is accepted. */
  admitted(replica: ReplicaId): boolean;
  /**
   * Reports how many entries were delivered. Membership operations with a Lamport time too high for
   * that count are ignored for now.
   */
  cameOut(
    entries: number,
    /** All entries on the device, applied or not. */
    stored?: number,
  ): void;
  /** The result changes with the membership. See snapshot/rewind.ts for delivered entries. */
  passes(
    entry: Pick<DecryptedEntry, "replica" | "seq"> & Partial<Pick<DecryptedEntry, "plain">>,
  ): Passage;
  /**
   * Verifies and records the membership operations in decrypted entries. They take effect now,
   * before the entries are applied. The membership record is a set, so order does not matter.
   */
  examine(entries: readonly DecryptedEntry[]): Promise<void>;
  /** Like `examine`, for the membership operations of a snapshot that may still be rejected. */
  restore(operations: readonly Omit<KeptOperation, "appliedAtMs">[]): Promise<void>;
}
