/**
 * Notifications by the browser's service worker, which stays to answer a click when every tab is closed
 * (worker/service-worker.ts). `Notification` alone would do without, but not on phones.
 */
import { browserPush } from "../../platform/browser-push.ts";
import { claimMessages } from "../../platform/push-database.ts";
import {
  closeNotifications,
  currentNotifications,
  showNotification,
} from "../../platform/show-notification.ts";
import type { NotificationData } from "../../platform/messages.ts";
import type {
  NotificationPort,
  NotifyPermission,
  SystemNotification,
} from "../../platform/ports.ts";

/** After a first visit the worker is still being installed. */
const installedWithinMs = 10_000;

export function browserNotifications(): NotificationPort {
  const isThere = "Notification" in globalThis && "serviceWorker" in navigator;
  /** Undefined where the browser refuses it, as in some private windows. */
  const worker = async () => {
    const late = new Promise<undefined>((done) => setTimeout(done, installedWithinMs));
    return Promise.race([navigator.serviceWorker.ready, late]);
  };
  const permission = async (): Promise<NotifyPermission> => {
    if (!isThere) return "missing";
    if (Notification.permission !== "granted") return Notification.permission;
    return (await worker()) === undefined ? "missing" : "granted";
  };
  const permitted = async () =>
    isThere && Notification.permission === "granted" ? worker() : undefined;
  const all = async () => {
    const registration = await permitted();
    return registration === undefined ? [] : currentNotifications(registration);
  };
  return {
    permission,
    push: isThere ? browserPush(worker) : undefined,
    async ask() {
      if (isThere) await Notification.requestPermission();
      return permission();
    },
    async shown() {
      return (await all()).map(({ tag, title, body, data }): SystemNotification => {
        const { address, newest } = data as NotificationData;
        return { tag, title, body, address, newest };
      });
    },
    async show(notification, isNews, messages = []) {
      const registration = await worker();
      if (registration === undefined) return;
      const show = async () => {
        const isPushed =
          (await claimMessages("tab", notification.tag, messages).catch(() => {})) === "push";
        if (isPushed && !(await all()).some(({ tag }) => tag === notification.tag)) return;
        await showNotification(registration, notification, isNews && !isPushed);
      };
      // Refused where the permission was taken away a moment ago: then nobody wants to be told.
      await navigator.locks.request("skein.push", show).catch(() => {});
    },
    async close(tag) {
      const registration = await permitted();
      if (registration !== undefined) await closeNotifications(registration, tag);
    },
    badge(count) {
      if (!("setAppBadge" in navigator)) return;
      // Refused where the app is not installed, which is nobody's trouble.
      (count === 0 ? navigator.clearAppBadge() : navigator.setAppBadge(count)).catch(() => {});
    },
  };
}
