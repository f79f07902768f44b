/**
 * The backup file against the golden vector, whose key comes from another implementation of
 * Argon2id.
 */
import { webcrypto } from "node:crypto";
import { expect, it } from "vitest";
import { decryptFile, EncryptingFile } from "../../../client/src/engine/api/encrypted-file.ts";
import { readValue, writeValue } from "@skein/shared/device/value-bytes.ts";
import { realEnv } from "@skein/client/engine/core/page-platform.ts";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { concatBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { bytesOf, type Field, fieldOf, hexOf, loadVectors } from "../../support/vectors.ts";

interface BackupVector {
  readonly passphrase: string;
  readonly head: readonly Field[];
  readonly plain: readonly Field[];
  readonly chunks: readonly Field[];
}
const [vector] = loadVectors<BackupVector>("backups.json");
if (vector === undefined) throw new Error("no vector");
const { passphrase, head, plain, chunks } = vector;

const value = [
  ...["tea", undefined, null, false, true, 300, -1.5, Uint8Array.of(0xbe, 0xef)],
  ...[{ a: 1 }, new Map([["b", 2]]), new Set([3])],
];

it("backup values encode to the golden bytes", () => {
  const writer = new Writer();
  writeValue(writer, value);
  expect(toHex(writer.finish())).toBe(hexOf(plain));
  expect(readValue(new Reader(bytesOf(plain)))).toEqual(value);
});

it("the passphrase decrypts the golden backup, and encrypting reproduces it", async () => {
  const suite = await webSuite();
  const bytes = concatBytes(bytesOf(head), bytesOf(chunks));
  const opened: string[] = [];
  for await (const chunk of decryptFile(suite, new Blob([bytes]), passphrase)) {
    opened.push(toHex(chunk));
  }
  expect(opened).toEqual([hexOf(plain)]);
  const { random } = realEnv(webcrypto as unknown as Crypto);
  const dice = { ...random, bytes: () => fieldOf(head, "salt") };
  const cost = { memoryKib: 64, passes: 2, lanes: 2 };
  const file = await EncryptingFile.begin(suite, dice, passphrase, cost);
  await file.add(bytesOf(plain));
  const made = new Uint8Array(await (await file.finish()).arrayBuffer());
  expect(toHex(made)).toBe(toHex(bytes));
});
