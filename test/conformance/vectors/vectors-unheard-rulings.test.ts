/** The golden vectors of a locked-out member's rulings on others: docs/protocol.md section 9.2. */
import { expect, it } from "vitest";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { memberId, replicaId } from "@skein/shared/id/id.ts";
import {
  encodeMembershipOperation,
  understandMembership,
} from "@skein/shared/space/membership-operation.ts";
import { decodeUnheardRuling } from "@skein/shared/space/read-unheard-ruling.ts";
import { encodeUnheardRuling, unheardRulingKind } from "@skein/shared/space/unheard-ruling.ts";
import { bytesOf, type Field, hexOf, loadVectors } from "../../support/vectors.ts";

interface Vector {
  readonly name: string;
  readonly seq: number;
  readonly lamport: number;
  readonly member: string;
  readonly cut: readonly [log: string, seq: number];
  readonly seen: readonly [log: string, seq: number];
  readonly bytes: readonly Field[];
}

const seenLog = ([log, seq]: Vector["cut"]) => ({ replica: replicaId(fromHex(log)), seq });

it.each(loadVectors<Vector>("unheard-rulings.json"))(
  "a forwarded report of a member's removal matches the test vector, and is ignored if it appears in a log: $name",
  (vector) => {
    const { seq, lamport, member, cut, seen, bytes } = vector;
    const operations = [
      { kind: "remove", member: memberId(fromHex(member)), cut: [seenLog(cut)] } as const,
      { kind: "seen", logs: [seenLog(seen)] } as const,
    ].map(encodeMembershipOperation);
    const ruling = encodeUnheardRuling({ seq, lamport, operations });
    expect(ruling.kind).toBe(0x1a);
    expect(toHex(ruling.payload)).toBe(hexOf(bytes));
    const raw = { kind: unheardRulingKind, payload: bytesOf(bytes) };
    expect(decodeUnheardRuling(raw)).toEqual({ seq, lamport, operations });
    // In a log, the operation has no effect.
    expect(understandMembership(raw).kind).toBe("deferred");
    expect(decodeUnheardRuling({ ...raw, payload: raw.payload.subarray(0, -1) })).toBeUndefined();
  },
);
