/**
 * Encodes a message's stamp (its Lamport time and operation id) as a database key. Keys compared by
 * UTF-16 unit, as in JavaScript and IndexedDB, sort as their stamps do.
 */
import type { Stamp } from "./crdt.ts";
import { idBytes, type ReplicaId } from "../id/id.ts";

declare const brand: unique symbol;
export type OrderKey = string & { readonly [brand]: "OrderKey" };

/** Sorts before every message. */
export const firstKey = "" as OrderKey;

/** 14 hex digits hold 2^53 − 1. Two hold the index, since an entry has at most 256 operations. */
const timeDigits = 14;
const indexDigits = 2;

const hex = (value: number, digits: number) => value.toString(16).padStart(digits, "0");

/** lamport 14 ‖ replica 32 ‖ seq 14 ‖ index 2 hexadecimal digits. */
export const orderKey = ({ id, lamport }: Stamp): OrderKey =>
  (hex(lamport, timeDigits) +
    id.replica +
    hex(id.seq, timeDigits) +
    hex(id.index, indexDigits)) as OrderKey;

/** The prefix of all keys with this Lamport time. It sorts after all earlier keys. */
export const timeKey = (lamport: number): string => hex(lamport, timeDigits);

/** The inverse of `orderKey`. Throws for `firstKey`. */
export function stampOfKey(key: OrderKey): Stamp {
  const replicaAt = timeDigits;
  const seqAt = replicaAt + 2 * idBytes.replica;
  const indexAt = seqAt + timeDigits;
  if (key.length !== indexAt + indexDigits) throw new Error(`"${key}" is not a message key`);
  const number = (from: number, to: number) => Number.parseInt(key.slice(from, to), 16);
  const replica = key.slice(replicaAt, seqAt) as ReplicaId;
  const id = { replica, seq: number(seqAt, indexAt), index: number(indexAt, key.length) };
  return { id, lamport: number(0, replicaAt) };
}
