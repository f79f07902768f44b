/** Member, device and replica keys, and their certificates (section 3). */
import { randomBytes } from "node:crypto";
import { check, concat, type Reader } from "./bytes.ts";
import { hash16, publicKey, sign, verify, VERSION_AND_SUITE } from "./crypto.ts";

export interface Identity {
  readonly memberId: Buffer;
  readonly deviceId: Buffer;
  readonly agreementSecret: Buffer;
  readonly replicaSeed: Buffer;
  /** The payload of `introduce`. */
  readonly introduction: Buffer;
}

function certify(seed: Buffer, label: string, ...fields: Buffer[]): Buffer {
  const body = concat(VERSION_AND_SUITE, ...fields);
  return concat(body, sign(seed, label, body));
}

/** Creates a member with one device and no recovery words. */
export function createIdentity(tag: Buffer): Identity {
  const [member, device] = [randomBytes(32), randomBytes(32)];
  const [agreementSecret, replicaSeed] = [randomBytes(32), randomBytes(32)];
  const memberKeys = concat(publicKey(member), publicKey(randomBytes(32), "agreement"));
  const deviceKeys = concat(publicKey(device), publicKey(agreementSecret, "agreement"));
  return {
    memberId: hash16("skein/member", memberKeys),
    deviceId: hash16("skein/device", deviceKeys),
    agreementSecret,
    replicaSeed,
    introduction: concat(
      certify(member, "skein/device-certificate", memberKeys, deviceKeys),
      certify(device, "skein/replica-certificate", tag, publicKey(device), publicKey(replicaSeed)),
    ),
  };
}

/** Verifies an `introduce` payload and returns the member id. */
export function verifyIntroduction(input: Reader, tag: Buffer, replicaKey: Buffer): Buffer {
  const [device, replica] = [input.take(194), input.take(146)];
  input.end();
  const deviceKey = device.subarray(66, 98);
  const expected = concat(VERSION_AND_SUITE, tag, deviceKey, replicaKey);
  check(device.subarray(0, 2).equals(VERSION_AND_SUITE), "Unknown certificate version");
  check(replica.subarray(0, -64).equals(expected), "Certificate of another replica");
  verify(device.subarray(2, 34), "skein/device-certificate", device);
  verify(deviceKey, "skein/replica-certificate", replica);
  return hash16("skein/member", device.subarray(2, 66));
}
