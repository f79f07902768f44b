/** The golden vectors of new keys (docs/protocol.md section 9), in both directions. */
import { describe, expect, it } from "vitest";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { deviceId, spaceTag } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { certificateHash } from "@skein/shared/protocol/access.ts";
import { encodeRotation, verifyRotation } from "@skein/shared/protocol/rotation.ts";
import { decodeEpoch, encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { Epochs } from "@skein/shared/space/epochs.ts";
import {
  decryptGrants,
  decryptOlder,
  decryptRotation,
  type OwnKeys,
  saltOf,
  encryptRotation,
} from "@skein/shared/space/rotation.ts";
import { decryptSkip, encryptSkip } from "@skein/shared/space/skip-command.ts";
import { joinedKeys } from "@skein/shared/space/writing-key.ts";
import { AES256GCM, KDF } from "../../support/open-ssl.ts";
import { bytesOf, type Field, fieldOf, hexOf, loadVectors } from "../../support/vectors.ts";

interface RotationVector {
  readonly name: string;
  readonly contentKeys: readonly [string, string];
  readonly readSeed: string;
  readonly writeSeed: string;
  readonly adminSeed: string;
  readonly before: string;
  readonly certificate: readonly Field[];
  readonly device: { readonly id: string; readonly secret: string; readonly public: string };
  readonly gone: string;
  readonly older: string;
  readonly epoch: readonly Field[];
  readonly plain: readonly Field[];
  readonly record: readonly Field[];
  readonly keyRequest: readonly Field[];
  readonly other: string;
  readonly joined: string;
}

const vectors = loadVectors<RotationVector>("rotations.json");
let dice: Uint8Array<ArrayBuffer>[] = [];
const random = { bytes: () => dice.shift() ?? new Uint8Array(32), fraction: () => 0 };
const suite = nobleSuite(random);

/** In Noble, a secret key is its raw bytes. */
async function agreementPair({ secret }: RotationVector["device"]): Promise<OwnKeys["agreement"]> {
  dice = [fromHex(secret)];
  return suite.newAgreementPair();
}

describe.each(vectors)("key rotation: $name", (vector) => {
  const [firstKey, contentKey] = vector.contentKeys.map(fromHex) as [Uint8Array, Uint8Array];
  const certificate = bytesOf(vector.certificate);
  const bytes = bytesOf(vector.record);
  const space = spaceTag(fieldOf(vector.record, "space tag"));

  it("has a certificate whose salt is derived from the new content key", () => {
    expect(saltOf(suite, contentKey)).toEqual(fieldOf(vector.certificate, "salt"));
  });

  it("has a log record that matches the test vector, from which a device decrypts its new keys", async () => {
    const epoch = decodeEpoch(bytesOf(vector.epoch));
    if (isMalformed(epoch)) throw epoch;
    expect(toHex(encodeEpoch(epoch.certificate, epoch.grants))).toBe(hexOf(vector.epoch));
    const agreement = await agreementPair(vector.device);
    expect(toHex(agreement.publicKey)).toBe(vector.device.public);
    const own = { device: deviceId(fromHex(vector.device.id)), agreement, firstKey };
    const given = await decryptGrants(suite, space, own, certificate, epoch.grants);
    const seeds = { role: "editor", read: fromHex(vector.readSeed) };
    expect(given).toEqual({ contentKey, seeds: { ...seeds, write: fromHex(vector.writeSeed) } });
  });

  it("is stored at a relay, encrypted with the previous key", async () => {
    const rotation = await verifyRotation(suite, space, bytes);
    if (isRefusal(rotation)) throw new Error(rotation.words);
    expect(toHex(encodeRotation(rotation))).toBe(hexOf(vector.record));
    const handed = await decryptRotation(suite, firstKey, rotation);
    expect(handed?.gone).toEqual([vector.gone]);
    const agreement = await agreementPair(vector.device);
    const own = { device: deviceId(fromHex(vector.device.id)), agreement };
    const older = await decryptOlder(suite, space, own, handed?.older ?? []);
    expect(older.map(toHex)).toEqual([vector.older]);

    dice = [rotation.encrypted.slice(0, 12)];
    const by = { certificates: [certificate], admin: fromHex(vector.adminSeed) };
    const [again] = await encryptRotation(suite, random, space, firstKey, by, handed ?? never());
    expect(toHex(again ?? new Uint8Array())).toBe(hexOf(vector.record));
  });

  it("has a request for missed keys that round-trips to the golden bytes", () => {
    const keyRequest = decodeEphemeralContent(bytesOf(vector.keyRequest));
    const before = parseAccessCertificate(fromHex(vector.before));
    if (isMalformed(keyRequest) || keyRequest.kind !== "keyRequest" || isMalformed(before))
      throw new Error("no key request");
    expect(keyRequest.certificates.map(toHex)).toEqual([toHex(certificateHash(suite, before))]);
    expect(keyRequest.operations.map(({ kind }) => kind)).toEqual([0x01, 0x13]);
    expect(toHex(encodeEphemeralContent(keyRequest))).toBe(hexOf(vector.keyRequest));
  });

  it("yields the golden combined key when another rotation happens concurrently", () => {
    const epochs = new Epochs(suite);
    const other = fromHex(vector.other);
    for (const [seq, key] of [contentKey, other].entries()) {
      const rival = certificate.slice();
      rival.set(saltOf(suite, key), 38);
      const id = { replica: vector.device.id as never, seq, index: 0 };
      epochs.take({ id, lamport: seq }, encodeEpoch(rival, []));
    }
    const joined = joinedKeys(suite, epochs.all, [firstKey, contentKey, other]);
    expect(joined.map(toHex)).toEqual([vector.joined]);
  });
});

describe("a skip command", () => {
  type SkipVector = { name: string; skipped: readonly string[]; plain: readonly Field[] };
  const { skipped, plain } = loadVectors<SkipVector>("skip-commands.json")[0] ?? never();
  const vector = vectors[0] ?? never();
  const [firstKey, contentKey] = vector.contentKeys.map(fromHex) as [Uint8Array, Uint8Array];
  const certificate = bytesOf(vector.certificate);
  const space = spaceTag(fieldOf(vector.record, "space tag"));
  const salt = fieldOf(plain, "salt");

  async function encrypt() {
    const epoch = decodeEpoch(bytesOf(vector.epoch));
    if (isMalformed(epoch)) throw epoch;
    dice = [Uint8Array.from(salt)];
    const skip = { contentKey, grants: epoch.grants, skipped: skipped.map(fromHex) };
    return encryptSkip(suite, random, space, skip);
  }

  async function ownKeys(): Promise<OwnKeys> {
    const agreement = await agreementPair(vector.device);
    return { device: deviceId(fromHex(vector.device.id)), agreement, firstKey };
  }

  it("has the golden plaintext, whose skipped keys OpenSSL encrypts alike", async () => {
    const by = { certificates: [certificate], admin: fromHex(vector.adminSeed) };
    const handed = await encrypt();
    dice = [new Uint8Array(12)];
    const [command] = await encryptRotation(suite, random, space, firstKey, by, handed);
    const rotation = await verifyRotation(suite, space, command ?? never());
    if (isRefusal(rotation)) throw new Error(rotation.words);
    const parsed = parseAccessCertificate(certificate);
    if (isMalformed(parsed)) throw parsed;
    const boxKey = KDF(firstKey, "skein/rotation-box/1", certificateHash(suite, parsed));
    const box = AES256GCM(
      boxKey,
      rotation.encrypted.subarray(0, 12),
      bytesOf(plain),
      fromHex(space),
    );
    expect(toHex(rotation.encrypted.subarray(12))).toBe(toHex(box));

    const key = KDF(contentKey, "skein/skipped-keys/1", salt);
    const keys = AES256GCM(key, new Uint8Array(12), fromHex(skipped.join("")), fromHex(space));
    expect(toHex(keys)).toBe(toHex(fieldOf(plain, "skipped keys")));
  });

  it("gives the recipient of a grant the newest and the skipped keys", async () => {
    const opened = await decryptSkip(suite, space, [await ownKeys()], certificate, await encrypt());
    expect(opened).toMatchObject({ contentKey, skipped: skipped.map(fromHex) });
  });

  it("gives no keys if the skipped ones are corrupted", async () => {
    const handed = await encrypt();
    handed.older[0]?.encrypted.fill(0, 0, 4);
    expect(await decryptSkip(suite, space, [await ownKeys()], certificate, handed)).toBeUndefined();
  });
});

function never(): never {
  throw new Error("a record that does not open");
}
