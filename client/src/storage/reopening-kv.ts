/**
 * A database that survives the loss of its connection, as when iOS suspends a page. Transactions wait until it is
 * open again and then run in their original order, including those that the loss interrupted.
 * A page that is suspended closes its connection in the same way.
 */
import { KvFailure } from "@skein/shared/device/kv.ts";
import { type DatabaseEnd, type Opening, type OpeningOptions, openIdbKv } from "./idb-kv.ts";
import { OpenTransactions } from "./open-transactions.ts";
import type { BrowserPage } from "../platform/browser-page.ts";
import { until } from "../platform/observable.ts";

const retryMs = 1_000;

export async function openReopeningKv(
  options: OpeningOptions,
  page?: Pick<BrowserPage, "suspended" | "left">,
): Promise<Opening> {
  /** Unfinished transactions in call order, each with its latest attempt. */
  const pending = new Map<() => void, Promise<void> | undefined>();
  let isReopening = false;
  let isEnded = false;
  const transactions = new OpenTransactions();
  const connect = (): Promise<Opening> => openIdbKv({ ...options, onEnd, transactions });
  const first = await connect();
  if (first.kind !== "open") return first;
  let { kv } = first;
  const stopWatching = page?.suspended.subscribe(release);
  page?.left.addEventListener("abort", () => transactions.abort("all"));
  release();

  function release(): void {
    if (page?.suspended.get() !== true) return;
    transactions.abort("repeatable");
    kv.close();
    if (!isReopening && !isEnded) void reopen(false);
  }

  function onEnd(end: DatabaseEnd): void {
    if (isEnded) return;
    if (end !== "lost") {
      isEnded = true;
      options.onEnd(end);
    } else if (!isReopening) void reopen(true);
  }

  /** @param isFault false for a planned release, which is reported only if reopening fails. */
  async function reopen(isFault: boolean): Promise<void> {
    const reopened = Promise.withResolvers<void>();
    isReopening = true;
    if (isFault) options.onLost?.(reopened.promise);
    for (const attempt of pending.values()) await attempt;
    for (let isReported = isFault; !(await reconnect()); isReported = true) {
      if (!isReported) options.onLost?.(reopened.promise);
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
    // After the end, the waiting transactions fail as `closed`.
    if (isEnded) kv.close();
    isReopening = false;
    for (const start of pending.keys()) start();
    reopened.resolve();
  }

  /** False if it has to be tried again. */
  async function reconnect(): Promise<boolean> {
    kv.close();
    if (page?.suspended.get()) await until(page.suspended, () => !page.suspended.get());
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
        stopWatching?.();
        kv.close();
      },
    },
  };
}
