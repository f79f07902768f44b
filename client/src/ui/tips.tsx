/**
 * Shows a button's `data-tip` (bare-button.tsx) on hover or keyboard focus. The app has a single
 * tooltip, because one per button would slow down every screen.
 */
import { useEffect, useMemo, useReducer, useState } from "react";
import { Tooltip, TooltipTriggerStateContext } from "react-aria-components";
import "./tips.css";

const opensAfterMs = 500;
/** Long enough to move the pointer to the tooltip or the next button. */
const closesAfterMs = 80;

/** A fixed state for React Aria, since only `followTips` opens and closes the tooltip. */
const opened = { isOpen: true, shouldSkipAnimation: false, open() {}, close() {} };

export function Tips() {
  const [button, setButton] = useState<HTMLElement>();
  const trigger = useMemo(() => ({ current: button ?? null }), [button]);
  const [, renew] = useReducer((count: number) => count + 1, 0);
  useEffect(() => followTips(setButton), []);
  // The text may change while it is shown, as with a message's delivery status.
  useEffect(() => {
    if (button === undefined) return undefined;
    const changes = new MutationObserver(renew);
    changes.observe(button, { attributeFilter: ["data-tip"] });
    return () => changes.disconnect();
  }, [button]);
  if (button === undefined) return null;
  const { tip, tipKeys } = button.dataset;
  return (
    <TooltipTriggerStateContext value={opened}>
      <Tooltip triggerRef={trigger} className="tooltip" offset={6}>
        {tip}
        {tipKeys !== undefined && <span className="tooltip-keys">{tipKeys}</span>}
      </Tooltip>
    </TooltipTriggerStateContext>
  );
}

/** Calls `show` with the button whose tooltip is due. Returns a function that stops it. */
function followTips(show: (button: HTMLElement | undefined) => void): () => void {
  const listeners = new AbortController();
  const options = { signal: listeners.signal, capture: true };
  let candidate: HTMLElement | undefined;
  let shown: HTMLElement | undefined;
  let isUsingKeyboard = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const set = (button: HTMLElement | undefined) => {
    shown = button;
    show(button);
  };
  const moveTo = (to: HTMLElement | undefined, afterMs: number) => {
    if (to === candidate) return;
    candidate = to;
    clearTimeout(timer);
    timer = setTimeout(set, shown === undefined ? afterMs : closesAfterMs, to);
  };
  /** Hides the tooltip until the pointer or focus moves to another button. */
  const close = () => {
    clearTimeout(timer);
    if (shown !== undefined) set(undefined);
  };
  const at = (target: EventTarget | null): HTMLElement | undefined => {
    if (!(target instanceof Element)) return undefined;
    if (target.closest(".tooltip") !== null) return shown;
    return target.closest<HTMLElement>("[data-tip]") ?? undefined;
  };
  document.addEventListener(
    "pointerover",
    ({ target, pointerType }) => {
      if (pointerType === "mouse") moveTo(at(target), opensAfterMs);
    },
    options,
  );
  document.documentElement.addEventListener("pointerleave", () => moveTo(undefined, 0), {
    signal: listeners.signal,
  });
  document.addEventListener(
    "focusin",
    ({ target }) => {
      if (isUsingKeyboard) moveTo(at(target), 0);
    },
    options,
  );
  document.addEventListener(
    "keydown",
    (event) => {
      isUsingKeyboard = /^(?:Tab|F6|Arrow.*)$/.test(event.key);
      // Escape closes only the tooltip, not the dialog around it.
      if (event.key === "Escape" && shown !== undefined) event.stopPropagation();
      close();
    },
    options,
  );
  document.addEventListener(
    "pointerdown",
    () => {
      isUsingKeyboard = false;
      close();
    },
    options,
  );
  document.addEventListener("scroll", close, options);
  return () => {
    listeners.abort();
    clearTimeout(timer);
  };
}
