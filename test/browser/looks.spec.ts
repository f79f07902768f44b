/**
 * Checks every screen in light and dark themes, on a desktop and a phone, for axe violations,
 * horizontal overflow and keyboard access. With SKEIN_SCREENSHOTS=1 it also regenerates
 * docs/screenshots.
 */
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { faultsOf } from "./harness/accessibility.ts";
import { openTab, type DeviceTab } from "./harness/device.ts";
import { arrive, type Pair, pairUp } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

let relay: RelayProcess;
test.beforeAll(async () => {
  relay = await RelayProcess.start({ SKEIN_YJS: "open" });
});
test.afterAll(() => relay.remove());

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;

for (const { kind, options } of [
  { kind: "desktop", options: { viewport: { width: 1_280, height: 800 } } },
  { kind: "phone", options: phone },
] as const) {
  test(`every screen on a ${kind} is accessible in light and dark themes`, async ({ browser }) => {
    test.slow();
    const context = await browser.newContext(options);
    const newcomer = await openTab(context, relay.origin);
    const screen = new Screens(newcomer.page);
    await expect(newcomer.page.getByLabel("Your name")).toBeVisible();
    await screen.check("the first minute: name");
    await newcomer.introduce("Ana");
    await screen.check("the first minute: space");
    await newcomer.page.getByRole("button", { name: "Join with a link" }).click();
    await newcomer.page.getByLabel("Invite link").fill("nonsense");
    await newcomer.page.getByLabel("Invite link").press("Enter");
    await expect(newcomer.page.getByText("not an invite link")).toBeVisible();
    await screen.check("the first minute: a refused link");
    await newcomer.page.getByRole("button", { name: "Not now" }).click();
    await newcomer.createSpace("Garden");
    if (kind === "phone")
      await newcomer.page.getByRole("button", { name: "Back to notes" }).click();
    const link = await newcomer.invite();
    await newcomer.openNote("Welcome");
    const ben = await arrive(browser, relay, "Ben");
    await ben.tab.join(link);
    await walk(newcomer, ben.tab, screen, kind === "phone");
    await lab(newcomer.page, screen);
    // Changes the browser's font size setting, whose default is 16.
    const browserOf = await context.newCDPSession(newcomer.page);
    await browserOf.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
    await expect(newcomer.page.locator("body")).toHaveCSS("font-size", "30px");
    await context.close();
    await ben.context.close();
  });
}

const everyBlock = `## Beds

| Bed | Metres |
| --- | ---: |
| Peas | 3 |

> [!WARNING]
> <mark>Frost</mark> <span style="color:red">until</span> <u>May</u> in the #garden

<details>
<summary>Last year</summary>

Only leeks

</details>

> Once

\`\`\`ts
const beds = 3; // of peas
\`\`\`

---

1. Dig [here](https://example.org)
`;

const pasteMarkdown = ({ editor }: DeviceTab, text: string): Promise<void> =>
  editor.evaluate((element, markdown) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", markdown);
    const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
    element.dispatchEvent(event);
  }, text);

const pastePicture = ({ editor }: DeviceTab): Promise<void> =>
  editor.evaluate(async (element) => {
    const canvas = new OffscreenCanvas(80, 60);
    canvas.getContext("2d")?.fillRect(20, 20, 40, 20);
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([await canvas.convertToBlob()], "bees.png"));
    const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
    element.dispatchEvent(event);
  });

