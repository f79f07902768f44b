/**
 * What is let through to causal delivery: entries of the space's members, as the membership record says. The
 * replica asks, `space/membership.ts` knows.
 */
import type { ReplicaId } from "../id/id.ts";
import type { OpenedEntry } from "./delivery.ts";
import type { KeptOperation } from "./operation-rows.ts";

/**
 * Whether an entry comes out once its past has. `built on`: only if one that is let through builds on it, so
 * that nobody waits for ever for what its author had. `alone`: it does, and has no such effect on others, unless
 * it is built on itself: who may not write would bring out all that they have written by one new log.
 */
export type Passage = "through" | "alone" | "built on" | "held back";

export interface Gate {
  /** That log is a branch of the signer's: its entries are the same device's. */
  know(branch: ReplicaId, signer: ReplicaId): void;
  /** Whether anything in its log counts. */
  admitted(replica: ReplicaId): boolean;
  /** So many entries have come out: what is said of members at times beyond that is not heard yet. */
  cameOut(
    entries: number,
    /** All entries on the device, applied or not. */
    stored?: number,
  ): void;
  /** Another answer may come for what was held back, never for what came out. */
  passes(
    entry: Pick<OpenedEntry, "replica" | "seq"> & Partial<Pick<OpenedEntry, "plain">>,
  ): Passage;
  /**
   * Checks what opened entries say about members and devices, and takes in what holds. Facts count
   * from here on, before their entries are applied: the record is a set, order does not matter.
   */
  examine(entries: readonly OpenedEntry[]): Promise<void>;
  /** The same for operations of the members' record as a snapshot has them, which may yet be refused. */
  restore(operations: readonly Omit<KeptOperation, "appliedAtMs">[]): Promise<void>;
}
