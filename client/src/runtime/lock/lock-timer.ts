/**
 * Decides when a tab locks again behind the device's passphrase: after inactivity, or because
 * another tab locked. A suspended tab runs no timers and gets its messages late, so tabs also share
 * the time of the last activity, or "locked", in `localStorage`, which a returning tab reads before
 * it paints.
 */
import type { Platform } from "../../engine/core/device.ts";
import type { Scheduler } from "../../platform/scheduler.ts";

const checkEveryMs = 10_000;
const locked = "locked";

interface LockTimerHost {
  onActivity(atMs: number): void;
  onIdle(): void;
  onLockedElsewhere(): void;
}

export class LockTimer {
  readonly #platform: Platform;
  readonly #scheduler: Scheduler;
  readonly #key: string;
  readonly #host: LockTimerHost;
  #stops: (() => void)[] = [];
  #idleMs = Infinity;
  #activeAtMs = 0;

  constructor(platform: Platform, scheduler: Scheduler, database: string, host: LockTimerHost) {
    this.#platform = platform;
    this.#scheduler = scheduler;
    this.#key = `${database}/activity`;
    this.#host = host;
  }

  /** Counts as activity. Without `idleMinutes` it only watches for a lock by another tab. */
  start(idleMinutes = Infinity): void {
    const { visible, active } = this.#platform.page;
    this.stop();
    this.#idleMs = idleMinutes * 60_000;
    this.#record();
    // The return itself must not count as activity until the time away has been checked.
    const check = (): void => {
      if (this.check() && active.get()) this.#record();
    };
    this.#stops = [
      this.#scheduler.every(checkEveryMs, check),
      ...[visible, active].map((source) => source.subscribe(() => source.get() && check())),
    ];
  }

  noteActivity(atMs = this.#platform.env.clock.now()): void {
    this.#activeAtMs = Math.max(this.#activeAtMs, atMs);
  }

  /** Counts as the user's activity, in all tabs. */
  postpone(): void {
    if (this.#stops.length > 0 && this.check()) this.#record();
  }

  /** False if it has locked the tab. */
  check(): boolean {
    if (this.#stops.length === 0) return true;
    const shared = this.#platform.marks?.getItem(this.#key);
    const activeAtMs = Math.max(this.#activeAtMs, Number(shared) || 0);
    if (shared === locked) this.#host.onLockedElsewhere();
    else if (this.#platform.env.clock.now() - activeAtMs >= this.#idleMs) this.#host.onIdle();
    else return true;
    return false;
  }

  markLocked(): void {
    this.stop();
    this.#share(locked);
  }

  stop(): void {
    for (const stop of this.#stops.splice(0)) stop();
  }

  #record(): void {
    this.noteActivity();
    this.#share(String(this.#activeAtMs));
    this.#host.onActivity(this.#activeAtMs);
  }

  #share(value: string): void {
    const { marks } = this.#platform;
    try {
      marks?.setItem(this.#key, value);
    } catch {
      // Storage is full. Tabs still get the broadcast, but an old "locked" would lock them again.
      marks?.removeItem(this.#key);
    }
  }
}
