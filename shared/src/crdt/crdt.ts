/**
 * The two contracts, state-based and operation-based, that every replicated value in Skein
 * implements, including Yjs and Automerge documents. Shapiro, Preguiça, Baquero and Zawirski,
 * "Conflict-free Replicated Data Types" (SSS 2011), prove that either gives strong eventual
 * consistency: replicas that have received the same updates are equal, in whatever order they
 * arrived.
 *
 * `crdt.laws.ts` tests every implementation against them.
 */
import type { ReplicaId } from "../id/id.ts";

/** Identifies an operation by its entry and its zero-based index in that entry. */
export interface OpId {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly index: number;
}

/**
 * An operation's id and Lamport time (Lamport, "Time, clocks, and the ordering of events in a
 * distributed system", CACM 1978). All operations of an entry share seq and `lamport`. If one
 * operation happened before another, its stamp is smaller. The converse does not hold.
 */
export interface Stamp {
  readonly id: OpId;
  readonly lamport: number;
}

/** An operation with its stamp, as causal delivery provides it. */
export interface Delivered<Op> extends Stamp {
  readonly op: Op;
}

/** Orders by replica, then by position in its log. */
export function compareIds(a: OpId, b: OpId): number {
  if (a.replica !== b.replica) return a.replica < b.replica ? -1 : 1;
  return a.seq - b.seq || a.index - b.index;
}

export const keyOfId = ({ replica, seq, index }: OpId): string => `${replica}:${seq}:${index}`;

/**
 * The total order of docs/protocol.md section 4.1: (lamport, replica, seq, index). It extends
 * causal order, is the same on every device and uses no wall clock. Returns zero only for the same
 * operation.
 */
export function compareStamps(a: Stamp, b: Stamp): number {
  return a.lamport - b.lamport || compareIds(a.id, b.id);
}

/**
 * A value that is replicated by sending whole states. `merge` is commutative, associative and
 * idempotent, so states may be lost, duplicated and reordered: a newer one includes the older ones.
 * `merge` never fails, because remote states are validated when they are decoded.
 */
export interface StateBased<State, Value> {
  /** The value that the application sees. */
  readonly value: Value;
  /** The state to send. Neither the caller nor the implementation may mutate it. */
  readonly state: State;
  merge(state: State): void;
}

/**
 * A value that is replicated by sending operations. The caller guarantees causal, exactly-once
 * delivery: each operation, including local ones, is applied once, after everything that its author
 * had applied. Concurrent operations commute, so every such order gives the same value.
 * Implementations neither deduplicate nor buffer, because the log does both for all documents of a
 * space.
 *
 * `apply` never fails, because payloads are decoded beforehand and malformed ones are void.
 */
export interface OpBased<Op, Value> {
  readonly value: Value;
  apply(delivered: Delivered<Op>): void;
}

/** An undecoded operation from a log (docs/protocol.md section 4.2). */
export interface RawOperation {
  readonly kind: number;
  /** A view into the decrypted entry. Copy it to keep it longer than the entry. */
  readonly payload: Uint8Array;
}

/**
 * The result of decoding a raw operation, which is the same on every device:
 *
 * - `known`: apply it.
 * - `deferred`: this version does not know the kind. It is stored and decoded again after an upgrade,
 *   so new kinds must commute with all older kinds, even with causally later operations.
 * - `void`: the kind is known but the payload is malformed. It is ignored permanently.
 */
export type Understood<Op> =
  | { readonly kind: "known"; readonly op: Op }
  | { readonly kind: "deferred"; readonly raw: RawOperation }
  | { readonly kind: "void"; readonly reason: string };
