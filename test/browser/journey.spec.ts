import { expect } from "@playwright/test";
import { shareChatAndNote } from "./harness/journey.ts";
import { test } from "./harness/test.ts";

test.use({ reducedMotion: "no-preference" });

test("two users create and share a space, chat, edit offline and converge", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await shareChatAndNote(browser, relay.origin);
  await relay.down();
  await ana.tab.type(" in April");
  await ben.tab.caretAtEndOf(0);
  await ben.tab.page.keyboard.type(" in May");
  await expect.poll(() => ana.tab.lines()).toEqual(["Beans", "Peas in April"]);
  await expect.poll(() => ben.tab.lines()).toEqual(["Beans in May", "Peas"]);
  await relay.up();
  for (const { tab } of [ana, ben]) {
    await expect.poll(() => tab.lines()).toEqual(["Beans in May", "Peas in April"]);
  }
});
