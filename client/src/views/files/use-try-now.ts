/** Lets the user retry a stalled transfer now instead of waiting for the automatic backoff. */
import type { StallReason } from "@skein/shared/device/file-transfers.ts";
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";

const lasting: ReadonlySet<StallReason> = new Set(["damaged", "refused", "no access"]);

/** Returns the retry function, or undefined if the transfer is running or a retry cannot help. */
export function useTryNow(stallReason: StallReason | undefined): (() => void) | undefined {
  const app = useApp();
  const isOff = useObservable(app.network).kind === "off";
  if (stallReason === undefined || lasting.has(stallReason) || isOff) return undefined;
  return () => {
    app.connectNow();
    // Confirm the press, because the retry may fail again before any progress is shown.
    showNotice(t("Trying again."));
  };
}
