import { useEffect, useEffectEvent } from "react";
import { useCovers } from "./attention.ts";

/** Stands in whatever lies on top of the app: nothing below counts as read meanwhile. */
export function Covers({ onClose }: { readonly onClose: () => void }) {
  useCovers();
  useBack(onClose);
  return null;
}

/** Not in Safari, nor in TypeScript's library. https://html.spec.whatwg.org/#closewatcher */
declare const CloseWatcher: (new (options: { signal: AbortSignal }) => EventTarget) | undefined;

/** Android's Back closes it, and nothing else. Where Back or a notification leads elsewhere, it does not stay over that. */
function useBack(onClose: () => void): void {
  const close = useEffectEvent(onClose);
  useEffect(() => {
    const quit = new AbortController();
    const { signal } = quit;
    addEventListener("popstate", () => close(), { signal });
    // With a keyboard it would hear Escape, which is seen to.
    if (typeof CloseWatcher !== "undefined" && matchMedia("(pointer: coarse)").matches) {
      new CloseWatcher({ signal }).addEventListener("close", () => close());
    }
    return () => quit.abort();
  }, []);
}
