/**
 * Compacts Yjs rooms in the store. It reads a room, compacts it in a worker, and stores the result
 * unless another relay was faster. Crafted updates can keep Yjs busy for hours, so the worker has
 * time and memory limits. A room that exceeds them is merged without Yjs instead.
 */
import { Worker } from "node:worker_threads";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import { TaskSemaphore } from "../limits/task-semaphore.ts";
import type { Compacted, CompactionInput } from "./compaction.ts";
import type { CompactionMessage } from "./compaction-worker.ts";
import type { StoredSnapshot, YjsStore } from "../store/yjs-store.ts";

export interface CompactorOptions {
  readonly store: YjsStore;
  /** The deadline for one document. */
  readonly withinMs: number;
  readonly heapMegabytesMax: number;
  /** Called when Yjs cannot apply a room's updates, or exceeds the limits. */
  readonly onTrouble: (what: { readonly leftOut: number } | { readonly error: unknown }) => void;
}

const busyRoomsMax = 1_024;

export class Compactor {
  readonly #options: CompactorOptions;
  readonly #queue = new TaskSemaphore(1);
  #worker: Worker | undefined;
  /** Rooms that exceeded the limits before. They skip Yjs from then on. */
  readonly #busy = new RecentMap<string, true>(busyRoomsMax);
  #closed = false;

  constructor(options: CompactorOptions) {
    this.#options = options;
  }

  /**
   * Returns the room's up-to-date snapshot, or undefined if this relay's compaction was not stored.
   * Rejects if the store fails.
   */
  compact(room: string): Promise<StoredSnapshot | undefined> {
    return this.#queue.run(async () => {
      if (this.#closed) return undefined;
      const { store, onTrouble } = this.#options;
      const { snapshot: base, updates, last } = await store.read(room, 0);
      if (updates.length === 0) return base;
      const compacted = await this.#run(room, { snapshot: base?.bytes, updates });
      if (compacted === undefined) return undefined;
      if (compacted.leftOut > 0) onTrouble({ leftOut: compacted.leftOut });
      const snapshot = { last, bytes: compacted.snapshot };
      return (await store.compact(room, snapshot, base?.last ?? 0)) ? snapshot : undefined;
    });
  }

  /** Aborts any running compaction. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#worker?.terminate();
  }

  async #run(
    room: string,
    input: Omit<CompactionInput, "throughDocument">,
  ): Promise<Compacted | undefined> {
    for (const throughDocument of this.#busy.get(room) ? [false] : [true, false]) {
      try {
        return await this.#runInWorker({ ...input, throughDocument });
      } catch (error) {
        if (this.#closed) return undefined;
        this.#busy.set(room, true);
        this.#options.onTrouble({ error });
      }
    }
    return undefined;
  }

  #runInWorker(input: CompactionInput): Promise<Compacted> {
    const { withinMs } = this.#options;
    const worker = (this.#worker ??= this.#start());
    return new Promise((resolve, reject) => {
      let deadline: NodeJS.Timeout | undefined;
      const settle = (outcome: Compacted | Error): void => {
        clearTimeout(deadline);
        worker.off("message", onMessage).off("error", settle).off("exit", onExit);
        if (!(outcome instanceof Error)) return resolve(outcome);
        // Replace the worker, so that the next room does not wait for it.
        this.#worker = undefined;
        void worker.terminate();
        reject(outcome);
      };
      const onMessage = (message: CompactionMessage): void => {
        if (message !== "begun") return settle(message);
        // The deadline starts only now, to exclude the worker's startup time.
        const late = new Error(`a document was not compacted within ${withinMs} ms`);
        deadline = setTimeout(settle, withinMs, late);
        return undefined;
      };
      const onExit = (): void => settle(new Error("the compaction thread exited"));
      worker.on("message", onMessage).once("error", settle).once("exit", onExit);
      worker.postMessage(input);
    });
  }

  #start(): Worker {
    const worker = new Worker(new URL("./compaction-worker.ts", import.meta.url), {
      name: "yjs",
      resourceLimits: { maxOldGenerationSizeMb: this.#options.heapMegabytesMax },
    });
    worker.unref();
    return worker;
  }
}
