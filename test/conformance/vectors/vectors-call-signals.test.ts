/** The golden vectors of voice and video calls: docs/protocol/calls.md. */
import {
  type CallFact,
  type CallReport,
  decodeCallFact,
  decodeCallReport,
  encodeCallFact,
  encodeCallReport,
} from "@skein/client/model/chat/call-facts.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { documentId } from "@skein/shared/id/id.ts";
import {
  type CallContent,
  decodeCallSignal,
  encodeCallSignal,
} from "@skein/shared/protocol/call-signal.ts";
import { describe, expect, it } from "vitest";
import { bytesOf, type Field, hexOf, loadVectors } from "../../support/vectors.ts";

interface Vector<Value = { readonly channel: string; readonly content: CallContent }> {
  readonly name: string;
  readonly value: Value;
  readonly bytes: readonly Field[];
}

describe.each(loadVectors<Vector>("call-signals.json"))("$name", ({ value, bytes }) => {
  it("encodes to and decodes from the vector's bytes", () => {
    const signal = { channel: documentId(fromHex(value.channel)), content: value.content };
    expect(decodeCallSignal(bytesOf(bytes))).toEqual(signal);
    expect(toHex(encodeCallSignal(signal))).toBe(hexOf(bytes));
  });

  it("travels in an ephemeral message of kind 14", () => {
    const content = { kind: "call", code: bytesOf(bytes) } as const;
    const plain = `0e${hexOf(bytes)}`;
    expect(toHex(encodeEphemeralContent(content))).toBe(plain);
    expect(decodeEphemeralContent(fromHex(plain))).toEqual(content);
  });
});

it.each(loadVectors<Vector<CallFact>>("call-facts.json"))(
  "encodes and decodes $name",
  ({ value, bytes }) => {
    expect([decodeCallFact(bytesOf(bytes)), toHex(encodeCallFact(value))]).toEqual([
      value,
      hexOf(bytes),
    ]);
  },
);

it.each(loadVectors<Vector<CallReport>>("call-reports.json"))(
  "encodes and decodes the report $name",
  ({ value, bytes }) => {
    expect([decodeCallReport(bytesOf(bytes)), toHex(encodeCallReport(value))]).toEqual([
      value,
      hexOf(bytes),
    ]);
  },
);
