/** The React example: documents, a picture, sharing, recovery and sign-out. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { test } from "../harness/test.ts";
import { ExampleSite } from "./example-site.ts";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function reveal(page: Page, button: string, pattern: RegExp): Promise<string> {
  await press(page, button);
  await expect(page.locator("#secret")).toHaveText(pattern);
  return page.locator("#secret").innerText();
}

async function expectEverything(page: Page, plan: string): Promise<void> {
  await expect(page.getByRole("listitem")).toHaveText(["Budget", "Plan"]);
  await expect(page.locator("option")).toHaveCount(1);
  await press(page, "Budget");
  await expect(page.getByLabel("Text")).toHaveValue("Our Budget");
  await press(page, "Plan");
  await expect(page.getByLabel("Text")).toHaveValue(plan);
  await expect(page.getByAltText("plan.png")).toHaveJSProperty("naturalWidth", 200);
  await expect(page.locator("#error")).toBeEmpty();
}

export function reactCases(install: (name: string) => Promise<string>): void {
  test("an example of under 200 lines lets a user share, recover from cleared data and sign out", async ({
    browser,
  }) => {
    const project = await install("react");
    const source = ["main.jsx", "index.html"].map((file) =>
      readFileSync(join(project, file), "utf8"),
    );
    expect(source.join("").split("\n").length).toBeLessThan(200);
    await using site = await ExampleSite.start(project);
    site.ready = "#app button";
    // StrictMode runs effects twice only in development.
    await site.serve("dev");
    const ana = await site.visit(browser, "Ana");
    await ana.evaluate(() => {
      navigator.storage.persist = async () => Boolean((document.title = "Asked to persist"));
    });
    await press(ana, "Start as new");
    await expect(ana).toHaveTitle("Asked to persist");
    for (const title of ["Budget", "Plan"]) {
      await ana.getByLabel("Title").fill(title);
      await press(ana, "New document");
      await ana.getByRole("group", { name: title }).getByLabel("Text").fill(`Our ${title}`);
    }
    const buffer = await ana.screenshot({ clip: { x: 0, y: 0, width: 200, height: 100 } });
    await ana
      .getByLabel("Picture")
      .setInputFiles({ name: "plan.png", mimeType: "image/png", buffer });
    const words = await reveal(ana, "Show recovery words", /^(\w+ ){11}\w+$/);
    const recover = async (): Promise<void> => {
      await ana.getByLabel("Recovery words").fill(words);
      await press(ana, "Recover");
    };

    await test.step("another person joins and edits", async () => {
      const ben = await site.visit(browser, "Ben", await reveal(ana, "Share", /#\/join\//));
      await press(ben, "Start as new");
      await expectEverything(ben, "Our Plan");
      expect(ben.url()).not.toContain("#");
      await ana.getByLabel("Text").press("End");
      await ana.keyboard.press("ArrowLeft");
      await ben.getByLabel("Text").fill("Our new Plan");
      await expect(ana.getByLabel("Text")).toHaveValue("Our new Plan");
      await expect(ana.getByLabel("Text")).toHaveJSProperty("selectionStart", "Our new Pla".length);

      await ben.getByLabel("Title").fill("Draft");
      await press(ben, "New document");
      await ben.getByRole("group", { name: "Draft" }).getByLabel("Text").fill("Discard this");
      await press(ana, "Draft");
      await press(ana, "Delete");
      await expect(ben.getByLabel("Text")).toHaveCount(0);
      await expectEverything(ana, "Our new Plan");
      await ben.context().close();
    });

    await test.step("the recovery words restore everything after the site's data is cleared", async () => {
      await ana.goto("about:blank");
      const session = await ana.context().newCDPSession(ana);
      await session.send("Storage.clearDataForOrigin", {
        origin: site.origin,
        storageTypes: "all",
      });
      await ana.goto(site.origin);
      await press(ana, "Recover");
      await expect(ana.locator("#error")).not.toBeEmpty();
      await recover();
      await expectEverything(ana, "Our new Plan");
    });

    await test.step("signing out sends the last edit and deletes all local data, even with a second tab open", async () => {
      const tab = await site.openTab(ana.context());
      await expectEverything(tab, "Our new Plan");
      await ana.getByLabel("Text").fill("Our last Plan");
      await press(ana, "Sign out");
      await expect(ana.getByLabel("Recovery words")).toBeVisible();
      await expect(tab.locator("#error")).not.toBeEmpty();
      await tab.getByLabel("Text").fill("Too late");
      await tab.goto("about:blank");
      expect(await ana.evaluate(() => Object.keys(localStorage))).toEqual([]);
      await recover();
      await expectEverything(ana, "Our last Plan");
    });
    // A relay answers 409 to a `reclaim` that races with a write, and Chromium logs that.
    expect(site.problems.filter((problem) => !/status of 409.*\/reclaim\)$/.test(problem))).toEqual(
      [],
    );
  });
}
