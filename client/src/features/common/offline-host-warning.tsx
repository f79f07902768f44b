import type { ReactNode } from "react";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** Leaving ends the user's guest links, and an offline device cannot fetch what the guests sent last. */
export function OfflineHostWarning(): ReactNode {
  if (useObservable(useSpace().sync).network.kind === "connected") return null;
  return (
    <p className="field-hint">
      If you have shared notes here with guests, connect before you leave. Otherwise their latest
      edits and comments will not reach the notes.
    </p>
  );
}
