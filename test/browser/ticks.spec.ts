/** Delivery and read receipts appear exactly when they become true. */
import { expect } from "@playwright/test";
import type { DeviceTab } from "./harness/device.ts";
import { fullBrowser } from "./harness/launch.ts";
import { attentionOf, clickNotification, notificationsOf } from "./harness/notifications.ts";
import { alsoOn, arrive, keepsApp, pairUp } from "./harness/people.ts";
import { expectOnce } from "./harness/sdk-devices.ts";
import { test } from "./harness/test.ts";
import { atSecondRelay, startTwoRelays } from "./harness/two-relays.ts";

// The headless shell has neither background tabs nor notifications.
test.use({ launchOptions: fullBrowser() });

/** 1.5 times the delay after which a visible message counts as read. */
const unreadForMs = 1_500;

test("a message shows as sent, delivered and read only once each is true", async ({
  browser,
  relay,
  sdk,
}) => {
  test.slow();
  const { ana, ben, link } = await pairUp(browser, relay, keepsApp);
  await ana.tab.openChannel();
  await ben.tab.openNote("Welcome");

  // Ben's notifications need his service worker.
  await Promise.all([ana.tab.keptForOffline(), ben.tab.keptForOffline()]);
  await relay.down();
  await ana.tab.say("one");
  await expect(ana.tab.tick("one")).toHaveAccessibleName(/^Waiting to be sent/);
  await relay.up();
  // Ben's app is open on another view, so the message is delivered but not read.
  await expect(ana.tab.tick("one")).toHaveAccessibleName(/Delivered to everyone\./, {
    timeout: 30_000,
  });

  // The message counts as read after it has been visible for a second.
  await ben.tab.openChannel();
  await expect(ana.tab.tick("one")).toHaveAccessibleName(/Read by everyone who shares receipts/);

  // In a background tab, the message stays unread until Ben returns through a notification.
  await ben.context.grantPermissions(["notifications"]);
  await ben.tab.notify();
  const attention = await attentionOf(ben.tab);
  await attention.away();
  await ana.tab.say("two");
  await expect(ben.tab.message("two")).toBeVisible();
  await expect(ana.tab.tick("two")).toHaveAccessibleName(/Delivered to everyone\./);
  await ana.tab.page.waitForTimeout(unreadForMs);
  await expect(ana.tab.tick("two")).toHaveAccessibleName(/Delivered to everyone\./);
  await expect.poll(() => notificationsOf(ben.tab.page)).toEqual(["Ana in #general"]);
  await clickNotification(ben.context);
  await attention.back();
  await expect(ben.tab.message("two")).toBeFocused();
  await expect(ana.tab.tick("two")).toHaveAccessibleName(/Read by everyone/);

  // Behind a dialog, the message stays unread until the dialog closes.
  await ben.tab.page.keyboard.press("Control+k");
  await expect(ben.tab.page.getByRole("dialog")).toBeVisible();
  await ana.tab.say("three");
  await expect(ana.tab.tick("three")).toHaveAccessibleName(/Delivered to everyone\./);
  await ana.tab.page.waitForTimeout(unreadForMs);
  await expect(ana.tab.tick("three")).toHaveAccessibleName(/Delivered to everyone\./);
  await ben.tab.page.keyboard.press("Escape");
  await expect(ana.tab.tick("three")).toHaveAccessibleName(/Read by everyone/);

  // A user who misses a message is offered notifications, and is notified of the next one.
  const offer = ana.tab.page.getByRole("button", { name: "Notify me" });
  // Her first message has used up the one offer.
  await ana.tab.page.evaluate(() => localStorage.removeItem("skein.notify-offered"));
  await ana.tab.page.reload();
  await expect(ana.tab.message("three")).toBeVisible();
  const anas = await attentionOf(ana.tab);
  await expect(offer).toBeHidden();
  await anas.away();
  await ben.tab.say("Ana?");
  await expect(offer).toBeVisible();
  await anas.back();
  await expect(ben.tab.tick("Ana?")).toHaveAccessibleName(/Read by everyone/);
  await ana.context.grantPermissions(["notifications"]);
  await ana.tab.composer.focus();
  await offer.press("Enter");
  await expect(ana.tab.page.getByText("Notifications are on")).toBeVisible();
  await expect(offer).toBeHidden();
  await expect(ana.tab.composer).toBeFocused();
  await ana.tab.page.getByRole("button", { name: "Close notice" }).click();
  await anas.away();
  await ben.tab.say("Still there?");
  await expect.poll(() => notificationsOf(ana.tab.page)).toEqual(["Ben in #general"]);
  await anas.back();

  // A third member is offline. Ben has read the message, but Cleo has not received it.
  const cleo = await sdk.open(relay, "Cleo");
  await expectOnce(await cleo.join(link), ["one"]);
  await expect(ana.tab.members).toContainText("Cleo");
  await cleo.close();
  await ana.tab.say("four");
  await expect(ana.tab.tick("four")).toHaveAccessibleName(/Delivered to 1 of 2, read by 1 of 2/);
  // After a click, letter keys type text. They become shortcuts after keyboard navigation.
  await ben.tab.message("one").press("ArrowLeft");
  await ben.tab.message("one").press("Shift+V");
  const bens = ben.tab.page.getByRole("complementary", { name: "Message info" });
  await expect(bens).toContainText("Only the sender can see who received and read a message.");
  await expect(bens.getByRole("region")).toHaveCount(0);
  await ben.context.close();
  await ana.tab.say("five");
  await expect(ana.tab.tick("five")).toHaveAccessibleName(/^Sent\. Message info/);

  // A message's recipients are the members at the time of writing, so the first was only for Ben.
  const info = ana.tab.page.getByRole("complementary", { name: "Message info" });
  const read = info.getByRole("region", { name: "Read" });
  const waiting = info.getByRole("region", { name: "Waiting" });
  await ana.tab.tick("one").click();
  await expect(read).toContainText(/Ben\s*by /);
  await expect(info).toContainText(/Sent by /);
  await expect(waiting).toBeHidden();
  await ana.tab.message("four").press("ArrowLeft");
  await ana.tab.page.keyboard.press("Shift+V");
  await expect(read).toContainText("Ben");
  await expect(waiting).toContainText("Cleo");
  await ana.tab.message("four").focus();
  await ana.tab.page.keyboard.press("ArrowDown");
  await ana.tab.page.keyboard.press("Shift+V");
  await expect(waiting).toContainText("Waiting (2)");
  await expect(waiting).toContainText("Ben");
  await expect(waiting).toContainText("Cleo");
  await expect(read).toBeHidden();
});

