import { beforeAll, describe, expect, it } from "vitest";
import { fromHex } from "../bytes/bytes.ts";
import { Keyring } from "../crypto/keyring.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { EntryEncryptor } from "../crypto/entry-cipher.ts";
import { replicaId, spaceTag } from "../id/id.ts";
import { isRefusal } from "../log/refusal.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type { EphemeralMessage } from "../protocol/ephemeral.ts";
import { verifyEphemeral } from "../protocol/ephemeral-intake.ts";
import {
  decryptEphemeral,
  encryptEphemeral,
  type EphemeralDraft,
  ephemeralPlainBytesMax,
} from "./encrypted-ephemeral.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(7), fraction: () => 0 });
const space = spaceTag(fromHex("11".repeat(16)));
const plain = Uint8Array.of(1, 2, 3);
const draft: EphemeralDraft = { to: undefined, nonce: fromHex("44".repeat(16)), counter: 1, plain };

let keyring: Keyring;
let encryptor: EntryEncryptor;

beforeAll(async () => {
  const { publicKey, secret } = await suite.newSigningPair();
  keyring = new Keyring(suite, space, fromHex("55".repeat(32)));
  encryptor = { keyring, space, replica: replicaIdOf(suite, publicKey), publicKey, secret };
});

const verify = (bytes: Uint8Array) => verifyEphemeral(suite, space, encryptor.publicKey, bytes);

async function verified(bytes: Uint8Array): Promise<EphemeralMessage> {
  const ephemeral = await verify(bytes);
  if (isRefusal(ephemeral)) throw new Error(ephemeral.words);
  return ephemeral;
}

describe("an encrypted ephemeral message", () => {
  it("can be verified by anyone, and decrypts to its original content", async () => {
    const to = replicaId(fromHex("99".repeat(16)));
    for (const change of [{}, { to, counter: 2 }, { plain: new Uint8Array(0), counter: 3 }]) {
      const ephemeral = await verified(await encryptEphemeral(encryptor, { ...draft, ...change }));
      expect(ephemeral).toMatchObject({
        to: undefined,
        counter: 1,
        ...("to" in change ? change : {}),
        ...("counter" in change ? { counter: change.counter } : {}),
      });
      const expected = "plain" in change ? change.plain : plain;
      expect(await decryptEphemeral(keyring, ephemeral)).toEqual(expected);
    }
  });

  it("holds content up to the frame's size limit", async () => {
    const most = new Uint8Array(ephemeralPlainBytesMax).fill(1);
    const ephemeral = await verified(await encryptEphemeral(encryptor, { ...draft, plain: most }));
    expect(ephemeral.body.length).toBe(16_384);
    expect(await decryptEphemeral(keyring, ephemeral)).toEqual(most);
    const more = new Uint8Array(ephemeralPlainBytesMax + 1);
    await expect(encryptEphemeral(encryptor, { ...draft, plain: more })).rejects.toThrow(
      RangeError,
    );
  });

  it("cannot be decrypted with an unknown key or in another space", async () => {
    const later = new Keyring(suite, space, fromHex("55".repeat(32)));
    later.use(later.add(fromHex("66".repeat(32))));
    const ephemeral = await verified(
      await encryptEphemeral({ ...encryptor, keyring: later }, draft),
    );
    expect(await decryptEphemeral(keyring, ephemeral)).toBe("unknown epoch");
    const elsewhere = new Keyring(
      suite,
      spaceTag(fromHex("12".repeat(16))),
      fromHex("55".repeat(32)),
    );
    const ours = await verified(await encryptEphemeral(encryptor, draft));
    expect(await decryptEphemeral(elsewhere, ours)).toBe("void");
  });

  it("is refused when any byte of it is wrong", async () => {
    const bytes = await encryptEphemeral(encryptor, draft);
    for (let at = 0; at < bytes.length; at++) {
      const tampered = bytes.map((byte, index) => (index === at ? byte ^ 1 : byte));
      expect(isRefusal(await verify(tampered)), `byte ${at}`).toBe(true);
    }
  });

  it("fails to decrypt with a different header", async () => {
    const ephemeral = await verified(await encryptEphemeral(encryptor, draft));
    const someone = replicaId(fromHex("99".repeat(16)));
    for (const change of [
      { to: someone },
      { from: someone },
      { counter: 2 },
      { nonce: fromHex("45".repeat(16)) },
      { suite: 0 as const },
    ]) {
      expect(await decryptEphemeral(keyring, { ...ephemeral, ...change })).toBe("void");
    }
  });
});
