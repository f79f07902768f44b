/**
 * The lock under which a tab appends to its device's log once another one was first, so that tabs wait for
 * one another rather than seal in vain again and again. A tab that froze while it held the lock is robbed after a while. That is safe: an
 * append checks what it was built on (device/store.ts), the lock only spares the second try.
 *
 * Nobody waits until the browser has let go of the lock: what was written can leave before that.
 */
import type { Lock } from "@skein/shared/device/writer.ts";

/** Several times the slowest commit that was seen on a busy disk. */
const waitMsMax = 3_000;

export function logLock(locks: LockManager, name: string): Lock {
  return <T>(body: () => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      let isRunning = false;
      const run = (): Promise<void> => {
        isRunning = true;
        return body().then(resolve, reject);
      };
      const patience = new AbortController();
      const timer = setTimeout(() => patience.abort(), waitMsMax);
      const inTurn = () => {
        clearTimeout(timer);
        return run();
      };
      locks
        .request(name, { signal: patience.signal }, inTurn)
        .catch((error: unknown) => {
          // Robbed in the middle: its own result tells, whoever holds the lock by now.
          if (isRunning) return undefined;
          clearTimeout(timer);
          // Waited in vain: take it.
          if (patience.signal.aborted) return locks.request(name, { steal: true }, run);
          throw error;
        })
        .catch((error: unknown) => {
          if (!isRunning) reject(error as Error);
        });
    });
}
