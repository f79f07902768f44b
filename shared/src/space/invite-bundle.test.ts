import { beforeAll, describe, expect, it } from "vitest";
import { concatBytes, fromHex } from "../bytes/bytes.ts";
import type { AccessSeeds } from "../crypto/access-keys.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { Random } from "../env.ts";
import { limits } from "../protocol/limits.ts";
import {
  type InviteKeys,
  inviteLabels,
  type InvitePreview,
  decryptKeys,
  decryptPreview,
  encryptKeys,
  encryptPreview,
} from "./invite-bundle.ts";
import { inviteCodeHash, newInviteToken } from "./invite-link.ts";

let next = 1;
const random: Random = {
  bytes: (length) => new Uint8Array(length).fill(next++),
  fraction: () => 0,
};
const suite = nobleSuite(random);
const token = newInviteToken(random);
const other = newInviteToken(random);
const seed = (value: number) => new Uint8Array(32).fill(value);
const owner: AccessSeeds = { role: "owner", read: seed(1), write: seed(2), admin: seed(3) };
const preview: InvitePreview = {
  spaceName: "Garden",
  inviterName: "Ana",
  role: "editor",
  expiresMs: 1_800_000_000_000,
};
const keys: InviteKeys = {
  seeds: owner,
  certificates: [new Uint8Array(214).fill(4), new Uint8Array(214).fill(5)],
  contentKeys: [seed(6), seed(7)],
  inviteSeed: seed(8),
  addresses: ["https://notes.example", "https://192.168.1.7:8443"],
};

let encryptedPreview: Uint8Array<ArrayBuffer>;
let encryptedKeys: Uint8Array<ArrayBuffer>;

beforeAll(async () => {
  encryptedPreview = await encryptPreview(suite, random, token, preview);
  encryptedKeys = await encryptKeys(suite, random, token, keys);
});

/** Encrypts arbitrary plaintext as a bundle, as the protocol specifies. */
async function encryptedAs(label: string, plain: Uint8Array): Promise<Uint8Array> {
  const nonce = random.bytes(12);
  const key = await suite.deriveKey(token.secret, label, token.code);
  return concatBytes(nonce, await suite.encrypt(key, nonce, plain, new Uint8Array(0)));
}

