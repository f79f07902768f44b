/** Imported notes in the built app, under its content security policy. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { arrive, keepsApp, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

const files = {
  "Start.md": String.raw`---
postcode: 01234
up: "[[Soil]]"
---
Volume $\vec a*b$ of [[Soil#Drainage|wet ground]].[^1] %%ask first%%

$$
\begin{pmatrix} 1 & 2 \\ 3 & 4 \end{pmatrix}
$$

~~~mermaid
graph LR; Seed-->B[Young<br>plant]
~~~

3. [x] dig
4. [/] sow

![[bed.svg]]

[^1]: Almanac
`,
  "Soil.md": `---\naliases: [Earth]\n---\n${"Text\n\n".repeat(60)}## Drainage`,
  "bed.svg":
    '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"><circle cx="20" cy="20" r="20" fill="green"/></svg>',
  "notion.zip": readFileSync(
    join(import.meta.dirname, "../conformance/import-cases/notion-html.zip"),
  ),
};

async function find(page: Page, name: string, typed = name): Promise<void> {
  await page.keyboard.press("Control+K");
  await page.getByRole("dialog").locator("input").fill(typed);
  await page.getByRole("option", { name }).first().click();
}

test("imported notes render online and offline, and their links work", async ({
  browser,
  browserName,
  relay,
}) => {
  const { context, tab } = await arrive(browser, relay, "Ana", keepsApp);
  const { page, editor } = tab;
  const refused: string[] = [];
  page.on(
    "console",
    (line) => /Security.Policy|Trusted/u.test(line.text()) && refused.push(line.text()),
  );
  await tab.createSpace("Garden");
  await tab.keptForOffline();
  const cached = await page.evaluate(async () => {
    const all = await Promise.all(
      (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
    );
    return all.flat().map(({ url }) => url);
  });
  expect(cached.join()).not.toMatch(/katex|mermaid/iu);

  await find(page, "Import notes");
  const choosing = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Choose a zip or files" }).click();
  await (
    await choosing
  ).setFiles(
    Object.entries(files).map(([name, data]) => ({
      name,
      mimeType: "text/plain",
      buffer: Buffer.from(data),
    })),
  );
  await page.getByRole("button", { name: "Open the report" }).click();
  await editor.getByRole("link", { name: "Start" }).click();
  const isDrawn = async () => {
    for (const image of [editor.getByAltText("Diagram"), editor.locator(".note-file img")]) {
      await image.waitFor();
      await expect
        .poll(() => image.evaluate((each: HTMLImageElement) => each.naturalWidth))
        .toBeGreaterThan(50);
    }
    await expect(editor.locator(".katex")).toHaveCount(2);
  };
  await isDrawn();
  await expect(editor).not.toContainText("ask first");
  expect(await page.frames()[1]?.evaluate(() => origin)).toBe("null");
  await editor.getByTitle("Almanac").click();
  await page.keyboard.type(", 1952");
  await expect(editor.locator("[data-footnote]")).toHaveText("Almanac, 1952");

  await editor.getByRole("link", { name: "wet ground" }).click();
  await expect(editor.getByRole("heading", { name: "Drainage" })).toBeInViewport();
  await page.goBack();
  await editor.locator(".source-link").click();
  await expect(editor).toContainText("aliases: [Earth]");
  await find(page, "Hidden comments");
  await expect(editor).toContainText("ask first");
  await find(page, "Plot");
  await expect(editor).toHaveText("Four beds.");
  await tab.caretAtEndOf(0);
  await page.keyboard.type(" [[ear");
  await page.getByRole("option", { name: "Earth (Soil)" }).click();
  await expect(editor.getByRole("link")).toHaveText("Earth");

  await find(page, "Start", "01234 pmatrix almanac young");
  if (browserName === "chromium")
    await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  await relay.down();
  try {
    await page.reload();
    await isDrawn();
  } finally {
    await relay.up();
  }
  expect(refused).toEqual([]);
});

test("formulas, footnotes and properties can be entered, and offline edits to them merge", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  const { page, editor } = ana.tab;
  const insert = async (name: string) => {
    await page.keyboard.type(` /${name}`);
    await page.getByRole("option", { name }).click();
  };
  await ana.tab.newNote("Sums");
  await ana.tab.type("/");
  // The menu and the rules load together, after the editor.
  await expect(page.getByRole("listbox", { name: "Blocks" })).toBeVisible();
  await page.keyboard.press("Backspace");
  await ana.tab.type("For $5-$10: $a*b*c$ and");
  await page.keyboard.type("\n$$\nx^2");
  await expect(editor.locator("annotation")).toHaveText(["a*b*c", "x^2"]);
  await editor.locator("p").first().click();
  await expect(editor.locator("pre.source-hidden")).toHaveCount(1);
  await page.keyboard.press("ArrowDown");
  await expect(editor.locator("pre.source-hidden")).toHaveCount(0);
  await editor.locator("p").first().click();
  await insert("Footnote");
  await page.keyboard.type("Almanac");
  await insert("Properties");
  await page.keyboard.type("zip: 012");
  await page.keyboard.press("Delete");
  await ben.tab.openNote("Sums");
  await expect(ben.tab.editor.locator(".properties")).toContainText("zip: 012");
  await expect(ben.tab.editor.getByTitle("Almanac")).toHaveText("1");

  const switchOffline = async () => {
    await ben.tab.openOutbox();
    await ben.tab.page.getByRole("switch", { name: "Work offline" }).press("Space");
  };
  await switchOffline();
  for (const [{ tab }, text] of [
    [ben, "y"],
    [ana, "z"],
  ] as const) {
    const { keyboard } = tab.page;
    await tab.editor.locator(".katex").first().click();
    await keyboard.type(text);
    await tab.editor.locator(".property-name").click();
    await keyboard.press("End");
    await keyboard.type(text);
  }
  await switchOffline();
  for (const { tab } of [ana, ben]) {
    await expect(tab.editor.locator("annotation").first()).toHaveText(/^a\*b\*c(?:yz|zy)$/u);
    await expect(tab.editor.locator(".properties")).toHaveText(/^zip: 012(?=.*y)(?=.*z)(?!.*For)/u);
  }
});

test("importing a WhatsApp chat asks for its date format and creates a usable private channel", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await tab.createSpace("Garden");
  await find(page, "Import notes");
  const choosing = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Choose a zip or files" }).click();
  const buffer = Buffer.from("03/04/2024, 10:00 - Ben: Rain today");
  await (
    await choosing
  ).setFiles({ name: "WhatsApp Chat with beds.txt", mimeType: "text/plain", buffer });
  await expect(page.getByRole("dialog")).toContainText("1 private channel");
  const into = page.getByLabel("Import “beds” into");
  await into.selectOption("#general");
  await expect(page.getByRole("dialog")).toContainText(
    "Everyone in this space will be able to read",
  );
  await into.selectOption("Its own private channel");
  await page.getByRole("button", { name: "Month first" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("link", { name: "beds" }).click();
  await expect(page.getByRole("main")).toContainText(
    /Mar.*Ben\s*imported from WhatsApp by Ana.*Rain today/su,
  );

  await find(page, "Import notes");
  const again = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Choose a zip or files" }).click();
  const later = {
    "WhatsApp Chat with beds.txt":
      "2024/3/4 上午10:00 - Ben: Rain today\n2024/3/5 下午1:00 - Ben: *Sun*",
    "IMG-20240305-WA0001.jpg": "x",
    "Compost.md": "Turn it monthly.",
  };
  await (
    await again
  ).setFiles(
    Object.entries(later).map(([name, text]) => ({
      name,
      mimeType: "text/plain",
      buffer: Buffer.from(text),
    })),
  );
  await expect(page.getByRole("dialog")).toContainText("WA0001.jpg is left out");
  await page.getByRole("button", { name: "Import messages" }).click();
  await expect(page.getByRole("dialog")).toContainText(
    "Imported 1 message. 1 was already imported.",
  );
  await page.getByRole("button", { name: "Import 1 other file as notes for everyone" }).click();
  await expect(page.getByRole("dialog")).toContainText("1 note and 0 files came in.");
  await page.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("main").locator("strong", { hasText: "Sun" })).toBeVisible();
});
