/** Decodes the rulings of unheard-ruling.ts. Only a device that answers a key request needs it. */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import { operationsMax, plainBytesMax } from "../log/plain.ts";
import { type UnheardRuling, unheardRulingKind } from "./unheard-ruling.ts";

/** Returns undefined for another kind of operation or a malformed payload. */
export function decodeUnheardRuling({ kind, payload }: RawOperation): UnheardRuling | undefined {
  if (kind !== unheardRulingKind) return undefined;
  const ruling = decode(payload, (reader) => ({
    seq: reader.varint(),
    lamport: reader.varint(),
    operations: reader.list(operationsMax, (from) => ({
      kind: from.varint(),
      payload: from.bytes(plainBytesMax),
    })),
  }));
  return isMalformed(ruling) ? undefined : ruling;
}
