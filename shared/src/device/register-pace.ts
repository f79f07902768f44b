/**
 * Throttles how often this device broadcasts its receipts, which say how far it has received and
 * read each log. They are vectors with a row per log, stored in registers (signed values that every
 * device syncs). With n devices, a round costs n² vectors of up to n rows, which a small space can
 * afford every second. In a large one, each author gets their receipts immediately
 * (receipt-messages.ts), and a rare broadcast covers offline devices and lost messages.
 */
export interface RegisterPace {
  /** A space with at most this many logs is not throttled. */
  readonly smallSpaceLogs: number;
  /** The minimum interval between broadcasts in a larger space. */
  readonly renewMs: number;
}

export const registerPace: RegisterPace = { smallSpaceLogs: 16, renewMs: 30_000 };

/**
 * A row takes 20 bytes, so a device receives at most 600 B/s of delivery receipts. It matters above
 * 30 logs: the interval is five minutes with 100 logs, and nine hours with 1,000.
 */
const msPerRowReceived = 33;
/** A device that may be closing broadcasts this many times as often, and always the first time. */
const leavingFactor = 10;

/** The minimum interval between two broadcasts of a vector, in a space with `logCount` logs. */
export function renewEveryMs(pace: RegisterPace, logCount: number, isLeaving: boolean): number {
  if (logCount <= pace.smallSpaceLogs) return 0;
  const everyMs = Math.max(pace.renewMs, msPerRowReceived * logCount ** 2);
  return isLeaving ? everyMs / leavingFactor : everyMs;
}
