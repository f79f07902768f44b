import type { NotificationData } from "./messages.ts";

export interface NotificationContent extends NotificationData {
  readonly tag: string;
  readonly title: string;
  readonly body: string;
}

/** Replaces the notification with the same tag. Only news makes a sound. */
export async function showNotification(
  registration: ServiceWorkerRegistration,
  { tag, title, body, address, newest }: NotificationContent,
  isNews: boolean,
): Promise<void> {
  // Safari does not replace by tag. Elsewhere, closing first would make a silent update pop up again.
  if (!/Chrome\/|Firefox\//.test(navigator.userAgent)) await closeNotifications(registration, tag);
  const data: NotificationData = { address, newest };
  const options = {
    tag,
    body,
    data,
    icon: "/icon-192.png",
    dir: "auto",
    renotify: isNews,
    silent: !isNews,
  } as const;
  await registration.showNotification(title, options);
}

export async function closeNotifications(
  registration: ServiceWorkerRegistration,
  tag: string,
): Promise<void> {
  for (const shown of await registration.getNotifications()) if (shown.tag === tag) shown.close();
}
