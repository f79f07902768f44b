/**
 * Web Push from the sender's composer to the recipient's service worker. The push service runs on loopback, and the
 * browser's `PushManager` is replaced, so that it never subscribes with its vendor.
 */
import { type Browser, expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { PushService } from "../support/push-service.ts";
import { openTab } from "./harness/device.ts";
import { fullBrowser } from "./harness/launch.ts";
import { arrive, keepsApp, pairUp } from "./harness/people.ts";
import { pushWorker, subscribeToPush, subscribingTo, untilPublished } from "./harness/push.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";
import { atSecondRelay, startTwoRelays } from "./harness/two-relays.ts";
import { chooseInMemberMenu } from "./harness/menus.ts";

// The headless shell has no notifications.
test.use({ launchOptions: fullBrowser() });
test.skip(({ browserName }) => browserName !== "chromium", "pushes are delivered through CDP");

const notifiable = { ...keepsApp, permissions: ["notifications"] };

async function setUp(browser: Browser, origin: string, service: PushService) {
  const { ana, ben } = await pairUp(browser, { origin }, { ofBen: notifiable });
  await subscribeToPush(ben.tab, service);
  return { ana: ana.tab, ben, ...(await pushWorker(ben.context, origin, service)) };
}

test("a closed app gets one push notification per message, and none for a muted channel", async ({
  browser,
}) => {
  using service = await PushService.start();
  await using started = new AsyncDisposableStack();
  const relay = started.adopt(
    await RelayProcess.start({ SKEIN_PUSH_SERVICES: service.origin, SKEIN_LOG: "trace" }),
    (each) => each.remove(),
  );
  const { ana, ben, inWorker, deliver, payload, shown } = await setUp(
    browser,
    relay.origin,
    service,
  );
  await ana.newChannel("noise");
  await ben.tab.openChannel("noise");
  await ben.tab.page
    .getByRole("button", { name: /Options for #?noise/ })
    .last()
    .click();
  await ben.tab.page.getByRole("menuitem", { name: "Mute" }).click();
  await untilPublished(ben.tab, ana);
  await ben.tab.page.close();

  const posted: string[] = [];
  ana.page.on("request", (request) => {
    if (request.url().includes("/push/")) posted.push(request.postData() ?? "");
  });
  await ana.say("Nobody needs this");
  await ana.openChannel("general");
  await ana.say("The quinces are ripe");
  const data = await payload(0);
  await deliver(data);
  const notification = { title: "Ana in #general", body: "The quinces are ripe" };
  await expect.poll(shown).toEqual([{ ...notification, silent: false }]);
  await deliver(data);
  await expect.poll(shown).toEqual([{ ...notification, silent: true }]);
  expect([posted.length, service.requests.length]).toEqual([1, 1]);
  const seenByRelay = Buffer.concat([
    await relay.everything(),
    Buffer.from(posted.join() + data),
    Buffer.from(data.slice(32), "base64url"),
  ]);
  expect(["quinces", "general"].filter((text) => seenByRelay.includes(text))).toEqual([]);

  await test.step("the service worker reports a changed subscription", async () => {
    await inWorker(`${subscribingTo(service.subscription("renewed"))}
      new Promise((waitUntil) => dispatchEvent(Object.assign(new Event("pushsubscriptionchange"), { waitUntil })))`);
    await ana.say("So are the plums");
    await deliver(await payload(1));
    expect(service.requests.map(({ path }) => path)).toEqual(["/phone", "/renewed"]);
    await expect.poll(shown).toMatchObject([{ body: "So are the plums", silent: false }]);
  });

  await test.step("clicking the notification opens the message", async () => {
    // A scripted click may not open a window, so the test opens the address that the worker asks for.
    const address =
      await inWorker(`registration.getNotifications().then(([notification]) => new Promise((open) => {
      clients.openWindow = open;
      dispatchEvent(new NotificationEvent("notificationclick", { notification }));
    }))`);
    expect(address).toContain("/m/");
    const opened = await openTab(ben.context, relay.origin + String(address));
    await expect(opened.message("So are the plums")).toBeInViewport();
    await expect(opened.page.getByText("not arrived yet")).toHaveCount(0);
    await opened.page.close();
  });

  await test.step("a notification click reaches a page that is still starting and then shows the lock screen", async () => {
    await ana.say("And the pears");
    await deliver(await payload(2));
    await expect.poll(shown).toMatchObject([{ body: "And the pears" }]);
    await inWorker(
      `registration.getNotifications().then(([shown]) => void (self.clicked = shown))`,
    );
    const tab = await openTab(ben.context, relay.origin);
    await tab.openChannel("noise");
    await tab.setPassphrase("correct horse battery");
    await tab.lock();
    await expect(tab.page.getByRole("textbox", { name: "Device passphrase" })).toBeVisible();
    // A window that the worker can list, but that does not listen.
    await tab.page.goto(`${relay.origin}/healthz`);
    await inWorker(
      `dispatchEvent(new NotificationEvent("notificationclick", { notification: clicked }))`,
    );
    await tab.page.goto(relay.origin);
    await expect(tab.page).toHaveURL(/\/m\//);
    await tab.unlock("correct horse battery");
    await expect(tab.message("And the pears")).toBeFocused();
    await tab.page.close();
  });

  await test.step("a blocked member's push leaves only a silent placeholder", async () => {
    const tab = await openTab(ben.context, relay.origin);
    await tab.unlock("correct horse battery");
    await tab.openChannel();
    await tab.page.getByRole("button", { name: "Members (2)" }).click();
    await chooseInMemberMenu(tab, "Ana", "Block");
    await expect(tab.page.getByRole("button", { name: "Unblock Ana" })).toBeVisible();
    await untilPublished(tab, ana);
    await tab.page.close();
    await ana.say("And the figs");
    await deliver(await payload(3));
    // Browsers penalise a push after which nothing is visible. The next notification removes it.
    await expect.poll(shown).toMatchObject([{ title: "Skein", body: "Checked for new messages." }]);
    expect(await inWorker(`registration.getNotifications().then(([first]) => first.silent)`)).toBe(
      true,
    );
  });

  await deliver("unreadable");
  await expect
    .poll(() =>
      inWorker(`registration.getNotifications().then((all) => all.map(({ tag }) => tag).join())`),
    )
    .toBe("push");
  await expect.poll(shown).toMatchObject([{ title: "New message", body: "" }]);
});

test("the relay pushes to a connected but unresponsive device after the sender has closed the app", async ({
  browser,
}) => {
  using service = await PushService.start();
  await using started = new AsyncDisposableStack();
  const relay = started.adopt(
    await RelayProcess.start({ SKEIN_PUSH_SERVICES: service.origin }),
    (each) => each.remove(),
  );
  const { ana, ben, payload } = await setUp(browser, relay.origin, service);
  await untilPublished(ben.tab, ana);
  await ana.openChannel();
  // Like a suspended phone: still connected, and confirming nothing.
  const debug = await ben.context.newCDPSession(ben.tab.page);
  await debug.send("Debugger.enable");
  await debug.send("Debugger.pause");
  const accepted = ana.page.waitForResponse(/\/push\//);
  await ana.say("Leaving now");
  expect((await accepted).status()).toBe(201);
  await ana.page.close();
  await payload(0);
  expect(service.requests.map(({ path }) => path)).toEqual(["/phone"]);
  await debug.send("Debugger.disable");
});

test("two relays send only one push, and an open tab does not repeat the notification", async ({
  browser,
  sdk,
}) => {
  using service = await PushService.start();
  await using relays = await startTwoRelays({ SKEIN_PUSH_SERVICES: service.origin });
  const ana = await (await sdk.open(relays, "Ana")).createSpace("Garden");
  const ben = await arrive(browser, relays, "Ben", { ...atSecondRelay, ...notifiable });
  await ben.tab.join(await ana.invite());
  await expect(ben.tab.members).toContainText("Ana");
  await untilIdle(ben.tab);
  await subscribeToPush(ben.tab, service);
  const { deliver, payload, shown } = await pushWorker(ben.context, relays.origin, service);
  await untilPublished(ben.tab, ana);
  await ben.tab.page.close();
  for (const [index, body] of ["One", "Two"].entries()) {
    await ana.send("general", body);
    await deliver(await payload(index));
    await expect.poll(shown).toEqual([{ title: "Ana in #general", body, silent: false }]);
  }

  await ben.context.addInitScript(() => (document.hasFocus = () => false));
  await openTab(ben.context, relays.origin);
  await expect
    .poll(shown)
    .toEqual([{ title: "2 messages in #general", body: "Ana: Two", silent: true }]);
  expect(service.requests).toHaveLength(2);
});
