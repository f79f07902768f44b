/**
 * Decides which requests to sign out or to delete the recovery words (the seed) a device obeys. The
 * requests are personal settings, which any of the user's devices can write.
 */
import type { DeviceId } from "@skein/shared/id/id.ts";
import { outKey } from "../api/devices.ts";
import { custodyOf } from "../core/identity.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { goneKey } from "./signed-out.ts";
import { authorOf, isByRevoked, isSigned } from "./signed-settings.ts";

/** The setting that says how the device stores the recovery words (its `Custody`). */
export const custodyKey = (device: DeviceId): string => `device/${device}/custody`;
/** The setting that holds when the device was asked to delete the recovery words. */
export const forgetKey = (device: DeviceId): string => `device/${device}/forget`;

export const hasErasedItself = (personal: PersonalSettings, device: DeviceId): boolean =>
  personal.bytesOf(goneKey(device)) !== undefined && authorOf(personal, goneKey(device)) === device;

async function isValidOut(personal: PersonalSettings, device: DeviceId): Promise<boolean> {
  const key = outKey(device);
  const author = authorOf(personal, key);
  if (personal.bytesOf(key) === undefined || author === undefined) return false;
  return author === device || isSigned(personal, key);
}

export const mustSignOut = async (personal: PersonalSettings, device: DeviceId): Promise<boolean> =>
  hasErasedItself(personal, device) || isValidOut(personal, device);

/**
 * Cancels invalid sign-out requests, which would otherwise stop a device's notifications
 * permanently.
 * @param target if given, other devices are left to cancel their own `out` setting, unless its
 * author is revoked.
 */
export async function cancelForgedSignOuts(
  personal: PersonalSettings,
  target?: DeviceId,
): Promise<void> {
  const { membership, me } = personal.core;
  const cancel = async (key: string, isValid: boolean | Promise<boolean>): Promise<void> => {
    const version = personal.versionOf(key);
    if (personal.bytesOf(key) === undefined || authorOf(personal, key) === undefined) return;
    if (!(await isValid) && version === personal.versionOf(key)) await personal.set(key, "");
  };
  for (const { device } of membership.get().members.get(me)?.replicas ?? []) {
    if (hasErasedItself(personal, device)) continue;
    await cancel(goneKey(device), false);
    if (device === (target ?? device) || isByRevoked(personal, outKey(device)))
      await cancel(outKey(device), isValidOut(personal, device));
  }
}

/**
 * The custody value that this tab last published. Two copies of one profile may differ, and must
 * not overwrite each other forever.
 */
const published = new WeakMap<PersonalSettings, string>();

/** Deletes the seed on request or after a revocation, and publishes what this device holds. */
export async function updateCustody(
  personal: PersonalSettings,
  reload: () => Promise<void>,
): Promise<void> {
  const { device, identity, record } = personal.core;
  const { seed, sealedSeed: encryptedSeed, deviceId } = identity();
  const isRevoked = record.get().removed !== undefined;
  const isAsked = seed !== undefined && (await isSigned(personal, forgetKey(deviceId)));
  if (isAsked || (isRevoked && (seed ?? encryptedSeed) !== undefined)) {
    await (await import("./custody.ts")).replaceSeed(device, {});
    await reload();
  }
  const key = custodyKey(deviceId);
  // A thief could extract a temporary seed too.
  const custody = identity().isSeedTemporary ? "words" : custodyOf(identity());
  const isCurrent = [personal.get(key).get(), published.get(personal)].includes(custody);
  if (isRevoked || (isCurrent && authorOf(personal, key) === deviceId)) return;
  await personal.set(key, custody);
  published.set(personal, custody);
}
