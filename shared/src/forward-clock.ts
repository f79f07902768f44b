/**
 * The real clock of `env.ts`, from the two that every platform has (docs/design/logs.md). It only goes
 * forward, but it follows the wall clock where that jumps ahead: the steady one stands still while a computer
 * sleeps, and a small computer without a battery starts in 1970 and learns the time from the network.
 */
import type { Clock } from "./env.ts";

/** Both in ms; `wall` since 1970, `steady` since whenever. */
export function forwardClock(wall: () => number, steady: () => number): Clock {
  let aheadMs = Number.NEGATIVE_INFINITY;
  return {
    now() {
      const steadyMs = steady();
      aheadMs = Math.max(aheadMs, wall() - steadyMs);
      return Math.floor(aheadMs + steadyMs);
    },
  };
}
