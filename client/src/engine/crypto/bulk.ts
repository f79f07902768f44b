/**
 * Lazily loads the worker that verifies and decrypts long batches of entries (bulk-thread.ts), when
 * the first one arrives.
 */
import type { Bulk, Suite } from "@skein/shared/crypto/suite.ts";
import type { Scheduler } from "../../platform/scheduler.ts";

export function lazyBulk(suite: Suite, scheduler?: Scheduler): Bulk {
  let bulk: Bulk | undefined;
  let loading: Promise<void> | undefined;
  const loaded = (): Bulk | undefined => {
    loading ??= import("./bulk-thread.ts").then(
      ({ BulkThread }) => {
        bulk = new BulkThread(suite, undefined, scheduler);
      },
      // The worker is optional, so a failed load is ignored.
      () => undefined,
    );
    return bulk;
  };
  return {
    check: (placed, publicKey) => loaded()?.check(placed, publicKey),
    decrypt: (entries, keys) => loaded()?.decrypt(entries, keys),
  };
}
