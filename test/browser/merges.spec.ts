/** Two people change one table and one task list while one of them is offline. */
import { expect } from "@playwright/test";
import type { DeviceTab } from "./harness/device.ts";
import { pairUp } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

let relay: RelayProcess;
test.beforeAll(async () => {
  relay = await RelayProcess.start();
});
test.afterAll(() => relay.remove());

test("after concurrent edits, table values stay in their columns and a checkmark stays with its task", async ({
  browser,
}) => {
  const people = await pairUp(browser, relay);
  const [ana, ben] = [people.ana.tab, people.ben.tab];
  await ana.newNote("Stock");
  await ana.editor.click();
  await type(ana, "[ ] saw\ndrill\n\n| Item | Count | Price |\nGlue\t25\t6.50");
  await ben.openNote("Stock");
  await expect(ben.editor).toContainText("6.50");
  await switchOffline(ben);
  await expect(ben.syncPill).toContainText(/offline/i);

  await typeAfter(ana, "drill", "\t");
  await choose(ana, "Count", "Delete column");
  await choose(ana, "Item", "Column to the right");
  await typeAfter(ana, "Item", "\tShop");
  await ben.editor.getByRole("checkbox").nth(1).check();
  await typeAfter(ben, "6.50", "\tTape\t12\t1.99");
  await switchOffline(ben);

  await expect(ben.editor).toContainText("Shop");
  await expect(ana.editor).toContainText("1.99");
  await typeAfter(ben, "Tape", "\t");
  await typeAfter(ana, "Glue", "s");
  await expect(ben.editor).toContainText("Glues");
  // Ben's caret is in a cell that is not stored yet, and stays there when Ana's edit stores it.
  await typeAfter(ana, "Tape", "\tYard");
  await expect(ben.editor).toContainText("Yard");
  await type(ben, "Mill");
  for (const { editor } of [ana, ben]) {
    await expect(editor.locator("th, td")).toContainText([
      ...[/^Item/, /^Shop/, /^$/, /^Price/],
      ...[/^Glues/, /^$/, /^$/, /^6\.50$/],
      ...[/^Tape$/, /^Mill.*Yard/, /^12$/, /^1\.99$/],
    ]);
    await expect(editor.locator("tr")).toHaveCount(3);
    await expect(editor.locator("li li").getByRole("checkbox")).toBeChecked();
  }
});

async function type({ page }: DeviceTab, text: string): Promise<void> {
  for (const part of text.split(/(\t)/u)) {
    await (part === "\t" ? page.keyboard.press("Tab") : page.keyboard.type(part));
  }
}

async function typeAfter(tab: DeviceTab, word: string, text: string): Promise<void> {
  const lines = await tab.editor.locator("p").allTextContents();
  await tab.caretAtEndOf(lines.findIndex((line) => line.includes(word)));
  await type(tab, text);
}

async function choose(tab: DeviceTab, word: string, action: string): Promise<void> {
  await typeAfter(tab, word, " /column");
  await tab.page.getByRole("option", { name: action }).click();
}

async function switchOffline(tab: DeviceTab): Promise<void> {
  await tab.openOutbox();
  await tab.page.getByRole("switch", { name: "Work offline" }).press("Space");
}
