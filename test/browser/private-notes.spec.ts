/** Notes for one person, a private channel, the whole space and a guest. */
import { readFile } from "node:fs/promises";
import { expect, type Page } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { createEditLink, moveNote, openAudience } from "./harness/audiences.ts";
import { startDirect } from "./harness/conversations.ts";
import type { DeviceTab } from "./harness/device.ts";
import { holdReads } from "./harness/hold-reads.ts";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

/** Every row of a device's database, and the secret keys of each space. Bytes become Latin-1. */
const databaseOf = ({ page }: DeviceTab) =>
  page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(new Error("the database cannot be read"));
      });
    const leaves = (value: unknown, path = ""): [string, string][] => {
      if (value instanceof Uint8Array || value instanceof ArrayBuffer)
        return [[path, new TextDecoder("latin1").decode(value)]];
      if (value instanceof Map || value instanceof Set) return leaves([...value], path);
      if (typeof value !== "object" || value === null) return [[path, String(value)]];
      return Object.entries(value).flatMap(([key, inner]) => leaves(inner, `${path}.${key}`));
    };
    const database = await done(indexedDB.open("skein"));
    const keys: Record<string, string[]> = {};
    let text = "";
    for (const name of database.objectStoreNames) {
      const store = database.transaction(name).objectStore(name);
      const [ids, rows] = await Promise.all([done(store.getAllKeys()), done(store.getAll())]);
      text += leaves([ids, rows]).join();
      for (const [at, id] of name === "spaces" ? ids.entries() : []) {
        keys[id as string] = leaves(rows[at]).flatMap(([path, key]) =>
          /contentKeys|seeds/.test(path) && key.length === 32 ? [key] : [],
        );
      }
    }
    database.close();
    return { text, keys };
  });

const openSpaceOf = ({ page }: DeviceTab): string => new URL(page.url()).hash.split("/")[2] ?? "";

async function toggleOffline({ page, syncPill }: DeviceTab): Promise<void> {
  await syncPill.click();
  await page.getByRole("switch", { name: "Work offline" }).press("Space");
  // The pill cannot close the panel, because it disappears when a guest learns that the link ended.
  await page
    .getByRole("complementary")
    .getByRole("button", { name: /^Close/ })
    .click();
}

const paste = (tab: DeviceTab, text: string): Promise<void> =>
  tab.editor.evaluate((editor, plain) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", plain);
    editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
  }, text);

async function addPictureAndFile({ page, editor }: DeviceTab): Promise<void> {
  await editor.focus();
  const choosing = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Image or file" }).click();
  const picture = await page.screenshot({ clip: { x: 0, y: 0, width: 64, height: 48 } });
  await (
    await choosing
  ).setFiles([
    { name: "red.png", mimeType: "image/png", buffer: picture },
    { name: "quote.txt", mimeType: "text/plain", buffer: Buffer.from("slow to read") },
  ]);
}

async function expectPictureAndFile({ editor }: DeviceTab): Promise<void> {
  const picture = editor.getByRole("button", { name: "Image: red.png" }).locator("img");
  await expect(picture).toHaveJSProperty("naturalWidth", 64);
  await expect(editor.getByRole("button", { name: /quote\.txt/ }).first()).toBeVisible();
  await expect(editor.locator(".note-file").last()).toContainText("quote.txt");
  await expect(editor.locator(".note-file-missing")).toHaveCount(0);
}

async function confirmRevoking(page: Page): Promise<void> {
  const question = page.getByRole("dialog", { name: "Revoke this link?" });
  await question.getByRole("button", { name: "Revoke" }).click();
}

