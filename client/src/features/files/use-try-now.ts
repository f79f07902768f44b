/** Lets the user retry a stalled transfer now instead of waiting for the automatic backoff. */
import type { Standstill } from "@skein/shared/device/file-transfers.ts";
import { useApp } from "../common/app-context.ts";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";

/** Returns the retry function, or undefined if the transfer is running or a retry cannot help. */
export function useTryNow(stands: Standstill | undefined): (() => void) | undefined {
  const app = useApp();
  const isOff = useObservable(app.network).kind === "off";
  if (stands === undefined || stands === "damaged" || stands === "refused" || isOff)
    return undefined;
  return () => {
    app.connectNow();
    // Confirm the press, because the retry may fail again before any progress is shown.
    tell("Trying again.");
  };
}
