/**
 * An ARIA toolbar: a row of buttons that form one Tab stop. Arrow keys move between them, and the
 * focus returns to the last one used.
 */
import { type ReactNode, useRef } from "react";
import { direction } from "../language/t.ts";

export interface ToolbarProps {
  readonly label: string;
  readonly className?: string;
  readonly children: ReactNode;
}

export function Toolbar({ label, className, children }: ToolbarProps) {
  const lastFocused = useRef<HTMLElement>(null);
  return (
    <div
      role="toolbar"
      aria-label={label}
      // Do not announce the toolbar when it appears, even inside a live log.
      aria-live="off"
      className={className}
      onKeyDownCapture={(event) => {
        const { key, currentTarget, target } = event;
        // Ignore events from popovers, which are rendered elsewhere in the page.
        if (!(target instanceof HTMLElement) || !currentTarget.contains(target)) return;
        const buttons = [...currentTarget.querySelectorAll<HTMLElement>("button:enabled")];
        if (key === "Tab") {
          // Focus the outermost button, so that the browser's Tab leaves the toolbar.
          lastFocused.current = target;
          return buttons.at(event.shiftKey ? 0 : -1)?.focus();
        }
        const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
        if (step === undefined) return;
        event.preventDefault();
        event.stopPropagation();
        buttons[buttons.indexOf(target) + (direction === "rtl" ? -step : step)]?.focus();
      }}
      onFocusCapture={({ currentTarget, relatedTarget, target }) => {
        const before = lastFocused.current;
        if (before === null || !currentTarget.contains(target)) return;
        if (relatedTarget instanceof Node && currentTarget.contains(relatedTarget)) return;
        lastFocused.current = null;
        before.focus();
      }}
    >
      {children}
    </div>
  );
}
