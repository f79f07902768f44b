/**
 * Who this device is: the person's name and member keys, and this device's own keys with their certificate.
 * The device's secrets are handles that the browser keeps to itself (web-suite.ts); the member's are bytes, a seed,
 * because they are shown as words. Only managing devices store it (custody.ts). First written when the person gives a
 * name (beginnings.ts) or links the device to another one (linking.ts).
 */
import type { AgreementPair, SigningPair } from "@skein/shared/crypto/suite.ts";
import {
  deviceIdOf,
  type Identity,
  type IdentityKeys,
  memberIdOf,
  parseDeviceCertificate,
  publicKeysOf,
} from "@skein/shared/crypto/identity.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import type { Custody } from "../api/devices.ts";
import type { StorableKey, WebSuite } from "../crypto/web-suite.ts";

export interface OwnIdentity {
  readonly name: string;
  /**
   * What the member keys follow from. Undefined on a linked device, and for people who came before there were
   * seeds: then `member` has their keys, on the first of their devices alone.
   */
  readonly seed: Uint8Array<ArrayBuffer> | undefined;
  /** The seed under a passphrase, in the format of a backup file. */
  readonly sealedSeed?: Uint8Array<ArrayBuffer> | undefined;
  readonly member: Identity | undefined;
  readonly memberKeys: IdentityKeys;
  /** The person had another device before this one. */
  readonly isFurther: boolean;
  readonly device: Identity;
  readonly deviceCertificate: Uint8Array;
  readonly memberId: MemberId;
  readonly deviceId: DeviceId;
}

export interface StoredPair {
  readonly publicKey: Uint8Array<ArrayBuffer>;
  readonly secret: StorableKey;
}

interface StoredKeys {
  readonly signing: StoredPair;
  readonly agreement: StoredPair;
}

export interface StoredIdentity {
  readonly name: string;
  readonly seed?: Uint8Array<ArrayBuffer>;
  readonly sealedSeed?: Uint8Array<ArrayBuffer>;
  /** In form 1 always, and since then never of a new one. */
  readonly member?: StoredKeys;
  readonly device: StoredKeys;
  readonly deviceCertificate: Uint8Array;
  readonly isFurther?: boolean;
}

export function custodyOf(me: OwnIdentity | undefined): Custody {
  if (me?.seed !== undefined) return "words";
  if (me?.sealedSeed !== undefined) return "passphrase";
  return me?.member === undefined ? "none" : "keys";
}

const key = "identity";

export const identityRecords = (kv: Kv): Records<typeof key, StoredIdentity> =>
  new Records(kv, "meta", { form: 2, upgrade: (value) => value as StoredIdentity });

export class IdentityRecord {
  readonly #suite: WebSuite;
  readonly #records: Records<typeof key, StoredIdentity>;

  constructor(kv: Kv, suite: WebSuite) {
    this.#suite = suite;
    this.#records = identityRecords(kv);
  }

  /** Undefined until the person gave a name. */
  async read(): Promise<OwnIdentity | undefined> {
    const stored = await this.#records.get(key);
    return stored && restoreIdentity(this.#suite, stored);
  }

  /** Keeps a new one, or finds the one that another tab made in the same moment. */
  async add(made: StoredIdentity): Promise<OwnIdentity> {
    const kept = await this.#records.update(key, (held) => held ?? made);
    return restoreIdentity(this.#suite, kept ?? made);
  }

  async rename(name: string): Promise<OwnIdentity | undefined> {
    const kept = await this.#records.update(key, (held) => held && { ...held, name });
    return kept && restoreIdentity(this.#suite, kept);
  }
}

export async function restoreIdentity(
  suite: WebSuite,
  stored: StoredIdentity,
): Promise<OwnIdentity> {
  const [member, device] = await Promise.all([
    stored.member && restoreKeys(suite, stored.member),
    restoreKeys(suite, stored.device),
  ]);
  const { name, seed, sealedSeed, deviceCertificate } = stored;
  const certificate = parseDeviceCertificate(deviceCertificate);
  if (isMalformed(certificate)) throw certificate;
  return {
    ...{ name, seed, sealedSeed, member, device, deviceCertificate },
    memberKeys: certificate.member,
    isFurther: stored.isFurther ?? false,
    memberId: memberIdOf(suite, certificate.member),
    deviceId: deviceIdOf(suite, publicKeysOf(device)),
  };
}

async function restoreKeys(suite: WebSuite, { signing, agreement }: StoredKeys): Promise<Identity> {
  return {
    signing: {
      publicKey: signing.publicKey,
      secret: await suite.restoreSigningKey(signing.secret),
    },
    agreement: {
      publicKey: agreement.publicKey,
      secret: await suite.restoreAgreementKey(agreement.secret),
    },
  };
}

export const storeKeys = (suite: WebSuite, { signing, agreement }: Identity): StoredKeys => ({
  signing: storePair(suite, signing),
  agreement: storePair(suite, agreement),
});

export const storePair = (
  suite: WebSuite,
  { publicKey, secret }: SigningPair | AgreementPair,
): StoredPair => ({ publicKey, secret: suite.storable(secret) });
