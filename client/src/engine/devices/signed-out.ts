/**
 * The personal settings with which one of a user's devices tells another to sign out and erase its
 * data.
 */
import type { DeviceId } from "@skein/shared/id/id.ts";
import { outKey } from "../api/devices.ts";

/** The setting that holds when the device erased its data. */
export const goneKey = (device: DeviceId): string => `device/${device}/gone`;

/**
 * Whether the device was asked to sign out or has done so. The request can be cancelled until the
 * device confirms it.
 */
export const isSignedOut = (settings: ReadonlyMap<string, string>, device: DeviceId): boolean =>
  settings.has(outKey(device)) || settings.has(goneKey(device));
