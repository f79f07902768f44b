/** A group's handbook. conformance/notes/unread-notes.test.ts checks what *Unread* leaves out. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "@playwright/test";
import { programPath } from "../../scripts/test/programs.ts";
import { UserCommand } from "../support/command.ts";
import { untilIdle } from "../support/idle.ts";
import { smallPdf } from "../support/small-pdf.ts";
import { faultsOf } from "./harness/accessibility.ts";
import { openTab } from "./harness/device.ts";
import { arrive, keepsApp } from "./harness/people.ts";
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

test("a locked note resists typing, pasting, ticking, moving, a script and a synced file", async ({
  browser,
  relay,
  sdk,
}) => {
  const ana = await (await sdk.open(relay, "Ana")).createSpace("Rowing club");
  const approved = "The fee is 230.\n\n- [ ] Pay\n";
  for (const [title, text] of [
    ["Fees", approved],
    ["Boats", "- [ ] Wash\n"],
    ["Oars", "Eight\n"],
  ])
    await ana.moveNote((await ana.createNote(title, text)).id, ["Rules"]);
  for (const title of ["Rota", "Safety"]) await ana.createNote(title, "Ask Ana.");
  await using stack = new AsyncDisposableStack();
  const home = mkdtempSync(join(tmpdir(), "skein-handbook-"));
  stack.defer(() => rmSync(home, { recursive: true }));
  const command = [process.execPath, programPath("skein"), "sync", "notes"];
  const sync = new UserCommand(home, [...command, "--link", await ana.invite()]);
  stack.defer(async () => void (await sync.stop("SIGKILL")));
  const { tab } = await arrive(browser, relay, "Ben", { reducedMotion: "reduce" });
  await tab.join(await ana.invite());
  const { page, editor } = tab;
  const list = page.getByRole("region", { name: "Notes", exact: true });
  const row = (title: string) => list.locator(".row-link", { hasText: title });
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const choose = async (title: string, name: string) => {
    await press(`Options for ${title}`);
    await page.getByRole("menuitem", { name, exact: true }).click();
  };
  const notice = page.locator(".notice");
  const refusal = "“Fees” is locked. Unlock it first.";
  const expectRefusal = async () => {
    await expect(notice).toContainText(/Fees.*is locked. Unlock it first./u);
    await press("Close notice");
  };

  await row("Rules").click();
  await tab.openNote("Fees");
  await choose("Fees", "Lock note");
  await expect(page.getByRole("main")).toContainText(/Locked by.*Ben.*It is not a key/u);
  await press("Close notice");

  await test.step("in the app", async () => {
    await editor.getByText("The fee").click();
    await page.keyboard.type("9");
    await editor.evaluate((element) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", "pasted");
      element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    });
    await editor.getByRole("checkbox").click();
    await expect(editor.getByRole("checkbox")).not.toBeChecked();
    await expect(page.getByRole("textbox", { name: "Title of the note" })).not.toBeEditable();
    await row("Fees").press("Control+Shift+ArrowDown");
    await expectRefusal();
    await row("Rules").press("Delete");
    await expectRefusal();
    await editor.getByText("The fee").dblclick({ position: { x: 8, y: 8 } });
    await page.locator(".selection-tools").getByRole("button", { name: "Comment" }).click();
    await page.getByRole("textbox", { name: /^Comment/ }).fill("Too high");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("list", { name: "Open comments" })).toContainText(
      /text: *The.*Too high/u,
    );
    expect(await faultsOf(page)).toEqual([]);
    await press("Close comments");
  });

  await test.step("from a script and a synced file", async () => {
    await sync.printed(/Watching/);
    await untilIdle(tab);
    await ana.sync();
    await expect(ana.updateNote("Fees", "The fee is 0.")).rejects.toThrow(refusal);
    await expect(ana.trashNote("Fees")).rejects.toThrow(refusal);
    // The folder has the lock once it has a later change.
    await ana.updateNote("Rota", "Ask Ben.");
    const path = (name: string) => join(home, "notes", name);
    await expect(() => expect(readFileSync(path("Rota.md"), "utf8")).toContain("Ben")).toPass();
    writeFileSync(path("Rules/Fees.md"), "The fee is 1.\n");
    await sync.printed(/Fees\.md.*is locked/);
    expect(readFileSync(path("Rules/Fees.md"), "utf8")).toBe("The fee is 1.\n");
    expect(await ana.readNote("Fees")).toBe(approved);
    expect(await tab.lines()).toEqual(["The fee is 230.", "Pay"]);
    await sync.stop();
  });

  await test.step("several notes are changed at once, and the locked one stays", async () => {
    const bar = page.getByRole("toolbar", { name: "Selected notes" });
    await row("Oars").click({ modifiers: ["Shift"] });
    await row("Rota").click({ modifiers: ["Control"] });
    await row("Rota").press("Shift+ArrowDown");
    await row("Safety").press("Space");
    await expect(list.getByRole("checkbox", { checked: true })).toHaveCount(4);
    expect(await faultsOf(page)).toEqual([]);
    await bar.getByRole("button", { name: "Move to trash" }).click();
    await expect(page.getByRole("dialog")).toContainText("3 notes");
    await page.getByRole("dialog").getByRole("button", { name: "Move to trash" }).click();
    await expect(notice).toContainText("1 item was left unchanged");
    await expect(list.locator("a.row-link")).toHaveText(["Fees", "Safety", "Trash"]);
    await press("Undo");
    await expect(list.locator("a.row-link")).toHaveText([
      "Fees",
      "Boats",
      "Oars",
      "Rota",
      "Safety",
    ]);

    await press("Unlock note");
    await choose("Rules", "Move to trash");
    await expect(page.getByRole("dialog")).toContainText("3 notes");
    await press("Cancel");
  });

  await test.step("a phone opens someone else's note for reading", async () => {
    await page.setViewportSize({ width: 390, height: 780 });
    await tab.openList("Notes");
    await choose("Oars", "Select");
    await row("Rota").click();
    await press("Lock notes");
    await expect(notice).toContainText("2 items are locked");
    await tab.openNote("Boats");
    await expect(editor).toHaveAttribute("contenteditable", "false");
    await editor.getByRole("checkbox").click();
    await expect.poll(() => ana.readNote("Boats")).toBe("- [x] Wash\n");
    expect(await faultsOf(page)).toEqual([]);
    await press("Edit");
    await expect(editor).toHaveAttribute("contenteditable", "true");
  });
});

test("a PDF opens offline, runs no script and contacts nobody", async ({ browser, relay }) => {
  const requests: (string | undefined)[] = [];
  const outside = createServer(({ url }, response) => {
    requests.push(url);
    response.end();
  });
  await once(outside.listen(0, "127.0.0.1").unref(), "listening");
  const address = `http://127.0.0.1:${(outside.address() as AddressInfo).port}`;
  const pdfs = {
    "rules.pdf": smallPdf({
      pages: Array.from({ length: 20 }, (_, at) => `Rule ${at + 1}`),
      link: `${address}/link`,
      script: `app.alert("ran"); this.pageNum = 19; this.submitForm("${address}/script");`,
    }),
    "locked.pdf": smallPdf({ pages: ["Pay"], isEncrypted: true }),
    "broken.pdf": Buffer.from("%PDF-1.7 and no more"),
  };
  const { context, tab } = await arrive(browser, relay, "Ana", keepsApp);
  const { page } = tab;
  const isReaderCached = () =>
    page.evaluate(async () =>
      (await (await caches.open("skein-rest")).keys()).some(({ url }) =>
        url.includes("pdf-reader"),
      ),
    );
  await tab.createSpace("Garden");
  await tab.keptForOffline();
  expect(await isReaderCached()).toBe(false);
  await tab.openChannel();
  await page
    .getByLabel("Files to send")
    .setInputFiles(
      Object.entries(pdfs).map(([name, buffer]) => ({ name, buffer, mimeType: "application/pdf" })),
    );
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await expect.poll(isReaderCached).toBe(true);

  await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  await relay.down();
  try {
    await page.reload();
    const open = (name: string) =>
      page.getByRole("button", { name: new RegExp(`^${name}`) }).click();
    await open("rules.pdf");
    const dialog = page.getByRole("dialog");
    const frame = dialog.locator("iframe").contentFrame();
    await expect(frame.getByText("Rule 1", { exact: true })).toBeInViewport();
    await expect(frame.getByText("Rule 20")).toHaveCount(0);
    const canvas = frame.locator("canvas").first();
    const { width = 0 } = (await canvas.boundingBox()) ?? {};
    const attempt = await canvas.evaluate(async (_, to) => {
      const image = Object.assign(new Image(), { src: `${to}/image` });
      const results = await Promise.allSettled([image.decode(), fetch(to, { mode: "no-cors" })]);
      return [origin, ...results.map(({ status }) => status)];
    }, address);
    expect(attempt).toEqual(["null", "rejected", "rejected"]);
    expect(await faultsOf(page, { isUnderDialog: true })).toEqual([]);
    await expect(dialog.getByLabel("Page 1 of 20")).toBeVisible();
    expect(requests).toEqual([]);

    await frame.getByRole("link").click();
    await expect.poll(() => requests[0]).toBe("/link");
    await page.bringToFront();
    await dialog.getByRole("button", { name: "Zoom in" }).click();
    await expect.poll(async () => (await canvas.boundingBox())?.width).toBeGreaterThan(width);
    await dialog.getByRole("spinbutton").fill("20");
    await frame.getByText("Rule 20").dblclick({ position: { x: 5, y: 5 } });
    expect(await frame.locator("body").evaluate(() => String(getSelection()))).toContain("Rule");
    await page.keyboard.press("Escape");

    for (const [name, message] of [
      ["locked.pdf", "protected by a password"],
      ["broken.pdf", "is damaged"],
    ] as const) {
      await open(name);
      await expect(dialog).toContainText(message);
      await dialog.getByRole("button", { name: "Close" }).click();
    }
    await expect(dialog).toBeHidden();
    expect(await faultsOf(page)).toEqual([]);
  } finally {
    await relay.up();
    outside.close().closeAllConnections();
  }
});
