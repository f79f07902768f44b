/**
 * Requests persistent storage again after the app is installed or allowed to notify, because Chrome
 * is then more likely to grant it.
 */
import { oncePerDevice } from "../../platform/once.ts";
import type { App } from "../../runtime/api/app.ts";

type Requester = Pick<App, "askToPersist">;

/** Asks once for each reason, because Firefox shows a prompt. */
export function askToPersistAfter(app: Requester, reason: "launch" | "notifications"): void {
  const asked = oncePerDevice(`skein.persist-after-${reason}`);
  if (asked.isDone()) return;
  asked.setDone();
  void app.askToPersist();
}

/** Also covers an installation or permission that came while no tab was open. */
export function watchPersistence(app: Requester): void {
  addEventListener("appinstalled", () => void app.askToPersist());
  if (matchMedia("(display-mode: standalone)").matches) askToPersistAfter(app, "launch");
  if (globalThis.Notification?.permission === "granted") askToPersistAfter(app, "notifications");
}
