/** Parts of the app that are loaded when they are first shown, and can be tried again where that failed. */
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

const arrivals = new Cell(0);

interface MeanwhileProps {
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
}

/**
 * In place of `Suspense`. By itself React shows what has come only 300 ms after the last fallback, lest pages
 * flicker; our parts come from the device's cache in a few, and somebody has just asked for them. What is drawn
 * for another reason it does not hold back.
 */
export function Meanwhile({ fallback, children }: MeanwhileProps) {
  useObservable(arrivals);
  return <Suspense fallback={fallback}>{children}</Suspense>;
}

/** React fails with the same error for good: each of these has its part begin anew. */
let failed: (() => void)[] = [];

/** @param forget is called when it has failed and somebody wants to try again. */
function announced<T>(coming: Promise<T>, forget: () => void): Promise<T> {
  coming.then(
    // React asks after us, and is to have heard first.
    () => queueMicrotask(() => arrivals.set(arrivals.get() + 1)),
    () => failed.push(forget),
  );
  return coming;
}

/** A view, to stand below a `Meanwhile`. */
export function later<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  let part: LazyExoticComponent<ComponentType<Props>> | undefined;
  const loaded = async () => ({ default: await load() });
  const forget = () => (part = undefined);
  return function Later(props: Props) {
    const Part = (part ??= lazy(() => announced(loaded(), forget)));
    return <Part {...props} />;
  };
}

/** A hook for views below a `Meanwhile` that wait for something. It is asked for once of each owner. */
export function laterOf<Owner extends object, T>(
  load: (owner: Owner) => Promise<T>,
): (owner: Owner) => T {
  const asked = new WeakMap<Owner, Promise<T>>();
  return function useLater(owner) {
    const coming = asked.get(owner) ?? announced(load(owner), () => asked.delete(owner));
    asked.set(owner, coming);
    return use(coming);
  };
}

/** Whatever has not been loaded is loaded again when it is shown next. */
export function retryParts(): void {
  for (const retry of failed) retry();
  failed = [];
  // Vite asks for a style sheet once only.
  for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]')) {
    if (link.sheet === null) link.replaceWith(link.cloneNode());
  }
}
