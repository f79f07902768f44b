/** The golden vectors of requesting and receiving missing keys: docs/protocol.md section 9.3. */
import { expect, it } from "vitest";
import { concatBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { decryptWithKey, encryptToKey } from "@skein/shared/crypto/encrypt-to-key.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { replicaId } from "@skein/shared/id/id.ts";
import { AES256GCM, H, KDF, X25519, x25519PublicKey } from "../../support/open-ssl.ts";
import { bytesOf, type Field, fieldOf, hexOf, loadVectors } from "../../support/vectors.ts";

interface Vector {
  readonly name: string;
  readonly keys: readonly string[];
  readonly bytes: readonly Field[];
}
interface Question extends Vector {
  readonly attempt: number;
  readonly logs: readonly string[];
}
interface Answer extends Vector {
  readonly space: string;
  readonly recipient: { readonly secret: string };
  readonly ephemeral: { readonly secret: string };
}
const [question, answer] = loadVectors<Vector>("lacking-keys.json") as [Question, Answer];

/** A random source that returns predetermined bytes. */
const suite = (secret = "") => nobleSuite({ bytes: () => fromHex(secret), fraction: () => 0 });

it("a request for missing keys matches the golden vector", () => {
  const logs = question.logs.map((log, at) => ({
    replica: replicaId(fromHex(log)),
    epoch: epochIdOf(suite(), fromHex(question.keys[at] ?? "")),
  }));
  const content = { kind: "lack", attempt: question.attempt, logs } as const;
  expect(toHex(encodeEphemeralContent(content))).toBe(hexOf(question.bytes));
  expect(decodeEphemeralContent(bytesOf(question.bytes))).toEqual(content);
  for (const [at, { epoch }] of logs.entries()) {
    const name = H("skein/epoch", fromHex(question.keys[at] ?? "")).subarray(0, 8);
    expect(epoch).toBe(name.toString("hex"));
  }
});

it("the missing keys are encrypted to the requesting device as in the golden vector", async () => {
  const keys = concatBytes(...answer.keys.map(fromHex));
  const [space, secret] = [fromHex(answer.space), fromHex(answer.recipient.secret)];
  const once = fromHex(answer.ephemeral.secret);
  const [own, ephemeral] = [x25519PublicKey(secret), x25519PublicKey(once)];
  const key = KDF(X25519(once, own), "skein/sealed/1", Buffer.concat([ephemeral, own]));
  const encrypted = AES256GCM(key, new Uint8Array(12), keys, space);
  expect(toHex(encrypted)).toBe(toHex(fieldOf(answer.bytes, "encrypted")));

  const given = await encryptToKey(
    suite(answer.ephemeral.secret),
    new Uint8Array(own),
    keys,
    space,
  );
  if (given === undefined) throw new Error("a key that agrees with nobody");
  const content = { kind: "keys", ...given } as const;
  expect(toHex(encodeEphemeralContent(content))).toBe(hexOf(answer.bytes));
  const read = decodeEphemeralContent(bytesOf(answer.bytes));
  if (isMalformed(read) || read.kind !== "keys") throw new Error("it reads otherwise");
  const pair = await suite(answer.recipient.secret).newAgreementPair();
  expect(await decryptWithKey(suite(), pair, read.ephemeral, read.encrypted, space)).toEqual(keys);
});
