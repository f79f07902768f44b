/**
 * Derives a member's keys from a 16-byte seed (docs/protocol.md section 3.1). All their devices
 * hold the seed, and it can be written down as twelve words. Older identities have keys without a
 * seed.
 */
import { type Identity, type IdentityKeys, memberIdOf, publicKeysOf } from "./identity.ts";
import type { Random } from "../env.ts";
import type { Suite } from "./suite.ts";

export const memberSeedBytes = 16;

/**
 * The first bit is zero, which distinguishes a seed's twelve words from a linking secret's
 * (space/linking-secret.ts).
 */
export function newMemberSeed(random: Random): Uint8Array<ArrayBuffer> {
  const seed = random.bytes(memberSeedBytes);
  seed[0] = (seed[0] ?? 0) & 0x7f;
  return seed;
}

export const memberLabels = {
  signing: "skein/member-signing/1",
  agreement: "skein/member-agreement/1",
  /** For the personal space, which only the member's own devices share. */
  personal: "skein/personal-space/1",
} as const;

const noBytes = new Uint8Array(0);

export async function memberOfSeed(suite: Suite, seed: Uint8Array): Promise<Identity> {
  if (seed.length !== memberSeedBytes)
    throw new RangeError(`a member seed cannot have ${seed.length} bytes`);
  const derive = (label: string) => suite.deriveBytes(seed, label, noBytes);
  return {
    signing: await suite.signingPairFromSeed(await derive(memberLabels.signing)),
    agreement: await suite.agreementPairFromSeed(await derive(memberLabels.agreement)),
  };
}

/** Whether `keys` are derived from `seed`. */
export const isSeedOf = async (
  suite: Suite,
  seed: Uint8Array,
  keys: IdentityKeys,
): Promise<boolean> =>
  memberIdOf(suite, publicKeysOf(await memberOfSeed(suite, seed))) === memberIdOf(suite, keys);
