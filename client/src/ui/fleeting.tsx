/** What is there only for a while, like "Try now", a bar or a notice. If it has the focus when it goes, that stays near. */
import { type ReactNode, type RefObject, useLayoutEffect, useRef } from "react";

export interface FleetingProps {
  readonly children: ReactNode;
  /** Stands before it, and gets the focus; else the message, panel or dialog around it does, or what had it before. */
  readonly heir?: RefObject<HTMLElement | null>;
}

export function Fleeting({ children, heir }: FleetingProps) {
  const around = useRef<HTMLSpanElement>(null);
  const before = useRef<HTMLElement>(undefined);
  useLayoutEffect(() => {
    const [element, named] = [around.current, heir?.current];
    // Called while it is still in the page. Afterwards nothing tells where the focus was.
    return () => {
      if (element?.contains(document.activeElement) !== true) return;
      const next = named ?? element.closest<HTMLElement>("[tabindex]") ?? before.current;
      next?.focus({ preventScroll: true });
    };
  }, [heir]);
  return (
    <span
      ref={around}
      style={{ display: "contents" }}
      onFocusCapture={({ currentTarget, relatedTarget: from }) => {
        if (from instanceof HTMLElement && !currentTarget.contains(from)) before.current = from;
      }}
    >
      {children}
    </span>
  );
}
