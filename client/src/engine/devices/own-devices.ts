/**
 * Lists the user's devices and whether each is online. Each publishes its details in the personal
 * space, the hidden space that only the user's devices share.
 */
import type { DeviceId } from "@skein/shared/id/id.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import type { Device } from "../core/device.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { custodyKey, forgetKey, hasErasedItself } from "./device-requests.ts";
import { reportedSeenMs } from "./last-seen.ts";
import { authorOf } from "./signed-settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";
import { type Custody, outKey, deviceNameKey, type OwnDevice } from "../api/devices.ts";

const seenKey = (device: DeviceId): string => `device/${device}/seen`;

/**
 * How often the last-seen time is updated. Every update stays in the log forever, so this is rare.
 */
const lastSeenIntervalMs = 20 * 3_600_000;

/** Publishes this device's name if it has none, and its last-seen time if that is outdated. */
export async function publishDeviceInfo(
  { platform, env }: Device,
  personal: PersonalSettings,
  device: DeviceId,
): Promise<void> {
  const name = deviceNameKey(device);
  if (personal.get(name).get() === undefined) {
    await personal.set(name, nameOfBrowser(platform.describe()));
  }
  const now = env.clock.now();
  const publishedMs = Number(personal.get(seenKey(device)).get() ?? 0);
  if (Math.abs(now - publishedMs) > lastSeenIntervalMs)
    await personal.set(seenKey(device), String(now));
}

export function ownDevices(
  core: SpaceCore,
  personal: PersonalSettings,
  status: Observable<LeaderStatus>,
): Observable<readonly OwnDevice[]> {
  return derived(
    [core.membership, personal.all, status, core.registersVersion],
    ({ members }, settings, { spaces }) => {
      const facts = spaces.get(core.tag)?.presence ?? [];
      const own = new Map<DeviceId, OwnDevice>();
      for (const { device, replica } of members.get(core.me)?.replicas ?? []) {
        if (hasErasedItself(personal, device)) continue;
        const presenceFact = facts.find((fact) => fact.replica === replica);
        const times = [
          Number(settings.get(seenKey(device)) ?? 0),
          presenceFact?.heardAtMs ?? 0,
          reportedSeenMs(core, replica),
        ];
        const custody = reportedCustody(personal, device);
        own.set(device, {
          device,
          name: settings.get(deviceNameKey(device)) ?? t("A device"),
          isThis: replica === core.replica,
          isHere: replica === core.replica || (presenceFact?.presence ?? "offline") !== "offline",
          isTold: settings.has(outKey(device)),
          seenAtMs: Math.max(...times) || undefined,
          custody,
          isForgetting: (custody ?? "words") === "words" && settings.has(forgetKey(device)),
        });
      }
      return [...own.values()].sort((a, b) => Number(b.isThis) - Number(a.isThis));
    },
    sameValue,
  );
}

export function reportedCustody(personal: PersonalSettings, device: DeviceId): Custody | undefined {
  const key = custodyKey(device);
  if (authorOf(personal, key) !== device) return undefined;
  const value = personal.get(key).get();
  return (["words", "passphrase", "none"] as const).find((each) => each === value);
}

// Untranslated: product names.
const browsers = [
  ["Firefox", /firefox\/|fxios\//i],
  ["Edge", /edga?\/|edgios\//i],
  ["Opera", /opr\//i],
  ["Samsung Internet", /samsungbrowser\//i],
  ["Chrome", /chrome\/|crios\//i],
  ["Safari", /safari\//i],
] as const;

// Untranslated: product names.
const systems = [
  ["Android", /android/i],
  ["iPhone", /iphone/i],
  ["iPad", /ipad/i],
  ["Windows", /windows/i],
  ["ChromeOS", /cros/i],
  ["Mac", /mac os/i],
  ["Linux", /linux/i],
] as const;

/** The default device name, such as "Firefox on Linux". */
export function nameOfBrowser(userAgent: string): string {
  const find = (among: readonly (readonly [string, RegExp])[]) =>
    among.find(([, pattern]) => pattern.test(userAgent))?.[0];
  const [browser, system] = [find(browsers), find(systems)];
  if (browser === undefined) return system ?? t("A device");
  return system === undefined
    ? browser
    : withoutIsolates(t("{browser} on {system}", { browser, system }));
}
