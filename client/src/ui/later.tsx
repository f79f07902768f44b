/** Lazy loading for views and their data, with retry after a failure. */
import {
  type ComponentType,
  lazy,
  type LazyExoticComponent,
  type ReactNode,
  Suspense,
  use,
} from "react";
import { Cell } from "../platform/observable.ts";
import { useObservable } from "./observable.ts";

const loadCount = new Cell(0);

interface MeanwhileProps {
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
}

/**
 * Use instead of `Suspense`. React delays loaded content until 300 ms after the last fallback, to
 * avoid flicker, but these modules come from the cache within milliseconds. This component
 * re-renders after each load, which bypasses the delay.
 */
export function Meanwhile({ fallback, children }: MeanwhileProps) {
  useObservable(loadCount);
  return <Suspense fallback={fallback}>{children}</Suspense>;
}

/** React caches a rejected load forever. Each of these callbacks resets one failed load. */
let failed: (() => void)[] = [];

/** Re-renders every `Meanwhile` when the load finishes. After a failure, a retry calls `reset`. */
function trackLoad<T>(promise: Promise<T>, reset: () => void): Promise<T> {
  promise.then(
    // Defer, so that React's own callback on the promise runs first.
    () => queueMicrotask(() => loadCount.set(loadCount.get() + 1)),
    () => failed.push(reset),
  );
  return promise;
}

/** A lazily loaded component. Render it inside a `Meanwhile`. */
export function later<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  let part: LazyExoticComponent<ComponentType<Props>> | undefined;
  const loaded = async () => ({ default: await load() });
  const reset = () => (part = undefined);
  return function Later(props: Props) {
    const Part = (part ??= lazy(() => trackLoad(loaded(), reset)));
    return <Part {...props} />;
  };
}

/** Like `later`, for a component that the app works without. It renders nothing if it cannot load. */
export function laterOrNothing<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  return later<Props>(() => load().catch(() => () => null));
}

/** Creates a hook that loads once per owner, and suspends until then. Use it in a `Meanwhile`. */
export function laterOf<Owner extends object, T>(
  load: (owner: Owner) => Promise<T>,
): (owner: Owner) => T {
  const loads = new WeakMap<Owner, Promise<T>>();
  return function useLater(owner) {
    const promise = loads.get(owner) ?? trackLoad(load(owner), () => loads.delete(owner));
    loads.set(owner, promise);
    return use(promise);
  };
}

/** Resets all failed loads, so that they are retried on the next render. */
export function retryParts(): void {
  for (const retry of failed) retry();
  failed = [];
  // Vite requests each style sheet only once.
  for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]')) {
    if (link.sheet === null) link.replaceWith(link.cloneNode());
  }
}
