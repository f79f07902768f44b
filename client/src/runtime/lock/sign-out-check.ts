/**
 * Detects that another tab has signed this device out and erased its data. A page that becomes
 * visible again stays blank until that is ruled out.
 */
import type { Kv } from "@skein/shared/device/kv.ts";
import { DeviceSettingsRecord } from "../../engine/core/device-settings.ts";
import { holdsReplicas } from "../../engine/core/database-watch.ts";
import type { Engine } from "../../engine/engine.ts";

/**
 * Whether a reopened database still holds this device's data. A sign-out clears the screen, unlike
 * an eviction by the browser.
 */
export async function checkReopened({ held, device: { lock } }: Engine, kv: Kv): Promise<boolean> {
  if (await holdsReplicas(lock.over(kv), held.cores.get())) return true;
  const settings = await new DeviceSettingsRecord(lock.over(kv)).read().catch(() => undefined);
  if (settings?.signedOutAtMs !== undefined) lock.erasedElsewhere();
  return false;
}

export function checkSignOutOnReturn({ device, held, storageWatch: storage }: Engine): {
  close(): void;
} {
  const { lock } = device;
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
    // Erasing removes the `localStorage` flag, which can be read synchronously.
    if (page.visible.get() && wasKept && !storage.wasKept) void check();
    wasKept = storage.wasKept;
  });
  return { close };
}
