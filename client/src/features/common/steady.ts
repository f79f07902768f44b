/**
 * Hysteresis for what is shown of a state that may flap. A new kind of state shows once the shown one
 * has been untrue for a while without a break; fresh figures of the same kind show at once. Measured
 * from when the shown state ceased to be true, not from when the next one began, so that a state which
 * keeps changing can never keep an untrue one on the screen.
 */

export interface Steady<T> {
  readonly shown: T;
  /** Since when `shown` has been untrue without a break; undefined while it is true. */
  readonly untrueSinceMs: number | undefined;
  /** Since when its kind is true and its figures are a little off. */
  readonly offSinceMs?: number;
}

export interface SteadyRules<T> {
  /** One kind of state, perhaps with other figures. */
  readonly same: (a: T, b: T) => boolean;
  /** Figures of one kind that differ too little to be shown before `holdMs` is over. */
  readonly near?: (a: T, b: T) => boolean;
  /** Must show at once in place of `shown`: trouble, and what the person did themselves. */
  readonly urgent: (state: T, shown: T) => boolean;
  readonly holdMs: number;
}

export function steady<T>(
  before: Steady<T> | undefined,
  actual: T,
  nowMs: number,
  rules: SteadyRules<T>,
): Steady<T> {
  const settled = { shown: actual, untrueSinceMs: undefined };
  if (before === undefined) return settled;
  const { shown } = before;
  if (rules.urgent(actual, shown)) return settled;
  if (rules.same(shown, actual)) {
    const offSinceMs = before.offSinceMs ?? nowMs;
    const waits = rules.near?.(shown, actual) === true && nowMs - offSinceMs < rules.holdMs;
    return waits ? { shown, untrueSinceMs: undefined, offSinceMs } : settled;
  }
  const untrueSinceMs = before.untrueSinceMs ?? nowMs;
  if (nowMs - untrueSinceMs >= rules.holdMs) return settled;
  return { ...before, untrueSinceMs };
}

/** When to look again though nothing happens; undefined when all is settled. */
export function settlesAtMs<T>(state: Steady<T>, rules: SteadyRules<T>): number | undefined {
  const sinceMs = state.untrueSinceMs ?? state.offSinceMs;
  return sinceMs === undefined ? undefined : sinceMs + rules.holdMs;
}
