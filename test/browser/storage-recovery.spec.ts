/** The browser closes or erases the database while the app is in use. */
import { readFile } from "node:fs/promises";
import { type Browser, expect, type Locator } from "@playwright/test";
import { type DeviceTab, keepToRelays, openTab } from "./harness/device.ts";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

interface Faults {
  /** While set, the database does not open. */
  isDown: boolean;
  /** Closes the connection during every nth write; 0 never does. */
  every: number;
  closings: number;
  close(): void;
}
declare const faults: Faults;

/** Like a browser, it aborts the running transactions before it closes the connection. */
function injectFaults() {
  let request: IDBOpenDBRequest;
  let writes = 0;
  const running = new Set<IDBTransaction>();
  const state: Faults = {
    ...{ isDown: false, every: 0, closings: 0 },
    close() {
      for (const transaction of running) {
        try {
          transaction.abort();
        } catch {
          // It has committed already.
        }
      }
      running.clear();
      state.closings++;
      request.result.close();
      request.result.dispatchEvent(new Event("close"));
    },
  };
  Object.assign(globalThis, { faults: state });
  const open = indexedDB.open.bind(indexedDB);
  indexedDB.open = (name, version) => {
    if (state.isDown) throw new DOMException("Connection lost", "UnknownError");
    request = open(name, version);
    request.addEventListener("success", () => {
      const database = request.result;
      const begin = database.transaction.bind(database);
      const openedAtMs = performance.now();
      database.transaction = (stores, mode, options) => {
        const transaction = begin(stores, mode, options);
        running.add(transaction);
        // The backlog gets a moment, or it might never shrink.
        const counts = mode === "readwrite" && performance.now() > openedAtMs + 100;
        if (counts && ++writes % state.every === 0) queueMicrotask(() => state.close());
        return transaction;
      };
    });
    return request;
  };
}

async function twoTabs(browser: Browser, origin: string) {
  const context = await browser.newContext();
  const errors: string[] = [];
  context.on("weberror", (error) => errors.push(String(error.error())));
  await keepToRelays(context);
  await context.addInitScript(injectFaults);
  const leader = await openTab(context, origin);
  await leader.introduce("Ana");
  await leader.createSpace("Garden");
  const link = await leader.invite();
  await leader.newNote("Plan");
  await leader.type("start");
  await expect(leader.noteLevel).toContainText("Sent");
  const follower = await openTab(context, leader.page.url());
  await expect.poll(() => follower.lines()).toEqual(["start"]);
  return { context, leader, follower, link, errors };
}

const button = ({ page }: DeviceTab, name: string) =>
  page.getByRole("button", { name, exact: true });

async function downloaded(trigger: Locator): Promise<string> {
  const [download] = await Promise.all([trigger.page().waitForEvent("download"), trigger.click()]);
  return readFile(await download.path(), "utf8");
}

const goDown = ({ page }: DeviceTab) =>
  page.evaluate(() => {
    faults.isDown = true;
    faults.close();
  });
const comeUp = ({ page }: DeviceTab) => page.evaluate(() => (faults.isDown = false));

test("nothing is lost or duplicated when the database closes during typing, sending and attaching", async ({
  browser,
  relay,
}) => {
  test.slow();
  const { leader, follower, link, errors } = await twoTabs(browser, relay.origin);
  const tabs = [leader, follower];
  const warning = leader.page.getByText("The browser cannot save right now");
  await goDown(leader);
  await leader.type(" kept");
  await expect(leader.syncPill).toContainText("unsaved changes");
  expect(await downloaded(button(leader, "Download"))).toBe("start kept");
  await expect(warning).toBeVisible();
  await comeUp(leader);
  await expect(warning).toBeHidden();

  for (const { page } of tabs) await page.evaluate(() => (faults.every = 2));
  let text = "start kept";
  for (const tab of [...tabs, ...tabs]) {
    await expect.poll(() => tab.lines()).toEqual([text]);
    await tab.type(" oak and ash");
    text += " oak and ash";
  }
  const messages: string[] = [];
  const content = "0123456789".repeat(60_000);
  for (const [index, tab] of tabs.entries()) {
    await tab.openChannel();
    const file = {
      name: `${index}.txt`,
      mimeType: "text/plain",
      buffer: Buffer.from(index + content),
    };
    await tab.page.getByLabel("Files to send", { exact: true }).first().setInputFiles(file);
    await expect(
      tab.page.getByRole("list", { name: "Files to send" }).locator("[aria-busy=false]"),
    ).toHaveCount(1);
    for (const word of ["one", "two", "three"]) {
      messages.push(`${word} ${index}`);
      await tab.say(`${word} ${index}`);
    }
    for (const word of ["one", "three"])
      await expect(tab.tick(`${word} ${index}`)).toHaveAccessibleName(/^Sent/);
  }
  for (const tab of tabs) {
    expect(await tab.page.evaluate(() => faults.closings)).toBeGreaterThan(2);
    await tab.page.evaluate(() => (faults.every = 0));
    await expect(tab.syncPill).not.toContainText("Needs attention");
    await expect.poll(() => tab.messages()).toEqual(messages);
  }

  await leader.page.close();
  await follower.page.reload();
  const { tab: ben } = await arrive(browser, relay, "Ben");
  await ben.join(link);
  for (const tab of [follower, ben]) {
    await tab.openChannel();
    await expect.poll(() => tab.messages()).toEqual(messages);
    for (const index of [0, 1]) {
      const save = tab.message(`one ${index}`).getByRole("button", { name: /^(Save|Download)/ });
      expect((await downloaded(save)) === index + content).toBe(true);
    }
    await tab.openNote("Plan");
    await expect.poll(() => tab.lines()).toEqual([text]);
  }
  expect(errors).toEqual([]);
});

test("an erased device is restored, and a stale tab does not write to it", async ({
  browser,
  relay,
}) => {
  test.slow();
  const { context, leader, follower, errors } = await twoTabs(browser, relay.origin);
  await follower.openChannel();
  await follower.say("before");
  await expect(follower.tick("before")).toHaveAccessibleName(/^Sent/);
  await goDown(follower);
  await follower.say("stale");
  const session = await context.newCDPSession(leader.page);
  await session.send("Storage.clearDataForOrigin", {
    origin: relay.origin,
    storageTypes: "indexeddb",
  });
  await expect(leader.syncPill).toContainText("data was erased");
  await leader.type(" rescued");
  expect(await downloaded(button(leader, "Download"))).toBe("start rescued");
  await button(leader, "Restore this device").click();
  leader.page.on("dialog", (dialog) => void dialog.accept());
  await Promise.all([leader.page.waitForEvent("load"), button(leader, "Reload").click()]);

  await comeUp(follower);
  await expect(follower.syncPill).toContainText("data was erased");
  expect(await downloaded(button(follower, "Download"))).toBe("stale");
  await leader.openChannel();
  await expect(leader.message("before")).toBeVisible();
  await leader.say("after");
  await expect(leader.tick("after")).toHaveAccessibleName(/^Sent/);
  expect(await leader.messages()).toEqual(["before", "after"]);
  expect(errors).toEqual([]);
});
