/**
 * Schedules the backfill: fetching from the relay the disappearing messages that a loaded snapshot
 * omits (docs/design/retention.md).
 */
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { LeaderService } from "../../engine/core/leader-service.ts";
import type { ApplyOptions } from "./apply-covered.ts";
import { hasBase, logsToRescan, readBackfillState } from "./backfill-state.ts";
import { Backfill, type Outcome } from "./backfill.ts";
import { backoffMs } from "../../platform/scheduler.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";

/** Long enough for the relay to list its logs again. Doubles with each failure. */
const retryMs = 6_000;
/** After this many failures, an unreadable log no longer delays the others. */
const failuresMax = 2;

export class LeaderBackfill implements LeaderService {
  readonly #space: LedSpace;
  readonly #options: ApplyOptions;
  readonly #stop: () => void;
  #backfill: Backfill | undefined;
  /** Replaced by `restart`, so that a running attempt cannot finish the next one's work. */
  #task = { dueMs: 0, failures: 0, isAwaited: true };
  /** The session in which the backfill was completed. The next one may reach a relay that holds more. */
  #completedIn: Session | undefined;
  #isBusy = false;
  #isClosed = false;

  constructor(space: LedSpace, options: ApplyOptions) {
    this.#space = space;
    this.#options = options;
    // A fork can also install a snapshot.
    const { onMissed, record } = options.core;
    let keyCount = record.get().contentKeys.length;
    const stops = [
      onMissed.on(() => this.restart()),
      // The key archive can arrive after an attempt that needed it.
      record.subscribe(() => {
        const before = keyCount;
        keyCount = record.get().contentKeys.length;
        if (keyCount > before && this.#task.dueMs !== Infinity) this.restart();
      }),
    ];
    this.#stop = () => stops.forEach((stop) => stop());
  }

  /** Messages may still arrive from the connected relay. */
  get isPending(): boolean {
    return this.#task.isAwaited && this.#relay() !== undefined && this.#hasBase();
  }

  /** Call this when a snapshot may have been installed. */
  restart(): void {
    this.#task = { dueMs: 0, failures: 0, isAwaited: true };
    this.#space.host.onChanged();
  }

  wakeAtMs(): number {
    const hasMoved = this.#completedIn?.isClosed === true;
    const dueMs = hasMoved ? 0 : this.#task.dueMs;
    if (dueMs === Infinity || this.#isBusy || this.#isClosed) return Infinity;
    const isSettled = this.#space.services.snapshots.keeper.phase === "settled";
    return isSettled && this.#relay() !== undefined ? dueMs : Infinity;
  }

  tick(): void {
    const { device, tag } = this.#options.core;
    const relay = device.env.clock.now() >= this.wakeAtMs() ? this.#relay() : undefined;
    if (relay === undefined) return;
    const task = this.#task;
    task.dueMs = 0;
    this.#completedIn = undefined;
    if (!this.#hasBase()) {
      this.#task = { ...task, dueMs: Infinity, isAwaited: false };
      return;
    }
    const end = (outcome: Outcome, error?: unknown): void => {
      this.#isBusy = false;
      if (this.#isClosed) return;
      device.troubles.storage(`backfill ${tag}`, error);
      task.isAwaited &&= outcome === "failed";
      if (outcome === "complete") {
        task.dueMs = Infinity;
        task.failures = 0;
        this.#completedIn = relay;
      } else if (!relay.isClosed) {
        task.dueMs =
          device.env.clock.now() + backoffMs({ first: retryMs, max: dayMs }, task.failures++);
      }
      this.#space.host.onChanged();
    };
    this.#isBusy = true;
    const attempt = this.#attempt(relay, task.failures >= failuresMax);
    device.scheduler
      .track("fetching disappearing messages", attempt)
      .then(end, (error: unknown) => end("failed", error));
  }

  close(): void {
    this.#isClosed = true;
    this.#stop();
  }

  async #attempt(relay: Session, acceptsGaps: boolean): Promise<Outcome> {
    const state = await readBackfillState(this.#options.core);
    if (state?.isComplete === true && logsToRescan(state, relay).length === 0) return "complete";
    this.#backfill ??= new Backfill(this.#options);
    const outcome = await this.#backfill.attempt(relay, acceptsGaps);
    // A rescan mostly finds the same pruned relay, which is no reason to show "Syncing".
    return outcome === "failed" && state?.isComplete === true ? "partial" : outcome;
  }

  #hasBase(): boolean {
    return [...this.#space.replica.exchange.holdings.logs.values()].some(hasBase);
  }

  #relay(): Session | undefined {
    return [...this.#space.replica.exchange.sessions].find(
      (each) => each.withRelay && each.isFollowing,
    );
  }
}