/** Visits every screen and overlay. */
async function walk(
  ana: DeviceTab,
  ben: DeviceTab,
  screen: Screens,
  onPhone: boolean,
): Promise<void> {
  const { page } = ana;
  const keyboard = page.keyboard;
  const lists = page.getByRole("navigation", { name: "Space sections" });
  const goTo = async (list: "Notes" | "Chats" | "Members") => {
    if (onPhone) await ana.openList(list);
  };
  await expect(ana.editor.getByRole("checkbox").first()).toBeAttached();
  await ben.openNote("Welcome");
  await ben.editor.click();
  await expect(ana.editor.locator(".caret-name")).toHaveText("Ben");
  await screen.check("a note with somebody in it");
  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Show authors" }).click();
  await expect(page.getByRole("region", { name: "Authors" })).toContainText("100 %");
  await screen.check("who wrote what");
  await page.getByRole("button", { name: "Hide authors" }).click();
  for (const part of ["History", "Comments", "Links to this note"] as const) {
    await page.getByRole("button", { name: "Note options" }).click();
    await page.getByRole("menuitem", { name: part }).click();
    if (part === "History") await page.getByRole("button", { name: /^Ana.*\d:\d/u }).click();
    else if (part === "Comments") {
      await expect(page.getByLabel("Comment on the whole note")).toBeVisible();
    } else await expect(page.getByText("No other note links to this one")).toBeVisible();
    await screen.check(part);
    await page.getByRole("button", { name: `Close ${part.toLowerCase()}` }).click();
  }
  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Publish to other apps" }).click();
  await expect(page.getByRole("button", { name: "Publish without encryption" })).toBeVisible();
  await screen.check("what publishing means");
  await keyboard.press("Enter");
  await expect(page.getByText("kept up to date")).toBeVisible();
  await page.getByText("Example for y-websocket").click();
  await screen.check("a published note's address");
  await page.getByRole("button", { name: "Stop publishing" }).click();
  await page.getByRole("button", { name: "Stop publishing" }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);

  await pasteMarkdown(ana, everyBlock);
  const toggle = page.getByRole("button", { name: "Show or hide content" });
  await toggle.click();
  await expect(ana.editor.getByText("Only leeks")).toBeVisible();
  await ana.editor.getByText("Last year").click();
  await pastePicture(ana);
  const width = page.getByRole("slider", { name: "Width of bees.png" });
  await width.press("ArrowLeft");
  await expect(toggle).toHaveCount(1);
  await ana.editor.getByRole("link", { name: "here" }).click();
  await expect(page.getByRole("toolbar", { name: "Link" })).toContainText("example.org");
  await expect(width).toHaveAttribute("aria-valuenow", "95");
  await screen.check("a note with all that one can hold");
  await page.getByRole("button", { name: "Colours", exact: true }).click();
  await expect(page.getByRole("button", { name: "Red text" })).toBeVisible();
  await screen.check("colours for words");
  await keyboard.press("Escape");
  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Reading view" }).click();
  await expect(ana.editor).toHaveAttribute("contenteditable", "false");
  await screen.check("a note that is just read");
  await page.getByRole("button", { name: onPhone ? "Edit" : "Edit note", exact: true }).click();
  await expect(ana.editor).toHaveAttribute("contenteditable", "true");
  await aids(ana, screen, onPhone);
  await comments(ana, ben, screen);

  await ben.openChannel();
  await ben.say("Shall we plant the plums on Saturday? https://example.org/plums");
  if (onPhone) await expect(lists.getByRole("link", { name: /Chats.*1 unread/ })).toBeVisible();
  await goTo("Chats");
  await screen.check("the list of channels, one unread");
  await page.getByRole("link", { name: /^Unread/ }).click();
  await expect(page.getByRole("button", { name: /general.*1 message by Ben/ })).toBeVisible();
  await screen.check("what is unread");
  await goTo("Chats");
  await ana.openChannel();
  await ana.say("Yes, and the pears, too.");
  await expect(ana.tick("pears")).toHaveAccessibleName(/Read by everyone/);
  // On a phone, a tap focuses a message and shows its actions.
  await ana
    .message("plums")
    .locator(".message-text")
    .click({ position: { x: 2, y: 2 } });
  await page.getByRole("button", { name: "React with ❤️" }).click();
  await expect(page.getByRole("button", { name: /❤️.*Ana/ })).toBeVisible();
  await page.getByRole("button", { name: "Reply", exact: true }).click();
  await ana.composer.fill("> plums\n- `yes`, @Ben");
  await ana.composer.press("Control+Enter");
  await expect(page.locator(".mention")).toBeVisible();
  await screen.check("a channel");
  await page.getByRole("button", { name: /^1 reply/ }).click();
  await expect(page.getByRole("list", { name: "Thread messages" })).toContainText("yes");
  await screen.check("a thread");
  await page.getByRole("button", { name: "Close thread" }).click();
  await ana
    .message("plums")
    .first()
    .locator(".message-text")
    .click({ position: { x: 2, y: 2 } });
  await page.getByRole("button", { name: "Other reactions" }).click();
  await expect(page.getByRole("gridcell").first()).toBeVisible();
  await screen.check("emoji");
  await keyboard.press("Escape");
  await ana.tick("pears").click();
  await expect(page.getByRole("heading", { name: "Message info" })).toBeVisible();
  await screen.check("message info");
  await page.getByRole("button", { name: "Close message info" }).click();
  await page.getByRole("button", { name: /^Members \(/ }).click();
  await expect(page.getByRole("heading", { name: "Members" }).last()).toBeVisible();
  await screen.check("members");
  await page.getByRole("button", { name: "Options for Ben" }).click();
  await page.getByRole("menuitem", { name: "Compare safety number" }).click();
  await expect(page.getByTestId("safety-number")).toContainText(/\d/u);
  await screen.check("a safety number");
  await keyboard.press("Escape");
  await page.getByRole("button", { name: "Close members" }).click();
  await goTo("Chats");
  await ana.openOutbox();
  const verify = page.getByRole("button", { name: "Verify convergence" });
  await screen.check("the sync panel");
  await expect(verify).toBeHidden();
  await ana.openDiagnostics();
  await expect(verify).toBeVisible();
  await screen.check("sync diagnostics");
  await page.getByRole("button", { name: "Close sync" }).click();

  for (const [name, words] of [
    ["Find", undefined],
    ["Settings", "settings"],
    ["Keyboard shortcuts", "keyboard"],
    ["New channel", "new channel"],
    ["New conversation", "new conversation"],
    ["New space", "new space"],
    ["Export Garden", "export"],
    ["Import notes", "import notes"],
    ["Note activity", "note activity"],
  ] as const) {
    await keyboard.press("Control+k");
    await expect(page.getByRole("combobox")).toBeFocused();
    if (words !== undefined) {
      await page.getByRole("combobox").fill(words);
      await keyboard.press("Enter");
    }
    await expect(page.getByRole("dialog", { name })).toBeVisible();
    await screen.check(name);
    if (name === "Settings") await settingsTabs(page, screen);
    await keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toBeHidden();
  }
  await keyboard.press("Control+k");
  await page.getByRole("combobox").fill("pears");
  await expect(page.getByRole("option").locator("mark").first()).toBeVisible();
  await screen.check("words that were found");
  await page.getByRole("combobox").fill("invite");
  await keyboard.press("Enter");
  await page.getByRole("button", { name: "Options", exact: true }).click();
  await screen.check("inviting");
  await page.getByRole("button", { name: "Create link" }).click();
  await expect(page.getByLabel("Invite link")).toBeVisible();
  await screen.check("an invite with its code");
  await keyboard.press("Escape");

  await ben.openNote("Welcome");
  await ben.type("Gloves");
  await expect(ben.noteLevel).toHaveText("Synced");
  await goTo("Notes");
  await wayBack(ana, ben, screen);
  if (onPhone) await page.getByRole("button", { name: "Back to notes" }).click();
  await page.getByRole("button", { name: "Options for Welcome" }).click();
  await screen.check("a menu");
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await page.getByRole("link", { name: "Trash" }).click();
  await expect(page.getByRole("button", { name: "Restore Welcome" })).toBeVisible();
  await screen.check("the trash");
  if (!onPhone) return;
  await goTo("Members");
  await screen.check("the list of members");
}

async function settingsTabs(page: Page, screen: Screens): Promise<void> {
  for (const [name, setting] of [
    ["Devices and recovery", "Link a device"],
    ["Notifications", "Quiet hours"],
    ["Privacy", "Set a passphrase"],
    ["Appearance", "Theme"],
  ] as const) {
    await expect(page.getByRole("dialog")).not.toContainText(setting);
    await page.getByRole("tab", { name }).click();
    await expect(page.getByRole("tabpanel", { name })).toContainText(setting);
    await screen.check(name);
  }
}

/** Checks the editing tools, in a note that has `everyBlock` and a picture. */
async function aids({ page, editor }: DeviceTab, screen: Screens, onPhone: boolean): Promise<void> {
  const { keyboard } = page;
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  await press("Options for bees.png");
  await page.getByRole("menuitem", { name: "Caption and description" }).click();
  await page.getByLabel("Caption").fill("Our hive");
  await page.getByLabel("Description").fill("A black box");
  await keyboard.press("Enter");
  await expect(editor.locator("figcaption")).toHaveText("Our hive");
  await expect(editor.getByRole("button", { name: "Image: A black box" })).toBeVisible();

  await press("Outline and word count");
  const outline = page.getByRole("dialog", { name: "Outline" });
  await expect(outline.getByRole("listitem")).toHaveCount(3);
  await expect(outline).toContainText(/1\d\d words/u);
  await screen.check("the outline");
  await outline.getByRole("button", { name: "While you write" }).press("Enter");
  await expect(editor.getByRole("heading", { name: "While you write" })).toBeInViewport();
  await expect(editor).toBeFocused();
  await keyboard.type(":honeybee");
  await expect(page.getByRole("listbox", { name: "Emoji" })).toContainText("honeybee");
  await keyboard.press("Enter");
  await expect(editor.getByRole("heading", { name: "🐝While you write" })).toBeVisible();
  await keyboard.type(" /");
  await expect(page.getByRole("listbox", { name: "Blocks" })).toBeVisible();
  await screen.check("what can be put in");
  await keyboard.press("Escape");

  if (!onPhone) await editor.getByRole("heading", { name: "While you write" }).hover();
  await page.getByRole("button", { name: /^Block options/u }).click();
  await expect(page.getByRole("menuitem", { name: "Duplicate" })).toBeVisible();
  await screen.check("what can be done with a block");
  await keyboard.press("Escape");

  await press("Find and replace");
  const bar = page.getByRole("search", { name: "In this note" });
  await bar.getByLabel("Find").fill("peas");
  await expect(bar).toContainText("1 of 2");
  await bar.getByLabel("Replace with").fill("sweet peas");
  await keyboard.press("Enter");
  // Replace advances to the next match, even though the replacement also matches.
  await expect(bar).toContainText("2 of 2");
  await expect(page.getByRole("listbox")).toBeHidden();
  await screen.check("finding and replacing");
  await editor.getByText("Once", { exact: true }).click();
  await keyboard.press("Control+f");
  await expect(bar.getByLabel("Find")).toBeFocused();
  await bar.getByLabel("Replace with").fill("beans");
  await press("Replace all");
  await expect(bar).toContainText("No results");
  await expect(editor.getByRole("cell", { name: "sweet beans" })).toBeVisible();
  await expect(editor.locator("pre")).toContainText("// of beans");
  await keyboard.press("Escape");
  await expect(bar).toBeHidden();

  await press("Note options");
  await page.getByRole("menuitem", { name: "Save, copy or print" }).click();
  await expect(page.getByRole("button", { name: /^Web page/u })).toBeVisible();
  await screen.check("saving a note");
  await keyboard.press("Escape");
}

/** Both have the same note open. */
async function comments(ana: DeviceTab, ben: DeviceTab, screen: Screens): Promise<void> {
  const { page } = ana;
  await ben.editor.getByText("Once", { exact: true }).dblclick({ position: { x: 10, y: 10 } });
  await ben.page
    .getByRole("toolbar", { name: "Selected text" })
    .getByRole("button", { name: "Comment" })
    .click();
  await ben.page.getByLabel("Comment on this text").fill("Or twice?");
  await ben.page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Comments (1 new)" }).click();
  const open = (tab: DeviceTab) => tab.page.getByRole("list", { name: "Open comments" });
  await open(ana).getByRole("textbox", { name: "Reply" }).fill("Once will do, @Ben.");
  await open(ana).getByRole("button", { name: "Reply", exact: true }).click();
  for (const tab of [ana, ben]) await expect(open(tab)).toContainText(/Once.*Or twice.*will do/u);
  await screen.check("a comment with its answer");
  await open(ana).getByRole("button", { name: "Resolve" }).press("Enter");
  await expect(page.getByRole("button", { name: "1 comment resolved" })).toBeFocused();
  await page.getByRole("button", { name: "Close comments" }).click();
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox").fill("twice");
  await page.getByRole("option", { name: /Or twice/u }).click();
  await expect(page.getByRole("list", { name: "Resolved comments" })).toContainText("Or twice?");
  await ben.page.getByRole("button", { name: "1 comment resolved" }).click();
  await ben.page.getByRole("button", { name: "Reopen" }).click();
  await expect(open(ben).getByRole("button", { name: "Resolve" })).toBeFocused();
  await expect(open(ana)).toContainText("will do");
  for (const tab of [ana, ben])
    await tab.page.getByRole("button", { name: "Close comments" }).click();
}

/** Ben has written “Gloves” in the welcome note since Ana looked at it. */
async function wayBack(ana: DeviceTab, ben: DeviceTab, screen: Screens): Promise<void> {
  const { page } = ana;
  await ana.openNote("Welcome");
  await expect(page.getByText("While you were away, Ben changed this note.")).toBeVisible();
  // Neither device has the picture in memory: Ana reopened the note, and Ben never loaded it.
  for (const { editor } of [ana, ben]) {
    const picture = editor.getByRole("button", { name: "Image: A black box" }).locator("img");
    await expect(picture).toHaveJSProperty("naturalWidth", 80);
  }
  await page.getByRole("button", { name: "Show changes" }).click();
  const away = page.getByRole("article", { name: "While you were away" });
  await expect(away.locator("ins")).toContainText(["Gloves"]);
  await screen.check("what was changed meanwhile");
  await page.getByRole("button", { name: "Back to the note" }).click();
  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "History" }).click();
  await page.locator(".version-row").nth(1).click();
  await page.getByRole("button", { name: "Restore this version" }).click();
  for (const { editor } of [ana, ben]) await expect(editor).not.toContainText("Gloves");
  await expect(ben.editor).toContainText("sweet beans");
  await page.getByRole("button", { name: "Close history" }).click();
}

