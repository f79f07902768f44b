/** The right side where there is room for it: no dialog, so it sees to the keyboard itself. */
import { type ReactNode, useEffect, useRef } from "react";
import { type Side, useWays } from "../features/common/app-context.ts";
import { isTyping } from "../ui/keys.ts";
import { sideTitle } from "./side-title.ts";

export function SideBeside({
  side,
  children,
}: {
  readonly side: Side;
  readonly children: ReactNode;
}) {
  const { setSide } = useWays();
  const element = useRef<HTMLElement>(null);
  const opener = useRef<HTMLElement>(undefined);
  const wasInside = useRef(false);
  // Those about a message are opened to be read now; with the others somebody goes on working.
  const message = "message" in side ? `${side.kind} ${side.message}` : undefined;
  useEffect(() => {
    if (message !== undefined) element.current?.focus({ preventScroll: true });
  }, [message]);
  useEffect(
    () => () => {
      if (document.activeElement !== document.body || !wasInside.current) return;
      // It may have been opened from a menu, which is gone.
      const stop = document.querySelector<HTMLElement>('[data-message][tabindex="0"]');
      (opener.current?.isConnected === true ? opener.current : stop)?.focus({
        preventScroll: true,
      });
    },
    [],
  );
  return (
    // Escape anywhere in it closes it.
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
        // A message's buttons are there only while it has the focus.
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
