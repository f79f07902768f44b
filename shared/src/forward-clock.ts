/**
 * The real `Clock` of env.ts, built from the platform's wall and monotonic clocks
 * (docs/design/logs.md). It never goes back, but follows the wall clock when that jumps ahead. That
 * is needed because the monotonic clock pauses during sleep, and a computer without a clock battery
 * starts in 1970 until it syncs.
 */
import type { Clock } from "./env.ts";

/** Both return ms: `wall` since 1970, and `steady` (monotonic) since any origin. */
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
