import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { suite1Contract, suiteContract } from "@skein/shared/crypto/suite.contract.ts";
import { webSuite } from "../engine/crypto/web-suite.ts";
import { storableCrypto } from "./value-bytes.ts";

suiteContract("the suite of Node devices", () => webSuite(storableCrypto()));
suite1Contract("the suite of Node devices", () => webSuite(storableCrypto()));

test("cryptography for a single message runs on the main thread, while a large batch or file uses the thread pool", async () => {
  const suite = await webSuite(storableCrypto());
  const [label, nonce, text] = ["skein/test/1", new Uint8Array(12), Uint8Array.of(1, 2, 3)];
  const key = await suite.deriveKey(new Uint8Array(32), label, text);
  const { secret, publicKey } = await suite.newSigningPair();
  const spies = (["encrypt", "decrypt", "sign", "verify"] as const).map((name) =>
    vi.spyOn(crypto.subtle, name),
  );
  onTestFinished(() => void vi.restoreAllMocks());
  const pooled = (): number[] => spies.map(({ mock }) => mock.calls.length);

  const encrypted = await suite.encrypt(key, nonce, text, text);
  expect(await suite.decrypt(key, nonce, encrypted, text)).toEqual(text);
  expect(await suite.decrypt(key, nonce, encrypted, nonce)).toBeUndefined();
  const signature = await suite.sign(secret, label, text);
  expect(await suite.verify(publicKey, label, text, signature)).toBe(true);
  expect(await suite.verify(publicKey, label, nonce, signature)).toBe(false);
  expect(pooled()).toEqual([0, 0, 0, 0]);

  await suite.encrypt(key, nonce, new Uint8Array(100_000), text);
  await nextTurn();
  const batch = Array.from({ length: 20 }, () => suite.decrypt(key, nonce, encrypted, text));
  expect(await Promise.all(batch)).toEqual(batch.map(() => text));
  expect(pooled()).toEqual([1, 4, 0, 0]);
});
