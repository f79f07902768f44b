/** Parts of the app that are loaded when they are first shown, and can be tried again where that failed. */
import {
  type ComponentType,
  lazy,
  type LazyExoticComponent,
  type ReactNode,
  Suspense,
  use,
} from "react";
import { Cell } from "../runtime/observable.ts";
import { useObservable } from "./observable.ts";

const arrivals = new Cell(0);
const awaited = new WeakSet<Promise<unknown>>();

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

/** In place of `use`, below a `Meanwhile`. */
export const useLater = <T,>(coming: Promise<T>): T => use(announced(coming));

function announced<T>(coming: Promise<T>): Promise<T> {
  if (!awaited.has(coming)) {
    awaited.add(coming);
    // React asks after us, and is to have heard first. A failure is for it to show.
    const arrive = () => queueMicrotask(() => arrivals.set(arrivals.get() + 1));
    coming.then(arrive, () => {});
  }
  return coming;
}

/** React's `lazy` fails with the same error for good: each of these has its part begin anew. */
let failed: (() => void)[] = [];

export function later<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  let part: LazyExoticComponent<ComponentType<Props>> | undefined;
  const loaded = async () => {
    try {
      return { default: await load() };
    } catch (error) {
      failed.push(() => {
        part = undefined;
      });
      throw error;
    }
  };
  return function Later(props: Props) {
    const Part = (part ??= lazy(() => announced(loaded())));
    return <Part {...props} />;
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
