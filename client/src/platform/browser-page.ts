/** Implements `Page` with browser events: visibility, activity, suspension and network state. */
import { Cell, Events } from "./observable.ts";
import { hasLeft, isSuspended, watchLifecycle } from "./page-lifecycle.ts";
import type { Page } from "./ports.ts";

/** The user counts as away after this long without input. */
const idleAfterMs = 3 * 60_000;
/** Includes `click` and `input`, because screen readers and dictation use no pointer or keys. */
const inputEvents = ["pointerdown", "pointermove", "keydown", "wheel", "focus", "click", "input"];

export interface BrowserPage extends Required<Page> {
  /** Aborted when the page enters the back/forward cache, after `suspended` has changed. */
  readonly left: AbortSignal;
  /** Fires when the page returns from that cache. It is then blank and has no database. */
  readonly onRestored: Events<void>;
}

/** @param blanksWhenLeft whether to hide the content of a page that enters the back/forward cache. */
export function browserPage({ blanksWhenLeft = true } = {}): BrowserPage {
  const [hiding, leaving, onRestored] = [
    new Events<void>(),
    new Events<void>(),
    new Events<void>(),
  ];
  // Promises advance between listeners, so writes that start here can commit before the database is released.
  addEventListener("pagehide", () => {
    hiding.emit();
    leaving.emit();
  });
  const state = watchLifecycle();
  const visible = new Cell(state.get() === "visible");
  const active = new Cell(false);
  const suspended = new Cell(false);
  const left = new AbortController();
  let idle: ReturnType<typeof setTimeout> | undefined;

  const onInput = (): void => {
    clearTimeout(idle);
    active.set(visible.get() && document.hasFocus());
    idle = setTimeout(() => active.set(false), idleAfterMs);
  };
  for (const type of inputEvents) addEventListener(type, onInput, { passive: true, capture: true });
  addEventListener("blur", () => active.set(false));
  onInput();

  state.subscribe(() => {
    const now = state.get();
    if (hasLeft(now) && blanksWhenLeft) conceal();
    visible.set(now === "visible");
    onInput();
    // A hidden page can be discarded without another event.
    if (now === "hidden") hiding.emit();
    suspended.set(isSuspended(now));
    if (hasLeft(now)) left.abort();
    if (now === "restored") onRestored.emit();
  });

  return {
    visible,
    active,
    suspended,
    conceal,
    onRestored,
    left: left.signal,
    onHide: (listener) => hiding.on(listener),
    onLeave: (listener) => leaving.on(listener),
    onNetwork(listener) {
      const listeners = new AbortController();
      addEventListener("online", () => listener(true), { signal: listeners.signal });
      addEventListener("offline", () => listener(false), { signal: listeners.signal });
      return () => listeners.abort();
    },
  };
}

const concealments = new Set<() => void>();

function conceal(): () => void {
  const end = (): void => {
    concealments.delete(end);
    if (concealments.size === 0) revealPage();
  };
  concealments.add(end);
  document.body.style.display = "none";
  return end;
}

/** Undoes every `conceal` call, for a page that no longer renders the app. */
export function revealPage(): void {
  concealments.clear();
  document.body.style.display = "";
}
