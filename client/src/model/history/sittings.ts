/**
 * Groups a note's edits ("strokes") into editing sessions ("sittings") by author and by pauses.
 * Authors who edit at the same time share one session. Pure.
 */

export interface Stroke {
  readonly by: string;
  /** Approximate, because the clocks of devices differ. */
  readonly atMs: number;
  /** True if the user has not seen this edit. A session never mixes seen and unseen edits. */
  readonly isNew: boolean;
}

export interface Sitting {
  /** The authors, in the order of their first edits. */
  readonly by: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
  readonly isNew: boolean;
}

const minuteMs = 60_000;
/** A longer pause ends a session, and with it a version. */
const pauseMs = 5 * minuteMs;
/** The longest session, so that hours of continuous writing still give several versions. */
const lengthMsMax = 60 * minuteMs;
/** Edits this close together count as simultaneous. Times are recorded every half minute. */
const togetherMs = 2 * minuteMs;

export interface PlacedSitting extends Sitting {
  /** The index of the session's first edit in the list. */
  readonly at: number;
}

export function sittingsOf(strokes: readonly Stroke[]): readonly PlacedSitting[] {
  const sittings: PlacedSitting[] = [];
  for (const [at, stroke] of strokes.entries()) {
    const next = asSitting(stroke);
    const last = sittings.at(-1);
    const from = last !== undefined && continues(last, next) ? -1 : interrupted(sittings, next);
    const whole = from === undefined ? [] : sittings.splice(from);
    const before = whole.reduce<Sitting | undefined>(
      (all, each) => (all === undefined ? each : joined(all, each)),
      undefined,
    );
    const sitting = before === undefined ? next : joined(before, next);
    sittings.push({ ...sitting, at: whole[0]?.at ?? at });
  }
  return sittings;
}

/** Whether `next` continues the session `before`. */
export const continues = (before: Sitting, next: Sitting): boolean =>
  next.by.every((each) => before.by.includes(each)) && isNear(before, next, pauseMs);

export const joined = (before: Sitting, next: Sitting): Sitting => ({
  by: [...new Set([...before.by, ...next.by])],
  fromMs: Math.min(before.fromMs, next.fromMs),
  toMs: Math.max(before.toMs, next.toMs),
  isNew: next.isNew,
});

/** One session of all these edits, of which there must be at least one. */
export const sittingOver = (strokes: readonly Stroke[]): Sitting =>
  strokes.map(asSitting).reduce(joined);

/**
 * If this author was interrupted by others a moment ago, returns the negative index of the author's
 * earlier session. Everyone who edited in between joins that session.
 */
function interrupted(sittings: readonly Sitting[], next: Sitting): number | undefined {
  let after = next;
  for (let back = 1; back <= sittings.length; back++) {
    const each = sittings.at(-back);
    if (each === undefined || !isNear(each, after, togetherMs)) return undefined;
    const isLong = next.toMs - each.fromMs >= lengthMsMax;
    if (next.by.every((one) => each.by.includes(one))) return isLong ? undefined : -back;
    after = each;
  }
  return undefined;
}

const isNear = (before: Sitting, next: Sitting, withinMs: number): boolean =>
  before.isNew === next.isNew &&
  Math.abs(next.fromMs - before.toMs) < withinMs &&
  next.toMs - before.fromMs < lengthMsMax;

const asSitting = ({ by, atMs, isNew }: Stroke): Sitting => ({
  by: [by],
  fromMs: atMs,
  toMs: atMs,
  isNew,
});
