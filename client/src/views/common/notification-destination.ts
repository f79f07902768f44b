/**
 * Navigates to the target of a clicked notification. On the lock screen, the URL holds the target
 * until the user unlocks.
 */
import type { FromWorker, ToWorker } from "../../platform/messages.ts";
import { pageNavigation } from "../../ui/page-navigation.ts";

export function followNotifications(): void {
  if (!("serviceWorker" in navigator)) return;
  navigator.serviceWorker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
    if (data.kind !== "go to") return;
    pageNavigation().open(data.fragment.slice(1) || "/");
    send({ kind: "arrived", fragment: data.fragment });
  });
  document.addEventListener("visibilitychange", collectDestination);
}

/**
 * Asks the service worker for a click that this page missed. That wakes the worker, so call it
 * after the first paint.
 */
export function collectDestination(): void {
  if ("serviceWorker" in navigator && !document.hidden) send({ kind: "collect destination" });
}

function send(message: ToWorker): void {
  void navigator.serviceWorker.ready.then(({ active }) => active?.postMessage(message));
}
