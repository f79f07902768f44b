/**
 * Shows one notification per tag. Safari does not replace by tag, and ignores `close()` during a notification's first
 * 30 seconds. Its worker may not live that long, so each notification carries what a later one needs to close it.
 */
import type { NotificationData } from "./messages.ts";

export interface NotificationContent extends NotificationData {
  readonly tag: string;
  readonly title: string;
  readonly body: string;
  /** It is shown only because every push must show something, and is closed as soon as possible. */
  readonly isDismissed?: boolean;
}

interface StoredData extends NotificationData {
  /** Strictly increasing within a tag. Older versions did not set it. */
  readonly shownAtMs?: number;
  readonly isDismissed?: boolean;
}

const closableAfterMs = 31_000;
const placeholderTag = "placeholder";

/** By tag: `shownAtMs` of the newest notification that this page or worker tried to close and that is still there. */
const closedThrough = new Map<string, number>();
let retry: ReturnType<typeof setTimeout> | undefined;

const replacesByTag = (): boolean => /Chrome\/|Firefox\//.test(navigator.userAgent);
const shownAt = ({ data }: Notification): number => (data as StoredData).shownAtMs ?? 0;

/** Replaces the notification with the same tag. Only news makes a sound. */
export async function showNotification(
  registration: ServiceWorkerRegistration,
  { tag, title, body, address, newest, isDismissed = false }: NotificationContent,
  isNews: boolean,
): Promise<void> {
  // Do not close first in browsers that replace by tag: a silent update would pop up again.
  if (!replacesByTag()) await closeNotifications(registration, tag);
  const shownAtMs = Math.max(Date.now(), (closedThrough.get(tag) ?? 0) + 1);
  const data: StoredData = { address, newest, shownAtMs, isDismissed };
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
  if (isDismissed) await closeNotifications(registration, tag);
  else if (tag !== placeholderTag && replacesByTag())
    await closeNotifications(registration, placeholderTag);
}

/**
 * Answers a push that has nothing to announce. Chromium and Firefox penalise a push after which no notification is
 * visible, unless the app is. So one silent placeholder stays there, until news replaces it.
 */
export function showNothing(
  registration: ServiceWorkerRegistration,
  address: string,
  isAppVisible: boolean,
  // Untranslated: the service worker passes the translation that the page stored.
  body = "Checked for new messages.",
): Promise<void> {
  const content = {
    tag: placeholderTag,
    title: "Skein",
    body,
    address,
    newest: "",
  };
  return showNotification(
    registration,
    { ...content, isDismissed: isAppVisible || !replacesByTag() },
    false,
  );
}

export async function closeNotifications(
  registration: ServiceWorkerRegistration,
  tag: string,
): Promise<void> {
  const all = await registration.getNotifications();
  const tagged = all.filter((shown) => shown.tag === tag);
  if (replacesByTag()) return tagged.forEach((shown) => shown.close());
  closedThrough.set(tag, Math.max(...tagged.map(shownAt)));
  closeLeftovers(registration, all);
}

/** The notifications that are meant to be showing. Closes the others. */
export async function currentNotifications(
  registration: ServiceWorkerRegistration,
): Promise<Notification[]> {
  const all = await registration.getNotifications();
  return replacesByTag() ? all : closeLeftovers(registration, all);
}

/** Returns the notifications that stay. */
function closeLeftovers(
  registration: ServiceWorkerRegistration,
  all: readonly Notification[],
): Notification[] {
  const leftovers = all.filter(
    (shown) =>
      (shown.data as StoredData).isDismissed === true ||
      shownAt(shown) <= (closedThrough.get(shown.tag) ?? -1) ||
      all.some((other) => other.tag === shown.tag && shownAt(other) > shownAt(shown)),
  );
  for (const shown of leftovers) shown.close();
  for (const tag of closedThrough.keys()) {
    if (!leftovers.some((shown) => shown.tag === tag)) closedThrough.delete(tag);
  }
  const waitsMs = leftovers
    .map((shown) => shownAt(shown) + closableAfterMs - Date.now())
    .filter((waitMs) => waitMs > 0);
  clearTimeout(retry);
  if (waitsMs.length > 0) {
    const again = (): void => void currentNotifications(registration).catch(() => {});
    retry = setTimeout(again, Math.min(closableAfterMs, ...waitsMs));
  }
  return all.filter((shown) => !leftovers.includes(shown));
}
