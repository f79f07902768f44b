/** Delays an observable's changes (steady.ts) to avoid flicker. It runs only while subscribed. */
import type { Observable } from "../../platform/observable.ts";
import { settlesAtMs, steady, type Steady, type SteadyRules } from "./steady.ts";

export interface Timer {
  now(): number;
  /** Schedules `run`. Returns a function that cancels it. */
  after(ms: number, run: () => void): () => void;
}

const browserTimer: Timer = {
  now: () => performance.now(),
  after: (ms, run) => {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
};

export function heldSteady<T>(
  source: Observable<T>,
  rules: SteadyRules<T>,
  timer: Timer = browserTimer,
): Observable<T> {
  const listeners = new Set<() => void>();
  let state: Steady<T> | undefined;
  let unwatch: (() => void) | undefined;
  let cancel = () => {};

  const update = () => {
    const before = state?.shown;
    state = steady(state, source.get(), timer.now(), rules);
    cancel();
    const again = settlesAtMs(state, rules);
    if (again !== undefined) cancel = timer.after(Math.max(0, again - timer.now()), update);
    if (state.shown !== before) for (const listener of [...listeners]) listener();
  };

  return {
    get: () => state?.shown ?? source.get(),
    subscribe(listener) {
      // Wrap the listener, so that subscribing the same function twice makes two subscriptions.
      const own = () => listener();
      if (listeners.size === 0) {
        unwatch = source.subscribe(update);
        update();
      }
      listeners.add(own);
      return () => {
        listeners.delete(own);
        if (listeners.size > 0) return;
        unwatch?.();
        cancel();
        state = undefined;
      };
    },
  };
}