test("two people chat, and share files pasted from a private note", async ({ browser, relay }) => {
  const pair = await pairUp(browser, relay);
  const [ana, ben] = [pair.ana.tab, pair.ben.tab];
  const { page } = ana;
  const carry = async (key: "x" | "c", open: () => Promise<void>): Promise<void> => {
    await ana.type("");
    await page.keyboard.press("Control+a");
    await page.keyboard.press(`Control+${key}`);
    await open();
    await page.keyboard.press("Control+v");
    await expectPictureAndFile(ana);
  };

  await ana.newNote("Plots");
  // The shared note closes while private notes are still being set up.
  const setUp = await page.evaluateHandle(
    async (name) => {
      const { promise, resolve } = Promise.withResolvers<() => void>();
      void navigator.locks.request(name, () => new Promise<void>((finish) => resolve(finish)));
      return { finish: await promise };
    },
    `skein/only-me/${openSpaceOf(ana)}`,
  );
  const drafting = ana.newNote("Draft", "New private note");
  await expect(ana.editor).toBeHidden();
  await setUp.evaluate(({ finish }) => finish());
  await drafting;
  await paste(ana, "See [[Plots]]\n\n> [!warning] Water is off\n\nPhotos");
  await expect(ana.editor.getByRole("link", { name: "Plots" })).toBeVisible();
  await expect(ana.editor.getByRole("note", { name: "Warning" })).toHaveText("Water is off");
  const release = await holdReads(page);
  await addPictureAndFile(ana);
  await ana.openChannel();
  await release();
  await ana.openNote("Draft");
  await expectPictureAndFile(ana);

  await carry("x", async () => {
    await startDirect(ana, "Ben");
    await ana.say("Here is the quote");
    await page.locator("header").getByRole("button", { name: "Options for Ben" }).click();
    await page.getByRole("menuitem", { name: "New note for these members" }).click();
    await page.getByRole("textbox", { name: "Title of the note" }).fill("Quote");
    await page.keyboard.press("Enter");
    await expect(ana.editor).toBeFocused();
  });
  await ben.openChannel("Ana");
  await expect(ben.message("Here is the quote")).toBeVisible();
  await ben.openNote("Quote");
  await expectPictureAndFile(ben);

  await ben.openNote("Plots");
  await carry("c", async () => {
    await ana.openNote("Plots");
    await ana.type("");
  });
  await expectPictureAndFile(ben);
  await untilIdle(ana, ben);
  await expect(page.locator(".trouble-words")).toHaveCount(0);
});

