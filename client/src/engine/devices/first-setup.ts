/** Creates identities and spaces locally, with fresh keys. */
import { makeDeviceCertificate, newIdentity, publicKeysOf } from "@skein/shared/crypto/identity.ts";
import { memberLabels, memberOfSeed, newMemberSeed } from "@skein/shared/crypto/member-seed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import { newSpace, spaceOfSecret } from "@skein/shared/space/new-space.ts";
import type { Device } from "../core/device.ts";
import { type OwnIdentity, type StoredIdentity, storeKeys } from "../core/identity.ts";
import { newReplica, type SpaceRecord } from "../core/space-records.ts";

/**
 * Creates a device identity for the member with this seed, or for a new member if no seed is given.
 */
export async function newPerson(
  { suite, env }: Device,
  name: string,
  seed = newMemberSeed(env.random),
): Promise<StoredIdentity> {
  const [member, device] = await Promise.all([memberOfSeed(suite, seed), newIdentity(suite)]);
  return {
    name,
    seed,
    device: storeKeys(suite, device),
    deviceCertificate: await makeDeviceCertificate(suite, member, publicKeysOf(device)),
  };
}

export async function foundSpace(
  { suite, env, relay }: Device,
  identity: OwnIdentity,
  kind: SpaceKind,
  name: string,
): Promise<{ readonly tag: SpaceTag; readonly record: SpaceRecord }> {
  const { seed } = identity;
  // The personal space stores the keys of the user's other spaces. It is derived from the seed, so
  // that the seed alone can recover them all.
  const { tag, certificate, seeds, contentKey } =
    kind === "personal" && seed !== undefined
      ? await spaceOfSecret(suite, seed, memberLabels.personal)
      : await newSpace(suite, env.random, identity.memberId);
  const record: SpaceRecord = {
    kind,
    name,
    seeds,
    certificates: [certificate],
    contentKeys: [contentKey],
    relays: [relay],
    replica: await newReplica(suite, identity, tag),
    admission: { kind: "founder" },
    sinceMs: env.clock.now(),
    links: [],
  };
  return { tag, record };
}
