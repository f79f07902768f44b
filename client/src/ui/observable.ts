/** Where plain observables meet React. */
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { clock } from "../platform/clock.ts";
import { type Observable, sameValue } from "../platform/observable.ts";

export function useObservable<T>(observable: Observable<T>): T {
  const subscribe = useCallback(
    (listener: () => void) => observable.subscribe(listener),
    [observable],
  );
  const get = useCallback(() => observable.get(), [observable]);
  return useSyncExternalStore(subscribe, get, get);
}

/** The part of it that is shown: whatever else changes draws nothing anew. */
export function useShown<T, U>(observable: Observable<T>, select: (value: T) => U): U {
  const last = useRef<{ readonly value: U }>(undefined);
  const subscribe = useCallback(
    (listener: () => void) => observable.subscribe(listener),
    [observable],
  );
  return useSyncExternalStore(subscribe, () => {
    const value = select(observable.get());
    if (last.current === undefined || !sameValue(last.current.value, value)) {
      last.current = { value };
    }
    return last.current.value;
  });
}

const never: Observable<undefined> = { get: () => undefined, subscribe: () => () => {} };

/** The same for what may not be there yet. */
export function useMaybeObservable<T>(observable: Observable<T> | undefined): T | undefined {
  return useObservable<T | undefined>(observable ?? never);
}

/** The time, renewed as often as asked while the component is on the screen. */
export function useNow(everyMs: number): number {
  const [nowMs, setNowMs] = useState(() => clock.now());
  useEffect(() => {
    const renew = () => setNowMs(clock.now());
    const timer = setInterval(renew, everyMs);
    // Timers stand still while a device sleeps, and yesterday would be "Today" for who opens the lid.
    document.addEventListener("visibilitychange", renew);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", renew);
    };
  }, [everyMs]);
  return nowMs;
}

/** True once the component has been there for a while: what shows then is no flash. */
export function useLate(afterMs = 300): boolean {
  const [late, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), afterMs);
    return () => clearTimeout(timer);
  }, [afterMs]);
  return late;
}
