import { useEffect, useEffectEvent } from "react";
import { useCovers } from "./attention.ts";

/**
 * Render this inside every overlay. While it is mounted, nothing underneath is marked as read, and
 * Back closes the overlay.
 */
export function Covers({ onClose }: { readonly onClose: () => void }) {
  useCovers();
  useBack(onClose);
  return null;
}

/** Missing in Safari and in TypeScript's library. https://html.spec.whatwg.org/#closewatcher */
declare const CloseWatcher: (new (options: { signal: AbortSignal }) => EventTarget) | undefined;

/** Makes Android's Back button close only the overlay. Any history navigation closes it too. */
function useBack(onClose: () => void): void {
  const close = useEffectEvent(onClose);
  useEffect(() => {
    const quit = new AbortController();
    const { signal } = quit;
    addEventListener("popstate", () => close(), { signal });
    // Touch devices only: with a keyboard it would also catch Escape, which is handled elsewhere.
    if (typeof CloseWatcher !== "undefined" && matchMedia("(pointer: coarse)").matches) {
      new CloseWatcher({ signal }).addEventListener("close", () => close());
    }
    return () => quit.abort();
  }, []);
}
