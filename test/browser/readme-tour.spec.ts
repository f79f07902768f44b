/** Follows the tour in README.md, against the relay that `npm start` runs. */
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { settings } from "@skein/server/base/settings.ts";
import { root } from "../../scripts/workspace.ts";
import { UserCommand } from "../support/command.ts";
import { freePort } from "../support/free-port.ts";
import { DeviceTab } from "./harness/device.ts";
import { keepsApp } from "./harness/people.ts";
import { followStep, readme, tourSteps } from "./harness/readme-tour.ts";
import { test } from "./harness/test.ts";

let terminal: UserCommand | undefined;
test.afterEach(() => terminal?.stop());

test("the README's tour works as written, with the app that `npm start` serves", async ({
  browser,
}) => {
  expect(readme).toMatch(/^npm start /m);
  expect(tourSteps.size).toBe(4);

  // The settings file replaces the checkout's `.env`, and keeps the relay off its port and data.
  using folder = mkdtempDisposableSync(join(tmpdir(), "skein-tour-"));
  const [port, envFile] = [await freePort(), join(folder.path, "tour.env")];
  writeFileSync(envFile, `SKEIN_PORT=${port}\nSKEIN_DATA=${join(folder.path, "data")}\n`);
  const run = async (command: string): Promise<void> => {
    terminal = new UserCommand(root, [...command.split(" "), "--", "--env-file", envFile]);
    expect(await terminal.address()).toBe(`http://localhost:${port}`);
  };
  const open = ({ page }: DeviceTab, address: string): Promise<unknown> => {
    const url = new URL(address);
    expect(url.port).toBe(String(settings.port.unset));
    url.port = String(port);
    return page.goto(url.href);
  };
  await run("npm start");
  // Half of a laptop's screen. At this width the sync panel covers the page.
  const profile = await browser.newContext({ ...keepsApp, viewport: { width: 720, height: 800 } });
  const [ana, ben] = [
    new DeviceTab(await profile.newPage()),
    new DeviceTab(await profile.newPage()),
  ];
  const connection = ben.page.getByRole("region", { name: "Connection" });
  const inSyncPanel = async (act: () => Promise<void>): Promise<void> => {
    await ben.syncPill.click();
    await act();
    await ben.page.keyboard.press("Escape");
    await expect(connection).toBeHidden();
  };

  await followStep("Add a second device", async (quote) => {
    await open(ana, quote("http://localhost:8787"));
    await ana.introduce("Ana");
    await ana.createSpace("Garden");
    await ana.page.getByRole("button", { name: quote("Invite"), exact: true }).click();
    const link = await ana.page.getByLabel("Invite link").inputValue();
    await ana.page.keyboard.press("Escape");

    await open(ben, quote("http://localhost:8787/?replica=b"));
    await ben.introduce("Ben");
    await expect(ben.page.getByRole("button", { name: quote("Join with a link") })).toBeVisible();
    await ben.join(link);
    const members = ({ page }: DeviceTab) => page.getByRole("region", { name: quote("Members") });
    await expect(members(ana).getByRole("button", { name: /Ben.*Online/ })).toBeVisible();
    await expect(members(ben).getByRole("button", { name: /Ana.*Online/ })).toBeVisible();
    // Playwright gives every page the focus.
    await ana.page.evaluate(() => dispatchEvent(new Event("blur")));
    await expect(members(ben).getByRole("button", { name: /Ana.*Away/ })).toBeVisible();
  });

  await followStep("Work offline", async (quote) => {
    const offlineSwitch = connection.getByText(quote("Work offline"), { exact: true });
    await inSyncPanel(() => offlineSwitch.click());
    await expect(ben.syncPill).toContainText("Offline");
    await ben.openChannel(quote("general"));
    await ben.say("Written offline");
    await expect(ben.tick("Written offline")).toHaveAccessibleName(/^Waiting/);
    const queue = ben.page.getByRole("region", { name: quote("Only on this device") });
    await inSyncPanel(() => expect(queue).toContainText("Written offline"));

    for (const [tab, text] of [
      [ana, " Beans."],
      [ben, " Peas."],
    ] as const) {
      await tab.openNote(quote("Welcome"));
      await tab.caretAtEndOf(0);
      await tab.page.keyboard.type(text);
    }
    await expect(ana.editor).not.toContainText("Peas.");
    await expect(ben.editor).not.toContainText("Beans.");
    await inSyncPanel(() => offlineSwitch.click());
    await expect.poll(async () => (await ana.lines())[0]).toMatch(/ (Beans. Peas|Peas. Beans)\.$/);
    await expect.poll(() => ben.lines()).toEqual(await ana.lines());

    await ben.openChannel();
    await expect(ben.tick("Written offline")).toHaveAccessibleName(/^Delivered/);
    await ana.openChannel();
    await expect(ben.tick("Written offline")).toHaveAccessibleName(/^Read/);
  });

  await followStep("Stop the relay", async (quote) => {
    await inSyncPanel(async () => {
      await expect(connection).toContainText(quote("Directly connected with 1 device"));
      await terminal?.stop("SIGINT");
      await expect(connection).toContainText("Not reachable");
    });
    await ana.composer.pressSequentially("Still");
    await expect(ben.page.getByText("Ana is typing")).toBeVisible();
    await ana.say("Still here");
    await expect(ben.message("Still here")).toBeVisible();
    await expect(ana.tick("Still here")).toHaveAccessibleName(/^Read/);
    await run(quote("npm start"));
    await inSyncPanel(() => expect(connection).toContainText("Connected"));
  });

  await followStep("Break the network", async (quote) => {
    const { page } = ana;
    await open(ana, quote("http://localhost:8787/#/lab"));
    const verdict = page.getByTestId("lab-verdict");
    await page.getByRole("button", { name: quote("Train tunnel") }).click();
    const line = page.getByRole("switch", { name: "Line between Ana and the relay" });
    await expect(line).not.toBeChecked();
    await expect(verdict).toContainText("different states");
    await page.getByLabel("Speed").selectOption("20");
    await expect(line).toBeChecked();
    await expect(verdict).toContainText(quote("All are equal"));
    await line.click();
    await expect(line).not.toBeChecked();
    await page.getByRole("button", { name: quote("Who is here?") }).click();
    await expect(page.getByRole("heading", { name: "Presence" })).toBeVisible();
  });
  await terminal?.stop();
});
