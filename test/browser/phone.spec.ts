/** Every dialog, sheet and field stays within reach above an iPhone's keyboard and beside its notch. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Locator, type Page } from "@playwright/test";
import { faultsOf } from "./harness/accessibility.ts";
import { startCall } from "./harness/calls.ts";
import { openTab } from "./harness/device.ts";
import { reloadAsFull } from "./harness/full-space.ts";
import { addToChat } from "./harness/group-chat.ts";
import { pairUp } from "./harness/people.ts";
import { orientations, setKeyboard, turn, unreachableIn } from "./harness/phone.ts";
import { test } from "./harness/test.ts";

const client = join(import.meta.dirname, "../../client");

/** The cases of a component's switch, so that a new dialog or sheet is checked without being listed here. */
function kindsIn(file: string): string[] {
  const kinds = readFileSync(join(client, "src/app", file), "utf8").match(/(?<=case ")[^"]+/g);
  if (kinds === null) throw new Error(`${file} has no cases`);
  return kinds;
}

interface Fiber {
  readonly return: Fiber | null;
  readonly memoizedProps: { readonly value?: Record<string, (what?: object) => void> } | null;
}

/** Calls `AppNavigation` directly: the menus and faults that lead to each dialog have their own journeys. */
const open = (page: Page, method: "show" | "setSide", what?: object) =>
  page.evaluate(
    (call) => {
      const properties = Object.entries(document.querySelector("main") as object);
      let fiber = properties.find(([key]) => key.startsWith("__reactFiber"))?.[1] as Fiber | null;
      for (; fiber; fiber = fiber.return) fiber.memoizedProps?.value?.[call.method]?.(call.what);
    },
    { method, what },
  );

for (const [name, orientation] of Object.entries(orientations)) {
  test(`fields and buttons are reachable on a phone in ${name}`, async ({ browser, relay }) => {
    const context = await browser.newContext({
      hasTouch: true,
      isMobile: true,
      reducedMotion: "reduce",
    });
    const tab = await openTab(context, relay.origin);
    const { page } = tab;
    await turn(page, orientation);
    const [app, dialog] = [page.locator("#root"), page.getByRole("dialog")];
    const press = (label: string | RegExp) =>
      page.getByRole("button", { name: label, exact: true }).last().click();
    const check = async (what: string, surface: Locator) => {
      for (const top of [0, orientation.keyboard]) {
        await setKeyboard(page, orientation.keyboard, top);
        await expect.poll(() => unreachableIn(surface, orientation), what).toEqual([]);
      }
      await setKeyboard(page, 0);
    };
    const checkDialog = async (what: string) => {
      // A sheet opens before its content has loaded.
      await expect(dialog.locator("button, input").first(), what).toBeAttached();
      await check(what, dialog);
      await page.keyboard.press("Escape");
      await expect(dialog, what).toBeHidden();
    };

    await page.getByLabel("Your name").focus();
    await check("welcome", app);
    await press("I have used Skein before");
    await press("I use Skein on another device");
    await page.getByLabel("Link or one-time code").focus();
    await check("linking", app);
    await press("Back");
    await press(/backup/i);
    await page.getByLabel("Passphrase").focus();
    await check("restore", app);
    await page.reload();
    await tab.introduce("Ana");
    await page.getByLabel("Name of the space").focus();
    await check("first space", app);
    await tab.createSpace("Garden");
    await tab.type("Plums");
    const [, , space, , note] = new URL(page.url()).hash.split("/");
    await check("note", app);
    await press("Link");
    await checkDialog("link");
    await tab.type("Pears");
    await page.keyboard.press("Shift+ArrowLeft");
    await page.keyboard.press("Control+Alt+m");
    await dialog.getByRole("textbox").fill("Ripe?");
    await check("new comment", dialog);
    await open(page, "setSide");
    const chooser = page.waitForEvent("filechooser");
    await press("Image or file");
    await (await chooser).setFiles(join(client, "public/icon-192.png"));
    await press(/^Options for icon/);
    await page.getByRole("menuitem", { name: "Caption" }).click();
    await checkDialog("caption");
    await press(/^Image: icon/);
    await checkDialog("picture");
    await press("Find and replace");
    await page.getByRole("textbox", { name: "Find" }).focus();
    await check("find in note", page.getByRole("search"));

    await page.goto(`${relay.origin}/#/s/${space}/channels`);
    await tab.openChannel();
    const channel = page.url().split("/").at(-1);
    await tab.say("Quinces");
    await tab.composer.fill("A long draft\n".repeat(20));
    await check("composer", app);
    await tab.composer.clear();
    await press("Record voice");
    await checkDialog("voice");
    await addToChat(page, "Create poll");
    await checkDialog("poll");
    await tab.message("Quinces").locator(".message-text").tap();
    await press("More actions");
    await page.getByRole("menuitem", { name: "Forward" }).click();
    await expect(page.getByLabel("Forward to")).toBeVisible();
    await checkDialog("forward");
    await tab.message("Quinces").locator(".message-text").tap();
    await press("More actions");
    await page.getByRole("menuitem", { name: "Create task" }).click();
    await checkDialog("task");
    await tab.message("Quinces").locator(".message-text").tap();
    await press("Other reactions");
    await dialog.getByRole("searchbox").focus();
    await checkDialog("emoji");

    await press(/Message info$/);
    await checkDialog("message info");

    await page.evaluate(() => {
      navigator.mediaDevices.getUserMedia = async () =>
        new AudioContext().createMediaStreamDestination().stream;
    });
    await startCall(tab, "Voice call");
    await press(/^Show call/);
    await checkDialog("call");
    await press("Hang up");

    await page.goto(`${relay.origin}/#/s/${space}/n/${note}`);
    await expect(tab.editor).toBeVisible();
    // Over a button, the pointer would open a tooltip, which takes the first Escape.
    await page.mouse.move(0, 0);
    const subjects = { space, note, channel, name: "Laptop", message: "" };
    const extras: Record<string, object> = {
      token: { relay: relay.origin },
      compared: { link: "" },
      pdf: { file: { name: "Minutes.pdf", object: { size: 200_000_000 } } },
      ...Object.fromEntries(
        ["move", "tag", "trash", "export"].map((verb) => [
          `${verb} notes`,
          { notes: [note], audience: space },
        ]),
      ),
    };
    for (const [method, file] of [
      ["show", "dialogs.tsx"],
      ["setSide", "side-content.tsx"],
    ] as const) {
      for (const kind of kindsIn(file).filter((each) => each !== "message" && each !== "call")) {
        await open(page, method, { kind, ...subjects, ...extras[kind] });
        await checkDialog(kind);
      }
    }

    await reloadAsFull(page);
    await press("Continue in a new space");
    await checkDialog("copy space");

    await page.goto(`${relay.origin}/#/s/${space}/channels`);
    await tab.openSettings("Privacy");
    await dialog.getByText("Check spelling on this device").click();
    await checkDialog("privacy");
    await tab.setPassphrase("correct horse battery");
    await tab.lock();
    await page.getByRole("textbox", { name: "Device passphrase" }).focus();
    await check("lock", app);

    await expect(app).toHaveJSProperty("spellcheck", false);

    // Pinch zoom is not a keyboard.
    await setKeyboard(page, orientation.height / 2, 100, 2);
    expect(await app.boundingBox()).toMatchObject({ y: 0, height: orientation.height });
  });
}