describe("an invite's key bundle", () => {
  it("decrypts to its original content", async () => {
    expect(await decryptPreview(suite, token, encryptedPreview)).toEqual(preview);
    expect(await decryptKeys(suite, token, encryptedKeys)).toEqual(keys);
    const endless = await encryptPreview(suite, random, token, {
      ...preview,
      expiresMs: undefined,
    });
    expect(await decryptPreview(suite, token, endless)).toEqual({
      ...preview,
      expiresMs: undefined,
    });
  });

  it("names the member whom it brings back, in format 3", async () => {
    const returning = { ...preview, expiresMs: undefined, returningName: "Ben" };
    const stored = fromHex("030342656e0647617264656e03416e610200");
    const encrypted = [
      await encryptedAs(inviteLabels.preview, stored),
      await encryptPreview(suite, random, token, returning),
    ];
    for (const each of encrypted)
      expect(await decryptPreview(suite, token, each)).toEqual(returning);
  });

  it("contains the key seeds for its role", async () => {
    const { read, write } = owner;
    for (const seeds of [
      { role: "reader", read },
      { role: "editor", read, write },
      owner,
    ] as const) {
      const encrypted = await encryptKeys(suite, random, token, { ...keys, seeds });
      expect(await decryptKeys(suite, token, encrypted)).toEqual({ ...keys, seeds });
    }
  });

  it("fails to decrypt with part of another invite's link, or when swapped with the invite's encrypted preview", async () => {
    const halfs = [
      { code: token.code, secret: other.secret },
      { code: other.code, secret: token.secret },
    ];
    for (const wrong of halfs) {
      expect(await decryptPreview(suite, wrong, encryptedPreview)).toBe("damaged");
      expect(await decryptKeys(suite, wrong, encryptedKeys)).toBe("damaged");
    }
    expect(await decryptPreview(suite, token, encryptedKeys)).toBe("damaged");
    expect(await decryptKeys(suite, token, encryptedPreview)).toBe("damaged");
  });

  it("is reported as damaged if any byte is wrong or missing", async () => {
    for (let at = 0; at < encryptedPreview.length; at++) {
      const tampered = encryptedPreview.map((byte, index) => (index === at ? byte ^ 1 : byte));
      expect(await decryptPreview(suite, token, tampered), `byte ${at}`).toBe("damaged");
      expect(await decryptPreview(suite, token, encryptedPreview.subarray(0, at))).toBe("damaged");
    }
    for (let at = 0; at < encryptedKeys.length; at++) {
      const tampered = encryptedKeys.map((byte, index) => (index === at ? byte ^ 1 : byte));
      expect(await decryptKeys(suite, token, tampered), `byte ${at}`).toBe("damaged");
    }
  });

  it("in an unknown format is reported as coming from a newer version", async () => {
    const later = Uint8Array.of(4, 1, 2, 3);
    const { preview: ofPreview, keys: ofKeys } = inviteLabels;
    expect(await decryptPreview(suite, token, await encryptedAs(ofPreview, later))).toBe(
      "newer version",
    );
    expect(await decryptKeys(suite, token, await encryptedAs(ofKeys, later))).toBe("newer version");
  });

  it("is reported as damaged if it decrypts to malformed content", async () => {
    const one = Uint8Array.of(1);
    const header = Uint8Array.of(1, 2, 1);
    const certificate = new Uint8Array(214);
    const wrong: Uint8Array[] = [
      new Uint8Array(0),
      one,
      Uint8Array.of(1, 9),
      // Editor's keys with a seed for admins.
      concatBytes(
        header,
        certificate,
        one,
        seed(1),
        seed(1),
        seed(2),
        seed(3),
        seed(4),
        new Uint8Array(1),
      ),
      // No certificate, no content key.
      concatBytes(Uint8Array.of(1, 2, 0, 0), seed(1), seed(2), seed(0), seed(4), new Uint8Array(1)),
    ];
    for (const plain of wrong) {
      expect(
        await decryptPreview(suite, token, await encryptedAs(inviteLabels.preview, plain)),
      ).toBe("damaged");
      expect(await decryptKeys(suite, token, await encryptedAs(inviteLabels.keys, plain))).toBe(
        "damaged",
      );
    }
  });

  it("never exceeds the relay's size limit", async () => {
    const many = <T>(length: number, each: T) => Array.from({ length }, () => each);
    const certificate = new Uint8Array(214).fill(4);
    const tooMuch: Partial<InviteKeys>[] = [
      { contentKeys: many(129, seed(1)) },
      { certificates: many(33, certificate) },
      { addresses: many(9, "https://notes.example") },
      { contentKeys: many(128, seed(1)), certificates: many(32, certificate) },
    ];
    for (const change of tooMuch) {
      const encrypting = encryptKeys(suite, random, token, { ...keys, ...change });
      await expect(encrypting).rejects.toThrow(RangeError);
    }
    const spaceName = "x".repeat(limits.nameBytesMax + 1);
    const encrypting = encryptPreview(suite, random, token, { ...preview, spaceName });
    await expect(encrypting).rejects.toThrow(RangeError);
    const full: InviteKeys = {
      ...keys,
      certificates: many(32, certificate),
      contentKeys: many(30, seed(1)),
      addresses: many(8, "https://notes.example"),
    };
    const encrypted = await encryptKeys(suite, random, token, full);
    expect(encrypted.length).toBeLessThanOrEqual(limits.inviteBytesMax);
    expect(await decryptKeys(suite, token, encrypted)).toEqual(full);
  });

  it("is stored at the relay under an id that does not reveal the secret", () => {
    const name = inviteCodeHash(suite, token.code);
    expect(name.length).toBe(16);
    expect(inviteCodeHash(suite, token.code)).toEqual(name);
    expect(inviteCodeHash(suite, other.code)).not.toEqual(name);
  });
});
