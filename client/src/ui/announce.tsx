/**
 * Announces text to screen readers that sighted users see elsewhere. The app has one polite live
 * region. It is cleared after a moment, so that the text is not found twice.
 */
import { useEffect } from "react";
import { Cell } from "../platform/observable.ts";
import { useObservable } from "./observable.ts";

const clearAfterMs = 2_000;
const announcement = new Cell<string>("");

export function announce(text: string): void {
  announcement.set(text);
}

export function Announcer() {
  const text = useObservable(announcement);
  useEffect(() => {
    if (text === "") return;
    const timer = setTimeout(() => announcement.set(""), clearAfterMs);
    return () => clearTimeout(timer);
  }, [text]);
  return (
    // React Aria skips elements with `data-live-announcer` when a dialog makes the page inert.
    <p className="visually-hidden" aria-live="polite" data-announcer data-live-announcer="true">
      {text}
    </p>
  );
}
