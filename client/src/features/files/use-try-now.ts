/** Files that stand still are tried again by themselves, ever more seldom: who knows better need not wait. */
import type { Standstill } from "@skein/shared/device/file-transfers.ts";
import { useApp } from "../common/app-context.ts";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";

/** Undefined while it moves, and where trying can change nothing. */
export function useTryNow(stands: Standstill | undefined): (() => void) | undefined {
  const app = useApp();
  const isOff = useObservable(app.network).kind === "off";
  if (stands === undefined || stands === "damaged" || stands === "refused" || isOff)
    return undefined;
  return () => {
    app.connectNow();
    // The same answer may be back before anything else could be shown.
    tell("Trying again.");
  };
}
