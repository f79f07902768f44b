/**
 * Shows notifications through the service worker, which can handle a click after every tab is
 * closed (worker/service-worker.ts). The `Notification` constructor needs no worker, but does not
 * work on phones.
 */
import { setBadge } from "../../platform/app-badge.ts";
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
import { Scheduler } from "../../platform/scheduler.ts";

/** How long to wait for the worker, which is still being installed on a first visit. */
const installedWithinMs = 10_000;

export function browserNotifications(): NotificationPort {
  const isSupported = "Notification" in globalThis && "serviceWorker" in navigator;
  /** Resolves with undefined if the browser refuses service workers, as in some private windows. */
  const worker = async () =>
    new Scheduler().within(installedWithinMs, navigator.serviceWorker.ready);
  /** Also true during the installation, which can take minutes on a slow network. */
  const isRegistered = () => navigator.serviceWorker.getRegistration().then(Boolean, () => false);
  const permission = async (): Promise<NotifyPermission> => {
    if (!isSupported) return "missing";
    if (Notification.permission !== "granted") return Notification.permission;
    // The worker is registered only after the page has loaded.
    if (!(await isRegistered())) await worker();
    return (await isRegistered()) ? "granted" : "missing";
  };
  const permitted = async () =>
    isSupported && Notification.permission === "granted" ? worker() : undefined;
  const all = async () => {
    const registration = await permitted();
    return registration === undefined ? [] : currentNotifications(registration);
  };
  return {
    permission,
    push: isSupported ? browserPush(worker) : undefined,
    async ask() {
      if (isSupported) await Notification.requestPermission();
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
      // This fails if the permission was just revoked, in which case the user wants no
      // notification.
      await navigator.locks.request("skein.push", show).catch(() => {});
    },
    async close(tag) {
      const registration = await permitted();
      if (registration !== undefined) await closeNotifications(registration, tag);
    },
    badge: (count) => void setBadge(count),
  };
}
