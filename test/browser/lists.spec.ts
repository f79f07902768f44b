import { expect, type Locator, type Page } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { faultsOf } from "./harness/accessibility.ts";
import { moveNote } from "./harness/audiences.ts";
import { importCsv, volunteersCsv } from "./harness/lists.ts";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });
const lane = (page: Page, name: string): Locator => page.getByRole("group", { name, exact: true });
const card = (within: Page | Locator, name: string): Locator =>
  within.getByRole("link", { name, exact: true });
const rows = (page: Page): Locator => page.locator('[role="row"][data-kind="row"]');
const cell = (page: Page, row: number, column: number): Locator =>
  page
    .locator(`[data-kind="row"][aria-rowindex="${row + 2}"]`)
    .getByRole("gridcell")
    .nth(column);

async function choose(opener: Locator, entry: string): Promise<void> {
  await opener.click();
  await opener.page().getByRole("menuitem", { name: entry, exact: true }).click();
}

async function command(page: Page, name: string): Promise<void> {
  await page.keyboard.press("Control+K");
  await page.getByRole("combobox").fill(name);
  await page.getByRole("option", { name }).first().click();
}

async function addView(page: Page, layout: string, groupBy?: string): Promise<void> {
  await button(page, "New view").click();
  await page.getByRole("combobox", { name: "Layout" }).selectOption(layout);
  if (groupBy !== undefined)
    await page.getByRole("combobox", { name: "Group by" }).selectOption(groupBy);
  await button(page, "Save").click();
  await expect(button(page, layout)).toHaveAttribute("aria-pressed", "true");
}

async function centreOf(locator: Locator): Promise<{ x: number; y: number }> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await locator.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

test("an imported list is filtered, totalled and shown as a board, and offline changes to one row merge", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay, { ofBen: phone });
  const [page, mobile] = [ana.tab.page, ben.tab.page];

  await test.step("Ana imports 300 rows, which are one item in the sidebar", async () => {
    await command(page, "Import notes");
    await importCsv(page, "Volunteers", volunteersCsv(300));
    await ana.tab.openNote("Volunteers");
    await expect(page.getByText("300 rows", { exact: true })).toBeVisible();
    await expect(page.locator("[data-note]")).toHaveText([
      /Volunteers|Welcome/,
      /Volunteers|Welcome/,
    ]);
    expect(await rows(page).count()).toBeLessThan(50);
    await expect(ana.tab.editor.locator("pre")).toBeHidden();
  });

  await test.step("she totals, filters and sorts", async () => {
    await choose(button(page, /^Total of Hours/), "Sum");
    await expect(button(page, /^Total of Hours/)).toContainText("Sum 1,350");
    await button(page, "Filter").click();
    await page.getByRole("combobox", { name: "Column" }).selectOption("Team");
    await page.getByRole("combobox", { name: "Value" }).selectOption("Kitchen");
    expect(await faultsOf(page, { isUnderDialog: true })).toEqual([]);
    await button(page, "Apply").click();
    await expect(page.getByText("100 of 300 rows")).toBeVisible();
    await expect(button(page, /^Total of Hours/)).toContainText("Sum 450");
    await choose(button(page, "Name"), "Sort descending");
    await expect(cell(page, 0, 0)).toHaveText("Volunteer 299");
    expect(await faultsOf(page)).toEqual([]);
  });

  await test.step("she makes a board, and moves cards by pointer and keyboard", async () => {
    await addView(page, "Board", "Status");
    const { x, y } = await centreOf(lane(page, "Active"));
    await card(page, "Volunteer 5").hover();
    await page.mouse.down();
    await page.mouse.move(x, y, { steps: 3 });
    await page.mouse.up();
    await expect(card(lane(page, "Active"), "Volunteer 5")).toBeVisible();
    await button(page, "Options for Volunteer 5").press("Enter");
    await page.getByRole("menuitem", { name: "Move to Away" }).press("Enter");
    await expect(button(lane(page, "Away"), "Options for Volunteer 5")).toBeFocused();
    expect(await faultsOf(page)).toEqual([]);
  });

  await test.step("Ben sees cards on his phone, and moves one offline by touch", async () => {
    await untilIdle(ana.tab, ben.tab);
    await ben.tab.openList("Notes");
    await ben.tab.openNote("Volunteers");
    await expect(mobile.getByText("100 of 300 rows")).toBeVisible();
    await expect(card(mobile, "Volunteer 299")).toBeVisible();
    await expect(mobile.getByRole("grid")).toHaveCount(0);
    expect(await faultsOf(mobile)).toEqual([]);
    await command(mobile, "Work offline");
    // The sync status appears above the list, and moves it down.
    await expect(mobile.locator(".pill-calm")).toHaveCount(0);
    await button(mobile, "Board").tap();
    await expect(card(lane(mobile, "New"), "Volunteer 1")).toBeVisible();
    const from = await centreOf(lane(mobile, "New").locator(".base-grip").first());
    const touch = await ben.context.newCDPSession(mobile);
    for (const [type, touchPoints] of [
      ["touchStart", [from]],
      ["touchMove", [{ ...from, x: 150 }]],
      ["touchMove", [{ ...from, x: 320 }]],
      ["touchEnd", []],
    ] as const)
      await touch.send("Input.dispatchTouchEvent", { type, touchPoints: [...touchPoints] });
    const moved = card(lane(mobile, "Active"), "Volunteer 1");
    await expect(moved).toBeVisible();
    // A tap can be lost while the board still scrolls to the dropped card.
    await expect(async () => {
      if (await moved.isVisible()) await moved.tap({ timeout: 3_000 });
      await expect(button(mobile, /^Remarks/)).toBeVisible({ timeout: 3_000 });
    }).toPass({ timeout: 45_000 });
    await button(mobile, /^Remarks/).tap();
    await mobile.getByRole("textbox", { name: "Remarks" }).fill("Prefers mornings");
    await mobile.keyboard.press("Enter");
    await expect(button(mobile, "Remarks Prefers mornings")).toBeVisible();
  });

  await test.step("Ana edits that row meanwhile, and both end with both changes", async () => {
    await card(lane(page, "New"), "Volunteer 1").click();
    await expect(button(page, "Status New")).toBeVisible();
    await expect(ana.tab.editor.locator("pre")).toBeHidden();
    for (const [name, text] of [
      ["Hours", "12"],
      ["Remarks", "Prefers evenings"],
    ] as const) {
      await button(page, new RegExp(`^${name}`)).click();
      await page.getByRole("textbox", { name }).fill(text);
      await page.keyboard.press("Enter");
      await expect(button(page, `${name} ${text}`)).toBeFocused();
    }
    await command(mobile, "Work online");
    for (const each of [page, mobile]) {
      await expect(button(each, "Status Active")).toBeVisible();
      await expect(button(each, "Hours 12")).toBeVisible();
      await expect(button(each, /^Remarks Conflicting values/)).toBeVisible();
    }
    expect(await faultsOf(page)).toEqual([]);
    await button(page, /^Remarks/).click();
    await expect(button(page, "Prefers evenings")).toBeVisible();
    await button(page, "Prefers mornings").click();
    await expect(button(mobile, "Remarks Prefers mornings")).toBeVisible();
    await card(page.getByRole("main"), "Volunteers").click();
    await expect(card(lane(page, "Active"), "Volunteer 1")).toBeVisible();
  });
});

