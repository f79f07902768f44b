import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/**
 * Warns a user who is about to leave while offline. Leaving ends their guest links, and the device
 * cannot fetch the guests' latest changes first.
 */
export function OfflineHostWarning(): ReactNode {
  if (useObservable(useSpace().sync).network.kind === "connected") return null;
  return (
    <p className="field-hint">
      {t(
        "If you have shared notes here with guests, connect before you leave. Otherwise their latest edits and comments will not reach the notes.",
      )}
    </p>
  );
}
