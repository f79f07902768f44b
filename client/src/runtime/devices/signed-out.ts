/** What a person's devices say to each other when one of them is to forget everything: settings, by the device. */
import type { DeviceId } from "@skein/shared/id/id.ts";
import { outKey } from "../api/devices.ts";

/** @public */
export { outKey } from "../api/devices.ts";

/** When it let go of everything. */
export const goneKey = (device: DeviceId): string => `device/${device}/gone`;

/** Whether it is to go. That may be taken back until the device has said that it is gone. */
export const isSignedOut = (settings: ReadonlyMap<string, string>, device: DeviceId): boolean =>
  settings.has(outKey(device)) || settings.has(goneKey(device));
