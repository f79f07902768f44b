/** The media queries that decide which components render, and the browser's online state. */
import { useSyncExternalStore } from "react";
import type { Observable } from "../platform/observable.ts";

/** One pane with bottom tabs. It is 640 px at the default font size, and scales with it. */
const phone = "(width < 40em)";
/** The right panel overlays the content instead of sitting beside it. */
const narrow = "(width < 56.25em)";

function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (listener) => {
      const media = matchMedia(query);
      media.addEventListener("change", listener);
      return () => media.removeEventListener("change", listener);
    },
    () => matchMedia(query).matches,
  );
}

export const isPhone = (): boolean => matchMedia(phone).matches;
export const usePhone = (): boolean => useMedia(phone);
export const useNarrow = (): boolean => useMedia(narrow);

/** `navigator.onLine` as an observable. It may be true without a working network. */
export const online: Observable<boolean> = {
  get: () => navigator.onLine,
  subscribe(listener) {
    addEventListener("online", listener);
    addEventListener("offline", listener);
    return () => {
      removeEventListener("online", listener);
      removeEventListener("offline", listener);
    };
  },
};