test("a new list is edited by keyboard and paste, embedded in a note, and only read by a read-only member", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await tab.createSpace("Garden");
  await choose(button(page, "Notes list options"), "New list");
  const title = page.getByRole("textbox", { name: "Title of the note" });
  await expect(title).toBeFocused();
  await title.fill("Jobs");
  const grid = page.getByRole("grid");
  const paste = (text: string) =>
    grid.evaluate((target, copied) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", copied);
      target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    }, text);

  await test.step("columns and rows are added, and cells are edited by keyboard", async () => {
    await button(page, "Add column").click();
    await page.getByRole("dialog").getByLabel("Name").fill("Cost");
    await page.getByLabel("Type").selectOption("Number");
    await button(page, "Save").click();
    await button(page, "New row").click();
    await page.getByLabel("Title of the new row").fill("Dig");
    await page.keyboard.press("Enter");
    await cell(page, 0, 0).click();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.type("Blocked");
    await expect(page.getByRole("textbox", { name: "Find" })).toHaveValue("Blocked");
    await page.keyboard.press("Enter");
    await expect(cell(page, 0, 1)).toHaveText("Blocked");
    await expect(grid).toBeFocused();
    for (const key of ["End", "ArrowLeft", "0", "0", "7", "Enter"]) await page.keyboard.press(key);
    await expect(cell(page, 0, 4)).toHaveText("007");
    for (const key of ["ArrowUp", "9", "Escape"]) await page.keyboard.press(key);
    await expect(cell(page, 0, 4)).toHaveText("007");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.type("2031-03-04\n");
    await expect(cell(page, 0, 3)).toHaveText(/^(4 Mar|Mar 4,) 2031$/);
    await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Delete");
    await expect(cell(page, 0, 3)).toHaveText("");
    await page.keyboard.press("Control+z");
    await expect(cell(page, 0, 3)).toHaveText(/2031$/);
    await page.keyboard.press("Control+z");
    await expect(cell(page, 0, 3)).toHaveText("");
    await page.context().grantPermissions(["clipboard-write"]);
    await page.evaluate(() => navigator.clipboard.writeText("2032-01-25"));
    await page.keyboard.press("Enter");
    await expect(grid.locator("input[type=date]")).toBeFocused();
    await page.keyboard.press("ControlOrMeta+v");
    await expect(cell(page, 0, 3)).toHaveText(/^(25 Jan|Jan 25,) 2032$/);
    await expect(grid).toBeFocused();
    await page.keyboard.press("Delete");
    await expect(cell(page, 0, 3)).toHaveText("");
  });

  await test.step("pasted cells overwrite and add rows, and a value that does not fit is marked", async () => {
    const today = new Date().toLocaleDateString("en-CA");
    const copied = `Sow\tIn progress\tAna\t${today}\t12\nWeed\tBlocked\t\t\tfree\n`;
    await page.keyboard.press("Home");
    await paste(copied);
    await expect(page.locator(".notices")).toContainText("2 rows changed.");
    await button(page.locator(".notices"), "Undo").click();
    await expect(rows(page)).toHaveText([/^DigBlocked007$/]);
    await grid.focus();
    await paste(copied);
    await expect(cell(page, 0, 2)).toHaveText("Ana");
    await expect(cell(page, 1, 4)).toHaveText("Does not fit the column’s type: free");
    await choose(button(page, "Status"), "Edit column");
    await page.getByLabel("Choice 4").fill("Waiting");
    await button(page, "Save").click();
    await expect(cell(page, 1, 1)).toHaveText("Waiting");
  });

  await test.step("a removed column's values leave their rows' forms, and return with it", async () => {
    await choose(button(page, "Cost"), "Remove column");
    await expect(button(page, "Cost")).toHaveCount(0);
    await cell(page, 0, 0).click();
    await page.keyboard.press("Alt+Enter");
    const form = page.getByRole("region", { name: "Properties" });
    await expect(form).toContainText("Status");
    await expect(form).not.toContainText(/not in a column|Cost/);
    await tab.openNote("Jobs");
    await choose(button(page, "View options"), "Columns");
    await button(page, "Restore Cost").click();
    await button(page, "Done").click();
    await expect(cell(page, 0, 4)).toHaveText("12");
  });

  await test.step("a calendar shows the rows on their days", async () => {
    await addView(page, "Calendar");
    await expect(page.locator(".month-day", { hasText: "Sow" })).toHaveCount(1);
    await button(page, "Without a date (1)").click();
    await expect(card(page, "Weed")).toBeVisible();
    expect(await faultsOf(page)).toEqual([]);
  });

  await test.step("deleting all of the note's text leaves its views", async () => {
    await tab.editor.locator("> p").click();
    await page.keyboard.type("Ask Ben");
    for (const key of ["Control+A", "Backspace", "Backspace"]) await page.keyboard.press(key);
    await expect(tab.editor.locator("> p")).toHaveText([""]);
    await expect(button(page, "Calendar")).toBeVisible();
  });

  await test.step("a view is embedded in a note, and edited there", async () => {
    await tab.newNote("Plan");
    await tab.type("/view");
    await page.getByRole("option", { name: "View of a list" }).click();
    await expect(page.getByRole("combobox", { name: "View" })).toHaveText(/Table/);
    await button(page, "Add").click();
    await expect(tab.editor).toBeFocused();
    await page.keyboard.type("Soon");
    await cell(page, 1, 4).dblclick();
    await page.getByRole("textbox", { name: "Cost" }).fill("35");
    for (const key of ["Backspace", "Enter"]) await page.keyboard.press(key);
    await expect(cell(page, 1, 4)).toHaveText("3");
    await expect(tab.editor.locator("> p")).toHaveText(["Soon"]);
    expect(await faultsOf(page)).toEqual([]);
    await choose(button(page, "Options for Sow"), "Move to trash");
    await expect(rows(page)).toHaveCount(1);
    await button(page.locator(".notices"), "Undo").click();
    await expect(rows(page)).toHaveCount(2);
  });

  const { tab: reader } = await arrive(browser, relay, "Cleo");
  await test.step("a read-only member sorts without saving, and cannot edit", async () => {
    await reader.join(await tab.invite({ role: "reader" }));
    await reader.openNote("Jobs");
    await choose(button(reader.page, "Name"), "Sort descending");
    await expect(cell(reader.page, 0, 0)).toHaveText("Weed");
    await cell(reader.page, 0, 4).dblclick();
    await expect(reader.page.locator(".base-editor")).toHaveCount(0);
    await expect(button(reader.page, /^(New row|New view|Add column|Total of)/)).toHaveCount(0);
    await expect(cell(page, 0, 0)).toHaveText("Sow");
  });

  await test.step("an embedded view follows its list to fewer readers, and only for them", async () => {
    await reader.openNote("Plan");
    await expect(rows(reader.page)).toHaveCount(2);
    await tab.openNote("Jobs");
    await moveNote(tab, "Only me", /./);
    await tab.openNote("Plan");
    await expect(page.locator(".island-view")).toContainText(/Jobs.*Sow.*Weed/);
    await expect(reader.editor).toContainText("This list is not shared with you");
    await expect(rows(reader.page)).toHaveCount(0);
  });

  await test.step("deleting a list permanently leaves none of its rows", async () => {
    await page.locator(".base-origin").click();
    await choose(button(page, "Note options"), "Move to trash");
    await page.getByRole("link", { name: "Trash" }).last().click();
    await button(page, "Delete Jobs permanently").click();
    await expect(page.getByRole("dialog")).toContainText("files of 3 notes");
    await button(page, "Delete permanently").click();
    await expect(page.getByText("The trash is empty.")).toBeVisible();
    await expect(page.locator("[data-note]", { hasText: /Sow|Weed/ })).toHaveCount(0);
  });
});
