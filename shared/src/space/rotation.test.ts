/** Tests key rotation, from creating the keys to which devices receive them. */
import { beforeAll, describe, expect, it } from "vitest";
import { equalBytes, fromHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { AgreementPair } from "../crypto/suite.ts";
import { deviceId, memberId } from "../id/id.ts";
import { isRefusal } from "../log/refusal.ts";
import { verifyCertificateChain } from "../protocol/access.ts";
import { parseRotation, verifyRotation } from "../protocol/rotation.ts";
import { decodeEpoch, encodeEpoch, roleOfGrant } from "./epoch-operation.ts";
import { type NewSpace, newSpace } from "./new-space.ts";
import {
  contentKeyOf,
  newKeys,
  decryptGrants,
  decryptOlder,
  decryptRotation,
  type OwnKeys,
  type Recipient,
  encryptGrants,
  encryptOlder,
  encryptRotation,
} from "./rotation.ts";

let next = 1;
const random = {
  bytes: (length: number) => new Uint8Array(length).fill(next++),
  fraction: () => 0,
};
const suite = nobleSuite(random);
const device = (digit: string) => deviceId(fromHex(digit.repeat(32)));
const gone = [memberId(fromHex("cc".repeat(16)))];

let space: NewSpace;
let ana: AgreementPair;
let ben: AgreementPair;
let recipients: readonly Recipient[];

beforeAll(async () => {
  space = await newSpace(suite, random);
  ana = await suite.newAgreementPair();
  ben = await suite.newAgreementPair();
  recipients = [
    { device: device("a"), agreement: ana.publicKey, role: "owner" },
    { device: device("b"), agreement: ben.publicKey, role: "reader" },
  ];
});

const own = (name: string, agreement: AgreementPair) => ({
  ...{ device: device(name), agreement, firstKey: space.contentKey },
});

const change = (twice = false) =>
  newKeys(suite, random, { certificate: space.certificate, admin: space.seeds.admin }, twice);

const newestOf = ({ certificates }: { readonly certificates: readonly Uint8Array[] }) => {
  const newest = certificates.at(-1);
  if (newest === undefined) throw new Error("no certificate");
  return newest;
};

describe("rotated keys", () => {
  it("extend the space's certificate chain by one or two certificates", async () => {
    for (const twice of [false, true]) {
      const { certificates } = await change(twice);
      const verdict = await verifyCertificateChain(suite, [space.certificate, ...certificates]);
      expect(verdict).toMatchObject({ kind: "valid", space: space.tag });
      expect(certificates).toHaveLength(twice ? 2 : 1);
    }
  });

  it("are given only to the listed devices, according to their roles", async () => {
    const keys = await change();
    const grants = await encryptGrants(suite, space.tag, keys, recipients);
    expect(grants.map(roleOfGrant)).toEqual(["owner", "reader"]);
    const open = (name: string, agreement: AgreementPair) =>
      decryptGrants(suite, space.tag, own(name, agreement), newestOf(keys), grants);
    const { contentKey, seeds } = keys;
    expect(await open("a", ana)).toEqual({ contentKey, seeds });
    expect(await open("b", ben)).toEqual({
      contentKey,
      seeds: { role: "reader", read: seeds.read },
    });
    expect(await open("c", ben)).toBe("none");
    expect(await open("a", ben)).toBe("none");
  });

  it("are rejected if they do not match the certificate", async () => {
    const keys = await change();
    const others = await change();
    const handed = [
      { ...keys, contentKey: others.contentKey },
      { ...keys, seeds: others.seeds },
    ];
    for (const wrong of handed) {
      const grants = await encryptGrants(suite, space.tag, wrong, recipients);
      const bens = own("b", ben);
      expect(await decryptGrants(suite, space.tag, bens, newestOf(keys), grants)).toBe("wrong");
      // Wrong keys have no effect next to the right ones.
      const right = await encryptGrants(suite, space.tag, keys, recipients);
      const both = [...grants, ...right];
      expect(await decryptGrants(suite, space.tag, bens, newestOf(keys), both)).toMatchObject({
        contentKey: keys.contentKey,
      });
    }
  });

  it("are rejected if they come with the space's first certificate but contain a different encryption key", async () => {
    const { certificate, seeds, contentKey } = space;
    const given = async (key: Uint8Array) => {
      const grants = await encryptGrants(suite, space.tag, { seeds, contentKey: key }, recipients);
      return decryptGrants(suite, space.tag, own("a", ana), certificate, grants);
    };
    expect(await given(contentKey)).toMatchObject({ contentKey });
    expect(await given(new Uint8Array(32))).toBe("wrong");
  });

  it("are encrypted to every recipient except those with small-order keys", async () => {
    const [first] = recipients;
    if (first === undefined) throw new Error("nobody");
    const odd = { device: device("d"), agreement: new Uint8Array(32), role: "owner" } as const;
    const grants = await encryptGrants(suite, space.tag, await change(), [odd, first]);
    expect(grants.map(({ recipient }) => recipient)).toEqual([first.device]);
  });
});

describe("a key rotation record for a relay", () => {
  const encrypted = async () => {
    const anas = { device: device("a"), agreement: ana.publicKey };
    const keys = await change();
    const grants = await encryptGrants(suite, space.tag, keys, recipients);
    const { certificates, seeds } = keys;
    const by = { certificates, admin: seeds.admin };
    const older = await encryptOlder(suite, space.tag, anas, [space.contentKey, keys.contentKey]);
    const handed = { grants, gone, older };
    const before = space.contentKey;
    const [record] = await encryptRotation(suite, random, space.tag, before, by, handed);
    if (record === undefined) throw new Error("no record");
    return { record, handed, keys };
  };

  it("decrypts with the previous content key, and lists who was removed", async () => {
    const { record, handed, keys } = await encrypted();
    const rotation = await verifyRotation(suite, space.tag, record);
    if (isRefusal(rotation)) throw new Error(rotation.words);
    expect(rotation.certificates).toEqual(keys.certificates);
    expect(await decryptRotation(suite, space.contentKey, rotation)).toEqual(handed);
    expect(await decryptRotation(suite, keys.contentKey, rotation)).toBeUndefined();
    const open = (of: OwnKeys) => decryptOlder(suite, space.tag, of, handed.older);
    expect(await open(own("a", ana))).toEqual([space.contentKey, keys.contentKey]);
    expect(await open(own("b", ben))).toEqual([]);
    // The relay can read no device id in it.
    const text = Buffer.from(record).toString("hex");
    for (const { device: id } of recipients) expect(text).not.toContain(id);
  });

  it("is refused when an owner has not signed it, and for another space", async () => {
    const { record } = await encrypted();
    for (const at of [20, 300, record.length - 1]) {
      const changed = record.with(at, (record[at] ?? 0) ^ 1);
      expect(await verifyRotation(suite, space.tag, changed)).toMatchObject({ kind: "refused" });
    }
    const other = (await newSpace(suite, random)).tag;
    expect(await verifyRotation(suite, other, record)).toMatchObject({ fault: "foreign" });
    expect(isMalformed(parseRotation(record.subarray(1)))).toBe(true);
  });

  it("is split if there are too many devices for one record", async () => {
    const keys = await change();
    const [grant] = await encryptGrants(suite, space.tag, keys, recipients);
    if (grant === undefined) throw new Error("no grant");
    const { certificates, seeds } = keys;
    const by = { certificates, admin: seeds.admin };
    const many = Array.from({ length: 2_500 }, () => grant);
    const handed = { grants: many, gone: [], older: [] };
    const records = await encryptRotation(suite, random, space.tag, space.contentKey, by, handed);
    expect(records).toHaveLength(3);
    for (const record of records) expect(record.length).toBeLessThan(245_760);
  });
});

it("finds the encryption key that matches an access certificate, or returns undefined if none does", async () => {
  const keys = await change();
  const all = [space.contentKey, (await change()).contentKey, keys.contentKey];
  expect(contentKeyOf(suite, space.certificate, all)).toBe(space.contentKey);
  const found = contentKeyOf(suite, newestOf(keys), all);
  expect(found !== undefined && equalBytes(found, keys.contentKey)).toBe(true);
  expect(contentKeyOf(suite, newestOf(await change()), all)).toBeUndefined();
});

it("a key rotation operation round-trips through its encoding", async () => {
  const keys = await change();
  const grants = await encryptGrants(suite, space.tag, keys, recipients);
  const epoch = { certificate: newestOf(keys), grants };
  expect(decodeEpoch(encodeEpoch(epoch.certificate, grants))).toEqual(epoch);
  expect(isMalformed(decodeEpoch(encodeEpoch(epoch.certificate, grants).subarray(1)))).toBe(true);
});
