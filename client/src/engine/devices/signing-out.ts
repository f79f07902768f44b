/**
 * Erases this device after another of the user's devices has signed it out (docs/protocol.md
 * section 10.2). Runs in the leader tab. Unsent data is sent first. Only the app obeys a sign-out:
 * it does not stop someone who has copied the device's keys (docs/design/devices.md).
 */
import { outgoingFiles } from "@skein/shared/device/outgoing-files.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Device } from "../core/device.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { cancelForgedSignOuts, mustSignOut } from "./device-requests.ts";
import { reportedCustody } from "./own-devices.ts";
import { withRemovalLock } from "./removal-lock.ts";
import { authorOf } from "./signed-settings.ts";
import { goneKey } from "./signed-out.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";
import { outKey } from "../api/devices.ts";

export interface SigningOut {
  readonly device: Device;
  readonly me: DeviceId;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly personal: PersonalSettings;
  readonly status: Observable<LeaderStatus>;
  /** Deletes everything that this device stores, in all tabs. */
  readonly forget: () => Promise<void>;
  readonly isClosed: () => boolean;
}

const pollEveryMs = 250;
/**
 * A longer poll step suggests that the device slept. A hidden tab's timers fire once a second, and
 * after a few minutes once a minute.
 */
const stepMsMax = 2_000;
/** How much connected time unsent data gets to reach other devices. After that it is lost. */
const sendTimeoutMs = 60_000;

/** Resolves without erasing anything if the sign-out is cancelled. */
export async function signOut(place: SigningOut): Promise<void> {
  const { cores, personal, forget } = place;
  const core = cores.get().find(({ record }) => record.get().kind === "personal");
  if (core === undefined) return;
  if (!(await untilSent(place, core, () => cores.get()))) return;
  if (!(await withRemovalLock(personal, () => markGone(place)))) return;
  if (await untilSent(place, core, () => [core])) await forget();
}

/**
 * Records that this device is erasing itself, which cannot be undone. Returns false if the sign-out
 * is cancelled.
 */
async function markGone({ device, me, personal }: SigningOut): Promise<boolean> {
  const { core } = personal;
  await cancelForgedSignOuts(personal);
  if (!(await mustSignOut(personal, me))) return false;
  const { replicas = [] } = core.membership.get().members.get(core.me) ?? {};
  const devices = replicas.map((each) => each.device);
  // A managing device, one that stores the recovery words, can request a sign-out without the user
  // typing them. So its request must not erase their last copy.
  const managing = devices.filter((each) => reportedCustody(personal, each) !== "none");
  const author = authorOf(personal, outKey(me));
  const groups = managing.some((each) => each === author) ? [devices, managing] : [devices];
  if (groups.some((group) => survivingDevice(group, personal.all.get()) === me)) {
    await personal.set(outKey(me), "");
    return false;
  }
  await personal.set(goneKey(me), String(device.env.clock.now()));
  return true;
}

/**
 * Waits until the spaces' data is sent or the time is up. Returns false if the sign-out is
 * cancelled or the tab closes.
 */
async function untilSent(
  { device, me, personal, status, isClosed }: SigningOut,
  core: SpaceCore,
  cores: () => readonly SpaceCore[],
): Promise<boolean> {
  const { clock } = device.env;
  let [leftMs, beforeMs] = [sendTimeoutMs, 0];
  while (!isClosed() && (await mustSignOut(personal, me))) {
    const beganAtMs = clock.now();
    const there = status.get().spaces.get(core.tag);
    const mayHaveMoved = cores().some(
      ({ tag, record, head }) =>
        record.get().removed === undefined &&
        (status.get().spaces.get(tag)?.surelySentTo ?? head.get()) < head.get(),
    );
    if (leftMs <= 0) return true;
    if (there?.equal === true && !mayHaveMoved && (await areSent(device, cores()))) return true;
    if (!(await device.scheduler.sleep(pollEveryMs))) return false;
    const stepMs = Math.max(0, clock.now() - beganAtMs);
    // Time asleep does not count, because there was no connection. Two long steps in a row are a
    // hidden tab's throttled timer, not sleep.
    const hasSlept = stepMs > stepMsMax && beforeMs <= stepMsMax;
    if (there?.network.kind === "connected" && !hasSlept) leftMs -= stepMs;
    beforeMs = stepMs;
  }
  return false;
}

async function areSent({ kv }: Device, cores: readonly SpaceCore[]): Promise<boolean> {
  for (const { tag, record, pending, head, sent } of cores) {
    // A space that the user was removed from no longer accepts their data.
    if (record.get().removed !== undefined) continue;
    if (pending > 0 || sent.get().storedTo < head.get()) return false;
    if ((await outgoingFiles(kv, tag)).length > 0) return false;
  }
  return true;
}

/**
 * Devices that were disconnected may have signed each other out, and erasing the last one would
 * lose everything. In that case the device that was signed out last is kept, and this returns it.
 * Returns undefined while some device is not signed out.
 */
function survivingDevice(
  devices: readonly DeviceId[],
  settings: ReadonlyMap<string, string>,
): DeviceId | undefined {
  const left = devices.filter((device) => !settings.has(goneKey(device)));
  if (left.some((device) => !settings.has(outKey(device)))) return undefined;
  const requestedAt = (device: DeviceId) => Number(settings.get(outKey(device)));
  return left.toSorted((a, b) => requestedAt(b) - requestedAt(a) || (a < b ? -1 : 1))[0];
}
