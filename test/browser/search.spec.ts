import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { arrive, keepsApp, pairUp } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

/** 1.5 times the delay after which a visible message counts as read. */
const unreadForMs = 1_500;

test("search finds text in messages and notes offline, and opens each match", async ({
  browser,
  sdk,
}) => {
  const relay = await RelayProcess.start();
  try {
    const ana = await (await sdk.open(relay, "Ana")).createSpace("Garden");
    const { tab: b } = await arrive(browser, relay, "Ben", keepsApp);
    await b.join(await ana.invite());
    await expect(b.members).toContainText("Ana");
    await untilIdle(b);
    await ana.send("general", "The **plums** are ripe");
    await b.openChannel();
    await expect(b.message("The plums are ripe")).toBeVisible();
    await b.keptForOffline();
    await relay.down();
    await b.newChannel("other");

    await b.page.keyboard.press("ControlOrMeta+k");
    const field = b.page.getByRole("combobox", { name: /^Find/ });
    await field.fill("plum");
    const found = b.page.getByRole("option", { name: /The plums are ripe/ });
    await expect(found).toContainText("Ana");
    await expect(found.locator("mark")).toHaveText("plums");
    await field.fill("plum zebra");
    await expect(b.page.getByText("No results.")).toBeVisible();
    await field.fill("from:ana in:general ripe");
    await expect(found).toHaveAttribute("aria-selected", "true");
    await field.press("Enter");
    await expect(b.message("The plums are ripe")).toBeFocused();
  } finally {
    await relay.remove();
  }
});

test("a mention skipped by jumping to a search result stays unread until it is seen", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  const [{ tab: a }, { tab: b }] = [ana, ben];
  await a.openChannel();
  await b.openChannel();
  await b.newChannel("other");
  const screens = "\nand so on".repeat(80);
  for (const text of [`Before${screens}`, "@Ben, the keys", `Between${screens}`, "Ripe plums"]) {
    await a.say(text);
  }
  await a.say(`After${"\nand so on".repeat(20)}`);
  const findAndOpen = async (words: string) => {
    await b.page.keyboard.press("ControlOrMeta+k");
    await b.page.getByRole("combobox", { name: /^Find/ }).fill(words);
    await b.page.getByRole("option", { name: words }).first().click();
    await expect(b.message(words)).toBeFocused();
  };
  await expect(a.tick("Ripe plums")).toHaveAccessibleName(/^Delivered/);
  await findAndOpen("Ripe plums");
  await b.page.waitForTimeout(unreadForMs);
  await expect(a.tick("Ripe plums")).toHaveAccessibleName(/^Delivered/);
  await b.openChannel("other");
  await b.openChannel();
  await expect(b.message("Ripe plums")).toBeInViewport();
  await b.page.waitForTimeout(unreadForMs);
  await expect(a.tick("Ripe plums")).toHaveAccessibleName(/^Delivered/);
  await findAndOpen("the keys");
  await expect(a.tick("Ripe plums")).toHaveAccessibleName(/Read by everyone/);

  // The message info panel closes when the user leaves its channel.
  await a.tick("Ripe plums").click();
  const info = a.page.getByRole("heading", { name: "Message info" });
  await expect(info).toBeVisible();
  await a.newChannel("third");
  await expect(info).toBeHidden();
});
