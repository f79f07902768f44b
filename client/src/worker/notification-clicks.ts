/** Opens a clicked notification's message. A page that is starting or suspended can miss the request, so it is held. */
import type { FromWorker, NotificationData, ToWorker } from "../platform/messages.ts";

declare const self: ServiceWorkerGlobalScope;

/** After this long, a jump to the message would come as a surprise. */
const holdMs = 60_000;

export function listenForNotificationClicks(): void {
  let held: { readonly destination: URL; readonly release: () => void } | undefined;

  self.addEventListener("notificationclick", (event) => {
    event.notification.close();
    const { address } = event.notification.data as NotificationData;
    const destination = new URL(address, self.location.href);
    const { promise: released, resolve } = Promise.withResolvers<void>();
    const release = (): void => {
      clearTimeout(timer);
      held = undefined;
      resolve();
    };
    const timer = setTimeout(release, holdMs);
    held?.release();
    held = { destination, release };
    event.waitUntil(Promise.allSettled([open(destination), released]));
  });

  self.addEventListener("message", ({ data, source }) => {
    if (held === undefined || !(source instanceof Client)) return;
    const { destination, release } = held;
    if (!isSameDevice(source, destination)) return;
    const message = data as ToWorker;
    if (message.kind === "collect destination") send(source, destination);
    if (message.kind === "arrived" && message.fragment === destination.hash) release();
  });
}

/** `?replica=b` is another device. */
const isSameDevice = (tab: Client, { search }: URL): boolean => new URL(tab.url).search === search;

const send = (tab: Client, { hash }: URL): void =>
  tab.postMessage({ kind: "go to", fragment: hash } satisfies FromWorker);

/** Opens the destination in the most recently used tab, or in a new one. */
async function open(destination: URL): Promise<void> {
  const tabs = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const tab = tabs.find((each) => isSameDevice(each, destination));
  if (tab === undefined) {
    await self.clients.openWindow(destination.pathname + destination.search + destination.hash);
    return;
  }
  send(tab, destination);
  await tab.focus();
}
