/** Fetches and applies the disappearing entries that one snapshot covers. */
import { stores } from "@skein/shared/device/stores.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { longestLifetimeDays } from "../catalog/longest-lifetime.ts";
import { applyCovered, type ApplyOptions } from "./apply-covered.ts";
import { type BackfillState, hasBase, hasOutlived, putState, stateIn } from "./backfill-state.ts";
import { LogScan, type ScanResult } from "./log-scan.ts";

/** `partial`: what could be read is applied, and the rest is worth another attempt. */
export type Outcome = "complete" | "partial" | "failed";

export class Backfill {
  readonly #options: ApplyOptions;
  #id: number | undefined;
  /** Unfinished logs, with their results until those are applied. */
  #scans = new Map<LogScan, ScanResult | undefined>();

  constructor(options: ApplyOptions) {
    this.#options = options;
  }

  /**
   * One log may hold the edits of another's messages, so nothing is applied until all are read.
   * @param acceptsGaps applies the readable logs even if others fail.
   */
  async attempt(relay: Session, acceptsGaps: boolean): Promise<Outcome> {
    const { core } = this.#options;
    const { kv, env } = core.device;
    const state = await this.#start();
    const days = await longestLifetimeDays(core);
    if (days === 0 || hasOutlived(state, days ?? Infinity, env.clock.now())) this.#scans.clear();
    for (const [scan, result] of this.#scans) {
      this.#scans.set(scan, result ?? (await scan.run(relay)));
      if (relay.isClosed) return "failed";
    }
    const results = [...this.#scans.values()];
    if (results.includes(undefined)) {
      // Only a list says where the relay's logs begin, and equal digests produce none.
      relay.refresh();
      if (!acceptsGaps) return "failed";
    }
    await applyCovered(
      this.#options,
      state.id,
      results.flatMap((result) => result?.entries ?? []),
    );
    for (const [scan, result] of this.#scans) {
      if (result?.lacksKeys === false) this.#scans.delete(scan);
      else this.#scans.set(scan, undefined);
    }
    if (this.#scans.size > 0) return "partial";
    return kv.write([stores.expiries], "relaxed", async (tx) => {
      if ((await stateIn(tx, core.tag))?.id !== state.id) return "failed";
      putState(tx, core.tag, { ...state, isComplete: true });
      return "complete";
    });
  }

  async #start(): Promise<BackfillState> {
    const { core } = this.#options;
    const { kv, store, env } = core.device;
    const fresh = { id: env.random.fraction(), startedMs: env.clock.now(), isComplete: false };
    const state = await kv.write([stores.expiries], "relaxed", async (tx) => {
      const stored = await stateIn(tx, core.tag);
      if (stored === undefined) putState(tx, core.tag, fresh);
      return stored ?? fresh;
    });
    if (state.id !== this.#id) {
      const heads = (await store.heads(core.tag)).filter(hasBase);
      this.#scans = new Map(heads.map((head) => [new LogScan(core, head), undefined]));
      this.#id = state.id;
    }
    return state;
  }
}
