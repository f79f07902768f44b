/**
 * The lifecycle of a browser page (docs/architecture.md, "Page lifecycle").
 *
 *   visible ⇄ hidden ⇄ frozen          any ──▶ cached ──▶ restored
 *
 * A cached page never runs the app again: it misses what other tabs broadcast, so it must reload.
 */
import { Cell, type Observable } from "./observable.ts";

export type PageState = "visible" | "hidden" | "frozen" | "cached" | "restored";

export const hasLeft = (state: PageState): boolean => state === "cached" || state === "restored";

export const isSuspended = (state: PageState): boolean => state === "frozen" || hasLeft(state);

export function watchLifecycle(): Observable<PageState> {
  const state = new Cell<PageState>(document.visibilityState);
  const enter = (next: PageState): void => {
    if (!hasLeft(state.get())) state.set(next);
  };
  document.addEventListener("visibilitychange", () => enter(document.visibilityState));
  document.addEventListener("freeze", () => enter("frozen"));
  document.addEventListener("resume", () => enter(document.visibilityState));
  addEventListener("pagehide", ({ persisted }) => {
    if (persisted) enter("cached");
  });
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted) state.set("restored");
  });
  return state;
}
