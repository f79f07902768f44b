/**
 * Buttons in a row that are one stop of the Tab key: the arrow keys lead from one to the next, and who comes back
 * is where they left (the ARIA pattern for toolbars).
 */
import { type ReactNode, useRef } from "react";

export interface ToolbarProps {
  readonly label: string;
  readonly className?: string;
  readonly children: ReactNode;
}

export function Toolbar({ label, className, children }: ToolbarProps) {
  const left = useRef<HTMLElement>(null);
  return (
    <div
      role="toolbar"
      aria-label={label}
      // That it appears is no news, also within a log.
      aria-live="off"
      className={className}
      onKeyDownCapture={(event) => {
        const { key, currentTarget, target } = event;
        // What is open beside a button stands elsewhere in the page.
        if (!(target instanceof HTMLElement) || !currentTarget.contains(target)) return;
        const buttons = [...currentTarget.querySelectorAll<HTMLElement>("button:enabled")];
        if (key === "Tab") {
          // The browser goes on from the end.
          left.current = target;
          return buttons.at(event.shiftKey ? 0 : -1)?.focus();
        }
        const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
        if (step === undefined) return;
        event.preventDefault();
        event.stopPropagation();
        buttons[buttons.indexOf(target) + step]?.focus();
      }}
      onFocusCapture={({ currentTarget, relatedTarget, target }) => {
        const before = left.current;
        if (before === null || !currentTarget.contains(target)) return;
        if (relatedTarget instanceof Node && currentTarget.contains(relatedTarget)) return;
        left.current = null;
        before.focus();
      }}
    >
      {children}
    </div>
  );
}
