/**
 * Requests persistent storage again after the app is installed or allowed to notify, because Chrome
 * is then more likely to grant it.
 */
import { oncePerDevice } from "../../platform/once.ts";
import type { Engine } from "../../engine/engine.ts";

/** Asks once for each reason, because Firefox shows a prompt. */
export function askToPersistAfter(
  app: Pick<Engine, "storageWatch">,
  reason: "launch" | "notifications",
): void {
  const asked = oncePerDevice(`skein.persist-after-${reason}`);
  if (asked.isDone()) return;
  asked.setDone();
  void app.storageWatch.askToPersist();
}

/** Also covers an installation or permission that came while no tab was open. */
export function watchPersistence(app: Pick<Engine, "storageWatch">): void {
  addEventListener("appinstalled", () => void app.storageWatch.askToPersist());
  if (matchMedia("(display-mode: standalone)").matches) askToPersistAfter(app, "launch");
  if (globalThis.Notification?.permission === "granted") askToPersistAfter(app, "notifications");
}
