/** Keeps a returning page blank until it knows that no other tab has erased the device meanwhile. */
import { holdsReplicas } from "../core/database-watch.ts";
import type { Device } from "../core/device.ts";
import type { SpaceDirectory } from "../core/space-directory.ts";
import type { StorageWatch } from "../core/storage-state.ts";
import type { DeviceLock } from "./device-lock.ts";

interface Services {
  readonly device: Device;
  readonly held: SpaceDirectory;
  readonly storage: StorageWatch;
}

export function checkSignOutOnReturn(
  { device, held, storage }: Services,
  lock: DeviceLock,
): { close(): void } {
  const { page } = device.platform;
  let wasKept = storage.wasKept;
  const check = async (): Promise<void> => {
    const reveal = page.conceal?.();
    try {
      if (await holdsReplicas(device.kv, held.cores.get())) storage.rememberKept();
      else lock.erasedElsewhere();
    } catch {
      // The browser has removed the database, and this page offers to restore it.
    }
    reveal?.();
  };
  const close = page.visible.subscribe(() => {
    // Erasing removes the mark, which can be read without waiting.
    if (page.visible.get() && wasKept && !storage.wasKept) void check();
    wasKept = storage.wasKept;
  });
  return { close };
}
