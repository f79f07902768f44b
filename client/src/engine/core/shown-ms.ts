/**
 * Clamps timestamps from other members for display. A `Date` ends at 8.64e15 ms (ECMA-262, time
 * values) and formatting throws beyond it, so one far-future message would blank the channel for
 * everyone.
 */
const lastMs = 8.64e15;

export const shownMs = (claimedMs: number): number => Math.min(claimedMs, lastMs);
