import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { bulkContract } from "@skein/shared/crypto/bulk.contract.ts";
import { suiteContract } from "@skein/shared/crypto/suite.contract.ts";
import type { Random } from "@skein/shared/env.ts";
import { NonceLedger, NonceReused, toySuite } from "@skein/shared/simulated/toy-suite.ts";

function countingRandom(start = 1): Random {
  let next = start;
  return {
    bytes: (length) => new Uint8Array(length).fill(0).map(() => (next = (next * 77 + 13) % 65_521)),
    fraction: () => 0.5,
  };
}

suiteContract("toy", async () => toySuite(countingRandom()));
bulkContract("toy", async () => toySuite(countingRandom()));

const key = (suite = toySuite(countingRandom()), secret = 1) =>
  suite.deriveKey(new Uint8Array(32).fill(secret), "skein/test/1", new Uint8Array(4));
const nonce = (last: number) => new Uint8Array(12).fill(last, 11);
const bytes = (text: string) => new TextEncoder().encode(text);

describe("the toy cipher suite", () => {
  it("produces the same bytes from the same random source", async () => {
    const [one, two] = [toySuite(countingRandom()), toySuite(countingRandom())];
    const first = await one.newSigningPair();
    const second = await two.newSigningPair();
    expect(second.publicKey).toEqual(first.publicKey);
    const message = bytes("hello");
    expect(await two.sign(second.secret, "skein/test/1", message)).toEqual(
      await one.sign(first.secret, "skein/test/1", message),
    );
  });

  it("has no hash collisions among many similar inputs", () => {
    const suite = toySuite(countingRandom());
    const seen = new Set<string>();
    const input = new Uint8Array(37);
    for (let byte = 0; byte < input.length; byte++) {
      for (let value = 1; value < 256; value++) {
        input[byte] = value;
        seen.add(toHex(suite.hash("skein/test/1", input)).slice(0, 32));
      }
      input[byte] = 0;
    }
    for (let length = 0; length < 300; length++) {
      seen.add(toHex(suite.hash("skein/test/1", new Uint8Array(length))).slice(0, 32));
    }
    // Only the second loop hashes the input of 37 zeros.
    expect(seen.size).toBe(37 * 255 + 300);
  });

  it("changes about half of a hash's bits with any bit of its input", async () => {
    const suite = toySuite(countingRandom());
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 80 }), fc.nat(), (input, number) => {
        const bit = number % (input.length * 8);
        const other = input.slice();
        other[bit >> 3] = (other[bit >> 3] ?? 0) ^ (1 << (bit & 7));
        const before = suite.hash("skein/test/1", input);
        const after = suite.hash("skein/test/1", other);
        let changed = 0;
        before.forEach((byte, index) => {
          for (let rest = byte ^ (after[index] ?? 0); rest !== 0; rest &= rest - 1) changed++;
        });
        // Mean 128, deviation 8.
        expect(Math.abs(changed - 128)).toBeLessThan(64);
      }),
      { numRuns: 2_000 },
    );
  });

  it("allows encrypting identical input again with the same nonce", async () => {
    const suite = toySuite(countingRandom());
    const first = await suite.encrypt(await key(suite), nonce(1), bytes("hello"), bytes("aad"));
    const again = await suite.encrypt(await key(suite), nonce(1), bytes("hello"), bytes("aad"));
    expect(again).toEqual(first);
  });

  it.each([
    ["another plain", "hallo", "aad"],
    ["a longer plaintext", "hello you", "aad"],
    ["other additional data", "hello", "add"],
  ])("throws when %s is encrypted with a used nonce", async (_, plain, aad) => {
    const suite = toySuite(countingRandom());
    await suite.encrypt(await key(suite), nonce(1), bytes("hello"), bytes("aad"));
    const again = await key(suite);
    expect(() => suite.encrypt(again, nonce(1), bytes(plain), bytes(aad))).toThrow(NonceReused);
  });

  it("detects nonce reuse between two devices of one simulation", async () => {
    const ledger = new NonceLedger();
    const ana = toySuite(countingRandom(1), ledger);
    const ben = toySuite(countingRandom(2), ledger);
    await ana.encrypt(await key(ana), nonce(1), bytes("hello"), bytes("aad"));
    const same = await key(ben);
    expect(() => ben.encrypt(same, nonce(1), bytes("hallo"), bytes("aad"))).toThrow(NonceReused);
  });

  it("reports no nonce reuse across different keys, nonces or simulations", async () => {
    const suite = toySuite(countingRandom());
    await suite.encrypt(await key(suite), nonce(1), bytes("hello"), bytes("aad"));
    await suite.encrypt(await key(suite), nonce(2), bytes("hallo"), bytes("aad"));
    await suite.encrypt(await key(suite, 2), nonce(1), bytes("hallo"), bytes("aad"));
    const other = toySuite(countingRandom());
    const encrypted = await other.encrypt(await key(other), nonce(1), bytes("hallo"), bytes("aad"));
    expect(await other.decrypt(await key(other), nonce(1), encrypted, bytes("aad"))).toEqual(
      bytes("hallo"),
    );
  });

  it("tells nonces apart that differ in any byte", async () => {
    const suite = toySuite(countingRandom());
    for (let at = 0; at < 12; at++) {
      const marked = new Uint8Array(12);
      marked[at] = 1;
      await suite.encrypt(await key(suite), marked, bytes(`hello ${at}`), bytes("aad"));
      const again = await key(suite);
      expect(() => suite.encrypt(again, marked, bytes("hallo"), bytes("aad"))).toThrow(NonceReused);
    }
  });
});
