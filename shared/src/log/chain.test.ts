import { createHash } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import { concatBytes, fromHex, toHex } from "../bytes/bytes.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { SigningPair } from "../crypto/suite.ts";
import { epochId, spaceTag } from "../id/id.ts";
import { chainHashes, labels, verifyHead, zeroHash } from "./chain.ts";
import { type Entry, headMessage, type Batch } from "./entry.ts";
import { replicaIdOf } from "./replica-key.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(7), fraction: () => 0 });
const space = spaceTag(new Uint8Array(16).fill(0xaa));
const epoch = epochId(new Uint8Array(8).fill(0xee));
const nonce = new Uint8Array(16).fill(0x0c);

const encrypted = (text: string, distance?: number): Entry => ({
  epoch,
  writer: distance === undefined ? { kind: "opens", nonce } : { kind: "continues", distance },
  body: { kind: "encrypted", encrypted: new TextEncoder().encode(text) },
});
const entries = [encrypted("one"), encrypted("two", 1), encrypted("three", 2)];

/** H(label, x), computed with Node. */
const hash = (label: string, hex: string): string =>
  createHash("sha256").update(label).update("\0").update(hex, "hex").digest("hex");

let pair: SigningPair;
let batch: Batch;

beforeAll(async () => {
  pair = await suite.signingPairFromSeed(new Uint8Array(32).fill(1));
  batch = { replica: replicaIdOf(suite, pair.publicKey), first: 1, entries, signature: nonce };
  const hashes = chainHashes(suite, space, batch, zeroHash);
  const message = headMessage(space, batch.replica, 3, hashes[2] ?? zeroHash);
  batch = { ...batch, signature: await suite.sign(pair.secret, labels.head, message) };
});

const holds = (claimed: Batch, previous = zeroHash, tag = space): Promise<boolean> => {
  const hashes = chainHashes(suite, tag, claimed, previous);
  return verifyHead(suite, tag, claimed, hashes, pair.publicKey);
};

describe("a replica's id", () => {
  it("is the hash of its key", () => {
    expect(batch.replica).toBe(hash("skein/replica", toHex(pair.publicKey)).slice(0, 32));
  });
});

describe("the hash chain", () => {
  it("includes the previous hash in each header, as docs/protocol.md section 4 specifies", () => {
    const seq = (number: number) => number.toString(16).padStart(16, "0");
    const start = (number: number, previous: string) =>
      "0101" + space + batch.replica + seq(number) + previous + epoch;
    const body = (text: string) =>
      text.length.toString(16).padStart(8, "0") +
      hash("skein/body/1", toHex(new TextEncoder().encode(text)));
    const one = hash(
      "skein/entry/1",
      start(1, "00".repeat(32)) + "00000000" + toHex(nonce) + body("one"),
    );
    const two = hash("skein/entry/1", start(2, one) + "00000001" + "00".repeat(16) + body("two"));
    const three = hash(
      "skein/entry/1",
      start(3, two) + "00000002" + "00".repeat(16) + body("three"),
    );
    expect(chainHashes(suite, space, batch, zeroHash).map(toHex)).toEqual([one, two, three]);
  });

  it("stays valid when an entry's body is erased", async () => {
    const erased: Entry = {
      epoch,
      writer: { kind: "continues", distance: 1 },
      body: {
        kind: "erased",
        hash: suite.hash(labels.body, new TextEncoder().encode("two")),
        length: 3,
      },
    };
    const withErased = { ...batch, entries: entries.with(1, erased) };
    expect(chainHashes(suite, space, withErased, zeroHash)).toEqual(
      chainHashes(suite, space, batch, zeroHash),
    );
    expect(await holds(withErased)).toBe(true);
  });

  it("continues from any entry whose hash is known", async () => {
    const hashes = chainHashes(suite, space, batch, zeroHash);
    const rest = { ...batch, first: 3, entries: entries.slice(2) };
    expect(await holds(rest, hashes[1])).toBe(true);
    expect(await holds(rest, hashes[0])).toBe(false);
  });
});

describe("a log signature", () => {
  const otherEpoch = epochId(new Uint8Array(8).fill(0xef));
  const changed: [string, (whole: Batch) => Batch][] = [
    ["a body", (whole) => ({ ...whole, entries: entries.with(0, encrypted("One")) })],
    [
      "a nonce reference",
      (whole) => ({ ...whole, entries: entries.with(2, encrypted("three", 1)) }),
    ],
    [
      "a key id",
      (whole) => ({ ...whole, entries: entries.map((e) => ({ ...e, epoch: otherEpoch })) }),
    ],
    ["the order", (whole) => ({ ...whole, entries: entries.toReversed() })],
    ["the number of entries", (whole) => ({ ...whole, entries: entries.slice(0, 2) })],
    ["a sequence number", (whole) => ({ ...whole, first: 2 })],
    ["a replica", (whole) => ({ ...whole, replica: replicaIdOf(suite, nonce) })],
    ["the signature", (whole) => ({ ...whole, signature: whole.signature.with(0, 0) })],
    ["the signature's length", (whole) => ({ ...whole, signature: new Uint8Array(0) })],
  ];

  it("authenticates a whole batch of entries", async () => {
    expect(await holds(batch)).toBe(true);
  });

  it.each(changed)("fails after a change to %s", async (_, change) => {
    expect(await holds(change(batch))).toBe(false);
  });

  it("is valid in only one space", async () => {
    expect(await holds(batch, zeroHash, spaceTag(new Uint8Array(16).fill(0xab)))).toBe(false);
  });

  it("is invalid if it was made with another domain label", async () => {
    const message = concatBytes(fromHex(space), new Uint8Array(56));
    const signature = await suite.sign(pair.secret, labels.body, message);
    expect(await suite.verify(pair.publicKey, labels.head, message, signature)).toBe(false);
  });
});