/** lab.spec.ts tests the lab's behaviour. */
async function lab(page: Page, screen: Screens): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").fill("lab");
  await page.keyboard.press("Enter");
  await expect(page.getByTestId("lab-verdict")).toBeVisible();
  // Switches are drawn with backgrounds, which forced-colour themes remove.
  await page.emulateMedia({ forcedColors: "active" });
  await expect(page.locator(".switch-track").first()).toHaveCSS("outline-style", "solid");
  await page.emulateMedia({ forcedColors: "none" });
  await page.getByRole("switch", { name: "Line between Ana and the relay" }).click();
  await screen.check("the lab, in two parts");
}

/** Tooltips only repeat the label of their control. */
const tooltips = '[data-overlay-container]:has(> [role="tooltip"])';

/** On touch screens, lists the fields with a font under 16 px, which the browser zooms into. */
function zoomedInto(): string[] {
  if (!matchMedia("(pointer: coarse)").matches) return [];
  const untyped = "[type=checkbox], [type=radio], [type=range], [type=file]";
  return [...document.querySelectorAll(`input:not(${untyped}), textarea, select, .ProseMirror`)]
    .filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16)
    .map(({ className }) => className);
}

class Screens {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async check(what: string): Promise<void> {
    // A phone has the same colours.
    const isWide = (this.#page.viewportSize()?.width ?? 0) > phone.viewport.width;
    const isUnderDialog = await this.#page.getByRole("dialog").first().isVisible();
    for (const colorScheme of isWide ? (["light", "dark"] as const) : (["light"] as const)) {
      await this.#page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      // Nothing else depends on the colours.
      const look = { isUnderDialog, onlyColours: colorScheme === "dark", except: tooltips };
      const faults = await faultsOf(this.#page, look);
      const found = faults.map(({ id, nodes }) => ({
        id,
        nodes: nodes.map(({ html, failureSummary }) => `${html}: ${failureSummary ?? ""}`),
      }));
      expect.soft(found, `${what}, ${colorScheme}`).toEqual([]);
    }
    const wider = await this.#page.evaluate(
      () => document.documentElement.scrollWidth - innerWidth,
    );
    expect.soft(wider, `${what} is wider than the window by`).toBeLessThanOrEqual(0);
    expect.soft(await this.#page.evaluate(zoomedInto), `an iPhone zooms into ${what}`).toEqual([]);
  }
}

/** A window of 1280 by 720 at 400 %, in a channel that ends with “third” and “fourth”. */
async function zoomedIn(tab: DeviceTab): Promise<void> {
  const { page, composer } = tab;
  const { keyboard } = page;
  const whole = { ratio: 0.98 };
  await page.getByRole("button", { name: "Close message info" }).press("Enter");
  await tab.message("second").focus();
  await page.setViewportSize({ width: 320, height: 180 });
  const back = page.getByRole("button", { name: /^Back( to chats)?$/ });
  await expect(back).toBeInViewport(whole);
  // Switching layouts does not remount the open view, so users keep their position, also when they
  // rotate a phone.
  await expect(tab.message("second")).toBeFocused();
  await tab.message("fourth").press("ArrowUp");
  await expect(tab.message("third").getByText("third")).toBeInViewport(whole);
  await expect(composer).toBeInViewport(whole);
  await tab.message("third").getByRole("button", { name: "More actions" }).press("Enter");
  await expect(page.getByRole("menu")).toBeInViewport(whole);
  await keyboard.press("Escape");
  await expect(page.getByRole("menu")).toBeHidden();
  await page.getByRole("button", { name: "Emoji", exact: true }).press("Enter");
  await expect(page.getByRole("button", { name: "No skin tone" })).toBeInViewport(whole);
  await keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();
  await composer.pressSequentially("@");
  await expect(page.getByRole("listbox", { name: "Members" })).toBeInViewport(whole);
  await composer.clear();
  await page.setViewportSize({ width: 1_280, height: 720 });
  await expect(back).toBeHidden();
  await expect(composer).toBeFocused();
}

test("a user can chat and write a note with only the keyboard", async ({ browser, sdk }) => {
  test.slow();
  const ana = await arrive(browser, relay, "Ana");
  await ana.tab.createSpace("Garden");
  const ben = await (await sdk.open(relay, "Ben")).join(await ana.tab.invite());
  await expect(ana.tab.members).toContainText("Ben");
  await ben.send("general", "first");
  await ben.waitFor(await ben.send("general", "second"), "delivered");
  await untilIdle(ana.tab);
  const { page } = ana.tab;
  const { keyboard } = page;
  const region = () =>
    page.evaluate(
      () => document.activeElement?.closest<HTMLElement>("[data-region]")?.dataset["region"],
    );

  await keyboard.press("Control+k");
  await keyboard.type("general");
  await keyboard.press("Enter");
  await expect(ana.tab.composer).toBeFocused();
  await expect(ana.tab.message("second")).toBeVisible();
  await keyboard.type("third");
  await keyboard.press("Enter");
  await expect(ana.tab.message("third")).toBeVisible();
  await expect(ana.tab.composer).toBeFocused();

  // Shift+Tab reaches the newest message, and the arrow keys move on from there.
  await expect(async () => {
    await keyboard.press("Shift+Tab");
    await expect(ana.tab.message("third")).toBeFocused({ timeout: 300 });
  }).toPass();
  await keyboard.press("ArrowUp");
  await expect(ana.tab.message("second")).toBeFocused();
  await keyboard.press("ArrowUp");
  await expect(ana.tab.message("first")).toBeFocused();
  const first = ana.tab.message("first");
  const thumb = first.getByRole("button", { name: "React with 👍" });
  await expect(async () => {
    await keyboard.press("Tab");
    await expect(thumb).toBeFocused({ timeout: 300 });
  }).toPass();
  await keyboard.press("Enter");
  await expect(first.getByRole("button", { name: /👍.*Ana/ })).toBeVisible();
  await expect(async () => {
    await keyboard.press("Shift+Tab");
    await expect(first).toBeFocused({ timeout: 300 });
  }).toPass();
  await keyboard.press("End");
  await expect(ana.tab.message("third")).toBeFocused();
  await keyboard.press("Home");
  await keyboard.press("r");
  await expect(ana.tab.composer).toBeFocused();
  await keyboard.type("fourth");
  await keyboard.press("Enter");
  const answer = ana.tab.message("fourth");
  await expect(answer.getByRole("button", { name: /^Reply to/ })).toContainText("first");
  // The list restores the focus to the last focused message.
  await expect(async () => {
    await keyboard.press("Shift+Tab");
    await expect(first).toBeFocused({ timeout: 300 });
  }).toPass();
  await keyboard.press("End");
  await expect(answer).toBeFocused();
  await keyboard.press("Shift+V");
  const info = page.getByRole("complementary", { name: "Message info" });
  await expect(info).toContainText("fourth");
  await expect(info).toBeFocused();
  await keyboard.press("Escape");
  await expect(info).toBeHidden();
  await expect(answer).toBeFocused();
  await answer.getByRole("button", { name: "More actions" }).press("Enter");
  await page.getByRole("menuitem", { name: "Message info" }).press("Enter");
  await expect(info).toBeFocused();
  await keyboard.press("Escape");
  await expect(answer).toBeFocused();
  await keyboard.press("Shift+V");
  await expect(info).toContainText("fourth");

  const seen = new Set<string | undefined>();
  for (let times = 0; times < 3; times++) {
    await keyboard.press("F6");
    seen.add(await region());
  }
  expect(seen).toEqual(new Set(["content", "side", "sidebar"]));
  await expect(async () => {
    await keyboard.press("Shift+F6");
    expect(await region()).toBe("sidebar");
  }).toPass();
  await keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
  await keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect.poll(region).toBe("sidebar");
  await zoomedIn(ana.tab);

  // The focus must return through two dialogs, although the second was opened from the first.
  await ana.tab.syncPill.focus();
  await keyboard.press("Control+k");
  await keyboard.type("settings");
  await keyboard.press("Enter");
  await page.getByRole("tab", { name: "Profile" }).press("ArrowRight");
  await keyboard.press("ArrowRight");
  await page.getByRole("switch", { name: "Quiet hours" }).press("Space");
  const from = page.getByRole("dialog").getByLabel("From", { exact: true });
  await from.pressSequentially("1145", { delay: 60 });
  await expect(from).toHaveValue(/^(?:11|23):45$/u);
  await keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(ana.tab.syncPill).toBeFocused();

  await keyboard.press("Control+k");
  await keyboard.type("new note");
  await keyboard.press("Enter");
  await expect(page.getByRole("textbox", { name: "Title of the note" })).toBeFocused();
  await keyboard.type("Beds\n");
  const { editor } = ana.tab;
  await expect(editor).toBeFocused();
  await keyboard.type("/tip");
  await expect(page.getByRole("option", { name: "Callout: tip" })).toBeVisible();
  await keyboard.press("Enter");
  await keyboard.type("Water peas");
  await keyboard.press("Control+Shift+ArrowLeft");
  // Moves from the text to the selection toolbar, and through its buttons.
  await keyboard.press("Shift+Tab");
  const colours = page.getByRole("toolbar").getByRole("button", { name: "Colours" }).last();
  await expect(async () => {
    await keyboard.press("ArrowLeft");
    await expect(colours).toBeFocused({ timeout: 300 });
  }).toPass();
  await keyboard.press("Enter");
  await expect(page.getByRole("toolbar", { name: "Text", exact: true })).toBeVisible();
  await expect(async () => {
    await keyboard.press("Tab");
    await expect(page.getByRole("button", { name: "No colour" })).toBeFocused({ timeout: 300 });
  }).toPass();
  for (let times = 0; times < 3; times++) await keyboard.press("ArrowRight");
  await keyboard.press("Enter");
  await expect(editor.getByLabel("Tip").locator('[data-color="green"]')).toHaveText("peas");
  await expect(editor).toBeFocused();
});

if (["1", "true"].includes(process.env["SKEIN_SCREENSHOTS"] ?? "")) {
  const folder = join(import.meta.dirname, "../../docs/screenshots");

  test("takes screenshots of a note and a channel with two members", async ({ browser }) => {
    const size = { viewport: { width: 1_280, height: 800 }, reducedMotion: "reduce" } as const;
    const { ana, ben } = await pairUp(browser, relay, { ...size, space: "Orchard" });
    await prepare({ ana, ben, link: "" });
    const { page } = ana.tab;
    for (const place of ["note", "channel"] as const) {
      if (place === "note") {
        await ana.tab.openNote("Planting day");
        await ben.tab.openNote("Planting day");
        await ana.tab.caretAtEndOf(1);
        await ben.tab.caretAtEndOf(3);
        await ben.tab.page.keyboard.type(" and the ladder");
        await expect(ana.tab.editor.locator(".caret-name")).toHaveText("Ben");
        await expect(ana.tab.editor).toContainText("and the ladder");
        await page.locator(".note-scroll").evaluate((note) => note.scrollTo(0, 0));
      } else {
        await ben.tab.openChannel();
        await ana.tab.openChannel();
        await expect(ana.tab.tick("Noted")).toHaveAccessibleName(/Read by everyone/);
        await ben.tab.composer.pressSequentially("I’ll bring");
        await expect(page.getByText(/Ben is typing/)).toBeVisible();
      }
      await expect(ana.tab.syncPill).toHaveAttribute("data-state", "equal");
      for (const colorScheme of ["light", "dark"] as const) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: join(folder, `${place}-${colorScheme}.png`) });
      }
      await page.emulateMedia({ colorScheme: "light" });
      await page.setViewportSize(phone.viewport);
      if (place === "note") await expect(ana.tab.editor.locator(".caret-name")).toHaveText("Ben");
      else await showTouchControls(ana.tab);
      await page.screenshot({ path: join(folder, `${place}-phone.png`) });
      await page.emulateMedia({ colorScheme: "dark" });
      await page.screenshot({ path: join(folder, `${place}-phone-dark.png`) });
      await page.setViewportSize(size.viewport);
    }
    await ben.tab.openChannel("seedlings");
    await ben.tab.say("The tomatoes are up!");
    await ben.tab.page.getByRole("button", { name: "Members (2)" }).click();
    await ben.tab.page.getByRole("button", { name: "Send Ana a direct message" }).click();
    await expect(ben.tab.composer).toHaveAccessibleName("Message to Ana");
    await ben.tab.say("Shall I pick you up?");
    await page.emulateMedia({ colorScheme: "light" });
    await page.setViewportSize(phone.viewport);
    await ana.tab.openList("Chats");
    await expect(page.getByRole("link", { name: /pick you up.*1 unread/ })).toBeVisible();
    await page.screenshot({ path: join(folder, "chats-phone.png") });
  });
}

