/**
 * Announces text to screen readers that sighted users see elsewhere. The app has one polite live
 * region. It is cleared after a moment, so that the text is not found twice.
 */
import { useEffect } from "react";
import { Cell } from "../platform/observable.ts";
import { useObservable } from "./observable.ts";

const heardAfterMs = 2_000;
const said = new Cell<string>("");

export function announce(words: string): void {
  said.set(words);
}

export function Announcer() {
  const words = useObservable(said);
  useEffect(() => {
    if (words === "") return;
    const timer = setTimeout(() => said.set(""), heardAfterMs);
    return () => clearTimeout(timer);
  }, [words]);
  return (
    // React Aria skips elements with `data-live-announcer` when a dialog makes the page inert.
    <p className="visually-hidden" aria-live="polite" data-announcer data-live-announcer="true">
      {words}
    </p>
  );
}
