/** Version 1 of a passkey's record, registers and device lock. Never regenerate the fixture. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { realEnv } from "@skein/client/engine/core/page-platform.ts";
import { decryptKeys } from "@skein/client/runtime/lock/passkey-keys.ts";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { verifyRegister } from "@skein/shared/log/register-signature.ts";
import {
  decodePasskeyRecord,
  isEnding,
  decryptSeed,
  encryptEnding,
  vaultOf,
} from "@skein/shared/space/passkey-vault.ts";

type Name = "secret" | "seed" | "record" | "ending" | "rowKey" | "lock";
const fixture = JSON.parse(
  readFileSync(new URL("fixtures/passkey.json", import.meta.url), "utf8"),
) as Record<Name, string>;
const bytes = (name: Name): Uint8Array => fromHex(fixture[name]);
const { random } = realEnv(crypto);
const suite = nobleSuite(random);

it("a stored passkey opens its seed, and that seed can end it", async () => {
  const vault = await vaultOf(suite, bytes("secret"));
  const record = decodePasskeyRecord(bytes("record"));
  if (record === undefined) throw new Error("the record does not decode");
  expect(record).toMatchObject({ host: "skein.example", certificate: vault.certificate });
  expect(await decryptSeed(suite, vault, record.register)).toEqual(bytes("seed"));
  expect([record.register, bytes("ending")].map(isEnding)).toEqual([false, true]);

  const stored = await verifyRegister(suite, vault.tag, record.publicKey, bytes("ending"));
  if (!("name" in stored)) throw new Error("the ending does not verify");
  const again = await encryptEnding(suite, random, vault.tag, stored.name, bytes("seed"));
  expect(again.replica).toBe(stored.replica);
});

it("a truncated record, or one of a later format, is ignored", () => {
  const record = bytes("record");
  for (let length = 0; length < record.length; length++)
    expect(decodePasskeyRecord(record.subarray(0, length))).toBeUndefined();
  expect(decodePasskeyRecord(record.with(0, 2))).toBeUndefined();
});

it("a stored lock opens with its passkey", () => {
  const row = { sealed: 1, bytes: bytes("lock") };
  const lock = { version: 1, credential: new Uint8Array(), row } as const;
  expect(decryptKeys(random, lock, bytes("secret"))).toEqual([bytes("rowKey")]);
});
