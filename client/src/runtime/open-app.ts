/** Opens a device's database, and runs the engine on it. */
import type { Kv } from "@skein/shared/device/kv.ts";
import type { Platform } from "../engine/core/device.ts";
import { lazyBulk } from "../engine/crypto/bulk.ts";
import { Engine } from "../engine/engine.ts";
import type { Feature } from "../engine/feature.ts";
import type { FirstView } from "../engine/open-device.ts";
import { CannotOpenDatabase } from "../storage/cannot-open.ts";
import { databaseName } from "../storage/idb-kv.ts";
import { relayOrigin } from "../transport/address.ts";
import { appFeatures } from "./features.ts";
import { lockFeature, type LockHooks } from "./lock/feature.ts";

export interface AppOptions extends LockHooks {
  readonly platform: Platform;
  /** Defaults to those of the app. */
  readonly features?: readonly Feature[];
  readonly onBug?: (error: unknown) => void;
  /** Set when a user is waiting for the first paint. */
  readonly first?: FirstView;
}

/** Rejects with `CannotOpenDatabase`, or with `NewerRecord` if a newer version wrote the data. */
export async function openApp(options: AppOptions): Promise<Engine> {
  const { platform, features = appFeatures, first, onBug = reportError } = options;
  const name = databaseName(platform.replica);
  const relay = relayOrigin(platform.origin);
  // Untranslated: an error for developers.
  if (relay === undefined)
    throw new Error(`No relay address can be derived from the origin ${platform.origin}.`);
  let engine: Engine | undefined = undefined;
  const openKv = async (): Promise<Kv> => {
    const opening = await platform.openKv({
      name,
      onEnd: (end) => engine?.databaseEnded(end),
      onLost: (reopened) => engine?.databaseLost(reopened),
      isIntact: async (kv) => engine?.ownsDatabase(kv) ?? true,
      onBlocked: () => {},
    });
    if (opening.kind !== "open") throw new CannotOpenDatabase(opening.kind, opening.detail);
    return opening.kv;
  };
  engine = await Engine.create({
    platform,
    features: [lockFeature(options), ...features],
    name,
    kv: openKv(),
    relay,
    first,
    newBulk: lazyBulk,
    onBug,
  });
  await engine.begin();
  return engine;
}