test("only the devices of a note's readers store its title, text and keys", async ({
  browser,
  relay,
}) => {
  const { link, ...pair } = await pairUp(browser, relay);
  const [owner, ben] = [pair.ana.tab, pair.ben.tab];
  const { tab: cleo } = await arrive(browser, relay, "Cleopatra");
  await cleo.join(link);
  const { page } = ben;
  const dialog = page.getByRole("dialog");
  const garden = openSpaceOf(ben);
  const draft = async (title: string, text: string): Promise<void> => {
    await page.getByRole("button", { name: "New private note" }).click();
    const field = page.getByRole("textbox", { name: "Title of the note" });
    await expect(field).toBeFocused();
    await field.fill(title);
    await field.press("Enter");
    await expect(ben.editor).toBeFocused();
    await page.keyboard.insertText(text);
    await expect(page.getByRole("region", { name: "Notes for Only me" })).toContainText(title);
  };

  await draft("Newsletter", "Harvest on Sunday");
  await moveNote(ben, "Everyone in Garden", /future members of Garden.*comments are not carried/);
  await owner.openNote("Newsletter");
  await expect(owner.editor).toHaveText("Harvest on Sunday");

  await draft("Resignation", "Moving to Lisbon ");
  const mine = openSpaceOf(ben);
  await page.keyboard.type("[[Newsl");
  await page.getByRole("option", { name: "Newsletter" }).click();
  await ben.editor.getByRole("link", { name: "Newsletter" }).click();
  await expect(ben.editor).toContainText("Harvest");
  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Links to this note" }).click();
  await expect(page.getByRole("list", { name: "Links from Only me" })).toContainText("Resignation");

  await ben.newChannel("committee", { isPrivate: true });
  const committee = openSpaceOf(ben);
  await draft("Grievances", "The treasurer is late");
  await moveNote(ben, "Private channel committee", /anyone added to committee/);
  await page.getByRole("button", { name: /^Members \(/ }).click();
  await page.getByRole("button", { name: "Add members" }).click();
  await expect(dialog).toContainText(/also see 1 note.*Grievances/);
  await dialog.getByText("Cleopatra", { exact: true }).click();
  await dialog.getByRole("button", { name: "Add", exact: true }).click();
  await cleo.openNote("Grievances");
  await cleo.type(" again");
  await cleo.page.keyboard.press("Shift+Home");
  await expect(cleo.page.locator(".selection-tools")).toBeVisible();
  await cleo.page.keyboard.press("Control+Alt+m");
  await cleo.page.getByRole("complementary").getByRole("textbox").fill("Between ourselves");
  await cleo.page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Comments (1 new)" }).click();
  await expect(page.getByRole("complementary")).toContainText("Between ourselves");

  // A new page lists and finds them without having opened their audiences.
  await ben.openChannel();
  await untilIdle(ben, cleo);
  await page.reload();
  await expect(page.getByRole("region", { name: "Notes for committee" })).toContainText(
    "Grievances",
  );
  await page.getByRole("button", { name: "Find", exact: true }).click();
  await dialog.getByRole("combobox").fill("lisbon");
  await dialog.getByRole("option", { name: /Resignation/ }).click();
  await expect(ben.editor).toContainText("Lisbon");

  await ben.openNote("Grievances");
  await expect(ben.editor).toContainText("treasurer");
  const { tab: guest } = await arrive(browser, relay, "Gus");
  await guest.join(await createEditLink(ben));
  await expect(guest.editor).toContainText("The treasurer is late again");
  await expect(guest.page.getByRole("link", { name: "general" })).toHaveCount(0);
  await guest.type(", says Gus");
  await expect.poll(() => cleo.lines()).toEqual(["The treasurer is late again, says Gus"]);
  await expect(cleo.page.getByRole("button", { name: "Private + guests" })).toBeVisible();

  await untilIdle(owner, ben, cleo, guest);
  const full = await databaseOf(ben);
  const personal = ["Resignation", "Moving to Lisbon"];
  for (const [tab, spaces, texts, known] of [
    [
      owner,
      [mine, committee, openSpaceOf(guest)],
      [...personal, "Grievances", "treasurer"],
      "Harvest",
    ],
    [cleo, [mine], personal, "treasurer"],
    [
      guest,
      [garden, mine, committee],
      [...personal, "Garden", "Harvest", "Between ourselves"],
      "treasurer",
    ],
  ] as const) {
    const { text } = await databaseOf(tab);
    const keys = spaces.flatMap((space) => full.keys[space] ?? []);
    expect(keys.length).toBeGreaterThanOrEqual(3 * spaces.length);
    const secrets = [...texts, ...spaces, ...keys];
    expect(secrets.filter((secret) => !full.text.includes(secret))).toEqual([]);
    expect([known, ...secrets].filter((secret) => text.includes(secret))).toEqual([known]);
  }
  await expect(guest.members).not.toContainText("Cleopatra");

  await guest.editor.press("Control+End");
  await guest.page.keyboard.press("Control+Shift+ArrowLeft");
  await expect(guest.page.locator(".selection-tools")).toBeVisible();
  await guest.page.keyboard.press("Control+Alt+m");
  await guest.page.getByRole("textbox", { name: "Comment on this text" }).fill("Quote me");
  await guest.page.keyboard.press("Enter");
  await expect(guest.page.getByRole("button", { name: "Resolve" })).toBeVisible();
  await untilIdle(ben, guest);
  await ben.page.getByRole("link", { name: /^Unread/ }).click();
  await expect(ben.page.getByRole("main")).toContainText("1 comment by Gus (guest)");
  await ben.openNote("Grievances");
  await ben.page.getByRole("button", { name: "Note options" }).click();
  await ben.page.getByRole("menuitem", { name: "Comments" }).click();
  const panel = ben.page.getByRole("complementary");
  await expect(panel).toContainText("Gus commented on the guest copy.");
  await panel.getByRole("button", { name: "Show guest comments" }).click();
  await expect(panel).toContainText("Quote me");
  await ben.page.goBack();
  await toggleOffline(guest);
  await expect(guest.syncPill).toContainText(/offline/i);
  await guest.type(" twice");
  await expect(guest.page.getByTestId("note-level")).toHaveText("Saved, waiting to send");
  await openAudience(ben);
  await dialog.getByRole("button", { name: "Revoke" }).click();
  await confirmRevoking(ben.page);
  await expect(ben.page.getByText("The link has ended.")).toBeVisible();
  await expect(cleo.page.getByRole("complementary")).toContainText(
    /Show in the text: Gus.*Gus \(via guest link\)\s*Quote me/,
  );
  await toggleOffline(guest);
  await expect(guest.editor).toHaveAttribute("contenteditable", "false");
  await expect(guest.page.getByText("before your last changes were sent")).toBeVisible();
  await expect(guest.page.getByText(/removed you|access ended|read-only/i)).toHaveCount(0);
  await expect(guest.editor).toContainText("says Gus twice");
  await guest.page.getByRole("button", { name: "Save or copy" }).click();
  const saving = guest.page.waitForEvent("download");
  await guest.page.getByRole("button", { name: "Plain text" }).click();
  expect(await readFile(await (await saving).path(), "utf8")).toContain("says Gus twice");
});

test("making a note private says who can still read the original, and the note stays private after export and import", async ({
  browser,
  relay,
}, info) => {
  const { ana, ben } = await pairUp(browser, relay);
  const { page } = ben.tab;
  const dialog = page.getByRole("dialog");
  const command = async (tab: DeviceTab, name: string): Promise<void> => {
    await tab.page.getByRole("button", { name: "Find", exact: true }).click();
    await tab.page.getByRole("dialog").getByRole("combobox").fill(name);
    await tab.page.getByRole("dialog").getByRole("option", { name }).first().click();
  };
  await ben.tab.newNote("Diary");
  // Her text keeps the original in the trash until she decides.
  await ana.tab.openNote("Diary");
  await ana.tab.type("Plums ");
  await expect(ben.tab.editor).toContainText("Plums");
  await moveNote(ben.tab, "Only me", /original remains visible to all current/);
  await ben.tab.type("Quinces");
  await openAudience(ben.tab);
  await expect(dialog).toContainText(/original.*still visible to all current/);
  await dialog.getByRole("button", { name: "Close" }).click();
  await untilIdle(ben.tab);

  await command(ben.tab, "Export this space");
  await dialog.getByText("Include my private channels").click();
  const saving = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Export", exact: true }).click();
  const path = info.outputPath("Garden.zip");
  await (await saving).saveAs(path);

  await command(ana.tab, "Import notes");
  const choosing = ana.tab.page.waitForEvent("filechooser");
  await ana.tab.page.getByRole("button", { name: "Choose a zip or files" }).click();
  await (await choosing).setFiles(path);
  await expect(ana.tab.page.getByRole("dialog")).toContainText("Added 1 private note");
  await ana.tab.page.getByRole("button", { name: "Done", exact: true }).click();
  await ana.tab.page.getByRole("region", { name: "Notes for Only me" }).getByText("Diary").click();
  await expect(ana.tab.editor).toContainText("Quinces");

  await test.step("deleting the private note warns who can still read the original", async () => {
    await dialog.getByRole("button", { name: "Close" }).last().click();
    await page.getByRole("button", { name: "Note options" }).click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
    const mine = page.getByRole("region", { name: "Notes for Only me" });
    await mine.getByRole("link", { name: "Trash" }).click();
    await page.getByRole("button", { name: "Empty trash" }).click();
    await expect(dialog).toContainText(/original “Diary” remains.*visible to all current/);
    await dialog.getByRole("button", { name: "Delete permanently" }).click();
    await expect(page.getByText("The trash is empty.")).toBeVisible();
  });

  await test.step("a note shared with a blocked member opens only after unblocking", async () => {
    await ben.tab.openChannel();
    await page.getByRole("button", { name: "Members (2)" }).click();
    await page.getByRole("button", { name: "Send Ana a direct message" }).click();
    await page.getByRole("main").getByRole("button", { name: "Options for Ana" }).click();
    await page.getByRole("menuitem", { name: "New note for these members" }).click();
    const audience = page.getByRole("button", { name: "Who can see it: Private" });
    await expect(audience).toBeVisible();
    await createEditLink(ben.tab);
    const address = page.url();
    await page
      .getByRole("complementary")
      .getByRole("button", { name: /for Ana/ })
      .click();
    await page.getByRole("menuitem", { name: "Block" }).click();
    await expect(page).not.toHaveURL(address);
    await page.goBack();
    await expect(page.getByRole("main")).toContainText("still visible to you and Ana");
    await expect(ben.tab.editor).toHaveCount(0);
    await expect(page.getByRole("main")).toContainText("Anyone with a guest link below");
    await expect(page.getByRole("complementary").getByText(/owner/i)).toHaveCount(0);
    await page.getByRole("main").getByRole("button", { name: "Revoke" }).click();
    await confirmRevoking(page);
    await expect(page.getByRole("main")).not.toContainText("guest link");
    await page.getByRole("main").getByRole("button", { name: "Unblock Ana" }).click();
    await audience.click();
    await expect(dialog).toContainText("Visible to you and Ana.");
  });

  await test.step("a note's guests are shown on a phone, in the trash and when deleting it", async () => {
    await dialog.getByRole("button", { name: "Create read link" }).click();
    await expect(dialog.getByLabel("Link to read")).toBeVisible();
    await dialog.getByRole("button", { name: "Close" }).click();
    await page.getByRole("button", { name: /^Members \(/ }).click();
    const wide = page.viewportSize()!;
    await page.setViewportSize({ width: 360, height: 700 });
    await expect(page.getByRole("button", { name: /^Who can see/ })).toHaveText("Private + guests");
    await page.setViewportSize(wide);
    await page.getByRole("button", { name: "Note options" }).click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
    await expect(page.getByText(/guest links end unless you restore it/).first()).toBeVisible();
    const shared = page.getByRole("region", { name: "Notes for Ana" });
    await shared.getByRole("link", { name: "Trash" }).click();
    await page.getByRole("button", { name: "Empty trash" }).click();
    await expect(dialog).toContainText("Guests keep what they received");
  });
});
