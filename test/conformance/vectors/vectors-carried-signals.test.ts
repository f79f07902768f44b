/** The golden vector of a signal that a space carries for a conversation: docs/protocol.md section 8.5. */
import { expect, it } from "vitest";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { encodeHandCode } from "@skein/shared/sync/hand-code.ts";
import { bytesOf, type Field, hexOf, loadVectors } from "../../support/vectors.ts";

interface Vector {
  readonly name: string;
  readonly bytes: readonly Field[];
}

it.each(loadVectors<Vector>("carried-signals.json"))(
  "a peer-to-peer connection signal forwarded by another device matches the golden vector: $name",
  ({ bytes }) => {
    const field = (name: string) => fromHex(hexOf(bytes.filter(([each]) => each === name)));
    const code = encodeHandCode({
      publicKey: field("replica public key"),
      ephemeral: field("ephemeral"),
    });
    expect(toHex(encodeEphemeralContent({ kind: "carried", code }))).toBe(hexOf(bytes));
    expect(decodeEphemeralContent(bytesOf(bytes))).toEqual({ kind: "carried", code });
  },
);
