import { useEffect, useEffectEvent, useState } from "react";
import { useCovers } from "./attention.ts";
import { isInOverlay } from "./keys.ts";
import { pageNavigation } from "./page-navigation.ts";

/**
 * Render this inside every overlay. While it is mounted, nothing underneath is marked as read, and
 * the overlay is a step in the browser's history.
 */
export function Covers({ onClose }: { readonly onClose: () => void }) {
  useCovers();
  useStep(onClose);
  return null;
}

/** Closes the top overlay on Back and on Escape. */
function useStep(onClose: () => void): void {
  // An overlay that stays open when asked to close, such as a busy dialog, needs a new step.
  const [requests, setRequests] = useState(0);
  const requestClose = useEffectEvent(() => {
    setRequests(requests + 1);
    onClose();
  });
  useEffect(() => {
    const navigation = pageNavigation();
    const close = (): void => requestClose();
    const remove = navigation.addOverlay(close);
    // React Aria handles Escape only while the focus is in the overlay. It may not be there yet, or
    // its element may have been removed.
    const press = ({ key, defaultPrevented }: KeyboardEvent): void => {
      if (key !== "Escape" || defaultPrevented || isInOverlay(document.activeElement)) return;
      if (navigation.isTopOverlay(close)) close();
    };
    document.addEventListener("keydown", press);
    return () => {
      document.removeEventListener("keydown", press);
      remove();
    };
  }, [requests]);
}
