/**
 * The count on the installed app's icon. Android derives it from notifications, but iOS shows only
 * what the app sets. A badge cannot be read back, so the count is stored for the service worker.
 */
import { withPushDatabase } from "./push-database.ts";

/** This fails if the app is not installed, which is not an error. */
const show = (count: number): Promise<void> =>
  (count === 0 ? navigator.clearAppBadge() : navigator.setAppBadge(count)).catch(() => {});

/** Resolves with the new count. Nothing is stored unless a device gets pushes. */
const store = (change: (count: number) => number): Promise<number> =>
  withPushDatabase(async (database) => {
    const transaction = database.transaction(["devices", "announced"], "readwrite");
    const counts = transaction.objectStore("announced");
    const stored = await counts.get("badge");
    const count = change(typeof stored === "number" ? stored : 0);
    if ((await transaction.objectStore("devices").count()) > 0) await counts.put(count, "badge");
    else await counts.delete("badge");
    return count;
  }).catch(() => change(0));

/** 0 removes the badge. */
export async function setBadge(count: number): Promise<void> {
  if (!("setAppBadge" in navigator)) return;
  const mayGetPushes = "Notification" in globalThis && Notification.permission === "granted";
  await Promise.all([show(count), mayGetPushes && store(() => count)]);
}

/** Counts a pushed message, until a page sets the true count. */
export async function raiseBadge(): Promise<void> {
  if ("setAppBadge" in navigator) await show(await store((count) => count + 1));
}
