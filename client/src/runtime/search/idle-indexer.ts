/** Fills the search cache of a space's long channels while the user is idle. It keeps no text in memory. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";

export interface IdleIndexerOptions {
  /** Awaited before each step. */
  readonly untilIdle: () => Promise<void>;
  /**
   * A search fills the cache itself, and each would invalidate the other's permission to write to
   * it.
   */
  readonly isSearching: () => boolean;
  /**
   * A channel is indexed when it has grown by this many messages. A search reads fewer without a
   * noticeable delay.
   */
  readonly messagesMin?: number;
  /** The delay from startup, or from a change, to the next check. */
  readonly delayMs?: number;
}

export class IdleIndexer {
  readonly #core: SpaceCore;
  readonly #options: IdleIndexerOptions;
  readonly #check: CoalescedTask;
  /** Each channel's length when it was last indexed. */
  readonly #counts = new Map<DocumentId, number>();
  readonly #stops: readonly (() => void)[];
  #isClosed = false;

  constructor(core: SpaceCore, options: IdleIndexerOptions) {
    this.#core = core;
    this.#options = options;
    // After a failure, the next search does the work and reports the error.
    this.#check = core.device.scheduler.coalesce(options.delayMs ?? 5_000, () =>
      this.#indexAll().catch(() => {}),
    );
    const restart = (): void => {
      this.#counts.clear();
      this.#check.request();
    };
    this.#stops = [
      core.onApplied.on(() => this.#check.request()),
      core.onFilled.on(restart),
      core.onAnew.on(restart),
    ];
    restart();
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#stops) stop();
  }

  async #indexAll(): Promise<void> {
    const { device, tag } = this.#core;
    const { messagesMin = 500 } = this.#options;
    if (!(await this.#mayContinue())) return;
    for (const [channel, { count }] of await device.queries.channels(tag)) {
      if (count - (this.#counts.get(channel) ?? 0) < messagesMin) continue;
      const { cacheChannel } = await import("./cache-channel.ts");
      this.#counts.set(channel, count);
      if (await cacheChannel(this.#core, channel, messagesMin, () => this.#mayContinue())) continue;
      this.#counts.delete(channel);
    }
  }

  async #mayContinue(): Promise<boolean> {
    await this.#options.untilIdle();
    if (this.#isClosed) return false;
    // History that is still arriving would invalidate the batches.
    const isBusy = this.#options.isSearching() || this.#core.catchUp.historyEnd > 0;
    if (isBusy) this.#check.request();
    return !isBusy;
  }
}
