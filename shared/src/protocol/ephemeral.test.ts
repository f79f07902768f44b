import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { concatBytes, fromHex, toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { SigningPair } from "../crypto/suite.ts";
import { epochId, replicaId, spaceTag } from "../id/id.ts";
import { isRefusal } from "../log/refusal.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import {
  encodeEphemeral,
  type EphemeralMessage,
  ephemeralAad,
  ephemeralBodyHash,
  type EphemeralFields,
  ephemeralHeadBytes,
  ephemeralHeader,
  ephemeralLabels,
} from "./ephemeral.ts";
import { parseEphemeral, verifyEphemeral, EphemeralWindow } from "./ephemeral-intake.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(7), fraction: () => 0 });
const space = spaceTag(fromHex("a0".repeat(16)));
const to = replicaId(fromHex("b0".repeat(16)));
const nonce = fromHex("d0".repeat(16));
const body = new TextEncoder().encode("sealed presence");

let pair: SigningPair;
let fields: EphemeralFields;

/** An ephemeral message as its replica sends it, modified before signing. */
async function say(change: Partial<EphemeralFields> = {}): Promise<EphemeralMessage> {
  const changed = { ...fields, ...change };
  const bodyHash = ephemeralBodyHash(suite, body);
  const header = ephemeralHeader(changed, body.length, bodyHash);
  const signature = await suite.sign(pair.secret, ephemeralLabels.signature, header);
  return { ...changed, bodyHash, signature, body };
}

async function faultOf(bytes: Uint8Array, key = pair.publicKey): Promise<string | undefined> {
  const verdict = await verifyEphemeral(suite, space, key, bytes);
  return isRefusal(verdict) ? verdict.fault : undefined;
}

beforeAll(async () => {
  pair = await suite.signingPairFromSeed(new Uint8Array(32).fill(1));
  const from = replicaIdOf(suite, pair.publicKey);
  const epoch = epochId(fromHex("c0".repeat(8)));
  fields = { suite: 1, space, from, to, epoch, nonce, counter: 0x0102030405 };
});

describe("an ephemeral message", () => {
  it("is encoded as specified in docs/protocol.md section 6", async () => {
    const ephemeral = await say();
    // Assembled by hand.
    const aad =
      "01" + // version
      "01" + // suite
      "a0".repeat(16) + // spaceTag
      fields.from +
      "b0".repeat(16) + // to
      "c0".repeat(8) + // epochId
      "d0".repeat(16) + // nonce
      "0000000102030405" + // counter
      "0000000f"; // bodyLength
    const bodyHash = createHash("sha256")
      .update("skein/whisper-body/1\0")
      .update(body)
      .digest("hex");
    expect(toHex(ephemeralAad(fields, body.length))).toBe(aad);
    expect(toHex(ephemeralHeader(fields, body.length, ephemeral.bodyHash))).toBe(aad + bodyHash);
    expect(toHex(encodeEphemeral(ephemeral))).toBe(
      aad + bodyHash + toHex(ephemeral.signature) + toHex(body),
    );
  });

  it("has an all-zero recipient if it is a broadcast", async () => {
    const ephemeral = await say({ to: undefined });
    const bytes = encodeEphemeral(ephemeral);
    expect(toHex(bytes.subarray(34, 50))).toBe("00".repeat(16));
    expect(parseEphemeral(bytes)).toEqual(ephemeral);
  });

  it("round-trips through its encoding", async () => {
    const ephemerals = fc.record({
      suite: fc.constantFrom(0 as const, 1 as const),
      space: fc.constant(space),
      from: fc.uint8Array({ minLength: 16, maxLength: 16 }).map(replicaId),
      to: fc.option(fc.constant(to), { nil: undefined }),
      epoch: fc.uint8Array({ minLength: 8, maxLength: 8 }).map(epochId),
      nonce: fc.uint8Array({ minLength: 16, maxLength: 16 }),
      counter: fc.maxSafeNat().map((counter) => Math.max(1, counter)),
      bodyHash: fc.uint8Array({ minLength: 32, maxLength: 32 }),
      signature: fc.uint8Array({ minLength: 64, maxLength: 64 }),
      body: fc.uint8Array({ maxLength: 100 }),
    });
    await fc.assert(
      fc.property(ephemerals, (ephemeral) => {
        expect(parseEphemeral(encodeEphemeral(ephemeral))).toEqual(ephemeral);
      }),
    );
  });

  it("is rejected if truncated or followed by extra bytes", async () => {
    const bytes = encodeEphemeral(await say());
    for (let length = 0; length < bytes.length; length++) {
      expect(isMalformed(parseEphemeral(bytes.subarray(0, length)))).toBe(true);
    }
    expect(isMalformed(parseEphemeral(concatBytes(bytes, new Uint8Array(1))))).toBe(true);
  });

  it("is numbered from 1", async () => {
    expect(isMalformed(parseEphemeral(encodeEphemeral(await say({ counter: 0 }))))).toBe(true);
  });
});

