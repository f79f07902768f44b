/**
 * Hysteresis for displaying a state that may flap. A new kind of state is shown once the displayed
 * state has been stale for `holdMs` without a break. New figures of the same kind are shown
 * immediately, unless they are `near`. The delay counts from when the displayed state became stale,
 * not from when the latest state began, so a state that keeps changing cannot hold a stale one on
 * screen.
 */

export interface Steady<T> {
  readonly shown: T;
  /** When `shown` last became stale. Undefined while it is accurate. */
  readonly untrueSinceMs: number | undefined;
  /** When the figures of `shown` became slightly inaccurate, while its kind was still right. */
  readonly offSinceMs?: number;
}

export interface SteadyRules<T> {
  /** Whether two states are of the same kind. Their figures may differ. */
  readonly same: (a: T, b: T) => boolean;
  /** Whether two states of one kind are so close that the update can wait for `holdMs`. */
  readonly near?: (a: T, b: T) => boolean;
  /** Whether `state` must replace `shown` immediately, as errors and the user's own actions do. */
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

/** When to call `steady` again if nothing changes. Undefined if the state has settled. */
export function settlesAtMs<T>(state: Steady<T>, rules: SteadyRules<T>): number | undefined {
  const sinceMs = state.untrueSinceMs ?? state.offSinceMs;
  return sinceMs === undefined ? undefined : sinceMs + rules.holdMs;
}