test("at 390 × 780, messages have 80% of a chat's height, and the user's own are at the far side", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay, { ofAna: { hasTouch: true } });
  const { page } = ana.tab;
  const viewport = { width: 390, height: 780 };
  const boxOf = (element: Locator): Promise<DOMRect> =>
    element.evaluate((own) => own.getBoundingClientRect());
  for (const { tab } of [ana, ben]) await tab.openChannel();
  await page.setViewportSize(viewport);
  await ben.tab.say("Plums?");
  await ana.tab.say("Pears");
  await ana.tab.say("And quinces, if the ladder is long enough for the old tree by the wall");
  await ana.tab.say("Figs");
  await expect(ana.tab.tick("Figs")).toHaveAccessibleName(/Read by everyone/);

  await test.step("without a notice, only the header and the field take room", async () => {
    const notice = page.locator(".trouble:visible");
    await expect(async () => {
      if ((await notice.count()) > 0)
        await notice.locator(".icon-button").click({ timeout: 5_000 });
      expect(await notice.count()).toBe(0);
      const { height } = await boxOf(page.getByRole("log"));
      expect(height / viewport.height).toBeGreaterThanOrEqual(0.8);
    }).toPass({ timeout: 25_000 });
    await expect(page.getByRole("navigation", { name: "Space sections" })).toBeHidden();
  });

  await test.step("the sides follow the direction of the language", async () => {
    for (const dir of ["rtl", "ltr"]) {
      await page.locator("html").evaluate((html, value) => html.setAttribute("dir", value), dir);
      const fromStart = ({ left, right }: DOMRect): number =>
        dir === "ltr" ? left : viewport.width - right;
      const theirs = await boxOf(ana.tab.message("Plums").locator(".message-bubble"));
      const own = await boxOf(ana.tab.message("Pears").locator(".message-body"));
      expect(fromStart(theirs) + theirs.width, dir).toBeLessThan(viewport.width / 2);
      expect(fromStart(own), dir).toBeGreaterThan(viewport.width / 2);
      for (const text of ["Pears", "quinces", "Figs"]) {
        const bubble = ana.tab.message(text).locator(".message-body");
        await expect(bubble).not.toHaveCSS("background-color", "rgba(0, 0, 0, 0)");
        const isInside = await bubble.evaluate((body) => {
          const outer = body.getBoundingClientRect();
          const tick = body.querySelector(".tick")!.getBoundingClientRect();
          return (
            tick.left >= outer.left && tick.right <= outer.right && tick.bottom <= outer.bottom
          );
        });
        expect(isInside, `the tick of ${text}, ${dir}`).toBe(true);
      }
    }
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      const except = '[data-overlay-container]:has(> [role="tooltip"])';
      expect(await faultsOf(page, { except }), colorScheme).toEqual([]);
    }
  });

  await test.step("the keyboard opens the + menu, and the arrow leads back to the tabs", async () => {
    const chooser = page.waitForEvent("filechooser", { timeout: 60_000 });
    await page.getByRole("button", { name: "Add to chat" }).press("Enter");
    const entries = page.getByRole("menuitem");
    await expect(entries).toHaveText(["Attach files", "Create poll", "Create event"]);
    await expect(entries.first()).toBeFocused();
    await page.keyboard.press("Enter");
    await (await chooser).setFiles(join(client, "public/icon-192.png"));
    await expect(page.getByRole("list", { name: "Files to send" })).toContainText("icon-192");
    await page.getByRole("button", { name: /^Back/ }).press("Enter");
    await expect(page.getByRole("navigation", { name: "Space sections" })).toBeVisible();
  });
});
