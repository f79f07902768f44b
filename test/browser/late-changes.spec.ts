import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { openTab } from "./harness/device.ts";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("an open note drops text that its author typed after being removed from the space", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  await ben.tab.newNote("Beans");
  await ben.tab.type("Sow in April");
  const cleo = await arrive(browser, relay, "Cleo");
  await cleo.tab.join(await ana.tab.invite({ role: "reader" }));
  await cleo.tab.openNote("Beans");
  await untilIdle(ana.tab, ben.tab, cleo.tab);

  const { page } = ana.tab;
  const switchOffline = async () => {
    await ana.tab.openOutbox();
    await page.getByRole("switch", { name: "Work offline" }).press("Space");
  };
  await switchOffline();
  await page.getByRole("button", { name: "Members (3)" }).click();
  await page.getByRole("button", { name: "Options for Ben" }).click();
  await page.getByRole("menuitem", { name: "Remove from the space" }).click();
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await expect(page.getByRole("button", { name: "Restore access for Ben" })).toBeVisible();
  await ben.tab.type(", or never");
  await expect.poll(() => cleo.tab.lines()).toEqual(["Sow in April, or never"]);
  await ben.tab.newNote("Weeds");
  const lateNote = await openTab(cleo.context, ben.tab.page.url());
  await ben.tab.newChannel("weeds");
  await expect(lateNote.page.getByRole("link", { name: "weeds", exact: true })).toBeVisible();

  await switchOffline();
  await expect(ben.tab.page.getByText(/removed you from “Garden”/)).toBeVisible();
  await expect.poll(() => cleo.tab.lines()).toEqual(["Sow in April"]);
  await ana.tab.openNote("Beans");
  await ana.tab.caretAtEndOf(0);
  await ana.tab.type(" or May");
  await expect.poll(() => cleo.tab.lines()).toEqual(["Sow in April or May"]);

  // Not even an owner can write where nobody would find it.
  const noNote = "This note is no longer available";
  await expect(lateNote.page.getByText(noNote)).toBeVisible();
  await page.goto(lateNote.page.url());
  await expect(page.getByText(noNote)).toBeVisible();
  await expect(ana.tab.editor).toHaveAttribute("contenteditable", "false");
  await page.goto(ben.tab.page.url());
  await expect(page.getByText("This channel is no longer available")).toBeVisible();
  await expect(ana.tab.composer).toHaveCount(0);
});
