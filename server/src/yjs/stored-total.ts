/**
 * What all Yjs rooms take up in the store, as far as one relay knows: counted there now and then, and in
 * between what it has written itself. What other relays of a fleet write shows at the next count.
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

/** A count looks at every room: of the store's time it takes one part in so many at most. */
const partOfTime = 100;

const deletingPart = 17 / 16;

export class StoredTotal {
  readonly #options: StoredTotalOptions;
  #counted = 0;
  /** Since that count was asked for. */
  #written = 0;
  #isCounting = false;
  #countAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: StoredTotalOptions) {
    this.#options = options;
  }

  get bytes(): number {
    return this.#counted + this.#written;
  }

  /** What only deletes has a little room left: it is how others make some. */
  isFull(isOnlyDeleting: boolean): boolean {
    const { bytesMax } = this.#options;
    return this.bytes >= (isOnlyDeleting ? bytesMax * deletingPart : bytesMax);
  }

  /** So much more is in the store. */
  add(bytes: number): void {
    this.#written += bytes;
  }

  /** Counts anew when it is time. */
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
