/** The devices that reminders are pushed to. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import type { PushTarget } from "../../model/settings/push-preferences.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { isSignedOut } from "../../engine/devices/signed-out.ts";
import { preferencesOf } from "../push/recipients.ts";

interface OwnTarget {
  readonly device: DeviceId;
  readonly target: PushTarget;
  readonly isThis: boolean;
}

/** The name by which an owner cancels a device's scheduled pushes in a workspace. */
export function pushDeviceId({ tag, device }: SpaceCore, member: MemberId, id: DeviceId): string {
  const text = new TextEncoder().encode(tag + member + id);
  return toHex(device.suite.hash("skein/push-device/1", text).subarray(0, 16));
}

/** Whether one of the user's devices was revoked or signed out. */
export const isEnded = (core: SpaceCore, personal: PersonalSettings, device: DeviceId): boolean =>
  isSignedOut(personal.all.get(), device) ||
  [core, personal.core].some(({ membership }) =>
    isRevokedDevice(membership.get(), core.me, device),
  );

export const ownTargets = (core: SpaceCore, personal: PersonalSettings): OwnTarget[] =>
  preferencesOf(core, core.me).flatMap(({ device, target }) =>
    target === undefined || isEnded(core, personal, device)
      ? []
      : { device, target, isThis: device === core.identity().deviceId },
  );
