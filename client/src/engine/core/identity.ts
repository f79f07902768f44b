/**
 * This device's identity: the user's name and member keys, and the device's own keys and
 * certificate. The device's secrets are non-extractable handles (web-suite.ts). The member's secret
 * is a seed in bytes, because it is shown as recovery words. Only managing devices store it
 * (custody.ts). The record is first written when the user enters a name (first-setup.ts) or links
 * the device (linking.ts).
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
  /** The seed from which the member keys are derived. Undefined on a linked device. */
  readonly seed: Uint8Array<ArrayBuffer> | undefined;
  /** The seed encrypted with a passphrase, in the format of a backup file. */
  readonly sealedSeed?: Uint8Array<ArrayBuffer> | undefined;
  /** The seed only serves a recovery that has not finished (finish-recovery.ts). */
  readonly isSeedTemporary: boolean;
  readonly memberKeys: IdentityKeys;
  /** This is not the user's first device. */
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
  /** Releases up to 0.5.0 omit it, also after a recovery. */
  readonly isSeedTemporary?: boolean;
  readonly device: StoredKeys;
  readonly deviceCertificate: Uint8Array;
  readonly isFurther?: boolean;
}

export function custodyOf(me: OwnIdentity | undefined): Custody {
  if (me?.seed !== undefined && !me.isSeedTemporary) return "words";
  return me?.sealedSeed === undefined ? "none" : "passphrase";
}

const key = "identity";

export const identityRecords = (kv: Kv): Records<typeof key, StoredIdentity> =>
  new Records(kv, "meta", { form: 2 });

export class IdentityRecord {
  readonly #suite: WebSuite;
  readonly #records: Records<typeof key, StoredIdentity>;

  constructor(kv: Kv, suite: WebSuite) {
    this.#suite = suite;
    this.#records = identityRecords(kv);
  }

  /** Undefined until the user has entered a name. */
  async read(): Promise<OwnIdentity | undefined> {
    const stored = await this.#records.get(key);
    return stored && restoreIdentity(this.#suite, stored);
  }

  /** Stores a new identity, or returns the one that another tab created concurrently. */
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
  const device = await restoreKeys(suite, stored.device);
  const { name, seed, sealedSeed: encryptedSeed, deviceCertificate } = stored;
  const certificate = parseDeviceCertificate(deviceCertificate);
  if (isMalformed(certificate)) throw certificate;
  return {
    name,
    seed,
    sealedSeed: encryptedSeed,
    isSeedTemporary: stored.isSeedTemporary ?? false,
    device,
    deviceCertificate,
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
