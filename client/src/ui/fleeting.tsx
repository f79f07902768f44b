/**
 * Wraps temporary content, such as a "Try now" button or a notice. If it is removed while focused,
 * the focus moves nearby.
 */
import { type ReactNode, type RefObject, useLayoutEffect, useRef } from "react";

export interface FleetingProps {
  readonly children: ReactNode;
  /** Gets the focus. Defaults to the enclosing focusable element, then the last focused one. */
  readonly heir?: RefObject<HTMLElement | null>;
}

export function Fleeting({ children, heir }: FleetingProps) {
  const wrapper = useRef<HTMLSpanElement>(null);
  const before = useRef<HTMLElement>(undefined);
  useLayoutEffect(() => {
    const [element, named] = [wrapper.current, heir?.current];
    // This cleanup runs before the element is removed, while its focus can still be detected.
    return () => {
      if (element?.contains(document.activeElement) !== true) return;
      const next = named ?? element.closest<HTMLElement>("[tabindex]") ?? before.current;
      next?.focus({ preventScroll: true });
    };
  }, [heir]);
  return (
    <span
      ref={wrapper}
      style={{ display: "contents" }}
      onFocusCapture={({ currentTarget, relatedTarget: from }) => {
        if (from instanceof HTMLElement && !currentTarget.contains(from)) before.current = from;
      }}
    >
      {children}
    </span>
  );
}
