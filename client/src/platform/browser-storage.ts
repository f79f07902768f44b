/** The storage port in a browser: quota, persistence and private windows. */
import type { StoragePort } from "./ports.ts";

/** @param storage undefined in WebKitGTK. */
export function browserStorage(storage: StorageManager | undefined): StoragePort {
  return {
    async estimate() {
      const room = await storage?.estimate();
      return { usedBytes: room?.usage, quotaBytes: room?.quota };
    },
    persisted: async () => storage?.persisted() ?? false,
    persist: async () => storage?.persist() ?? false,
    isPrivate: async () => storage !== undefined && isPrivate(storage),
  };
}

/**
 * No browser says it. Firefox and Safari refuse the origin's own file system in private windows;
 * older Chromium gives a private window less room than twice its heap may take. Current Chromium cannot be told
 * apart, so a `false` promises nothing.
 */
async function isPrivate(storage: StorageManager): Promise<boolean> {
  try {
    await storage.getDirectory();
  } catch (error) {
    return !(error instanceof TypeError);
  }
  const { memory } = performance as { readonly memory?: { readonly jsHeapSizeLimit: number } };
  if (memory === undefined) return false;
  const { quota } = await storage.estimate();
  return quota !== undefined && quota < memory.jsHeapSizeLimit * 2;
}
