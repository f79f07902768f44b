/** The contract of `blob-bytes.ts`, as tests that every blob backend must pass. */
import { afterEach, describe, expect, test } from "vitest";
import type { Env } from "@skein/shared/env.ts";
import { blobId } from "@skein/shared/id/id.ts";
import { systemEnv } from "../base/system-env.ts";
import { type BlobBytes, type CopyName, newCopyName } from "./blob-bytes.ts";

export interface BytesUnderTest {
  readonly bytes: BlobBytes;
  /** Reopens the backend as after a power cut. */
  readonly reopen: () => Promise<BlobBytes>;
  readonly dispose: () => Promise<void>;
}

export function blobBytesContract(name: string, open: () => Promise<BytesUnderTest>): void {
  describe(`${name} as a blob backend`, () => {
    const opened: BytesUnderTest[] = [];
    const fresh = async () => {
      const subject = await open();
      opened.push(subject);
      return subject;
    };
    afterEach(async () => {
      for (const subject of opened.splice(0)) await subject.dispose();
    });

    test("returns stored bytes, even after a power cut", async () => {
      const { bytes, reopen } = await fresh();
      const [some, none, most] = [named(1), named(2), named(0xff)];
      expect(await bytes.get(some)).toBeUndefined();
      await bytes.put(some, filled(500, 1));
      await bytes.put(none, filled(0, 0));
      await bytes.put(most, filled(262_160, 7));
      for (const place of [bytes, await reopen()]) {
        expect(plain(await place.get(some))).toEqual(filled(500, 1));
        expect(plain(await place.get(none))).toEqual(filled(0, 0));
        expect(plain(await place.get(most))).toEqual(filled(262_160, 7));
      }
    });

    test("accepts repeated and concurrent writes", async () => {
      const { bytes } = await fresh();
      const names = Array.from({ length: 20 }, (_, index) => named(index));
      const put = (name: CopyName, index: number) => bytes.put(name, filled(100, index));
      await Promise.all(names.map(put));
      await Promise.all(names.map(put));
      const found = await Promise.all(names.map((each) => bytes.get(each)));
      expect(found.map(plain)).toEqual(names.map((_, index) => filled(100, index)));
    });

    test("keeps a blob when a second upload of the same content is deleted", async () => {
      const { bytes } = await fresh();
      const [one, other] = [named(1), named(1)];
      for (const each of [one, other]) await bytes.put(each, filled(9, 1));
      await bytes.delete([one]);
      expect(await bytes.get(one)).toBeUndefined();
      expect(plain(await bytes.get(other))).toEqual(filled(9, 1));
    });

    test("deletes many blobs at once, including already deleted ones", async () => {
      const { bytes } = await fresh();
      const names = [named(1), named(2), named(3)];
      for (const each of names) await bytes.put(each, filled(9, 1));
      await bytes.delete(names.slice(0, 2));
      await bytes.delete([...names, named(4)]);
      await bytes.delete([]);
      for (const each of names) expect(await bytes.get(each)).toBeUndefined();
    });

    test("lists blobs by name, in pages", async () => {
      const { bytes } = await fresh();
      expect(await bytes.list(5)).toEqual([]);
      const names = [3, 0xfe, 3, 0x10, 0, 3, 0x11].map(named);
      for (const each of names) await bytes.put(each, filled(1, 1));
      const sorted = names.toSorted();
      expect(await bytes.list(9)).toEqual(sorted);
      const listed: CopyName[] = [];
      for (let few = await bytes.list(2); few.length > 0; few = await bytes.list(2, few.at(-1))) {
        expect(few.length).toBeLessThanOrEqual(2);
        listed.push(...few);
      }
      expect(listed).toEqual(sorted);
    });
  });
}

const env: Env = { clock: { now: () => 1_800_000_000_000 }, random: systemEnv.random };

const named = (byte: number): CopyName => newCopyName(blobId(filled(32, byte)), env);

const filled = (length: number, byte: number) => new Uint8Array(length).fill(byte);

const plain = (found: Uint8Array | undefined) => found && Uint8Array.from(found);
