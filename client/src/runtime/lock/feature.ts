/** Encrypts the device's database under a passphrase, and erases it when the user signs out. */
import type { LockedDoor } from "../../engine/api/devices.ts";
import { untilWritten } from "../../engine/core/until-written.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Feature } from "../../engine/feature.ts";
import { DeviceLock } from "./device-lock.ts";
import { checkReopened, checkSignOutOnReturn } from "./sign-out-check.ts";

export interface LockHooks {
  /** Called if the device has a passphrase and no other open tab is unlocked. */
  readonly unlock?: (door: LockedDoor) => Promise<void>;
  /** The screen must be cleared at once. `onLocked` follows when pending writes are done. */
  readonly onHide?: () => void;
  /** The device was locked or erased, and the page must reload. */
  readonly onLocked?: () => void;
  /** If given, called instead of `onLocked` after an erase. Pending writes never finish then. */
  readonly onErased?: () => void;
}

declare module "../../engine/core/device.ts" {
  interface Device {
    readonly lock: DeviceLock;
  }
}

declare module "../../engine/engine.ts" {
  interface Engine {
    readonly lock: DeviceLock;
    /** Waits for pending writes, for a few seconds at most. */
    untilWritten(): Promise<void>;
    /** The notes, messages and drafts whose latest changes are not stored yet, as plain text. */
    unsavedText(): string;
  }
}

const writtenWithinMs = 3_000;

const refuse = (): Promise<void> =>
  // Untranslated: an error for developers.
  Promise.reject(new Error("The device is locked, and no unlock handler was provided."));

export function lockFeature({ unlock = refuse, onHide, onLocked, onErased }: LockHooks): Feature {
  let opened: Engine | undefined;
  return {
    name: "lock",
    async storage({ platform, name, kv, scheduler, troubles }) {
      const lock = await DeviceLock.open({
        platform,
        name,
        kv,
        scheduler,
        unlock,
        onHide: () => onHide?.(),
        onLocked: () => void Promise.resolve(opened?.untilWritten()).then(onLocked),
        onErased: () => (onErased ?? onLocked)?.(),
        onEncryptionError: (error) => troubles.storage("encrypting rows", error),
      });
      return { lock, kv: lock.kv, platform: { ...platform, marks: lock.marks } };
    },
    tab(engine) {
      const { device, held } = engine;
      opened = engine;
      engine.register(checkSignOutOnReturn(engine));
      return {
        lock: device.lock,
        ownsDatabase: (kv) => checkReopened(engine, kv),
        untilWritten() {
          for (const space of held.all.get()) space.finish();
          return untilWritten(held.cores.get(), writtenWithinMs, device.scheduler);
        },
        unsavedText: () =>
          Array.from(device.troubles.pendingText.values(), (text) => text())
            .filter((text) => text !== "")
            .join("\n\n"),
      };
    },
  };
}
