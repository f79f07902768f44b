/**
 * Encodes an owner's rulings (removals and role changes) that relays no longer accept from their
 * log, so that they can be sent directly to members (docs/protocol.md section 9.2). Members use
 * them to judge whether keys were rotated only to lock that owner out. They travel among the
 * operations of a key request.
 */
import { Writer } from "../bytes/writer.ts";
import type { RawOperation } from "../crdt/crdt.ts";

/** This kind never belongs in a log. A device that finds it there leaves it unapplied. */
export const unheardRulingKind = 0x1a;

export interface UnheardRuling {
  /** The sequence number of the entry that contains the ruling. */
  readonly seq: number;
  readonly lamport: number;
  /** The first operations of that entry. */
  readonly operations: readonly RawOperation[];
}

export const encodeUnheardRuling = ({ seq, lamport, operations }: UnheardRuling): RawOperation => ({
  kind: unheardRulingKind,
  payload: new Writer()
    .varint(seq)
    .varint(lamport)
    .list(operations, (to, { kind, payload }) => to.varint(kind).bytes(payload))
    .finish(),
});
