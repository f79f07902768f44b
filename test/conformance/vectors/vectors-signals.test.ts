/** The golden vectors of connection set-up between devices: docs/protocol.md sections 6.2, 8.5 and 10. */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { decodeSignal, encodeSignal, type Signal } from "@skein/shared/protocol/signal.ts";
import { formatHandInvite, parseHandInvite } from "@skein/shared/space/hand-invite.ts";
import { encodeHandCode, formatHandCode, parseHandCode } from "@skein/shared/sync/hand-code.ts";
import { describe, expect, it } from "vitest";
import { bytesOf, type Field, fieldOf, hexOf, loadVectors } from "../../support/vectors.ts";

interface SignalVector {
  readonly name: string;
  readonly value: unknown;
  readonly bytes: readonly Field[];
}

/** JSON to a signal: `{ hex }` is bytes. */
const revive = (_key: string, value: unknown): unknown =>
  typeof value === "object" && value !== null && "hex" in value && typeof value.hex === "string"
    ? fromHex(value.hex)
    : value;

describe.each(loadVectors<SignalVector>("signals.json"))("$name", ({ value, bytes }) => {
  const signal = JSON.parse(JSON.stringify(value), revive) as Signal;

  it("a message that sets up a direct connection encodes to and decodes from the test vector's bytes", () => {
    expect(decodeSignal(bytesOf(bytes))).toEqual(signal);
    expect(toHex(encodeSignal(signal))).toBe(hexOf(bytes));
  });

  it("round-trips in an ephemeral message", () => {
    const plain = encodeEphemeralContent({ kind: "signal", signal });
    expect(toHex(plain)).toBe(`03${hexOf(bytes)}`);
    expect(decodeEphemeralContent(plain)).toEqual({ kind: "signal", signal });
  });
});

describe.each(
  loadVectors<{ name: string; text: string; bytes: readonly Field[] }>("hand-codes.json"),
)("$name", ({ text, bytes }) => {
  const code = {
    publicKey: fieldOf(bytes, "replica public key"),
    ephemeral: fieldOf(bytes, "ephemeral"),
  };

  it("a connection code is formatted as in the test vector, and is recognised inside pasted text with line breaks", () => {
    expect(formatHandCode(encodeHandCode(code))).toBe(text);
    expect(parseHandCode(text)).toEqual(code);
    const pasted = `My code is:\n> ${text.slice(0, 60)}\n> ${text.slice(60)}\n`;
    expect(parseHandCode(pasted.replaceAll("> ", ""))).toEqual(code);
  });

  it("is distinguished from invalid, incomplete and newer-version codes", () => {
    expect(parseHandCode("https://notes.example/#/join/abc")).toBe("not a code");
    expect(parseHandCode("skein-A")).toBe("damaged");
    expect(parseHandCode(text.slice(0, 30))).toBe("damaged");
    expect(parseHandCode(text.replace("skein-An", "skein-A3"))).toBe("newer version");
    expect(parseHandCode(text.replace("skein-An", "skein-AX"))).toBe("older version");
  });
});

describe.each(
  loadVectors<{ name: string; text: string; bytes: readonly Field[] }>("hand-invites.json"),
)("$name", ({ text, bytes }) => {
  const invite = {
    token: { code: fieldOf(bytes, "code"), secret: fieldOf(bytes, "secret") },
    preview: fieldOf(bytes, "preview"),
    keys: fieldOf(bytes, "keys"),
    offer: fieldOf(bytes, "offer"),
  };

  it("an invite code for joining without a relay matches the test vector, and is told apart from links and connection codes", () => {
    expect(formatHandInvite(invite)).toBe(text);
    expect(parseHandInvite(` ${text.slice(0, 100)}\n${text.slice(100)}`)).toEqual(invite);
    expect(parseHandCode(text)).toBe("not a code");
    expect(parseHandInvite("https://notes.example/#/join/abc")).toBeUndefined();
    expect(parseHandInvite(text.slice(0, 40))).toBe("damaged");
  });
});
