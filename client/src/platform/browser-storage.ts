/** Implements `StoragePort` in a browser: quota, persistence and private window detection. */
import type { StoragePort } from "./ports.ts";

/** @param storage undefined in WebKitGTK. */
export function browserStorage(storage: StorageManager | undefined): StoragePort {
  return {
    async estimate() {
      const estimate = await storage?.estimate();
      return { usedBytes: estimate?.usage, quotaBytes: estimate?.quota };
    },
    persisted: async () => storage?.persisted() ?? false,
    persist: async () => storage?.persist() ?? false,
    isPrivate: async () => storage !== undefined && isPrivate(storage),
  };
}

/**
 * A heuristic, since no browser reports private mode. Firefox and Safari refuse the origin private
 * file system there, and older Chromium grants a quota below twice the heap limit. Current Chromium
 * is undetectable, so `false` guarantees nothing.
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
