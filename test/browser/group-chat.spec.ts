import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { exportFrom } from "../upgrade/fixture.ts";
import { type DeviceTab, openTab } from "./harness/device.ts";
import { chooseFor, postPoll, prepareForward } from "./harness/group-chat.ts";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

const permissions = ["clipboard-read", "clipboard-write"];
const clipboardOf = ({ page }: DeviceTab) => page.evaluate(() => navigator.clipboard.readText());

async function switchOffline(tab: DeviceTab): Promise<void> {
  await tab.openOutbox();
  await tab.page.getByRole("switch", { name: "Work offline" }).press("Space");
}

test("voting, saving and forwarding work offline", async ({ browser, relay }) => {
  const { ana, ben } = await pairUp(browser, relay);
  const [a, b] = [ana.tab, ben.tab];
  const option = (tab: DeviceTab, name: string) =>
    tab.message("Which day?").getByRole("button", { name });
  for (const tab of [a, b]) await tab.openChannel();
  await postPoll(a, "Which day?", ["Friday", "Saturday", "Sunday"]);
  await expect(b.message("Which day?")).toHaveAccessibleDescription(/Which day\?.*Sunday/);
  await switchOffline(b);
  await option(a, "Sunday").click();
  await option(b, "Friday").click();
  await expect(option(b, "Friday, 1 vote")).toHaveAttribute("aria-pressed", "true");
  await option(b, "Sunday").click();
  await chooseFor(b.message("Which day?"), "Save for later");

  await b.newChannel("committee", { isPrivate: true });
  const file = { name: "seeds.txt", mimeType: "text/plain", buffer: Buffer.from("Kale") };
  await b.page.getByLabel("Files to send").setInputFiles(file);
  await expect(b.page.getByRole("list", { name: "Files to send" })).toContainText("seeds.txt");
  await b.say("The order");
  await chooseFor(b.message("The order"), "Save for later");
  const send = await prepareForward(b.message("The order"), "#general");
  await expect(b.page.getByRole("dialog")).toContainText("from a private conversation");
  await expect(send).toBeDisabled();
  await b.page.getByText("Share it with").click();
  await send.click();
  await expect(b.page.getByText("Forwarded to #general.")).toBeVisible();
  await switchOffline(b);

  await b.page.getByRole("link", { name: "Saved" }).click();
  const saved = b.page.getByRole("list", { name: "Saved messages" }).getByRole("listitem");
  await expect(saved).toHaveText([/committee.*The order/, /#general.*Which day/]);
  await saved.getByText("Which day?").click();
  await expect(b.message("Which day?")).toBeFocused();
  for (const tab of [a, b]) {
    await expect(option(tab, "Sunday, 2 votes")).toHaveAttribute("aria-pressed", "true");
    await expect(option(tab, "Friday, 0 votes")).toBeVisible();
    await expect(tab.message("The order")).toHaveAccessibleDescription(
      "Forwarded from Ben The order",
    );
  }
  await a.page.getByRole("button", { name: /^2 votes/ }).click();
  await expect(a.page.getByRole("region", { name: "Votes" }).getByRole("listitem")).toHaveText([
    "FridayNo votes",
    "SaturdayNo votes",
    /^Sunday(Ana and Ben|Ben and Ana)$/,
  ]);
  const download = a.page.waitForEvent("download");
  await a
    .message("The order")
    .getByRole("button", { name: /seeds\.txt/ })
    .click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe("Kale");

  await a.page
    .getByRole("button", { name: /^Options for #?general/ })
    .last()
    .click();
  await a.page.getByRole("menuitem", { name: "Disappearing messages" }).click();
  await a.page.getByLabel("Keep new messages").selectOption("7 days");
  await a.page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(a.page.getByRole("button", { name: "Disappears after 7 days" })).toBeVisible();
  await a.say("Gate code");
  await expect(await prepareForward(b.message("Gate code"), "committee")).toBeDisabled();
  await expect(b.page.getByRole("dialog")).toContainText("does not disappear");
});

test("a link to an old reply opens it, both from a message and in a new tab", async ({
  browser,
  relay,
  sdk,
}) => {
  const { ana, ben, link: invite } = await pairUp(browser, relay, { permissions });
  const [a, b] = [ana.tab, ben.tab];
  for (const tab of [a, b]) await tab.openChannel();
  await a.say("Where is the key?");
  await a.message("Where is the key?").hover();
  await a.page.getByRole("button", { name: "Reply", exact: true }).click();
  await a.say("Under the pot");
  await chooseFor(a.message("Under the pot"), "Copy link");
  await expect(a.page.getByText("Link copied.")).toBeVisible();
  const link = await clipboardOf(a);
  await untilIdle(a, b);
  const cleo = await (await sdk.open(relay, "Cleo")).join(invite);
  // More than a channel loads when it opens.
  for (let day = 0; day < 60; day++) await cleo.send("general", `Rain on day ${day}`);
  for (const tab of [a, b]) await expect(tab.message("Rain on day 59")).toBeVisible();
  await a.composer.fill(`See ${link}.`);
  await a.composer.press("Enter");
  await untilIdle(a, b);

  await switchOffline(b);
  await b.page.getByRole("link", { name: "Link to a message" }).click();
  await expect(b.message("Under the pot")).toBeFocused();
  await expect(b.message("Under the pot")).toBeInViewport();
  await a.page.close();
  const fresh = await openTab(ana.context, link);
  await expect(fresh.message("Under the pot")).toBeInViewport();
});

test("mentions update after a rename and distinguish members with the same name", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay, { permissions });
  const [a, b] = [ana.tab, ben.tab];
  const shown = { useInnerText: true };
  await switchOffline(a);
  await a.newNote("Rota");
  await a.page.keyboard.type("Water");
  await a.page.keyboard.press("Shift+Home");
  // The editor receives the member list when the selection toolbar loads.
  await expect(a.page.locator(".selection-tools")).toBeVisible();
  await a.page.keyboard.type("Water: @Ben on Monday, not @Benno.");
  await expect(a.editor.locator(".mention")).toHaveText(["@Ben"]);
  await b.rename("Ana");
  await switchOffline(a);
  await expect(a.editor).toHaveText("Water: @Ana on Monday, not @Benno.", shown);
  await a.type(" Weed: @A");
  const namesakes = [/Ana \(1\) you/, /Ana \(2\) joined later/];
  await expect(a.page.getByRole("option")).toHaveText(namesakes);
  await a.page.getByRole("option").last().click();

  await a.page.getByRole("button", { name: "Note options" }).click();
  await a.page.getByRole("menuitem", { name: "Comments" }).click();
  await a.page.getByLabel("Comment on the whole note").fill("Agreed, @A");
  await a.page.getByRole("option", { name: "Ana (2)" }).click();
  await a.page.keyboard.press("Control+Enter");
  await expect(a.page.getByRole("list", { name: "Open comments" })).toContainText("Agreed, @Ana");

  for (const tab of [a, b]) await tab.openChannel();
  await a.composer.fill("Your turn @A");
  await expect(a.page.getByRole("option")).toHaveText(namesakes);
  await a.page.getByRole("option").last().click();
  await a.composer.press("Enter");
  await chooseFor(a.message("Your turn"), "Edit");
  const edited = a.page.getByRole("textbox", { name: "Edited message" });
  await expect(edited).toHaveValue("Your turn @Ana (2) ");
  await edited.fill("Your turn @Ana (2) today");
  await edited.press("Enter");
  await expect(b.message("today").locator(".mention")).toHaveClass("mention mention-me");
  await expect(a.message("today").locator(".mention")).toHaveClass("mention");

  await b.rename("Bruno");
  await chooseFor(a.message("Your turn @Bruno today"), "Copy text");
  await expect.poll(() => clipboardOf(a)).toBe("Your turn @Bruno today");
  const line = "Water: @Bruno on Monday, not @Benno. Weed: @Bruno";
  const exported = Object.values(await exportFrom(a.page)).join("\n");
  for (const text of [line, "Agreed, @Bruno", "Your turn @Bruno today"])
    expect(exported).toContain(text);
  expect(exported).not.toMatch(/member:|\u200A/);

  await b.openNote("Rota");
  await expect(b.editor).toHaveText(line, shown);
  await b.type("");
  const press = async (keys: string, end: string) => {
    for (const key of keys.split(" ")) await b.page.keyboard.press(key);
    await expect(b.editor).toHaveText(`Water: @Bruno on Monday, not @Benno. ${end}`, shown);
  };
  await press("Backspace s", "Weed: @Brunos");
  await press("Backspace", "Weed: @Bruno");
  await press("ArrowLeft Backspace (", "Weed:(@Bruno");
  await press("ArrowRight Backspace", "Weed:(");
  await press("Control+a Control+c", "Weed:(");
  await expect.poll(() => clipboardOf(b)).toBe("Water: @Bruno on Monday, not @Benno. Weed:(");
});