/** The composer looks for a touch screen when it renders, so this makes it render. */
async function showTouchControls(tab: DeviceTab): Promise<void> {
  const session = await tab.page.context().newCDPSession(tab.page);
  await session.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  await tab.composer.fill(" ");
  await tab.composer.clear();
  await tab.composer.blur();
  await expect(tab.page.getByRole("button", { name: "Take photo" })).toBeVisible();
  await expect(tab.message("Noted")).toBeVisible();
}

const plantingDay = `Saturday at nine, at the gate by the old pear. We plant as long as it stays dry.

> [!TIP]
> Soak the roots on <mark>Friday evening</mark>.

- [x] Spades, **sharp** ones
- [ ] Gloves
- [ ] Stakes

## Where what goes

| Tree | Metres apart | Where |
| --- | ---: | --- |
| Plum | 4 | <span style="color:green">along the wall</span> |
| Pear | 6 | <span style="color:blue">in the open</span> |

Pears in the open need two stakes.
`;

/** Creates sample content about planting trees. */
async function prepare({ ana, ben }: Pair): Promise<void> {
  await ana.tab.newChannel("seedlings");
  const { page } = ana.tab;
  const { keyboard } = page;
  await page.getByRole("button", { name: "New folder" }).click();
  await page.getByRole("dialog").getByRole("textbox").fill("Kitchen");
  await keyboard.press("Enter");
  await ana.tab.newNote("Recipes for plums");
  await keyboard.press("Escape");
  await page.getByRole("link", { name: "Recipes for plums" }).focus();
  await keyboard.press("Control+Shift+ArrowRight");
  await ana.tab.newNote("Planting day");
  await pasteMarkdown(ana.tab, plantingDay);
  await expect(ana.tab.editor).toContainText("Pears in the open");
  const firstWord = { position: { x: 20, y: 10 } };
  await ana.tab.editor.locator("p").first().dblclick(firstWord);
  await keyboard.press("Control+Alt+m");
  await expect(ana.tab.editor).not.toBeFocused();
  await keyboard.type("And if it rains?");
  await keyboard.press("Control+Enter");
  await page.getByRole("button", { name: "Close comments" }).click();
  await ana.tab.openChannel();
  await ana.tab.say("Welcome, Ben! The list for Saturday is in “Planting day”.");
  await ben.tab.openChannel();
  await ben.tab.say("Found it. How deep do the plums go?");
  await ben.tab.say("My neighbour says to the graft, the book says below.");
  await ana.tab.say("The graft stays a hand above the ground. I wrote it down.");
  await ana.tab.say("Noted in the list, with a drawing to come.");
}
