/** A group's handbook. conformance/notes/unread-notes.test.ts checks what *Unread* leaves out. */
import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { faultsOf } from "./harness/accessibility.ts";
import { openTab } from "./harness/device.ts";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test.use({ actionTimeout: 25_000 });

const fees = (adult: number): string =>
  [
    "Fees are due in March.",
    "",
    "| Member | Year | Boat | Locker | Coaching | Regatta | Kit | Total |",
    "|---|---|---|---|---|---|---|---|",
    "| Junior | 60 | 10 | 5 | 20 | 15 | 30 | 140 |",
    `| Adult | 120 | 20 | 5 | 40 | 15 | 30 | ${adult} |`,
  ].join("\n");

test("a member who returns finds each change to the notes from Unread", async ({
  browser,
  relay,
  sdk,
}) => {
  const ana = await (await sdk.open(relay, "Ana")).createSpace("Rowing club");
  const feesNote = await ana.createNote("Fees", fees(230));
  const rota = await ana.createNote("Rota", "Monday: Ana");
  await ana.moveNote(rota.id, ["Crew"]);
  const old = await ana.createNote("Old rules", "No rowing on Sundays.");
  for (let at = 1; at <= 25; at++) await ana.createNote(`Minutes ${at}`);
  const ben = await arrive(browser, relay, "Ben", { reducedMotion: "reduce" });
  await ben.tab.join(await ana.invite());
  await ben.tab.page.getByRole("link", { name: "Unread" }).click();
  await expect(ben.tab.page.getByText("You’re all caught up.")).toBeVisible();
  await untilIdle(ben.tab);
  const address = ben.tab.page.url();
  await ben.tab.page.close();

  await ana.updateNote(feesNote.id, fees(320));
  await ana.updateNote(rota.id, "Monday: Ana and Ben");
  await ana.createNote("Safety", "Wear a life jacket.");
  await ana.trashNote(old.id);

  const tab = await openTab(ben.context, address);
  const { page } = tab;
  const sidebar = page.getByRole("navigation", { name: "Space" });
  const lines = page.getByRole("region", { name: "Changes to notes" }).getByRole("listitem");
  const line = (title: string) => lines.getByRole("button", { name: new RegExp(`^${title}`) });
  const unread = sidebar.getByRole("link", { name: "Unread" });
  await expect(line("Fees")).toContainText(/Changed by .?Ana.? · 1 word added · 1 word removed/);
  await expect(line("Safety")).toContainText(/Added by .?Ana.? · 4 words/);
  await expect(line("Old rules")).toContainText(/Moved to the trash by .?Ana/);
  await expect(lines).toHaveCount(4);
  await expect(sidebar.locator("[data-changed]")).toHaveText(["Fees", "Crew", "Safety"]);
  expect(await faultsOf(page)).toEqual([]);

  await test.step("a change inside a table is shown at full width", async () => {
    await line("Fees").click();
    const changes = page.getByRole("article", { name: "While you were away" });
    const cell = changes
      .getByRole("row", { name: /^Adult/ })
      .getByRole("cell")
      .last();
    await expect(cell.locator("del")).toHaveText("230");
    await expect(cell.locator("ins")).toHaveText("320");
    await expect(cell).toBeInViewport({ ratio: 1 });
    await expect(tab.editor).toBeHidden();
    expect(await faultsOf(page)).toEqual([]);
    await expect(changes.getByRole("button", { name: "Back to the note" })).toBeFocused();
    await expect(sidebar.locator("[data-changed]")).toHaveText(["Crew", "Safety"]);
    await page.keyboard.press("Enter");
    await expect(tab.editor).toContainText("320");
  });

  await test.step("the toolbar appears on editing, and moves no text", async () => {
    const marks = page.locator(".tools-group", { has: page.getByRole("button", { name: "Bold" }) });
    const first = tab.editor.getByText("Fees are due");
    await expect(marks).toHaveCSS("opacity", "0");
    const before = await first.boundingBox();
    await first.click();
    await expect(marks).toHaveCSS("opacity", "1");
    expect(await first.boundingBox()).toEqual(before);
  });

  await test.step("the pages and chats stay beside the end of a long tree", async () => {
    await sidebar.getByRole("link", { name: "Trash" }).scrollIntoViewIfNeeded();
    await expect(sidebar.getByRole("link", { name: "Fees" })).not.toBeInViewport();
    for (const name of ["Unread", "Tasks", "Agenda", "general"])
      await expect(sidebar.getByRole("link", { name })).toBeInViewport({ ratio: 1 });
  });

  await test.step("a closed folder is marked, and can be muted", async () => {
    const folder = sidebar.getByRole("button", { name: "Crew", exact: true });
    await expect(folder).toHaveAttribute("aria-expanded", "false");
    await expect(folder).toHaveAccessibleDescription("Has unread changes");
    await unread.click();
    await lines.getByRole("button", { name: /Options for .?Rota/ }).click();
    await page.getByRole("menuitem", { name: /Mute “.?Crew/ }).click();
    await expect(line("Rota")).toBeHidden();
    await expect(folder).not.toHaveAttribute("data-changed");

    await folder.click();
    await tab.openNote("Rota");
    await expect(page.getByText(/While you were away, .?Ana.? changed this note/)).toBeVisible();
    expect(await faultsOf(page)).toEqual([]);
    await page.getByRole("navigation", { name: "Location of this note" }).getByText("Crew").click();
    await expect(folder).toBeFocused();
  });

  await unread.click();
  await line("Old rules").click();
  await expect(page.getByRole("button", { name: "Restore" })).toBeVisible();
  await unread.click();
  await expect(lines).toHaveText([/^Safety/]);
  await page.getByRole("button", { name: "Mark all as read" }).click();
  await expect(page.getByText("You’re all caught up.")).toBeVisible();
  await expect(sidebar.locator("[data-changed]")).toHaveCount(0);
});
