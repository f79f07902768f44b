/** Opens the database and assembles the `Device` that all services of a tab share. */
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { CannotOpenDatabase } from "../../storage/cannot-open.ts";
import { databaseName } from "../../storage/idb-kv.ts";
import { relayOrigin } from "../../transport/address.ts";
import type { Device } from "../app-core/device.ts";
import { Troubles } from "../../engine/core/problems.ts";
import { lazyBulk } from "../../engine/crypto/bulk.ts";
import { webSuite } from "../../engine/crypto/web-suite.ts";
import { DeviceLock } from "../lock/device-lock.ts";
import type { AppOptions, LiveApp } from "./app.ts";
import { trackTransactions } from "../../engine/core/pending-work.ts";
import { Scheduler } from "../../platform/scheduler.ts";
import { newDevice } from "../../engine/core/new-device.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

/** @param app undefined until the app has been created from the result. */
export async function openDevice(
  options: AppOptions,
  app: () => LiveApp | undefined,
): Promise<{ readonly device: Device; readonly lock: DeviceLock }> {
  const { platform } = options;
  const onBug = options.onBug ?? reportError;
  const name = databaseName(platform.replica);
  const relay = relayOrigin(platform.origin);
  // Untranslated: an error for developers.
  if (relay === undefined)
    throw new Error(`No relay address can be derived from the origin ${platform.origin}.`);
  const troubles = new Troubles(platform.env.clock);
  const scheduler = new Scheduler(platform.timers);
  const [opening, suite] = await Promise.all([
    platform.openKv({
      name,
      onEnd: (end) => app()?.databaseEnded(end),
      onLost: (reopened) => app()?.databaseLost(reopened),
      isIntact: async (kv) => app()?.ownsDatabase(kv) ?? true,
      onBlocked: () => {},
    }),
    webSuite(platform.crypto, (plain) => lazyBulk(plain, scheduler)),
  ]);
  if (opening.kind !== "open") throw new CannotOpenDatabase(opening.kind, opening.detail);
  const {
    unlock = () =>
      // Untranslated: an error for developers.
      Promise.reject(new Error("The device is locked, and no unlock handler was provided.")),
  } = options;
  const lock = await DeviceLock.open({
    platform,
    name,
    kv: opening.kv,
    scheduler,
    unlock,
    onHide: () => options.onHide?.(),
    onLocked: () => void Promise.resolve(app()?.untilWritten()).then(options.onLocked),
    onErased: () => (options.onErased ?? options.onLocked)?.(),
    onUnsealed: (error) => troubles.storage("sealing", error),
  });
  const kv = trackTransactions(lock.kv, scheduler);
  const queries = new ReadModels(kv);
  const device: Device = {
    ...newDevice({
      name,
      platform: { ...platform, marks: lock.marks },
      suite,
      kv,
      store: appStore(kv, suite),
      models: queries.documents,
      queries,
      projectedDocuments: async (space: SpaceTag) => (await queries.channels(space)).keys(),
      troubles,
      relay,
      scheduler,
      onBug,
    }),
    shown: options.first?.shown ?? Promise.resolve(),
    previewed: options.first?.isChannel ? options.first.space : undefined,
  };
  return { device, lock };
}
