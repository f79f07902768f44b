/**
 * Verifying and decrypting long batches in bulk (`Suite.bulk`) must give the same results as doing
 * so entry by entry, with or without a worker thread.
 */
import { beforeAll, describe, expect, test } from "vitest";
import { documentId, spaceTag } from "../id/id.ts";
import { chainHashes, checkBatch, zeroHash } from "../log/chain.ts";
import { type Entry, lastSeq, type Batch, batchEntriesMax } from "../log/entry.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import { Keyring } from "./keyring.ts";
import { decryptBatch, encryptEntry } from "./entry-cipher.ts";
import type { Suite } from "./suite.ts";

const space = spaceTag(new Uint8Array(16).fill(7));
const sessions = [1, 2].map((byte) => new Uint8Array(16).fill(byte)) as [Uint8Array, Uint8Array];
const first = 11;
const previous = new Uint8Array(32).fill(9);

interface EncryptedBatch {
  readonly batch: Batch;
  readonly publicKey: Uint8Array;
  readonly keyring: Keyring;
}

/** Two alternating writer sessions, both started before this batch. */
async function encryptedBatch(suite: Suite, length: number): Promise<EncryptedBatch> {
  const pair = await suite.newSigningPair();
  const keyring = new Keyring(suite, space, new Uint8Array(32).fill(3));
  const replica = replicaIdOf(suite, pair.publicKey);
  const entries: Entry[] = [];
  let hash = previous;
  let signature: Uint8Array = new Uint8Array(64);
  for (let seq = first; seq < first + length; seq++) {
    const session = seq % 2;
    const encrypted = await encryptEntry(
      { keyring, space, replica, ...pair },
      {
        seq,
        previous: hash,
        writer: { kind: "continues", distance: seq - 1 - session },
        nonce: sessions[session as 0 | 1],
        plain: {
          deps: [],
          lamport: seq,
          document: documentId(new Uint8Array(8).fill(5)),
          operations: [{ kind: 0x30, payload: new Uint8Array(seq % 300).fill(seq) }],
        },
      },
    );
    entries.push(encrypted.entry);
    hash = encrypted.hash;
    signature = encrypted.signature;
  }
  const batch = { replica, first, entries, signature };
  return { batch, publicKey: pair.publicKey, keyring };
}

const nonceAt = (seq: number): Uint8Array | undefined => sessions[seq - 1];

/** Another body of the same length at `index`. */
function withBody(
  batch: Batch,
  index: number,
  change: (encrypted: Uint8Array) => Entry["body"],
): Batch {
  const entries = batch.entries.map((entry, at): Entry =>
    at === index && entry.body.kind === "encrypted"
      ? { ...entry, body: change(entry.body.encrypted) }
      : entry,
  );
  return { ...batch, entries };
}

const flipped = (bytes: Uint8Array): Uint8Array =>
  bytes.map((byte, index) => (index === 3 ? byte ^ 1 : byte));

