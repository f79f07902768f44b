/**
 * Stores a space's retired replicas as an addressed register of the replica id of zeros. No key
 * yields that id, so no device can write it. Backups include it.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { idBytes, type RegisterName, replicaId, type SpaceTag } from "@skein/shared/id/id.ts";
import { addressedPrefix } from "@skein/shared/log/addressed.ts";
import { registerBodyHash } from "@skein/shared/log/register-signature.ts";
import { publicKeyBytes } from "@skein/shared/log/replica-key.ts";
import {
  encodeRetiredGroups,
  readRetiredGroups,
  RetiredReplicas,
} from "@skein/shared/protocol/retirement.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import type { RelayStore, StoredCertificate } from "../store/store.ts";

const replica = replicaId(new Uint8Array(idBytes.replica));
const name = addressedPrefix.padEnd(2 * idBytes.register, "0") as RegisterName;

/** Every departure changes the keys, so most spaces need no read of the list. */
export const mayHaveRetired = (newest: StoredCertificate | undefined): boolean =>
  newest !== undefined && newest.n > 0;

export async function readRetiredList(
  store: RelayStore,
  space: SpaceTag,
): Promise<StoredRegister | undefined> {
  const found = await store.addressedRegisters(space, { name, senders: [] });
  return found.find((each) => each.replica === replica);
}

export function encodeRetiredList(
  suite: VerifyingSuite,
  { groups }: RetiredReplicas,
  number: number,
): StoredRegister {
  const bytes = encodeRetiredGroups(groups);
  const publicKey = new Uint8Array(publicKeyBytes);
  return { replica, publicKey, name, number, bodyHash: registerBodyHash(suite, bytes), bytes };
}

/** An unreadable list counts as empty, until an owner sends it again. */
export function decodeRetiredList({ bytes }: StoredRegister): RetiredReplicas {
  const groups = decode(bytes, readRetiredGroups);
  return new RetiredReplicas(isMalformed(groups) ? [] : groups);
}