describe("verifyEphemeral", () => {
  it("returns the decoded message if it is valid", async () => {
    const ephemeral = await say();
    const verdict = await verifyEphemeral(suite, space, pair.publicKey, encodeEphemeral(ephemeral));
    expect(verdict).toEqual(ephemeral);
  });

  it("rejects a signed message when one bit is flipped, trying each byte in turn", async () => {
    const bytes = encodeEphemeral(await say());
    for (let at = 0; at < bytes.length; at++) {
      const fault = await faultOf(bytes.with(at, (bytes[at] ?? 0) ^ (1 << (at % 8))));
      expect(fault, `byte ${at}`).toBeDefined();
    }
  });

  it.each([
    ["an unknown version", 0, 2, "version"],
    ["an unknown suite", 1, 9, "version"],
    ["the simulator's suite", 1, 0, "version"],
    ["another space", 2, 0, "foreign"],
    ["another sender", 18, 0, "foreign"],
    ["another length", 85, 0, "form"],
    ["another body", ephemeralHeadBytes, 0, "forged"],
    ["another signature", 118, 0, "forged"],
    ["another receiver", 34, 0, "forged"],
  ])("reports the reason for rejecting %s", async (_, at, byte, fault) => {
    const bytes = encodeEphemeral(await say());
    expect(await faultOf(bytes.with(at, byte))).toBe(fault);
  });

  it("rejects a message signed with another replica's key", async () => {
    const other = await suite.signingPairFromSeed(new Uint8Array(32).fill(2));
    expect(await faultOf(encodeEphemeral(await say()), other.publicKey)).toBe("foreign");
    const stolen = await say({ from: replicaIdOf(suite, other.publicKey) });
    expect(await faultOf(encodeEphemeral(stolen), other.publicKey)).toBe("forged");
  });
});

describe("the replay protection window", () => {
  const from = replicaId(fromHex("01".repeat(16)));
  const ask = (window: EphemeralWindow, counter: number, session = nonce, sender = from) =>
    window.accept({ from: sender, nonce: session, counter });

  it("accepts each number once, in whatever order", () => {
    const window = new EphemeralWindow();
    for (const counter of [1, 3, 2, 10, 4]) expect(ask(window, counter)).toBe(true);
    for (const counter of [1, 2, 3, 4, 10]) expect(ask(window, counter)).toBe(false);
    expect(ask(window, 9)).toBe(true);
  });

  it("accepts numbers at most 63 below the highest", () => {
    const window = new EphemeralWindow();
    ask(window, 100);
    expect(ask(window, 100 - 64)).toBe(false);
    expect(ask(window, 100 - 63)).toBe(true);
    expect(ask(window, 100 - 63)).toBe(false);
  });

  it("still detects replays after the numbers jump ahead", () => {
    const window = new EphemeralWindow();
    ask(window, 1);
    expect(ask(window, 64)).toBe(true);
    expect(ask(window, 1)).toBe(false);
    expect(ask(window, 2)).toBe(true);
    expect(ask(window, Number.MAX_SAFE_INTEGER)).toBe(true);
    expect(ask(window, Number.MAX_SAFE_INTEGER)).toBe(false);
    expect(ask(window, 65)).toBe(false);
    expect(ask(window, Number.MAX_SAFE_INTEGER - 63)).toBe(true);
  });

  it("accepts the same message number again from another replica or with another nonce", () => {
    const window = new EphemeralWindow();
    const other = replicaId(fromHex("02".repeat(16)));
    expect(ask(window, 5)).toBe(true);
    expect(ask(window, 5, fromHex("d1".repeat(16)))).toBe(true);
    expect(ask(window, 5, nonce, other)).toBe(true);
    expect(ask(window, 5)).toBe(false);
  });

  it("still detects a replay after another replica sends messages with 20,000 different nonces", () => {
    const window = new EphemeralWindow();
    const noisy = replicaId(fromHex("02".repeat(16)));
    ask(window, 5);
    for (let number = 0; number < 20_000; number++) {
      const session = new Uint8Array(16);
      new DataView(session.buffer).setUint32(0, number);
      ask(window, 1, session, noisy);
    }
    expect(ask(window, 5)).toBe(false);
    // Only the newest sessions of the noisy replica are remembered.
    expect(ask(window, 1, new Uint8Array(16), noisy)).toBe(true);
  });

  it("accepts a message number exactly when it is new and less than 64 below the highest, for random sequences", async () => {
    const counters = fc.array(fc.integer({ min: 1, max: 200 }), { maxLength: 300 });
    await fc.assert(
      fc.property(counters, (asked) => {
        const window = new EphemeralWindow();
        const accepted = new Set<number>();
        let greatest = 0;
        for (const counter of asked) {
          const expected = counter > greatest - 64 && !accepted.has(counter);
          expect(ask(window, counter)).toBe(expected);
          if (expected) accepted.add(counter);
          greatest = Math.max(greatest, counter);
        }
      }),
    );
  });
});
