/**
 * Pasting and dropping malicious HTML and a megabyte of text, under the Content Security Policy.
 */
import { expect, type Locator, type Page } from "@playwright/test";
import { pairUp, type Person } from "./harness/people.ts";
import { test } from "./harness/test.ts";

// The tests run in order and share their members, because the set-up takes as long as a test.
test.describe.configure({ mode: "default" });
let ana: Person;
let ben: Person;
test.beforeAll(async ({ browser, relay }) => {
  ({ ana, ben } = await pairUp(browser, relay));
});
test.afterAll(() => Promise.all([ana, ben].map(({ context }) => context.close())));

const hostile = `
  <meta charset="utf-8"><style>body { display: none !important }</style>
  <script>window.harmed = "script"</script>
  <h2 onclick="window.harmed = 'click'">Plan</h2>
  <p onmouseover="window.harmed = 'hover'">Take <b>this</b> and
  <a href="javascript:window.harmed = 'link'">that</a> and
  <a href="https://example.org/">those</a>.</p>
  <img src="https://example.org/pixel.png" onerror="window.harmed = 'image'">
  <svg onload="window.harmed = 'svg'"><script>window.harmed = "svg script"</script></svg>
  <iframe srcdoc="<script>parent.harmed = 'frame'</script>"></iframe>
  <p><span style="font-weight: 700; background: url(https://example.org/style.png)">Bold by style</span></p>
  <ul><li>one</li><li>two</li></ul>`;

test("pasted or dropped HTML is stripped of scripts, event handlers and styles", async ({
  relay,
}) => {
  test.slow();
  const { page } = ana.tab;
  const foreign: string[] = [];
  page.on("request", (request) => {
    if (new URL(request.url()).host !== `localhost:${relay.port}`) foreign.push(request.url());
  });
  await ana.tab.newNote("Pasted");
  await give(ana.tab.editor, "paste", { "text/html": hostile, "text/plain": "Plan" });
  const kept = [
    "Plan",
    "Take this and that and those.",
    "pixel.png",
    "Bold by style",
    "one",
    "two",
  ];
  await expect.poll(async () => squeezed(await ana.tab.lines())).toEqual(kept);
  await expect(ana.tab.editor.getByRole("heading", { name: "Plan" })).toBeVisible();
  await expect(ana.tab.editor.locator("strong")).toHaveText(["this", "Bold by style"]);
  // External resources become links instead of being fetched.
  await expect(ana.tab.editor.getByRole("link")).toHaveText(["those", "pixel.png"]);

  await page.keyboard.press("Control+End");
  await give(ana.tab.editor, "drop", { "text/html": hostile, "text/plain": "Plan" });
  await expect(ana.tab.editor.getByRole("heading", { name: "Plan" })).toHaveCount(2);
  await ana.tab.editor.getByRole("heading", { name: "Plan" }).first().click();
  await ana.tab.editor.getByText("Take").first().hover();
  for (const { tab } of [ana, ben]) {
    if (tab === ben.tab) await tab.openNote("Pasted");
    await expect(tab.editor.getByRole("link", { name: "those" })).toHaveCount(2);
    const markup = await tab.editor.evaluate((editor) => editor.innerHTML);
    expect(markup).not.toMatch(/<script|<iframe|<svg|<style|\son\w+=|javascript:|style\.png/);
    expect(markup).not.toMatch(/<img(?! class="ProseMirror)/);
    const harmed = await tab.page.evaluate(() => (globalThis as { harmed?: string }).harmed);
    expect(harmed).toBeUndefined();
  }
  expect(foreign).toEqual([]);
});

test("pasting a megabyte into a note keeps the page responsive, and the text syncs", async () => {
  test.slow();
  await ana.tab.newNote("Large");
  const line = "The quick brown fox jumps over the lazy dog, again and again. ";
  const paragraphs = Array.from({ length: 2_000 }, (_, index) => `${index}: ${line.repeat(8)}`);
  const text = paragraphs.join("\n");
  expect(text.length).toBeGreaterThan(1_000_000);
  await framesDrawn(ana.tab.page);
  await give(ana.tab.editor, "paste", { "text/plain": text });
  await expect(ana.tab.page.getByText(/Pasting, \d+ %/)).toBeVisible();
  await expect.poll(() => ana.tab.lines(), { timeout: 60_000 }).toHaveLength(paragraphs.length);
  expect((await ana.tab.lines()).map((words) => words.trim())).toEqual(
    paragraphs.map((words) => words.trim()),
  );
  // The page painted between chunks. A blocked page would draw its first frame only at the end.
  expect(await framesDrawn(ana.tab.page)).toBeGreaterThan(5);
  await ben.tab.openNote("Large");
  await expect.poll(() => ben.tab.lines(), { timeout: 60_000 }).toHaveLength(paragraphs.length);
  await ana.tab.type(" The end.");
  await expect(ben.tab.editor.getByText("The end.")).toBeAttached();
});

test("a megabyte of text in the message composer shows an explanation and is not sent", async () => {
  await ana.tab.openChannel();
  const text = "All work and no play. ".repeat(50_000);
  await ana.tab.composer.fill(text);
  await ana.tab.composer.press("Enter");
  await expect(ana.tab.page.getByRole("alert")).toHaveText(/This message is 1\.1 MB; the limit is/);
  await expect(ana.tab.composer).toHaveValue(text);
  await ana.tab.composer.fill("short");
  await expect(ana.tab.page.getByRole("alert")).toBeHidden();
  await ana.tab.say("short");
});

/** Dispatches a paste or drop event as the browser would. */
async function give(
  target: Locator,
  kind: "paste" | "drop",
  data: Readonly<Record<string, string>>,
): Promise<void> {
  await target.evaluate(
    (element, [what, forms]) => {
      const transfer = new DataTransfer();
      for (const [type, text] of Object.entries(forms)) transfer.setData(type, text);
      const how = { bubbles: true, cancelable: true };
      if (what === "paste") {
        element.dispatchEvent(new ClipboardEvent("paste", { ...how, clipboardData: transfer }));
        return;
      }
      const last = element.lastElementChild?.getBoundingClientRect();
      const at = { clientX: (last?.left ?? 0) + 5, clientY: (last?.bottom ?? 0) - 5 };
      element.dispatchEvent(new DragEvent("drop", { ...how, ...at, dataTransfer: transfer }));
    },
    [kind, data] as const,
  );
}

const squeezed = (lines: readonly string[]): string[] =>
  lines.map((line) => line.replace(/\s+/gu, " ").trim());

/** The number of frames drawn since the previous call. */
function framesDrawn(page: Page): Promise<number> {
  return page.evaluate(() => {
    const counter = globalThis as { framesDrawn?: number };
    const frames = counter.framesDrawn;
    counter.framesDrawn = 0;
    if (frames !== undefined) return frames;
    const count = () => {
      counter.framesDrawn = (counter.framesDrawn ?? 0) + 1;
      requestAnimationFrame(count);
    };
    requestAnimationFrame(count);
    return 0;
  });
}
