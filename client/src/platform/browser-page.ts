/** The page port in a browser. */
import { Cell } from "./observable.ts";
import type { Page } from "./ports.ts";

/** Without a touch for so long a person counts as away. */
const idleAfterMs = 3 * 60_000;
/** Screen readers and dictation click and write without a pointer or keys. */
const touches = ["pointerdown", "pointermove", "keydown", "wheel", "focus", "click", "input"];

export function browserPage(): Page {
  const isVisible = () => document.visibilityState === "visible";
  const visible = new Cell(isVisible());
  const active = new Cell(isVisible() && document.hasFocus());
  const hiding = new Set<() => void>();
  let idle: ReturnType<typeof setTimeout> | undefined;

  const touched = () => {
    clearTimeout(idle);
    active.set(isVisible() && document.hasFocus());
    idle = setTimeout(() => active.set(false), idleAfterMs);
  };
  const hide = () => {
    for (const listener of [...hiding]) listener();
  };
  for (const touch of touches) addEventListener(touch, touched, { passive: true, capture: true });
  addEventListener("blur", () => active.set(false));
  document.addEventListener("visibilitychange", () => {
    visible.set(isVisible());
    if (isVisible()) touched();
    else {
      active.set(false);
      hide();
    }
  });
  // A page that is closed while in front is never told that it is hidden in some browsers.
  addEventListener("pagehide", hide);
  touched();

  return {
    visible,
    active,
    onHide(listener) {
      hiding.add(listener);
      return () => hiding.delete(listener);
    },
    onLeave(listener) {
      const quit = new AbortController();
      const leave = ({ persisted }: PageTransitionEvent) => {
        if (!persisted) listener();
      };
      addEventListener("pagehide", leave, { signal: quit.signal });
      return () => quit.abort();
    },
    onNetwork(listener) {
      const quit = new AbortController();
      addEventListener("online", () => listener(true), { signal: quit.signal });
      addEventListener("offline", () => listener(false), { signal: quit.signal });
      return () => quit.abort();
    },
  };
}
