/** The golden vectors of a device's connection report: docs/protocol.md section 6.4. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { connectionsMax } from "@skein/shared/gossip/connections.ts";
import {
  type ConnectionsContent,
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { describe, expect, it } from "vitest";
import { bytesOf, type Field, hexOf, loadVectors } from "../../support/vectors.ts";

interface ConnectionsVector {
  readonly name: string;
  readonly value: unknown;
  readonly bytes: readonly Field[];
}

const revive = (_key: string, value: unknown): unknown => (value === null ? undefined : value);

describe.each(loadVectors<ConnectionsVector>("connections.json"))(
  "connection report: $name",
  ({ value, bytes }) => {
    const content = JSON.parse(JSON.stringify(value), revive) as ConnectionsContent;

    it("decodes and encodes as in the golden vector", () => {
      expect(decodeEphemeralContent(bytesOf(bytes))).toEqual(content);
      expect(toHex(encodeEphemeralContent(content))).toBe(hexOf(bytes));
    });

    it("is rejected when truncated or followed by extra bytes", () => {
      const whole = bytesOf(bytes);
      for (let length = 0; length < whole.length; length++) {
        expect(isMalformed(decodeEphemeralContent(whole.subarray(0, length)))).toBe(true);
      }
      expect(isMalformed(decodeEphemeralContent(Uint8Array.of(...whole, 0)))).toBe(true);
    });
  },
);

it("a connection report cannot list more devices than the connection limit", () => {
  const replica = "b60fab3373f9239d265ebdfbd18f79a7" as ReplicaId;
  const peers = Array.from({ length: connectionsMax + 1 }, () => ({ replica, passed: 1 }));
  const connections = { relay: undefined, peers };
  const bytes = encodeEphemeralContent({ kind: "connections", connections });
  const first = peers.slice(1);
  expect(decodeEphemeralContent(bytes)).toEqual({
    ...{ kind: "connections", connections: { relay: undefined, peers: first } },
  });
  const [countAt, rowBytes] = [2, 17];
  const more = Uint8Array.of(...bytes, ...bytes.slice(-rowBytes));
  more[countAt] = connectionsMax + 1;
  expect(isMalformed(decodeEphemeralContent(more))).toBe(true);
});
