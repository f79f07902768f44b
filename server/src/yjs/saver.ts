/**
 * Brings what rooms have gathered to the store: one call for all of them, and the next when that is
 * answered, so that a slow disk makes calls larger and not more. While the store is out of reach it tries
 * again; when that takes too long the rooms are told that nothing of theirs is safe, and when too much
 * waits, those that have most of it.
 */
import { StoreUnavailable } from "../store/store.ts";
import type { YjsBatch, YjsStore } from "../store/yjs-store.ts";

export interface SavesUpdates {
  /** What it has gathered since it was asked last. */
  takeUnsaved(): YjsBatch;
  /** All of that batch is durable; its last update has this number. */
  onSaved(last: number, batch: YjsBatch): void;
  /** None of it is, nor will be. */
  onNotSaved(reason: "full" | "out of reach" | "too much"): void;
}

export interface SaverOptions {
  readonly store: YjsStore;
  /** What one room may take up there. */
  readonly roomBytesMax: number;
  /** From the first update to the call that carries it. */
  readonly gatherMs: number;
  readonly retryMs: number;
  readonly giveUpAfterMs: number;
  readonly waitingBytesMax: number;
  readonly onFailed: (error: unknown) => void;
}

export class Saver {
  readonly #options: SaverOptions;
  /** What each room has gathered, in bytes. */
  readonly #waiting = new Map<SavesUpdates, number>();
  #waitingBytes = 0;
  #state: "idle" | "gathering" | "saving" = "idle";

  constructor(options: SaverOptions) {
    this.#options = options;
  }

  /** The room has so many bytes more to be stored. */
  add(room: SavesUpdates, bytes: number): void {
    this.#waiting.set(room, (this.#waiting.get(room) ?? 0) + bytes);
    this.#waitingBytes += bytes;
    while (this.#waitingBytes > this.#options.waitingBytesMax) this.#giveUpLargest();
    this.#gather();
  }

  #gather(): void {
    if (this.#state !== "idle" || this.#waiting.size === 0) return;
    this.#state = "gathering";
    setTimeout(() => {
      this.#state = "saving";
      void this.#save().finally(() => {
        this.#state = "idle";
        this.#gather();
      });
    }, this.#options.gatherMs);
  }

  async #save(): Promise<void> {
    const rooms = [...this.#waiting.keys()];
    this.#waiting.clear();
    this.#waitingBytes = 0;
    const batches = rooms.map((room) => room.takeUnsaved());
    const outcomes = await this.#append(batches);
    for (const [index, room] of rooms.entries()) {
      const outcome = outcomes?.[index] ?? "out of reach";
      const batch = batches[index];
      if (typeof outcome !== "number") room.onNotSaved(outcome);
      else if (batch !== undefined) room.onSaved(outcome, batch);
    }
  }

  /** Undefined if the store was out of reach for too long. */
  async #append(batches: readonly YjsBatch[]): Promise<readonly (number | "full")[] | undefined> {
    const { store, roomBytesMax, retryMs, giveUpAfterMs, onFailed } = this.#options;
    for (let waitedMs = 0; ; waitedMs += retryMs) {
      try {
        return await store.append(batches, roomBytesMax);
      } catch (error) {
        onFailed(error);
        const isClosed = error instanceof StoreUnavailable && error.reason === "closed";
        if (isClosed || waitedMs >= giveUpAfterMs) return undefined;
        await new Promise((resolve) => setTimeout(resolve, retryMs));
      }
    }
  }

  #giveUpLargest(): void {
    const [largest] = [...this.#waiting].toSorted(([, a], [, b]) => b - a);
    if (largest === undefined) return;
    const [room, bytes] = largest;
    this.#waiting.delete(room);
    this.#waitingBytes -= bytes;
    room.onNotSaved("too much");
  }
}
