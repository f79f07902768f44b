import { beforeAll, describe, expect, it } from "vitest";
import { fromHex } from "../bytes/bytes.ts";
import { bytesOfId, spaceTag } from "../id/id.ts";
import { type EpochGrant, decryptGrant, encryptGrant } from "./epoch-grant.ts";
import { nobleSuite } from "./noble-suite.contract.ts";
import { decryptWithKey, type EncryptedToKey, encryptToKey } from "./encrypt-to-key.ts";
import type { AgreementPair } from "./suite.ts";

let next = 1;
const suite = nobleSuite({
  bytes: (length) => new Uint8Array(length).fill(next++),
  fraction: () => 0,
});
const space = spaceTag(fromHex("11".repeat(16)));
const seed = (value: number) => new Uint8Array(32).fill(value);
const grants: EpochGrant[] = [
  { contentKey: seed(9), seeds: { role: "reader", read: seed(1) } },
  { contentKey: seed(9), seeds: { role: "editor", read: seed(1), write: seed(2) } },
  { contentKey: seed(9), seeds: { role: "owner", read: seed(1), write: seed(2), admin: seed(3) } },
];

let ana: AgreementPair;
let eve: AgreementPair;

beforeAll(async () => {
  ana = await suite.newAgreementPair();
  eve = await suite.newAgreementPair();
});

async function encrypted(grant: EpochGrant): Promise<EncryptedToKey> {
  const result = await encryptGrant(suite, space, ana.publicKey, grant);
  if (result === undefined) throw new Error("refused");
  return result;
}

describe("a space's keys, encrypted for one recipient,", () => {
  it("decrypt for that recipient, with the keys for their role", async () => {
    for (const grant of grants) {
      const { ephemeral, encrypted: bytes } = await encrypted(grant);
      expect(await decryptGrant(suite, space, ana, { ephemeral, encrypted: bytes })).toEqual(grant);
    }
  });

  it("are encrypted with a fresh key pair each time", async () => {
    const [grant] = grants;
    if (grant === undefined) throw new Error("no grant");
    const [one, two] = [await encrypted(grant), await encrypted(grant)];
    expect(one.ephemeral).not.toEqual(two.ephemeral);
    expect(one.encrypted).not.toEqual(two.encrypted);
  });

  it("cannot be decrypted by another recipient or for another space", async () => {
    for (const grant of grants) {
      const box = await encrypted(grant);
      const elsewhere = spaceTag(fromHex("12".repeat(16)));
      expect(await decryptGrant(suite, space, eve, box)).toBeUndefined();
      expect(await decryptGrant(suite, elsewhere, ana, box)).toBeUndefined();
    }
  });

  it("fail to decrypt if any byte is corrupted", async () => {
    const [grant] = grants;
    if (grant === undefined) throw new Error("no grant");
    const { ephemeral, encrypted: bytes } = await encrypted(grant);
    const flipped = (of: Uint8Array<ArrayBuffer>, at: number) =>
      of.map((byte, index) => (index === at ? byte ^ 1 : byte));
    for (let at = 0; at < bytes.length; at++) {
      const box = { ephemeral, encrypted: flipped(bytes, at) };
      expect(await decryptGrant(suite, space, ana, box), `byte ${at}`).toBeUndefined();
    }
    for (let at = 0; at < ephemeral.length; at++) {
      const box = { ephemeral: flipped(ephemeral, at), encrypted: bytes };
      expect(await decryptGrant(suite, space, ana, box), `key byte ${at}`).toBeUndefined();
    }
  });

  it("fail to decrypt if they are malformed", async () => {
    const plains = [
      new Uint8Array(0),
      new Uint8Array(65).fill(0),
      new Uint8Array(65).fill(2),
      new Uint8Array(66).fill(1),
      new Uint8Array(97).fill(3),
    ];
    for (const plain of plains) {
      const box = await encryptToKey(suite, ana.publicKey, plain, bytesOfId(space));
      if (box === undefined) throw new Error("refused");
      expect(await decryptGrant(suite, space, ana, box)).toBeUndefined();
    }
  });
});

describe("public-key encryption", () => {
  it("fails on both sides for a key that yields no shared secret", async () => {
    const none = new Uint8Array(32);
    expect(await encryptToKey(suite, none, seed(1), seed(2))).toBeUndefined();
    expect(await decryptWithKey(suite, ana, none, new Uint8Array(48), seed(2))).toBeUndefined();
  });
});
