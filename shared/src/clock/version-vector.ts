/**
 * Version vectors describe which entries of a space a peer has: for each replica, the highest
 * sequence number with no gap from 1. Merging takes the pointwise maximum, so it is commutative,
 * associative and idempotent (Parker et al., "Detection of mutual inconsistency in distributed
 * systems", 1983).
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, replicaId, type ReplicaId } from "../id/id.ts";

export type VersionVector = ReadonlyMap<ReplicaId, number>;

export const seqOf = (vector: VersionVector, replica: ReplicaId): number =>
  vector.get(replica) ?? 0;

/** The sum of all sequence numbers. The branches of a forked log each count shared entries. */
export function entriesWithin(vector: VersionVector): number {
  let count = 0;
  for (const seq of vector.values()) count += seq;
  return count;
}

export const covers = (vector: VersionVector, replica: ReplicaId, seq: number): boolean =>
  seqOf(vector, replica) >= seq;

/** Whether `a` covers every entry that `b` covers. */
export function dominates(a: VersionVector, b: VersionVector): boolean {
  for (const [replica, seq] of b) if (seqOf(a, replica) < seq) return false;
  return true;
}

export function mergeVectors(a: VersionVector, b: VersionVector): VersionVector {
  if (dominates(a, b)) return a;
  const merged = new Map(a);
  for (const [replica, seq] of b) if (seqOf(merged, replica) < seq) merged.set(replica, seq);
  return merged;
}

/** Canonical bytes: `list(replica id 16 ‖ seq varint)`, ascending ids, no zero. */
export function writeVector(writer: Writer, vector: VersionVector): void {
  const rows = [...vector].filter(([, seq]) => seq > 0).sort(([a], [b]) => (a < b ? -1 : 1));
  writer.list(rows, (to, [replica, seq]) => to.raw(bytesOfId(replica)).varint(seq));
}

/** Accepts only the canonical form, so equal vectors have equal bytes. */
export function readVector(reader: Reader, replicasMax: number): VersionVector {
  const vector = new Map<ReplicaId, number>();
  let before = "";
  const count = reader.listLength(replicasMax);
  for (let index = 0; index < count; index++) {
    const replica = replicaId(reader.raw(idBytes.replica));
    if (replica <= before) throw new Malformed("replicas not in ascending order");
    const seq = reader.varint();
    if (seq === 0) throw new Malformed("seq 0 in a version vector");
    vector.set(replica, seq);
    before = replica;
  }
  return vector;
}
