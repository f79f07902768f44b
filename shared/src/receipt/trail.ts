/**
 * A trail records how far a log's receipts have advanced over time, as a list of checkpoints.
 * Receipts arrive only occasionally, so each time is an upper bound.
 */
export interface Checkpoint {
  /** The last covered entry. */
  readonly seq: number;
  /** This device's wall clock, ms since 1970. */
  readonly atMs: number;
}

/** Plain data with strictly ascending sequence numbers. The last is the current position. */
export type Trail = readonly Checkpoint[];

/** Beyond this, the times of old receipts become coarser, but stay valid upper bounds. */
export const checkpointsMax = 16;

export const reachedBy = (trail: Trail | undefined): number => trail?.at(-1)?.seq ?? 0;

/** Appends a checkpoint. Returns the same trail if `seq` is not new. */
export function extendTrail(trail: Trail, seq: number, atMs: number): Trail {
  if (seq <= reachedBy(trail)) return trail;
  const extended = [...trail, { seq, atMs }];
  if (extended.length <= checkpointsMax) return extended;
  // Drop every other checkpoint of the older half. The next one still bounds its entries.
  const half = checkpointsMax / 2;
  return extended.filter((_, at) => at >= half || at % 2 === 1);
}

const hourMs = 3_600_000;
/** A day, plus a margin to be sure that it has passed. */
const hoursKept = 26;

/**
 * Like `extendTrail`, for a trail that must show whether a day has passed. It retains the last
 * checkpoint of each hour for `hoursKept`, and the last one before those. That is at most 36 unless
 * the clock is set back.
 */
export function extendDayTrail(trail: Trail, seq: number, atMs: number): Trail {
  if (seq <= reachedBy(trail)) return trail;
  const extended = [...trail, { seq, atMs }];
  const hourOf = (checkpoint: Checkpoint) =>
    Math.max(Math.floor(checkpoint.atMs / hourMs), Math.floor(atMs / hourMs) - hoursKept);
  return extended.filter((checkpoint, at) => {
    const next = extended[at + 1];
    const isNew = at >= extended.length - checkpointsMax / 2;
    return next === undefined || isNew || hourOf(next) !== hourOf(checkpoint);
  });
}

/** The time by which entry `seq` was known to be covered, or undefined if it is not covered. */
export const knownByMs = (trail: Trail | undefined, seq: number): number | undefined =>
  trail?.find((checkpoint) => checkpoint.seq >= seq)?.atMs;
