/**
 * Cuts what was written in a note into sittings, as people remember them: by who wrote, and where they paused.
 * Who writes at the same time as another sits with them. Pure: from authors and times to stretches.
 */

export interface Stroke {
  readonly by: string;
  /** As far as anybody knows; clocks of several people differ. */
  readonly atMs: number;
  /** This person has not seen it yet: no sitting has some of each. */
  readonly isNew: boolean;
}

export interface Sitting {
  /** In the order in which they began. */
  readonly by: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
  readonly isNew: boolean;
}

const minuteMs = 60_000;
const pauseMs = 5 * minuteMs;
/** Whoever writes on for hours finds their way back, too. */
const lengthMsMax = 60 * minuteMs;
/** Times are told every half minute. */
const togetherMs = 2 * minuteMs;

export interface PlacedSitting extends Sitting {
  /** Of its first stroke in the list. */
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

/** Whether the second, which comes after the first, is more of the same. */
export const continues = (before: Sitting, next: Sitting): boolean =>
  next.by.every((each) => before.by.includes(each)) && isNear(before, next, pauseMs);

export const joined = (before: Sitting, next: Sitting): Sitting => ({
  by: [...new Set([...before.by, ...next.by])],
  fromMs: Math.min(before.fromMs, next.fromMs),
  toMs: Math.max(before.toMs, next.toMs),
  isNew: next.isNew,
});

/**
 * Where the sitting begins in which somebody goes on whom others have interrupted a moment ago; counted from the
 * end. All who wrote between have written with them.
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
