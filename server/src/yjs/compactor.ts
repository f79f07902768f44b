/**
 * Keeps Yjs rooms small in the store: reads what a room has there, has it compacted in a thread, and puts
 * the result in its place, unless another relay was faster. Knows nothing of who is in the room. Yjs can
 * be kept busy for hours by updates made for it, so the thread has a deadline and a limit of memory; then
 * the room's updates are put together without Yjs, and no other room waits for it.
 */
import { Worker } from "node:worker_threads";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import { Turns } from "../limits/turns.ts";
import type { Compacted, CompactionInput } from "./compaction.ts";
import type { CompactionMessage } from "./compaction-worker.ts";
import type { StoredSnapshot, YjsStore } from "../store/yjs-store.ts";

export interface CompactorOptions {
  readonly store: YjsStore;
  /** For one document in the thread. */
  readonly withinMs: number;
  readonly heapMegabytesMax: number;
  /** Somebody has written what Yjs cannot take in, or what keeps it busy. */
  readonly onTrouble: (what: { readonly leftOut: number } | { readonly error: unknown }) => void;
}

const busyRoomsMax = 1_024;

export class Compactor {
  readonly #options: CompactorOptions;
  readonly #turns = new Turns(1);
  #worker: Worker | undefined;
  /** Rooms that have kept Yjs busy too long: they would again. */
  readonly #busy = new RecentMap<string, true>(busyRoomsMax);
  #closed = false;

  constructor(options: CompactorOptions) {
    this.#options = options;
  }

  /** The snapshot that the room has afterwards, if this relay made it. Rejects as the store does. */
  compact(room: string): Promise<StoredSnapshot | undefined> {
    return this.#turns.run(async () => {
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

  /** What is under way comes to nothing. */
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
        return await this.#ask({ ...input, throughDocument });
      } catch (error) {
        if (this.#closed) return undefined;
        this.#busy.set(room, true);
        this.#options.onTrouble({ error });
      }
    }
    return undefined;
  }

  #ask(input: CompactionInput): Promise<Compacted> {
    const { withinMs } = this.#options;
    const worker = (this.#worker ??= this.#start());
    return new Promise((resolve, reject) => {
      let deadline: NodeJS.Timeout | undefined;
      const settle = (outcome: Compacted | Error): void => {
        clearTimeout(deadline);
        worker.off("message", hear).off("error", settle).off("exit", onExit);
        if (!(outcome instanceof Error)) return resolve(outcome);
        // Whatever it is doing, the next room does not wait for it.
        this.#worker = undefined;
        void worker.terminate();
        reject(outcome);
      };
      const hear = (message: CompactionMessage): void => {
        if (message !== "begun") return settle(message);
        // A thread that has just been started takes its time before.
        const late = new Error(`a document was not compacted within ${withinMs} ms`);
        deadline = setTimeout(settle, withinMs, late);
        return undefined;
      };
      const onExit = (): void => settle(new Error("the thread ended"));
      worker.on("message", hear).once("error", settle).once("exit", onExit);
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
