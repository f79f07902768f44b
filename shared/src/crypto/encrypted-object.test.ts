import { describe, expect, it } from "vitest";
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { BlobId } from "../id/id.ts";
import { framedBlobBytesMax, blobIdOf } from "../log/blob.ts";
import { nobleSuite } from "./noble-suite.contract.ts";
import {
  type ObjectRef,
  objectBytesMax,
  objectChunkBytes,
  readObjectRef,
  writeObjectRef,
} from "./encrypted-object.ts";
import { decryptObject, encryptObject } from "./object-cipher.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(7), fraction: () => 0 });
const key = new Uint8Array(32).fill(9);
const text = (length: number) => Uint8Array.from({ length }, (_, at) => (at * 31) & 0xff);

async function kept(plain: Uint8Array) {
  const { ref, blobs } = await encryptObject(suite, key, plain);
  const held = new Map<BlobId, Uint8Array>(blobs.map(({ id, bytes }) => [id, bytes]));
  return {
    ref,
    blobs,
    held,
    decrypt: (of: ObjectRef) => decryptObject(suite, of, async (id) => held.get(id)),
  };
}

describe("an encrypted object", () => {
  it.each([
    0,
    1,
    1_000,
    objectChunkBytes - 1,
    objectChunkBytes,
    objectChunkBytes + 1,
    2 * objectChunkBytes,
  ])("of %d bytes decrypts to its original content", async (length) => {
    const { ref, blobs, decrypt } = await kept(text(length));
    expect(await decrypt(ref)).toEqual(text(length));
    expect(ref.size).toBe(length);
    expect(ref.chunks).toHaveLength(Math.max(1, Math.ceil(length / objectChunkBytes)));
    for (const { id, bytes } of blobs) {
      expect(blobIdOf(suite, bytes)).toBe(id);
      expect(bytes.length).toBeLessThanOrEqual(framedBlobBytesMax);
    }
  });

  it("reports all missing or corrupted chunks", async () => {
    const { ref, held, decrypt } = await kept(text(3 * objectChunkBytes));
    const [first, second, third] = ref.chunks as [BlobId, BlobId, BlobId];
    held.delete(third);
    const flipped = Uint8Array.from(held.get(first) ?? []);
    flipped[5] = (flipped[5] ?? 0) ^ 1;
    held.set(first, flipped);
    expect(await decrypt(ref)).toEqual({ kind: "lacking", ids: [first, third] });
    expect(held.has(second)).toBe(true);
    held.set(first, new Uint8Array(framedBlobBytesMax + 1));
    expect(await decrypt(ref)).toEqual({ kind: "lacking", ids: [first, third] });
  });

  it("is invalid if its chunks are reordered, omitted or from another object", async () => {
    const { ref, decrypt } = await kept(text(2 * objectChunkBytes + 5));
    const [first, second, third] = ref.chunks as [BlobId, BlobId, BlobId];
    const void_ = async (change: Partial<ObjectRef>) =>
      expect(await decrypt({ ...ref, ...change })).toBe("void");
    await void_({ chunks: [second, first, third] });
    await void_({ chunks: [first, first, third] });
    await void_({ chunks: [first, second], size: 2 * objectChunkBytes });
    await void_({ chunks: [first, second] });
    await void_({ chunks: [] });
    await void_({ size: ref.size - 1 });
    await void_({ size: ref.size + 1 });
    await void_({ key: new Uint8Array(32).fill(8) });
    await void_({ key: new Uint8Array(31) });
  });

  it("is rejected if its stated size is too large, negative or not a whole number", async () => {
    const { ref, decrypt } = await kept(text(10));
    for (const size of [objectBytesMax + 1, 2 ** 52, -1, 0.5, Number.NaN]) {
      expect(await decrypt({ ...ref, size })).toBe("void");
    }
    await expect(encryptObject(suite, key, new Uint8Array(objectBytesMax + 1))).rejects.toThrow(
      RangeError,
    );
  });

  it("cannot be encrypted with a key of the wrong length", async () => {
    await expect(encryptObject(suite, new Uint8Array(16), text(1))).rejects.toThrow(RangeError);
  });
});

describe("a reference to an object", () => {
  const write = (ref: ObjectRef) => writeObjectRef(new Writer(), ref).finish();

  it("round-trips without retaining the input buffer", async () => {
    const { ref } = await kept(text(objectChunkBytes + 1));
    const bytes = write(ref);
    const read = decode(bytes, readObjectRef);
    bytes.fill(0);
    expect(read).toEqual(ref);
  });

  it("is malformed if its chunk count does not match its size", async () => {
    const { ref } = await kept(text(objectChunkBytes + 1));
    const malformed = (bytes: Uint8Array) =>
      expect(isMalformed(decode(bytes, readObjectRef))).toBe(true);
    malformed(write({ ...ref, size: 5 }));
    malformed(write({ ...ref, size: 3 * objectChunkBytes }));
    malformed(write({ ...ref, size: 2 ** 50 }));
    malformed(write({ ...ref, chunks: [] }));
    const bytes = write(ref);
    for (let length = 0; length < bytes.length; length++) malformed(bytes.subarray(0, length));
  });
});
