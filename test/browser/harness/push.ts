/** Web Push through a service on loopback. `PushManager` is replaced, so the browser never contacts its vendor. */
import { type BrowserContext, expect } from "@playwright/test";
import type { FullSpace } from "@skein/client/sdk/index.ts";
import type { PushOffer, WebPushSubscription } from "@skein/shared/protocol/push.ts";
import type { PushService } from "../../support/push-service.ts";
import { DeviceTab } from "./device.ts";

/** A script for a page or the service worker. */
export const subscribingTo = (subscription: WebPushSubscription) => `
  if (globalThis.PushManager) Object.assign(PushManager.prototype, {
    getSubscription: async () => null,
    subscribe: async (options) => {
      const json = ${JSON.stringify(subscription)};
      return { options, endpoint: json.endpoint, toJSON: () => json, unsubscribe: async () => true };
    },
  });`;

/** Registers go out in order: when Ana sees Ben's second new name, she has what he published before. */
export async function untilPublished(ben: DeviceTab, ana: DeviceTab | FullSpace) {
  for (const name of ["Benjamin", "Benny"]) {
    await ben.rename(name);
    if (ana instanceof DeviceTab) await expect(ana.members).toContainText(name);
    else await expect.poll(() => ana.members()).toContainEqual(expect.objectContaining({ name }));
  }
}

export async function subscribeToPush(tab: DeviceTab, service: PushService): Promise<void> {
  const { page } = tab;
  await page.context().addInitScript(subscribingTo(service.subscription("phone")));
  await page.evaluate(subscribingTo(service.subscription("phone")));
  await tab.keptForOffline();
  await tab.notify();
  await tab.openSettings("Notifications");
  const subscribed = page.waitForResponse((response) => response.url().includes("/push/"));
  await page.getByText("Notify me when Skein is closed").click();
  expect((await subscribed).status()).toBe(200);
  await page.keyboard.press("Escape");
}

/** Controls the service worker of `context`. */
export async function pushWorker(context: BrowserContext, origin: string, service: PushService) {
  const cdp = await context.newCDPSession(await context.newPage());
  const registered = new Promise<string>((resolve) =>
    cdp.on(
      "ServiceWorker.workerRegistrationUpdated",
      ({ registrations: [first] }) => first && resolve(first.registrationId),
    ),
  );
  await cdp.send("ServiceWorker.enable");
  const registrationId = await registered;
  const { key } = (await (await context.request.get(`${origin}/push`)).json()) as PushOffer;
  const inWorker = async (script: string) => context.serviceWorkers().at(-1)?.evaluate(script);
  const deliver = (data: string) =>
    cdp.send("ServiceWorker.deliverPushMessage", { origin, registrationId, data });
  return {
    inWorker,
    deliver,
    payload: async (index: number) => {
      await expect.poll(() => service.requests.length).toBe(index + 1);
      return service.open(index, key).toString();
    },
    shown: () =>
      inWorker(`navigator.locks.request("skein.push", () => registration.getNotifications())
      .then((all) => all.map(({ title, body, silent }) => ({ title, body, silent })))`),
  };
}
