/** The side panel on wide screens. It is not a dialog, so it handles focus and Escape itself. */
import { type ReactNode, useEffect, useRef } from "react";
import { type Side, useAppNavigation } from "../views/common/app-context.ts";
import { isTyping } from "../ui/keys.ts";
import { sideTitle } from "./side-title.ts";

export function SideBeside({
  side,
  children,
}: {
  readonly side: Side;
  readonly children: ReactNode;
}) {
  const { setSide } = useAppNavigation();
  const element = useRef<HTMLElement>(null);
  const opener = useRef<HTMLElement>(undefined);
  const wasInside = useRef(false);
  // A panel about a message takes the focus. Other panels leave it where the user is working.
  const message = "message" in side ? `${side.kind} ${side.message}` : undefined;
  useEffect(() => {
    if (message !== undefined) element.current?.focus({ preventScroll: true });
  }, [message]);
  useEffect(
    () => () => {
      if (document.activeElement !== document.body || !wasInside.current) return;
      // The opener may be a menu that has closed, so fall back to the message list's tab stop.
      const stop = document.querySelector<HTMLElement>('[data-message][tabindex="0"]');
      (opener.current?.isConnected === true ? opener.current : stop)?.focus({
        preventScroll: true,
      });
    },
    [],
  );
  return (
    // Escape closes the panel from anywhere inside it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <aside
      ref={element}
      className="side"
      data-region="side"
      aria-label={sideTitle(side)}
      tabIndex={-1}
      onFocus={({ currentTarget, relatedTarget: from }) => {
        wasInside.current = true;
        if (!(from instanceof HTMLElement) || currentTarget.contains(from)) return;
        // Remember the message, since its button exists only while the message has the focus.
        opener.current = from.closest<HTMLElement>("[data-message]") ?? from;
      }}
      onKeyDown={({ key, target, currentTarget, nativeEvent }) => {
        const isOurs =
          target instanceof Node && currentTarget.contains(target) && !isTyping(target);
        if (key === "Escape" && isOurs && !nativeEvent.defaultPrevented) setSide(undefined);
      }}
    >
      {children}
    </aside>
  );
}
