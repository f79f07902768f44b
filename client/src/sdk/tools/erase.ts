/** Erases a device, once nothing would be lost with it. */
import { usesRecovery } from "../../runtime/devices/recovery-use.ts";
import { withRemovalLock } from "../../runtime/devices/removal-lock.ts";
import { goneKey } from "../../runtime/devices/signed-out.ts";
import { schedulerOf } from "../../runtime/core/engine-device.ts";
import { SkeinError } from "../errors.ts";
import type { SdkApp, SdkSpace } from "../runtime-types.ts";
import type { DeviceContext } from "./context.ts";
import { isRecoverable, startIfPossible } from "./personal-space.ts";
import { isDisconnected, isRemoved, isSent, poll } from "./waits.ts";

const sentWithinMs = 10_000;
const announcedWithinMs = 2_000;

export async function erase(context: DeviceContext, force: boolean): Promise<void> {
  const { life } = context;
  const app = await life.run(() => startIfPossible(context));
  if (app !== undefined && !force) {
    await life.write(() => life.flush());
    await life.run((signal) => untilAllSent(app, signal));
  }
  // After a concurrent `close` or `erase`, the storage may belong to a new device.
  life.checkOpen();
  await life.close();
  if (app !== undefined) {
    // A failing disk or relay must not prevent the erasure.
    await schedulerOf(app.engine.device).within(
      announcedWithinMs,
      announce(app).catch(() => {}),
    );
  }
  await context.erase();
}

async function untilAllSent(app: SdkApp, signal: AbortSignal): Promise<void> {
  const { held } = app.engine;
  const personal = held.personal.get();
  await Promise.all([personal?.ready, ...held.cores.get().map(({ ready }) => ready)]);
  const listsKeys = personal !== undefined && usesRecovery(held) && !isRemoved(personal.core);
  const isSafe = (space: SdkSpace): boolean =>
    isRemoved(space.core) ||
    (isSent(space.core) &&
      space.core.outgoing.get().size === 0 &&
      (!listsKeys || isRecoverable(personal, space)));
  // Conversations count too.
  const unsent = (): SdkSpace[] =>
    held.all
      .get()
      .flatMap(({ tag }) => app.space(tag) ?? [])
      .filter((space) => !isSafe(space));
  await poll(() => unsent().every(({ core }) => isDisconnected(app, core)), signal, sentWithinMs);
  const [space] = unsent();
  if (space === undefined) return;
  throw new SkeinError(
    "unreachable",
    `"${space.name.get()}" has unsent changes. Wait for \`sync\`, or discard them with \`erase({ force: true })\`.`,
  );
}

/** Tells the person's other devices. A copy from a credential stays silent, because its device lives on. */
async function announce(app: SdkApp): Promise<void> {
  const { held, device, account } = app.engine;
  const personal = held.personal.get();
  if (personal === undefined || !usesRecovery(held) || device.platform.staleCopy) return;
  if (isDisconnected(app, personal.core)) return;
  const key = goneKey(account.current.deviceId);
  await withRemovalLock(personal, () => personal.set(key, String(device.env.clock.now())));
  await personal.core.untilSent(personal.core.head.get());
}
