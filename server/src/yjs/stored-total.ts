/**
 * Estimates the stored size of all Yjs rooms, from a periodic count plus this relay's writes since.
 * Other relays' writes appear at the next count.
 */
import type { Clock } from "@skein/shared/env.ts";
import type { YjsStore } from "../store/yjs-store.ts";

export interface StoredTotalOptions {
  readonly store: Pick<YjsStore, "total">;
  readonly clock: Clock;
  readonly bytesMax: number;
  readonly countEveryMs: number;
  readonly onFailed: (error: unknown) => void;
}

/** A count scans every room, so counts are spaced to take at most 1% of the store's time. */
const partOfTime = 100;

const deletingPart = 17 / 16;

export class StoredTotal {
  readonly #options: StoredTotalOptions;
  #counted = 0;
  /** Bytes written since the last count began. */
  #written = 0;
  #isCounting = false;
  #countAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: StoredTotalOptions) {
    this.#options = options;
  }

  get bytes(): number {
    return this.#counted + this.#written;
  }

  /** Updates that only delete may exceed the quota slightly, since they free storage. */
  isFull(isOnlyDeleting: boolean): boolean {
    const { bytesMax } = this.#options;
    return this.bytes >= (isOnlyDeleting ? bytesMax * deletingPart : bytesMax);
  }

  /** Records bytes that this relay has stored. */
  add(bytes: number): void {
    this.#written += bytes;
  }

  /** Starts a count if one is due. */
  tick(nowMs: number): void {
    if (this.#isCounting || nowMs < this.#countAtMs) return;
    this.#isCounting = true;
    void this.#count(nowMs).finally(() => (this.#isCounting = false));
  }

  async #count(beganMs: number): Promise<void> {
    const { store, clock, countEveryMs, onFailed } = this.#options;
    const before = this.#written;
    try {
      this.#counted = await store.total();
      this.#written -= before;
    } catch (error) {
      onFailed(error);
    }
    const endedMs = clock.now();
    this.#countAtMs = endedMs + Math.max(countEveryMs, partOfTime * (endedMs - beganMs));
  }
}
