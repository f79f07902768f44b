/**
 * How a device that another one of its person has signed out lets go of everything (docs/protocol.md section 10.2),
 * in the tab that leads. What was written on it goes out first. It binds the app, and nobody who has copied its keys
 * (docs/design/devices.md).
 */
import { outgoingFiles } from "@skein/shared/device/file-shelf.ts";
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
  /** Takes away all that is stored here, in all tabs. */
  readonly forget: () => Promise<void>;
  readonly isClosed: () => boolean;
}

const lookEveryMs = 250;
/** Timers of a hidden tab run once a second, and after some minutes once a minute. */
const stepMsMax = 2_000;
/** So long what was written here may take to reach the others, while there is a connection: then it is lost. */
const sendsForMs = 60_000;

/** Resolves without having done it where this device stays after all. */
export async function signOut(place: SigningOut): Promise<void> {
  const { cores, personal, forget } = place;
  const core = cores.get().find(({ record }) => record.get().kind === "personal");
  if (core === undefined) return;
  if (!(await untilSent(place, core, () => cores.get()))) return;
  if (!(await withRemovalLock(personal, () => markGone(place)))) return;
  if (await untilSent(place, core, () => [core])) await forget();
}

/** The point of no return. False if this device stays. */
async function markGone({ device, me, personal }: SigningOut): Promise<boolean> {
  const { core } = personal;
  await cancelForgedSignOuts(personal);
  if (!(await mustSignOut(personal, me))) return false;
  const { replicas = [] } = core.membership.get().members.get(core.me) ?? {};
  const devices = replicas.map((each) => each.device);
  // A managing device asks without the words being typed, so it must not erase their last copy.
  const managing = devices.filter((each) => reportedCustody(personal, each) !== "none");
  const author = authorOf(personal, outKey(me));
  const groups = managing.some((each) => each === author) ? [devices, managing] : [devices];
  if (groups.some((group) => whoStays(group, personal.all.get()) === me)) {
    await personal.set(outKey(me), "");
    return false;
  }
  await personal.set(goneKey(me), String(device.env.clock.now()));
  return true;
}

/** False if there is no reason any more. */
async function untilSent(
  { device, me, personal, status, isClosed }: SigningOut,
  core: SpaceCore,
  cores: () => readonly SpaceCore[],
): Promise<boolean> {
  const { clock } = device.env;
  let [leftMs, beforeMs] = [sendsForMs, 0];
  while (!isClosed() && (await mustSignOut(personal, me))) {
    const beganAtMs = clock.now();
    const there = status.get().spaces.get(core.tag);
    if (leftMs <= 0 || (there?.equal === true && (await areSent(device, cores())))) return true;
    await new Promise((done) => setTimeout(done, lookEveryMs));
    const stepMs = Math.max(0, clock.now() - beganAtMs);
    // A device that slept had no connection meanwhile. One long step after another is a hidden tab's timer.
    const hasSlept = stepMs > stepMsMax && beforeMs <= stepMsMax;
    if (there?.network.kind === "connected" && !hasSlept) leftMs -= stepMs;
    beforeMs = stepMs;
  }
  return false;
}

async function areSent({ kv }: Device, cores: readonly SpaceCore[]): Promise<boolean> {
  for (const { tag, record, pending, head, sent } of cores) {
    // Nobody there takes anything from this person any more.
    if (record.get().removed !== undefined) continue;
    if (pending > 0 || sent.get().storedTo < head.get()) return false;
    if ((await outgoingFiles(kv, tag)).length > 0) return false;
  }
  return true;
}

/**
 * Devices that were apart may have signed out each other, and with the last of them everything would be gone: whoever
 * was told last stays then. Undefined while there is another one.
 */
function whoStays(
  devices: readonly DeviceId[],
  settings: ReadonlyMap<string, string>,
): DeviceId | undefined {
  const left = devices.filter((device) => !settings.has(goneKey(device)));
  if (left.some((device) => !settings.has(outKey(device)))) return undefined;
  const toldAt = (device: DeviceId) => Number(settings.get(outKey(device)));
  return left.toSorted((a, b) => toldAt(b) - toldAt(a) || (a < b ? -1 : 1))[0];
}
