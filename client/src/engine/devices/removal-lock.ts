/**
 * A lock that orders this device's decision to erase itself with its removals of other devices. If
 * both went ahead, two devices that store the recovery words could each delete them while relying
 * on the other's copy.
 */
import type { PersonalSettings } from "../core/settings.ts";
import { hasErasedItself } from "./device-requests.ts";

const appliedMsMax = 10_000;

/** `action` sees the writes of earlier lock holders. */
export const withRemovalLock = <Result>(
  { core }: PersonalSettings,
  action: () => Promise<Result>,
): Promise<Result> =>
  core.device.platform.locks.request(`${core.device.name}/removing devices`, async () => {
    await core.untilApplied(core.head.get(), appliedMsMax);
    return action();
  });

/** Revokes or signs out another device. Rejects once this one has begun to erase itself. */
export const removeOther = (
  personal: PersonalSettings,
  remove: () => Promise<void>,
): Promise<void> =>
  withRemovalLock(personal, () => {
    if (hasErasedItself(personal, personal.core.identity().deviceId))
      throw new Error("this device is being signed out");
    return remove();
  });
