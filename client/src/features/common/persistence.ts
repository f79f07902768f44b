/** Chrome grants persistent storage more readily to an app that is installed or may notify, so Skein asks again then. */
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
