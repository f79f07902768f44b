/** The golden vectors of gossip about presence and of receipts: docs/protocol.md sections 6.3 and 6.5. */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { bucketCount, bucketOf, printOf } from "@skein/shared/gossip/gossip.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
  type GossipContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { describe, expect, it } from "vitest";
import { bytesOf, type Field, hexOf, loadVectors } from "../../support/vectors.ts";

interface GossipVector {
  readonly name: string;
  readonly value: unknown;
  /** The replica, incarnation and version of every device that `prints` covers. */
  readonly present: readonly (readonly [ReplicaId, number, number])[];
  readonly bytes: readonly Field[];
}

/** Converts JSON to an ephemeral message's content: `{ hex }` is bytes, and null is undefined. */
const revive = (_key: string, value: unknown): unknown => {
  if (value === null) return undefined;
  return typeof value === "object" && "hex" in value && typeof value.hex === "string"
    ? fromHex(value.hex)
    : value;
};

describe.each(loadVectors<GossipVector>("gossip.json"))("$name", ({ value, present, bytes }) => {
  const content = JSON.parse(JSON.stringify(value), revive) as GossipContent;

  it("a message about who is online encodes to and decodes from the test vector's bytes", () => {
    expect(decodeEphemeralContent(bytesOf(bytes))).toEqual(content);
    expect(toHex(encodeEphemeralContent(content))).toBe(hexOf(bytes));
  });

  it("the checksums in a message about who is online match those computed from the list of online devices", () => {
    const { prints } = content.gossip;
    const expected = Array.from({ length: prints.length }, () => 0);
    for (const [replica, incarnation, version] of present) {
      const at = prints.length === bucketCount ? bucketOf(replica) : 0;
      expected[at] = ((expected[at] ?? 0) ^ printOf(replica, incarnation, version)) >>> 0;
    }
    expect(prints).toEqual(expected);
  });
});

interface ReceiptsVector {
  readonly name: string;
  /** `document` is null for the delivery clock. */
  readonly parts: readonly {
    readonly document: DocumentId | null;
    readonly rows: readonly (readonly [ReplicaId, number])[];
  }[];
  readonly bytes: readonly Field[];
}

describe.each(loadVectors<ReceiptsVector>("receipts.json"))("$name", ({ parts, bytes }) => {
  it("a message of delivery and read receipts encodes to and decodes from the test vector's bytes", () => {
    const content = {
      kind: "receipts" as const,
      parts: parts.map(({ document, rows }) => ({
        document: document ?? undefined,
        vector: new Map(rows),
      })),
    };
    expect(decodeEphemeralContent(bytesOf(bytes))).toEqual(content);
    expect(toHex(encodeEphemeralContent(content))).toBe(hexOf(bytes));
  });
});
