/** Erases a device, once nothing would be lost with it. */
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import { withRemovalLock } from "../../engine/devices/removal-lock.ts";
import { goneKey } from "../../engine/devices/signed-out.ts";
import { DocumentProvider } from "../documents/provider.ts";
import { departureOf } from "../documents/space-state.ts";
import { SkeinError } from "../errors.ts";
import type { Lifetime } from "../lifetime.ts";
import { pause } from "../pause.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { isAtAbandonedRelay } from "./abandoned-relay.ts";
import type { DeviceContext } from "./context.ts";
import { uploadAll } from "./files.ts";
import { isRecoverable, startIfPossible } from "./personal-space.ts";
import { isCurrent, isDisconnected, isRemoved, isSent, statusOf } from "./waits.ts";

const sentWithinMs = 10_000;
const recheckMs = 50;
const reconnectEveryMs = 2_000;
const announcedWithinMs = 2_000;

export async function erase(context: DeviceContext, force: boolean): Promise<void> {
  const { life } = context;
  const app = await life.run(() => startIfPossible(context));
  if (app !== undefined && !force) {
    await life.run((signal) => untilAllSent(app, life, signal));
    checkRecoverable(app);
  }
  // After a concurrent `close` or `erase`, the storage may belong to a new device.
  life.checkOpen();
  await life.close();
  if (app !== undefined) {
    // A failing disk or relay must not prevent the erasure.
    await app.device.scheduler.within(
      announcedWithinMs,
      announce(app).catch(() => {}),
    );
  }
  await context.erase();
}

/** A copy from a credential never has the only keys. */
function checkRecoverable({ held, device, spaces }: Engine): void {
  if (usesRecovery(held.personal.get()) || device.platform.staleCopy) return;
  if (spaces.get().some(({ tag }) => held.core(tag)?.record.get().removed === undefined))
    throw new SkeinError(
      "refused",
      "This device has the only keys to its spaces. Save `recoveryWords()` or leave them first, or discard the keys with `erase({ force: true })`.",
    );
}

/** Stores the edits that are only in memory. Throws if a document cannot be saved. */
async function saveDocuments(life: Lifetime): Promise<void> {
  const providers = [...life.buffers].filter((buffer) => buffer instanceof DocumentProvider);
  const paused = providers.filter((each) => !each.awarenessSync && each.delivery === "unsaved");
  for (const provider of paused) provider.connect();
  try {
    await life.write(() => life.flush());
  } finally {
    for (const provider of paused) provider.disconnect();
  }
  for (const provider of providers) {
    if (provider.delivery !== "refused" || !life.buffers.has(provider)) continue;
    if (departureOf(provider.host.core) !== undefined) continue;
    throw new SkeinError(
      "refused",
      "An open document has changes that were refused. Undo them, or discard them with `erase({ force: true })`.",
    );
  }
}

async function untilAllSent(app: Engine, life: Lifetime, signal: AbortSignal): Promise<void> {
  const { held, link } = app;
  const personal = held.personal.get();
  await Promise.all([personal?.ready, ...held.cores.get().map(({ ready }) => ready)]);
  const listsKeys =
    personal !== undefined && usesRecovery(held.personal.get()) && !isRemoved(personal.core);
  const isSafe = (space: Space): boolean =>
    isRemoved(space.core) ||
    (isSent(space.core) &&
      space.core.outgoing.get().size === 0 &&
      (!listsKeys || isRecoverable(personal, space)));
  const deadlineMs = performance.now() + sentWithinMs;
  const hasTime = (): boolean => performance.now() < deadlineMs;
  const reuploaded = new Set<Space>();
  const findUnsent = async (): Promise<Space | undefined> => {
    await saveDocuments(life);
    // Conversations count too.
    const spaces = held.all.get().flatMap(({ tag }) => app.space(tag) ?? []);
    for (const space of spaces.filter(({ core }) => !isRemoved(core))) {
      const { core } = space;
      // What has not been read yet may announce a move.
      const isRead = isCurrent(app, core);
      const isOffline =
        isDisconnected(app, core) &&
        statusOf(app, core)?.sent.storedTo === core.sent.get().storedTo;
      if (!isRead && !isOffline && hasTime()) return space;
      if (core.mayWrite && (await isAtAbandonedRelay({ core, link }))) return space;
      if (core.record.get().movedFrom && isCurrent(app, core) && !reuploaded.has(space)) {
        reuploaded.add(space);
        await uploadAll({ app, space });
      }
      if (!isSafe(space)) return space;
    }
    return undefined;
  };
  let retryAtMs = 0;
  let space = await findUnsent();
  for (let isLast = false; space !== undefined && !isLast; space = await findUnsent()) {
    // The next attempt to connect may be due only after the deadline.
    if (isDisconnected(app, space.core) && performance.now() >= retryAtMs) {
      link.wish({ kind: "connect now" });
      retryAtMs = performance.now() + reconnectEveryMs;
    }
    await pause(recheckMs, signal);
    isLast = !hasTime();
  }
  if (space === undefined) return;
  throw new SkeinError(
    "unreachable",
    `"${space.name.get()}" has unsent changes. Wait for \`sync\`, or discard them with \`erase({ force: true })\`.`,
  );
}

/** Tells the person's other devices. A copy from a credential stays silent, because its device lives on. */
async function announce(app: Engine): Promise<void> {
  const { held, device, account } = app;
  const personal = held.personal.get();
  if (personal === undefined || !usesRecovery(held.personal.get()) || device.platform.staleCopy)
    return;
  if (isDisconnected(app, personal.core)) return;
  const key = goneKey(account.current.deviceId);
  await withRemovalLock(personal, () => personal.set(key, String(device.env.clock.now())));
  await personal.core.untilSent(personal.core.head.get());
}
