/** Waits for the personal space, in which a person's devices list their spaces and keys. */
import { codes } from "@skein/shared/protocol/codes.ts";
import { tagOfOwnSpace } from "@skein/shared/space/own-space.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { opensSpace } from "../../engine/devices/listed-keys.ts";
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import { isListed, listedIn } from "../../engine/devices/space-list.ts";
import { SkeinError } from "../errors.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { DeviceContext } from "./context.ts";
import { waitForRelay } from "./relay-wait.ts";
import { isCurrent, isDisconnected, isRemoved, isSent, poll, statusOf } from "./waits.ts";

/** Changed keys can be withheld from the list for long (engine/devices/safe-listing.ts). */
const newKeysWithinMs = 5_000;

/** Undefined on a new device without a relay. */
export const startIfPossible = ({ start }: DeviceContext): Promise<Engine | undefined> =>
  start().catch((error: unknown) => {
    if (error instanceof SkeinError && error.code === "no-relay") return undefined;
    throw error;
  });

/** Runs one task of the device at a time, after loading what other tabs have stored. */
export function exclusively<Result>(
  app: Engine,
  signal: AbortSignal,
  task: () => Promise<Result>,
): Promise<Result> {
  const { device, account } = app;
  return device.platform.locks.request(`${device.name}/account`, { signal }, async () => {
    await account.readRecords();
    return task();
  });
}

export async function personalOf(app: Engine): Promise<PersonalSettings> {
  const { held, account } = app;
  if (app.me.get() === undefined)
    throw new SkeinError("not-found", "This device belongs to nobody yet. Call `recover` first.");
  if (held.personal.get() === undefined) await held.entry.foundPersonal(account.current);
  const [core, personal] = held.personalSpace();
  await Promise.all([core.ready, personal.ready]);
  return personal;
}

export function checkNotRevoked({ core }: PersonalSettings): void {
  if (isRemoved(core))
    throw new SkeinError("refused", "This device was revoked. Call `erase`, and then `recover`.");
}

/** Waits for a condition that needs the personal space's relay. Rejects if it refuses or is unreachable. */
export async function untilAtRelay(
  app: Engine,
  personal: PersonalSettings,
  isDone: () => boolean,
  signal: AbortSignal,
): Promise<void> {
  const { core } = personal;
  const check = (): boolean => {
    checkNotRevoked(personal);
    if (isDone()) return true;
    const network = statusOf(app, core)?.network;
    // It is admitted after one of the person's spaces. After a revocation, the words open it in steps.
    const mayEnd: readonly number[] = [codes.unknownSpace, codes.unproven];
    if (network?.kind !== "refused" || mayEnd.includes(network.code)) return false;
    throw new SkeinError(
      "refused",
      `${network.relay} refuses this person's list of spaces: ${network.reason}`,
    );
  };
  const [relay = core.device.relay] = core.record.get().relays;
  await waitForRelay(
    core.device,
    {
      relay,
      network: () => statusOf(app, core)?.network,
      connectNow: () => app.link.wish({ kind: "connect now" }),
      isDone: check,
    },
    signal,
  );
}

/** Waits until this device has opened every space that the relay's copy lists. */
export async function untilArrived(app: Engine, signal: AbortSignal): Promise<void> {
  const { device, held } = app;
  const personal = await personalOf(app);
  const isKnown = (): boolean => {
    const network = statusOf(app, personal.core)?.network;
    // A private relay refuses a list that it has never stored.
    const isAbsent = network?.kind === "refused" && network.code === codes.unknownSpace;
    return isAbsent || isCurrent(app, personal.core);
  };
  await untilAtRelay(app, personal, isKnown, signal);
  await personal.load();
  const left = (await held.records()).filter(({ value }) => value.left !== undefined);
  for (const tag of [...personal.bytes.keys()].flatMap((key) => tagOfOwnSpace(key) ?? [])) {
    const listing = listedIn(personal, tag);
    if (listing === "unknown" || listing?.state !== "in" || listing.within !== undefined) continue;
    if (left.some(({ key }) => key === tag) || !(await opensSpace(device, listing.keys, tag)))
      continue;
    const isOpen = (): boolean => app.spaces.get().some((each) => each.tag === tag);
    await untilAtRelay(app, personal, () => isOpen() || !isInList(personal, { tag }), signal);
  }
}

function isInList(personal: PersonalSettings, { tag }: Pick<Space, "tag">): boolean {
  const listing = listedIn(personal, tag);
  return listing === "unknown" || listing?.state === "in";
}

/** Whether the words restore the space, or have no need to. */
export const isRecoverable = (personal: PersonalSettings, { core }: Space): boolean =>
  isRemoved(core) ||
  core.record.get().left !== undefined ||
  (isInList(personal, core) && isSent(personal.core));

/** Waits until the words restore the space, if they are in use and their relay is reachable. */
export async function untilListed(app: Engine, space: Space, signal: AbortSignal): Promise<void> {
  if (!usesRecovery(app.held.personal.get())) return;
  const personal = await personalOf(app);
  const isFutile = (): boolean =>
    [personal.core, space.core].some((core) => isDisconnected(app, core));
  const hasNewKeys = (): boolean => isListed(personal, space.tag, space.core.record.get());
  await poll(() => isFutile() || hasNewKeys(), signal, newKeysWithinMs);
  await poll(() => isFutile() || isRecoverable(personal, space), signal);
}