test("receipts are accurate across two relays, with linked devices, offline members and read receipts turned off", async ({
  browser,
}) => {
  test.slow();
  await using relays = await startTwoRelays();
  const pair = await pairUp(browser, relays, { ofBen: atSecondRelay });
  const [{ tab: ana }, { tab: ben }] = [pair.ana, pair.ben];
  const { tab: bensOther } = await alsoOn(browser, pair.ben);
  const { tab: cleo } = await arrive(browser, relays, "Cleo", atSecondRelay);
  await cleo.join(pair.link);
  for (const tab of [ben, bensOther, cleo]) await tab.openNote("Welcome");
  await expect(ana.members).toContainText("Cleo");
  await ana.openChannel();
  await ana.say("zero");
  await expect(ana.tick("zero")).toHaveAccessibleName(/^Delivered to everyone\./);
  const info = ana.page.getByRole("complementary", { name: "Message info" });
  const listed = (level: string) => info.getByRole("region", { name: level }).getByRole("listitem");
  await ana.tick("zero").click();
  await expect(listed("Delivered")).toHaveText([/Ben.*1: delivered.*2: delivered/, /Cleo/]);

  // Nobody is reachable. A delivered message stays delivered, although its edit is only local.
  const [otherIsBack, cleoIsBack] = [await leave(bensOther), await leave(cleo)];
  await Promise.all([relays.first.down(), relays.second.down()]);
  await ana.composer.press("ArrowUp");
  await ana.page.keyboard.type("!\n");
  await expect(ana.message("zero!")).toContainText(/edited.*waiting to be sent/);
  await expect(ana.tick("zero!")).toHaveAccessibleName(/^Delivered to everyone/);
  await ana.say("one");
  await expect(ana.tick("one")).toHaveAccessibleName(/^Waiting to be sent/);

  // Only Ana's relay is back, so Ben's open app receives nothing.
  await relays.first.up();
  await tryAgain(ana);
  await expect(ana.tick("one")).toHaveAccessibleName(/^Sent\. Message info/);
  await expect(ana.message("zero!")).not.toContainText("waiting to be sent");
  await ana.tick("one").click();
  await expect(listed("Waiting")).toHaveText([/Ben/, /Cleo/]);

  // A member's status is that of their most up-to-date device.
  await relays.second.up();
  await tryAgain(ben);
  await expect(ana.tick("one")).toHaveAccessibleName(/Delivered to 1 of 2\./);
  await expect(listed("Delivered")).toHaveText([
    /^(?=.*Device \d: delivered by)(?=.*not delivered yet).*Ben/,
  ]);
  await expect(listed("Waiting")).toHaveText([/Cleo/]);
  await ben.openChannel();
  await expect(ana.tick("one")).toHaveAccessibleName(/Delivered to 1 of 2, read by 1 of 2/);
  await expect(listed("Read")).toHaveText([
    /^(?=.*Device \d: read by)(?=.*not delivered yet).*Ben/,
  ]);

  // Cleo connects, reads and leaves while Ana is offline. Ana gets the receipt from her own relay.
  const anaIsBack = await leave(ana);
  await ben.say("two");
  await cleoIsBack();
  await cleo.openChannel();
  await expect(ben.tick("two")).toHaveAccessibleName(/Delivered to 1 of 2, read by 1 of 2/);
  await cleo.openNote("Welcome");
  await leave(cleo);
  await anaIsBack();
  await expect(ana.tick("one")).toHaveAccessibleName(/Read by everyone/);
  await ana.tick("one").click();
  await expect(listed("Read")).toHaveText([/Benby /, /Cleoby /]);
  await expect(ben.tick("two")).toHaveAccessibleName(/Read by everyone/);

  // Ben turns read receipts off, so he neither sends nor sees them. This also applies to his device
  // that was offline at the time.
  await ben.openNote("Welcome");
  await ben.openSettings("Privacy");
  await ben.page.getByRole("group", { name: "Read receipts" }).getByText("Garden").click();
  await ben.page.keyboard.press("Escape");
  await Promise.all([otherIsBack(), cleoIsBack()]);
  await ana.say("three");
  await ana.tick("three").click();
  await expect(listed("Delivered")).toHaveText([/Ben.*read receipts off/, /Cleo/]);
  const general = ben.page.getByRole("region", { name: "Channels" }).getByRole("link");
  await expect(general).toContainText("unread");
  await bensOther.openChannel();
  await expect(bensOther.tick("two")).toHaveAccessibleName(/^Delivered to everyone\./);
  // Only Ben's own devices know that he has read the message.
  await expect(general).not.toContainText("unread");
  await expect(ana.tick("three")).toHaveAccessibleName(/^Delivered to everyone\./);
  await cleo.openChannel();
  await expect(ana.tick("three")).toHaveAccessibleName(/Read by everyone who shares receipts/);
  await expect(listed("Read")).toHaveText([/Cleo/]);
  await expect(listed("Delivered")).toHaveText([
    /Ben.*read receipts off.*1: delivered.*2: delivered/,
  ]);
  await ben.openChannel();
  await expect(ben.tick("two")).toHaveAccessibleName(/^Delivered to everyone\./);
});

/** Reconnects without waiting for the backoff. */
const tryAgain = ({ page }: DeviceTab) => page.evaluate(() => dispatchEvent(new Event("online")));

/** Closes the app on a device. Returns a function that reopens it at the same URL. */
async function leave({ page }: DeviceTab): Promise<() => Promise<unknown>> {
  const address = page.url();
  await page.goto("about:blank");
  return () => page.goto(address);
}
