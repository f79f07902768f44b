/**
 * The page's side of the worker that verifies and decrypts entries in bulk (worker/bulk-worker.ts).
 * Callers never wait for the worker to be available. Before it is ready, if it cannot start
 * (because of a policy or low memory), and after it fails, callers do the work themselves, and
 * pending requests finish on this thread.
 */
import { decryptBodies } from "@skein/shared/crypto/entry-cipher.ts";
import type {
  Bulk,
  HashedEntries,
  DecryptedBody,
  EncryptionKey,
  Suite,
} from "@skein/shared/crypto/suite.ts";
import { checkBatch } from "@skein/shared/log/chain.ts";
import { bodyBytes, type Entry } from "@skein/shared/log/entry.ts";
import type { CheckedBatch, PlacedBatch } from "@skein/shared/log/suite.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { scriptUrl } from "../../platform/trusted-types.ts";
import {
  type FromBulk,
  packCheck,
  packDecrypt,
  type ToBulk,
  unpackChecked,
  unpackDecrypted,
} from "../../platform/bulk-messages.ts";
// oxlint-disable-next-line import/default -- Vite makes it of the query.
import workerAddress from "../../worker/bulk-worker.ts?worker&url";
import { Scheduler, type Cancel } from "../../platform/scheduler.ts";

/** An idle worker wastes a few megabytes. */
const idleMsMax = 60_000;

export class BulkThread implements Bulk {
  readonly #suite: Suite;
  readonly #newWorker: () => Worker;
  /**
   * Pending requests by id. Each callback gets the reply, or undefined to do the work on this
   * thread.
   */
  readonly #pending = new Map<number, (answer: FromBulk | undefined) => void>();
  #worker: Worker | undefined;
  #isReady = false;
  #isBroken = false;
  #lastId = 0;
  readonly #scheduler: Scheduler;
  #cancelIdle: Cancel | undefined;

  /**
   * @param suite the fallback for work that the worker does not do. It must have no `bulk` of its
   * own.
   */
  constructor(suite: Suite, newWorker = startWorker, scheduler = new Scheduler()) {
    this.#scheduler = scheduler;
    this.#suite = suite;
    this.#newWorker = newWorker;
    this.#start();
  }

  check(placed: PlacedBatch, publicKey: Uint8Array): Promise<CheckedBatch> | undefined {
    if (!this.#accepts(placed.batch.entries)) return undefined;
    return this.#ask(packCheck(++this.#lastId, placed, publicKey)).then((answer) =>
      answer?.kind === "checked"
        ? unpackChecked(answer)
        : checkBatch(this.#suite, placed, publicKey),
    );
  }

  decrypt(
    entries: HashedEntries,
    keys: readonly (EncryptionKey | undefined)[],
  ): Promise<readonly DecryptedBody[]> | undefined {
    if (!this.#accepts(entries.batch.entries)) return undefined;
    return this.#ask(packDecrypt(++this.#lastId, entries, keys)).then((answer) =>
      answer?.kind === "decrypted"
        ? unpackDecrypted(answer)
        : decryptBodies(this.#suite, entries, keys),
    );
  }

  /** Stops the worker. Pending requests are completed on this thread. */
  close(): void {
    this.#isBroken = true;
    this.#stop();
  }

  #accepts(entries: readonly Entry[]): boolean {
    if (this.#worker === undefined) this.#start();
    return (
      this.#isReady &&
      entries.length <= limits.batchEntriesMax &&
      bodyBytes({ entries }) <= limits.batchBytesMax
    );
  }

  #ask(message: ToBulk): Promise<FromBulk | undefined> {
    this.#cancelIdle?.();
    return new Promise((settle) => {
      this.#pending.set(message.id, settle);
      this.#worker?.postMessage(message, [message.bytes.buffer]);
    });
  }

  #start(): void {
    if (this.#isBroken || this.#worker !== undefined) return;
    try {
      const worker = this.#newWorker();
      worker.addEventListener("message", ({ data }: MessageEvent<FromBulk>) =>
        this.#onMessage(data),
      );
      for (const failure of ["error", "messageerror"] as const) {
        worker.addEventListener(failure, (event) => {
          // The error is handled here, and the page works without the worker.
          event.preventDefault();
          this.close();
        });
      }
      this.#worker = worker;
    } catch {
      this.#isBroken = true;
    }
  }

  #onMessage(answer: FromBulk): void {
    if (answer.kind === "ready") {
      this.#isReady = true;
      return this.#resetIdleTimer();
    }
    const settle = this.#pending.get(answer.id);
    this.#pending.delete(answer.id);
    this.#resetIdleTimer();
    settle?.(answer);
  }

  #resetIdleTimer(): void {
    this.#cancelIdle?.();
    if (this.#pending.size === 0)
      this.#cancelIdle = this.#scheduler.deadline(idleMsMax, () => this.#stop());
  }

  #stop(): void {
    this.#cancelIdle?.();
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isReady = false;
    const asked = [...this.#pending.values()];
    this.#pending.clear();
    for (const settle of asked) settle(undefined);
  }
}

const startWorker = (): Worker => new Worker(scriptUrl(workerAddress), { type: "module" });
