/**
 * Fetches and applies the disappearing messages that predate one snapshot, since snapshots hold no
 * copy of them.
 */
import { postOf } from "@skein/shared/chat/post.ts";
import type { CoveredEntry } from "@skein/shared/read-models/covered-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { longestLifetimeDays } from "../catalog/longest-lifetime.ts";
import { lacksOldKeys } from "../../engine/core/key-record.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { applyCovered, type ApplyOptions } from "./apply-covered.ts";
import {
  type BackfillState,
  hasBase,
  hasOutlived,
  logsToRescan,
  putState,
  stateIn,
} from "./backfill-state.ts";
import { LogScan, type ScanResult } from "./log-scan.ts";

/** `partial`: what could be read is applied, and the rest is worth another attempt. */
export type Outcome = "complete" | "partial" | "failed";

const hasPost = ({ plain }: CoveredEntry): boolean =>
  plain?.operations.some((operation) => postOf(operation) !== undefined) === true;

export class Backfill {
  readonly #options: ApplyOptions;
  #id: number | undefined;
  /** Unfinished logs, with their results until those are applied. */
  #scans = new Map<LogScan, ScanResult | undefined>();
  #scannedFrom = new Map<ReplicaId, number>();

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
    const state = await this.#start(relay);
    const days = await longestLifetimeDays(core);
    if (days === 0 || hasOutlived(state, days ?? Infinity, env.clock.now())) {
      this.#scans.clear();
      this.#scannedFrom.clear();
    }
    for (const [scan, result] of this.#scans) {
      this.#scans.set(scan, result ?? (await scan.run(relay)));
      if (relay.isClosed) return "failed";
    }
    const results = [...this.#scans.values()];
    if (results.includes(undefined)) {
      // Ask the relay to list its logs again. Only that list says where they begin now, and the
      // relay omits it while both sides are in sync.
      relay.refresh();
      if (!acceptsGaps) return "failed";
    }
    const withheld = this.#withheldLogs();
    await applyCovered(
      this.#options,
      state.id,
      results
        .flatMap((result) => result?.entries ?? [])
        .filter((entry) => !(withheld.has(entry.replica) && hasPost(entry))),
    );
    for (const [scan, result] of this.#scans) {
      const { replica, branch } = scan.head;
      if (result?.lacksKeys !== false || withheld.has(replica)) {
        this.#scans.set(scan, undefined);
        continue;
      }
      this.#scans.delete(scan);
      const first = Math.min(result.first, this.#scannedFrom.get(replica) ?? Infinity);
      if (first > ownFirst(branch)) this.#scannedFrom.set(replica, first);
      else this.#scannedFrom.delete(replica);
    }
    if (this.#scans.size > 0) return "partial";
    return kv.write([stores.expiries], "relaxed", async (tx) => {
      if ((await stateIn(tx, core.tag))?.id !== state.id) return "failed";
      const completed = { ...state, isComplete: true, scannedFrom: [...this.#scannedFrom] };
      putState(tx, core.tag, completed);
      // Some logs may have been scanned at another relay.
      return logsToRescan(completed, relay).length === 0 ? "complete" : "partial";
    });
  }

  /** The logs of members who have an unreadable log, which may edit or delete their messages. */
  #withheldLogs(): Set<ReplicaId> {
    const { core } = this.#options;
    const authorOf = ({ head }: LogScan) => authorsIn(core).memberOf(head.replica);
    // Keys from long before this device joined never arrive.
    const awaitsKeys = !lacksOldKeys(core.device.suite, core.record.get());
    const scans = [...this.#scans];
    const unread = scans.filter(
      ([, result]) => result === undefined || (result.lacksKeys && awaitsKeys),
    );
    const authors = new Set(unread.map(([scan]) => authorOf(scan)));
    return new Set(
      scans.flatMap(([scan]) => (authors.has(authorOf(scan)) ? [scan.head.replica] : [])),
    );
  }

  async #start(relay: Session): Promise<BackfillState> {
    const { core } = this.#options;
    const { kv, store, env } = core.device;
    const fresh = { id: env.random.fraction(), startedMs: env.clock.now(), isComplete: false };
    const state: BackfillState = await kv.write([stores.expiries], "relaxed", async (tx) => {
      const stored = await stateIn(tx, core.tag);
      if (stored === undefined) putState(tx, core.tag, fresh);
      return stored ?? fresh;
    });
    if (state.id !== this.#id || (state.isComplete && this.#scans.size === 0)) {
      const again = logsToRescan(state, relay);
      const heads = (await store.heads(core.tag)).filter(
        (head) => hasBase(head) && (!state.isComplete || again.includes(head.replica)),
      );
      this.#scannedFrom = new Map(state.scannedFrom);
      this.#scans = new Map(heads.map((head) => [new LogScan(core, head), undefined]));
      this.#id = state.id;
    }
    return state;
  }
}
