/**
 * Stores the member seed, the secret that the recovery words encode, and unlocks it for one action.
 * A device keeps it unencrypted, under a passphrase (`encryptedSeed`), or not at all.
 */
import type { Identity } from "@skein/shared/crypto/identity.ts";
import { isSeedOf, memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import { parseCarried } from "@skein/shared/space/linking-secret.ts";
import { CannotDecrypt, decryptFile, EncryptingFile } from "../api/encrypted-file.ts";
import type { Protection } from "../api/devices.ts";
import { type RecoveryMeans, usedKey } from "../api/passkeys.ts";
import type { Device } from "../core/device.ts";
import { identityRecords, type OwnIdentity, type StoredIdentity } from "../core/identity.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { spaceRecords } from "../core/space-records.ts";

type Seed = Uint8Array<ArrayBuffer>;

// Untranslated: a placeholder until the real name arrives in the personal space.
export const recoveredName = "Me";

/** Undefined unless these are this person's recovery words. */
export async function seedOfWords(
  { suite }: Device,
  { memberKeys }: OwnIdentity,
  words: string,
): Promise<Seed | undefined> {
  const typed = parseCarried(words);
  if (typed.kind !== "recovery") return undefined;
  return (await isSeedOf(suite, typed.seed, memberKeys)) ? typed.seed : undefined;
}

/** @param secret the recovery words, or the passphrase that encrypts them. */
export async function unlockSeed(
  device: Device,
  me: OwnIdentity,
  secret: string,
): Promise<Seed | undefined> {
  const typed = await seedOfWords(device, me, secret);
  if (typed !== undefined || me.sealedSeed === undefined) return typed;
  try {
    const first = await decryptFile(device.suite, new Blob([me.sealedSeed]), secret).next();
    return first.done === true ? undefined : first.value.slice();
  } catch (error) {
    if (error instanceof CannotDecrypt && error.fault === "wrong passphrase") return undefined;
    throw error;
  }
}

/** Throws unless the device has the seed. */
export function requireSeed({ seed }: OwnIdentity): Seed {
  if (seed === undefined) throw new Error("this needs the recovery words or a managing device");
  return seed;
}

/** Returns the member's key pairs. Rejects unless the device has the seed. */
export async function memberOf({ suite }: Device, me: OwnIdentity): Promise<Identity> {
  return memberOfSeed(suite, requireSeed(me));
}

export async function storeSeed(
  device: Device,
  seed: Seed,
  how: Protection["here"],
): Promise<void> {
  if (how.kind !== "passphrase") return replaceSeed(device, how.kind === "words" ? { seed } : {});
  const file = await EncryptingFile.begin(
    device.suite,
    device.env.random,
    how.passphrase,
    how.cost,
  );
  await file.add(seed);
  const encryptedSeed = new Uint8Array(await (await file.finish()).arrayBuffer());
  await replaceSeed(device, { sealedSeed: encryptedSeed });
}

export async function replaceSeed(
  { kv, tabs }: Device,
  next: Pick<StoredIdentity, "seed" | "sealedSeed">,
): Promise<void> {
  await identityRecords(kv).update("identity", (held) => {
    if (held === undefined) return undefined;
    const { seed: _seed, sealedSeed: _encryptedSeed, ...rest } = held;
    return { ...rest, ...next, isSeedTemporary: false };
  });
  tabs.post({ kind: "records" });
}

/** Ends a recovery. People delete passkeys, so one alone is no reason to delete the seed. */
export function settleSeed(personal: PersonalSettings): Promise<void> {
  const { device, identity } = personal.core;
  const { seed, deviceId } = identity();
  const isNeeded =
    personal.written(usedKey(deviceId)) !== undefined && wordsState(personal) !== "kept";
  return replaceSeed(device, isNeeded && seed !== undefined ? { seed } : {});
}

/** Only a device that was given the words writes `forget` (see `protect`) or `words-settled`. */
export function wordsState(personal: PersonalSettings): RecoveryMeans["words"] {
  const keys = personal.keysWritten().filter((key) => key.startsWith("device/"));
  return keys.some((key) => /\/(forget|words-settled)$/u.test(key)) ? "kept" : "unsaved";
}

/**
 * Marks the seed as temporary if an earlier release stored it after a recovery. Such a device
 * founded its personal space under the placeholder name. A device that was linked or restored from
 * a backup may hold the only copy of the words.
 */
export async function markEarlierRecovery({ kv }: Device): Promise<void> {
  const identities = identityRecords(kv);
  if ((await identities.get("identity"))?.isSeedTemporary !== undefined) return;
  const wasRecovered = (await spaceRecords(kv).all()).some(
    ({ value: { kind, admission, name } }) =>
      kind === "personal" && admission.kind === "founder" && name === recoveredName,
  );
  if (wasRecovered)
    await identities.update("identity", (held) => held && { isSeedTemporary: true, ...held });
}
