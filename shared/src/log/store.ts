/**
 * The storage interface for logs and registers (signed values of which only the newest version is
 * kept). It is implemented in memory, on IndexedDB, SQLite and PostgreSQL, and tested by
 * `store.contract.ts`. A log forks if its key signs two entries with one seq; one side then becomes
 * a separate log, a branch.
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { RegisterName, ReplicaId, SpaceTag } from "../id/id.ts";
import type { Branch, HeldBranch } from "./branch.ts";
import type { Batch } from "./entry.ts";

/**
 * Entries `from`..`to` are stored, and `hash` is the hash of entry `to`. `from` is 1 until the log
 * is pruned to a base (`begin`). A pruned log may be empty: `to` is then `from` − 1, and `hash` is
 * the base's.
 */
export interface LogHead {
  readonly replica: ReplicaId;
  /** 32 bytes; hashes to `replica`, or to the signer of the branch. */
  readonly publicKey: Uint8Array;
  readonly from: number;
  readonly to: number;
  readonly hash: Uint8Array;
  readonly branch?: HeldBranch;
}

/** A batch of entries whose hash chain and signature were checked against the entry before it. */
export interface VerifiedBatch extends Batch {
  readonly publicKey: Uint8Array;
  /** Hash of the entry before `first`; zeros before seq 1. */
  readonly previous: Uint8Array;
  /** Hash of each entry, in order. */
  readonly hashes: readonly Uint8Array[];
}

export type Appended =
  /** The batch is stored durably. If `news` is false it already was, and nothing was rewritten. */
  | { readonly kind: "held"; readonly head: LogHead; readonly news: boolean }
  /** The batch begins after `to` + 1: nothing was written. */
  | { readonly kind: "gap"; readonly to: number }
  /** A different entry has the same seq, or `previous` does not match. Nothing was written. */
  | { readonly kind: "fork"; readonly head: LogHead };

/** A pruning point: the log starts after entry `seq`, whose hash is `hash`. */
export interface LogBase {
  readonly replica: ReplicaId;
  /** 32 bytes; hashes to `replica`, or to the signer of the branch. */
  readonly publicKey: Uint8Array;
  readonly seq: number;
  readonly hash: Uint8Array;
  readonly branch?: Branch;
}

export type Begun =
  /** The log now starts after the base. `news` is false if it already started there or later. */
  | { readonly kind: "begun"; readonly head: LogHead; readonly news: boolean }
  /** The stored entry at `seq` has a different hash. Nothing was changed. */
  | { readonly kind: "fork"; readonly head: LogHead };

/** Equal heads imply equal logs, because each hash covers the previous one. */
export const isSameHead = (one: LogHead | undefined, other: LogHead | undefined): boolean =>
  one === undefined || other === undefined
    ? one === other
    : one.to === other.to && equalBytes(one.hash, other.hash);

/** A request to split a forked log: its entries of `branch` move to the log `into`. */
export interface Split {
  readonly replica: ReplicaId;
  readonly branch: Branch;
  readonly into: ReplicaId;
  /**
   * A batch of the competing branch, which proves the fork. It is appended to the rest of the log,
   * which it must continue or overlap.
   */
  readonly proof?: VerifiedBatch;
}

export type SplitOff =
  /**
   * The split is durable. `rest` is the remaining log, up to the last signed head before the
   * branch. `proven` is that log with the proof appended, unless the proof does not continue it or
   * there is no room.
   */
  | {
      readonly kind: "split";
      readonly rest: LogHead | undefined;
      readonly branch: LogHead;
      readonly proven?: LogHead;
    }
  /** The log no longer has that entry, or conflicts with the stored branch. Nothing was changed. */
  | { readonly kind: "moved" };

/** A stored register: the newest for its (replica, name), ordered by (number, bodyHash). */
export interface StoredRegister {
  readonly replica: ReplicaId;
  readonly publicKey: Uint8Array;
  readonly name: RegisterName;
  readonly number: number;
  readonly bodyHash: Uint8Array;
  /** The whole register, docs/protocol.md section 5. */
  readonly bytes: Uint8Array;
}

/**
 * Writes take effect in call order, whether or not they are awaited. A read sees every write that
 * resolved before the read was called. Arguments are copied before the promise resolves, and
 * results must not be mutated. After `close`, every other method rejects with a message that
 * contains "closed".
 */
export interface LogStore {
  heads(space: SpaceTag): Promise<readonly LogHead[]>;

  /**
   * Appends batches, each atomically and idempotently. Resolves when every `held` batch is durable.
   * Rejects only if the store failed; the state of the batches is then unknown. Entries below `from`
   * are neither compared nor written. A branch that is not stored yet starts with the batch, if the
   * batch starts at or before `branch.seq`.
   */
  append(space: SpaceTag, batches: readonly VerifiedBatch[]): Promise<readonly Appended[]>;

  /**
   * Prunes logs to their bases, each atomically, idempotently and durably. Entries up to a base are
   * deleted, and a log that ends below its base is emptied without comparison. A stored entry at
   * the base's seq must match its hash. A base at seq 0 changes nothing.
   */
  begin(space: SpaceTag, bases: readonly LogBase[]): Promise<readonly Begun[]>;

  /**
   * Splits a forked log, atomically and durably. The rest of the log ends at a signed head, so the
   * branch may start with shared entries. An unpruned log, or a branch, with no signed head of its
   * own before the fork is deleted.
   *
   * If the branch is already stored, the longer copy is kept, and nothing happens if the two
   * differ. If the branch's base is beyond the end of the log, the log's entries of it are dropped,
   * as by `begin`.
   */
  split(space: SpaceTag, split: Split): Promise<SplitOff>;

  /**
   * Reads a batch from `first` to a signed head, with at most `bytesMax` of bodies and
   * `batchEntriesMax` entries. It always includes the rest of one stored batch, however large.
   * Undefined if `first` is not stored.
   */
  read(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    bytesMax: number,
  ): Promise<Batch | undefined>;

  /**
   * The hashes of the stored entries in `first`..`last`, contiguous from `first`, for finding
   * forks. The base's hash counts as stored, so a pruned log has them from `from` − 1.
   */
  hashes(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<readonly Uint8Array[]>;

  registers(space: SpaceTag): Promise<readonly StoredRegister[]>;

  /** Durably stores the registers that are newer. Returns true for each that was stored. */
  putRegisters(space: SpaceTag, registers: readonly StoredRegister[]): Promise<readonly boolean[]>;

  close(): Promise<void>;
}
