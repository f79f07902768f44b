/**
 * The lock that tabs take to append to the device's log after a conflict, so that they queue
 * instead of repeatedly encrypting entries that lose the race. If a tab freezes while holding it,
 * the lock is stolen after a timeout. That is safe because each append checks its base
 * (device/store.ts); the lock only avoids retries.
 *
 * The result resolves before the browser releases the lock, so the entry can be sent sooner.
 */
import type { Lock } from "@skein/shared/device/writer.ts";
import { Scheduler } from "../../platform/scheduler.ts";

/** Several times the slowest commit observed on a busy disk. */
const waitMsMax = 3_000;

export function logLock(locks: LockManager, name: string, scheduler = new Scheduler()): Lock {
  return <T>(body: () => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      let isRunning = false;
      const run = (): Promise<void> => {
        isRunning = true;
        return body().then(resolve, reject);
      };
      const timeout = new AbortController();
      const cancel = scheduler.after(waitMsMax, () => timeout.abort());
      const onGranted = () => {
        cancel();
        return run();
      };
      locks
        .request(name, { signal: timeout.signal }, onGranted)
        .catch((error: unknown) => {
          // The lock was stolen while the body was running. The body's own result still decides.
          if (isRunning) return undefined;
          cancel();
          // The wait timed out, so steal the lock.
          if (timeout.signal.aborted) return locks.request(name, { steal: true }, run);
          throw error;
        })
        .catch((error: unknown) => {
          if (!isRunning) reject(error as Error);
        });
    });
}
