/** Turns pushes into notifications. Browsers revoke a subscription whose pushes show none, so every path shows one. */
import { fromBase64Url } from "@skein/shared/bytes/base64url.ts";
import { openPreview } from "@skein/shared/chat/push-preview.ts";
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
import { webSuite } from "../runtime/crypto/web-suite.ts";
import { isBlockedPush } from "../model/settings/block-filter.ts";

declare const self: ServiceWorkerGlobalScope;

const lockWaitMs = 3_000;

const generic: NotificationContent = {
  tag: "push",
  title: "New message",
  body: "",
  address: "/",
  newest: "",
};

export function listenForPushes(): void {
  self.addEventListener("push", (event) => {
    const payload = event.data?.text() ?? "";
    // The wait is limited because a frozen tab may hold the lock forever.
    const announced = navigator.locks
      .request("skein.push", { signal: AbortSignal.timeout(lockWaitMs) }, () => announce(payload))
      .catch(() => announce(payload));
    event.waitUntil(announced.catch(() => showNotification(self.registration, generic, true)));
  });
  self.addEventListener("pushsubscriptionchange", (event) => {
    event.waitUntil(renewSubscription(self.registration.pushManager));
  });
}

async function announce(payload: string): Promise<void> {
  const { registration } = self;
  const content = await contentOf(payload);
  const { tag, newest, address } = content;
  const { search } = new URL(address, self.location.href);
  const tabs = await self.clients.matchAll({ type: "window" });
  const isAppVisible = tabs.some(({ visibilityState }) => visibilityState === "visible");
  if (content.isDismissed === true) return showNothing(registration, address, isAppVisible);
  const isRepeat = newest !== "" && (await claimMessages("push", tag, [newest])) !== undefined;
  const isInFront = tabs.some(({ focused, url }) => focused && new URL(url).search === search);
  if (!isRepeat) return showNotification(registration, content, !isInFront);
  const shown = (await currentNotifications(registration)).find((each) => each.tag === tag);
  if (shown === undefined) return showNothing(registration, address, isAppVisible);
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
async function contentOf(payload: string): Promise<NotificationContent> {
  const subscribed = payload.slice(0, 2 * idBytes.space);
  const devices = await withPushDatabase((database) => database.getAll("devices"));
  let fallback = generic;
  for (const { name, page, shows, spaces, blocking } of devices) {
    const keys = spaces[subscribed];
    if (keys === undefined) continue;
    fallback = {
      ...generic,
      tag: `${name} ${subscribed} push`,
      address: `${page}#/s/${subscribed}`,
    };
    const preview = await openPreview(
      await webSuite(),
      keys.seed,
      fromBase64Url(payload.slice(subscribed.length)),
    );
    if (preview === undefined) continue;
    if (blocking && isBlockedPush(blocking.secret + subscribed, blocking.ids, preview)) {
      return { ...fallback, isDismissed: true };
    }
    const { space, channel, note, message, title, body } = preview;
    const path = pathOf(
      note === undefined
        ? { kind: "channel", space, channel, message }
        : { kind: "note", space, note, message },
    );
    // Apply this device's privacy setting again, because the sender may not know yet that it
    // changed.
    return {
      tag: `${name} ${space} ${channel}`,
      title: shows === "nothing" || title === "" ? generic.title : title,
      body: shows === "text" ? body : "",
      address: `${page}#${path}`,
      newest: message,
    };
  }
  return fallback;
}