export function bulkContract(name: string, decrypt: () => Promise<Suite>): void {
  describe(`${name}, in bulk:`, () => {
    let suite: Suite;
    let long: EncryptedBatch;
    beforeAll(async () => {
      suite = await decrypt();
      long = await encryptedBatch(suite, 200);
    });

    const check = (batch: Batch, publicKey: Uint8Array, before: Uint8Array = previous) =>
      checkBatch(suite, { space, batch, previous: before }, publicKey);

    const decrypted = async ({ batch, keyring }: EncryptedBatch) =>
      decryptBatch(
        keyring,
        { ...batch, previous, hashes: chainHashes(suite, space, batch, previous) },
        nonceAt,
      );

    test.each([1, 31, 32, 33, batchEntriesMax])(
      "verifies a batch of %i entries",
      async (length) => {
        const { batch, publicKey } = await encryptedBatch(suite, length);
        const { hashes, isSigned } = await check(batch, publicKey);
        expect(isSigned).toBe(true);
        expect(hashes).toEqual(chainHashes(suite, space, batch, previous));
      },
    );

    test("rejects a wrong body, signature, key or previous hash, and returns the actual hashes", async () => {
      const { batch, publicKey } = long;
      const other = await suite.newSigningPair();
      const body = withBody(batch, 77, (encrypted) => ({
        kind: "encrypted",
        encrypted: flipped(encrypted),
      }));
      const signature = { ...batch, signature: flipped(batch.signature) };
      for (const [bad, key, before] of [
        [body, publicKey, previous],
        [signature, publicKey, previous],
        [batch, other.publicKey, previous],
        [batch, publicKey, zeroHash],
        [batch, publicKey.subarray(1), previous],
      ] as const) {
        const { hashes, isSigned } = await check(bad, key, before);
        expect(isSigned).toBe(false);
        expect(hashes).toEqual(chainHashes(suite, space, bad, before));
      }
    });

    test("verifies a hash chain that contains an erased entry", async () => {
      const { batch, publicKey } = long;
      const erased = withBody(batch, 5, (encrypted) => ({
        kind: "erased",
        hash: suite.hash("skein/body/1", encrypted),
        length: encrypted.length,
      }));
      expect((await check(erased, publicKey)).isSigned).toBe(true);
      const plains = await decrypted({ ...long, batch: erased });
      expect(plains[5]).toBe("void");
      expect(plains.filter((plain) => plain === "void").length).toBe(1);
    });

    test("decrypts entries in order, with the same results as one by one", async () => {
      const { batch, keyring } = long;
      const hashes = chainHashes(suite, space, batch, previous);
      const plains = await decrypted(long);
      expect(plains.length).toBe(batch.entries.length);
      for (const [index, entry] of batch.entries.entries()) {
        const place = { first: first + index, previous: hashes[index - 1] ?? previous };
        const one = { replica: batch.replica, ...place, entries: [entry], hashes: [] };
        const [alone] = await decryptBatch(keyring, one, nonceAt);
        expect(typeof alone).toBe("object");
        expect(plains[index]).toEqual(alone);
      }
    });

    test("invalidates only the entry whose authentication tag is wrong", async () => {
      const batch = withBody(long.batch, 40, (encrypted) => ({
        kind: "encrypted",
        encrypted: flipped(encrypted),
      }));
      const plains = await decrypted({ ...long, batch });
      expect(plains[40]).toBe("void");
      // The next entry now has a different previous hash.
      expect(plains.slice(0, 40).every((plain) => typeof plain === "object")).toBe(true);
    });

    test("fails to decrypt an entry if the space's key or the entry's key derivation nonce is missing", async () => {
      const { batch } = long;
      const stranger = new Keyring(suite, space, new Uint8Array(32).fill(4));
      expect(new Set(await decrypted({ ...long, keyring: stranger }))).toEqual(
        new Set(["unknown epoch"]),
      );
      const hashes = chainHashes(suite, space, batch, previous);
      const half = await decryptBatch(long.keyring, { ...batch, previous, hashes }, (seq) =>
        seq === 1 ? nonceAt(seq) : undefined,
      );
      const voids = half.flatMap((plain, index) => (plain === "void" ? [first + index] : []));
      expect(voids.length).toBe(batch.entries.length / 2);
      expect(voids.every((seq) => seq % 2 === 1)).toBe(true);
    });

    test("verifies concurrent batches independently, and returns each batch's last hash in its own buffer", async () => {
      const batches = await Promise.all(
        [40, 50, 60].map((length) => encryptedBatch(suite, length)),
      );
      const results = await Promise.all(
        batches.map(({ batch, publicKey }) => check(batch, publicKey)),
      );
      for (const [index, { hashes, isSigned }] of results.entries()) {
        const { batch } = batches[index] as EncryptedBatch;
        expect(isSigned).toBe(true);
        expect(hashes).toEqual(chainHashes(suite, space, batch, previous));
        expect(hashes[lastSeq(batch) - first]?.buffer.byteLength).toBe(32);
      }
    });
  });
}
