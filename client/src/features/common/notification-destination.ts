/** Goes where a clicked notification leads. On the lock screen, the address keeps the destination until unlocking. */
import type { FromWorker, ToWorker } from "../../platform/messages.ts";

export function followNotifications(): void {
  if (!("serviceWorker" in navigator)) return;
  navigator.serviceWorker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
    if (data.kind !== "go to") return;
    location.hash = data.fragment;
    send({ kind: "arrived", fragment: data.fragment });
  });
  document.addEventListener("visibilitychange", collectDestination);
}

/** Asks for a click that this page missed. This wakes the service worker, so it should not precede the first screen. */
export function collectDestination(): void {
  if ("serviceWorker" in navigator && !document.hidden) send({ kind: "collect destination" });
}

function send(message: ToWorker): void {
  void navigator.serviceWorker.ready.then(({ active }) => active?.postMessage(message));
}
