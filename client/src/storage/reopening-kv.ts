/**
 * A database that survives the loss of its connection, as when iOS suspends a page. Transactions wait until it is
 * open again and then run in their original order, including those that the loss interrupted.
 */
import { KvFailure } from "@skein/shared/device/kv.ts";
import { type DatabaseEnd, type Opening, type OpeningOptions, openIdbKv } from "./idb-kv.ts";

const retryMs = 1_000;

export async function openReopeningKv(options: OpeningOptions): Promise<Opening> {
  /** Unfinished transactions in call order, each with its latest attempt. */
  const pending = new Map<() => void, Promise<void> | undefined>();
  let isReopening = false;
  let isEnded = false;
  const connect = (): Promise<Opening> => openIdbKv({ ...options, onEnd });
  const first = await connect();
  if (first.kind !== "open") return first;
  let { kv } = first;

  function onEnd(end: DatabaseEnd): void {
    if (isEnded) return;
    if (end !== "lost") {
      isEnded = true;
      options.onEnd(end);
    } else if (!isReopening) {
      const reopened = reopen();
      options.onLost?.(reopened);
    }
  }

  async function reopen(): Promise<void> {
    isReopening = true;
    for (const attempt of pending.values()) await attempt;
    while (!(await reconnect())) await new Promise((resolve) => setTimeout(resolve, retryMs));
    // After the end, the waiting transactions fail as `closed`.
    if (isEnded) kv.close();
    isReopening = false;
    for (const start of pending.keys()) start();
  }

  /** False if it has to be tried again. */
  async function reconnect(): Promise<boolean> {
    kv.close();
    if (isEnded) return true;
    const opening = await connect();
    if (opening.kind === "outdated") onEnd("outdated");
    if (opening.kind !== "open") return isEnded;
    ({ kv } = opening);
    try {
      if ((await options.isIntact?.(kv)) === false) onEnd("erased");
      return true;
    } catch {
      return false;
    }
  }

  /** Safari can lose the connection without a `close` event. */
  const isLost = (): Promise<boolean> =>
    kv
      .read(["meta"], (tx) => tx.get("meta", ""))
      .then(
        () => false,
        () => !isEnded,
      );

  const submit = <T>(run: () => Promise<T>): Promise<T> =>
    new Promise((resolve) => {
      const start = (): void => {
        const result = run();
        const finish = (): void => {
          pending.delete(start);
          resolve(result);
        };
        const fail = async (error: unknown): Promise<void> =>
          error instanceof KvFailure && (await isLost()) ? onEnd("lost") : finish();
        pending.set(start, result.then(finish, fail));
      };
      if (isReopening) pending.set(start, undefined);
      else start();
    });

  return {
    kind: "open",
    kv: {
      read: (stores, body) => submit(() => kv.read(stores, body)),
      write: (stores, durability, body) => submit(() => kv.write(stores, durability, body)),
      close() {
        isEnded = true;
        kv.close();
      },
    },
  };
}
