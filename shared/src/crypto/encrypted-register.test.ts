import { beforeAll, describe, expect, it } from "vitest";
import { fromHex } from "../bytes/bytes.ts";
import { type RegisterName, spaceTag } from "../id/id.ts";
import { isRefusal } from "../log/refusal.ts";
import { registerHeadBytes } from "../log/register.ts";
import { verifyRegister } from "../log/register-signature.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type { StoredRegister } from "../log/store.ts";
import { Keyring } from "./keyring.ts";
import { nobleSuite } from "./noble-suite.contract.ts";
import type { EntryEncryptor } from "./entry-cipher.ts";
import { decryptRegister, registerPlainBytesMax } from "./encrypted-register.ts";
import { encryptRegister } from "./encrypt-register.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(7), fraction: () => 0 });
const space = spaceTag(fromHex("11".repeat(16)));
const plain = Uint8Array.from({ length: 20 }, (_, index) => index + 1);

let keyring: Keyring;
let encryptor: EntryEncryptor;
let name: RegisterName;

beforeAll(async () => {
  const { publicKey, secret } = await suite.newSigningPair();
  keyring = new Keyring(suite, space, fromHex("55".repeat(32)));
  encryptor = { keyring, space, replica: replicaIdOf(suite, publicKey), publicKey, secret };
  name = await keyring.registerName("clock");
});

const encrypt = (content = plain, by = encryptor): Promise<StoredRegister> =>
  encryptRegister(by, { name, number: 3, nonce: fromHex("01".repeat(12)), plain: content });

describe("an encrypted register (a device's latest signed value)", () => {
  it("can be verified by anyone, and decrypts to its original content", async () => {
    const register = await encrypt();
    const verified = await verifyRegister(suite, space, encryptor.publicKey, register.bytes);
    expect(isRefusal(verified) ? verified.words : verified).toEqual(register);
    expect(await decryptRegister(keyring, register.bytes)).toEqual(plain);
  });

  it("is padded with zeros from 64 bytes on", async () => {
    const longer = new Uint8Array(70).fill(1);
    const decrypted = await decryptRegister(keyring, (await encrypt(longer)).bytes);
    const expected = new Uint8Array(72);
    expected.set(longer);
    expect(decrypted).toEqual(expected);
  });

  it("holds 65,520 bytes and no more", async () => {
    const most = new Uint8Array(registerPlainBytesMax).fill(1);
    const register = await encrypt(most);
    expect(register.bytes.length).toBe(registerHeadBytes + 65_536);
    expect(await decryptRegister(keyring, register.bytes)).toEqual(most);
    await expect(encrypt(new Uint8Array(registerPlainBytesMax + 1))).rejects.toThrow(RangeError);
  });

  it("with an unknown key is deferred until the key arrives", async () => {
    const later = new Keyring(suite, space, fromHex("55".repeat(32)));
    later.use(later.add(fromHex("66".repeat(32))));
    const register = await encrypt(plain, { ...encryptor, keyring: later });
    expect(await decryptRegister(keyring, register.bytes)).toBe("unknown epoch");
    expect(await decryptRegister(later, register.bytes)).toEqual(plain);
  });

  it("from another space is invalid", async () => {
    const other = new Keyring(suite, spaceTag(fromHex("12".repeat(16))), fromHex("55".repeat(32)));
    expect(await decryptRegister(other, (await encrypt()).bytes)).toBe("void");
  });

  it("is rejected or ignored if any byte is corrupted", async () => {
    const { bytes } = await encrypt();
    for (let at = 0; at < bytes.length; at++) {
      const tampered = bytes.map((byte, index) => (index === at ? byte ^ 1 : byte));
      const verified = await verifyRegister(suite, space, encryptor.publicKey, tampered);
      expect(isRefusal(verified), `byte ${at}`).toBe(true);
      const encryptedUnder = at < 82 || at >= registerHeadBytes;
      const decrypted = await decryptRegister(keyring, tampered);
      expect(decrypted instanceof Uint8Array, `byte ${at}`).toBe(!encryptedUnder);
    }
  });
});
