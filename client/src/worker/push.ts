/** Turns pushes into notifications. Browsers revoke a subscription whose pushes show none, so every path shows one. */
import { fromBase64Url } from "@skein/shared/bytes/base64url.ts";
import { decryptPreview } from "@skein/shared/chat/push-preview.ts";
import { idBytes } from "@skein/shared/id/id.ts";
import { pathOf } from "../model/places/place.ts";
import { renewSubscription } from "../platform/browser-push.ts";
import type { NotificationData } from "../platform/messages.ts";
import { claimMessages, withPushDatabase } from "../platform/push-database.ts";
import {
  currentNotifications,
  type NotificationContent,
  showNothing,
  showNotification,
} from "../platform/show-notification.ts";
import { webSuite } from "../engine/crypto/web-suite.ts";
import { isBlockedPush } from "../model/settings/block-filter.ts";
import { decodeNotice, wordNotice } from "../model/chat/event-notice.ts";
import { translateTitle } from "../model/chat/push-titles.ts";
import type { PushTexts } from "../platform/push-port.ts";
import { withOrderedDigits } from "../model/text/digit-groups.ts";
import { reminderTag, splitName } from "../model/reminders/reminder-name.ts";
import { raiseBadge } from "../platform/app-badge.ts";

declare const self: ServiceWorkerGlobalScope;

interface PushContent extends NotificationContent {
  readonly isReminder?: boolean;
}

const lockWaitMs = 3_000;

const genericIn = (texts: PushTexts | undefined): NotificationContent => ({
  tag: "push",
  // Untranslated: the page stores the translation.
  title: texts?.newMessage ?? "New message",
  body: "",
  address: "/",
  newest: "",
});

const storedTexts = (): Promise<PushTexts | undefined> =>
  withPushDatabase((database) => database.getAll("devices")).then(
    ([device]) => device?.texts,
    () => undefined,
  );

export function listenForPushes(): void {
  self.addEventListener("push", (event) => {
    const payload = event.data?.text() ?? "";
    // The wait is limited because a frozen tab may hold the lock forever.
    const announced = navigator.locks
      .request("skein.push", { signal: AbortSignal.timeout(lockWaitMs) }, () => announce(payload))
      .catch(() => announce(payload));
    event.waitUntil(
      announced.catch(async () =>
        showNotification(self.registration, genericIn(await storedTexts()), true),
      ),
    );
  });
  self.addEventListener("pushsubscriptionchange", (event) => {
    event.waitUntil(renewSubscription(self.registration.pushManager));
  });
}

async function announce(payload: string): Promise<void> {
  const { registration } = self;
  const content = await contentOf(payload);
  const { tag, newest, address, isReminder = false } = content;
  const { search } = new URL(address, self.location.href);
  const tabs = await self.clients.matchAll({ type: "window" });
  const isAppVisible = tabs.some(({ visibilityState }) => visibilityState === "visible");
  const showPlaceholder = async (): Promise<void> =>
    showNothing(registration, address, isAppVisible, (await storedTexts())?.nothingNew);
  if (content.isDismissed === true) return showPlaceholder();
  const isRepeat = newest !== "" && (await claimMessages("push", tag, [newest])) !== undefined;
  const isInFront = tabs.some(({ focused, url }) => focused && new URL(url).search === search);
  if (!isRepeat) {
    await showNotification(registration, content, isReminder || !isInFront);
    // A visible page sets the true count.
    if (!isAppVisible && !isReminder) await raiseBadge();
    return;
  }
  const shown = (await currentNotifications(registration)).find((each) => each.tag === tag);
  if (shown === undefined) return showPlaceholder();
  const same = {
    tag,
    title: shown.title,
    body: shown.body,
    ...(shown.data as NotificationData),
  };
  await showNotification(registration, same, false);
}

/**
 * The payload is the tag of the subscribed space, followed by the encrypted preview in base64url.
 */
async function contentOf(payload: string): Promise<PushContent> {
  const subscribed = payload.slice(0, 2 * idBytes.space);
  const devices = await withPushDatabase((database) => database.getAll("devices"));
  let fallback = genericIn(devices[0]?.texts);
  for (const { name, page, shows, spaces, blocking, texts } of devices) {
    const keys = spaces[subscribed];
    if (keys === undefined) continue;
    fallback = {
      ...genericIn(texts),
      tag: `${name} ${subscribed} push`,
      address: `${page}#/s/${subscribed}`,
    };
    const preview = await decryptPreview(
      await webSuite(),
      keys.seed,
      fromBase64Url(payload.slice(subscribed.length)),
    );
    if (preview === undefined) continue;
    if (blocking && isBlockedPush(blocking.secret + subscribed, blocking.ids, preview)) {
      return { ...fallback, isDismissed: true };
    }
    const { space, channel, note, title, body } = preview;
    const { message, reminder } = splitName(preview.message);
    const path = pathOf(
      note === undefined
        ? { kind: "channel", space, channel, message }
        : { kind: "note", space, note, message },
    );
    const notice = preview.notice && decodeNotice(preview.notice);
    const translated =
      notice && texts?.events
        ? wordNotice(notice, texts.events, false)
        : texts?.bodies?.find(({ english }) => english === body)?.translated;
    // Apply this device's privacy setting again, because the sender may not know yet that it
    // changed.
    return {
      tag: `${name} ${space} ${channel}`,
      title: shows === "nothing" || title === "" ? fallback.title : translateTitle(title, texts),
      body: shows === "text" ? withOrderedDigits(translated ?? body) : "",
      address: `${page}#${path}`,
      newest: message,
      ...(reminder !== undefined && {
        isReminder: true,
        tag: reminderTag(name, reminder),
        // Untranslated: the page stores the translation.
        title: texts?.reminder ?? "Reminder",
        newest: reminder,
      }),
    };
  }
  return fallback;
}
