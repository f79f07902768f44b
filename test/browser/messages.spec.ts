import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test.use({ reducedMotion: "no-preference" });

test("two members see the same replies, edits, reactions, pins and deletions", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  const [{ tab: a }, { tab: b }] = [ana, ben];
  await a.openChannel();
  await b.openChannel();
  await a.composer.fill("Plums on **Saturday**?");
  await a.composer.press("Enter");
  await expect(b.message("Plums on").locator("strong")).toHaveText("Saturday");

  await expect(a.page.getByRole("log").getByText("Ben joined")).toBeVisible();

  // With the keyboard: edit the last message, and reply with a mention.
  await a.composer.press("ArrowUp");
  const edited = a.page.getByLabel("Edited message");
  await expect(edited).toBeFocused();
  await edited.press("Escape");
  await expect(a.composer).toHaveValue("");
  await a.composer.press("ArrowUp");
  await a.page.keyboard.type(" Or on Sunday?");
  await expect(edited).toHaveValue("Plums on **Saturday**? Or on Sunday?");
  await edited.fill("Plums on Sunday?");
  await edited.press("Enter");
  await expect(b.message("Plums on Sunday?")).toContainText("edited");
  await b.message("Plums on Sunday?").focus();
  await b.page.keyboard.press("ArrowLeft");
  await b.page.keyboard.press("r");
  await expect(b.composer).toBeFocused();
  await b.composer.pressSequentially("Yes @an");
  await expect(b.page.getByRole("option", { name: "Ana" })).toBeVisible();
  await b.composer.press("Enter");
  await expect(b.composer).toHaveValue("Yes @Ana ");
  await b.composer.pressSequentially("[[wel");
  await b.composer.press("Enter");
  await b.composer.press("Enter");
  const answer = a.message("Yes @Ana");
  await expect(answer.getByRole("button", { name: /^Reply to/ })).toContainText("Plums on Sunday?");
  await expect(answer.locator(".mention-me")).toHaveText("@Ana");
  await expect(answer.getByRole("link", { name: "Welcome" })).toBeVisible();
  await a.page.getByRole("button", { name: /^1 reply/ }).click();
  const thread = a.page.getByRole("list", { name: "Thread messages" });
  await expect(thread.getByRole("listitem")).toHaveText([/Plums on Sunday/, /Yes @Ana/]);
  await a.page.getByRole("button", { name: "Close thread" }).click();

  // With the mouse: react with a frequent emoji and one from the picker, and pin a message.
  await answer.hover();
  await answer.getByRole("button", { name: "React with 👍" }).click();
  await expect(b.message("Yes @Ana").getByRole("button", { name: /👍.*Ana/ })).toBeVisible();
  await answer.getByRole("button", { name: "Other reactions" }).click();
  await a.page.getByLabel("Find an emoji").fill("pear");
  await a.page.getByRole("gridcell", { name: "Pear", exact: true }).click();
  await expect(b.message("Yes @Ana").getByRole("button", { name: /🍐.*Ana/ })).toBeVisible();
  await answer.getByRole("button", { name: /👍.*Ana/ }).click();
  await expect(b.message("Yes @Ana").getByRole("button", { name: /👍.*Ana/ })).toBeHidden();
  await answer.hover();
  await answer.getByRole("button", { name: "More actions" }).click();
  await a.page.getByRole("menuitem", { name: "Pin" }).click();
  await b.page.getByRole("button", { name: "Pinned messages (1)" }).click();
  await b.page
    .getByRole("dialog")
    .getByRole("button", { name: /Yes @Ana/ })
    .click();
  await expect(b.message("Yes @Ana")).toBeFocused();

  // Attaches an image and a text file. The recipient sees the image inline, and both are listed.
  const letter = { name: "letter.txt", mimeType: "text/plain", buffer: Buffer.from("Dear Ben") };
  const photo = await a.page.screenshot();
  await a.composer.fill("Both ");
  await a.page.getByRole("button", { name: "Emoji", exact: true }).click();
  await a.page.getByRole("button", { name: "Medium dark" }).press("Enter");
  await expect(a.page.getByRole("button", { name: "Medium dark", pressed: true })).toBeVisible();
  await a.page.getByLabel("Find an emoji").fill("waving hand");
  await a.page.getByRole("gridcell", { name: "Waving hand" }).click();
  await expect(a.composer).toHaveValue("Both 👋🏾");
  await expect(a.composer).toBeFocused();
  await a.composer.fill("Both");
  const picker = a.page.getByLabel("Files to send", { exact: true }).first();
  await picker.setInputFiles([letter, { name: "plums.png", mimeType: "image/png", buffer: photo }]);
  const files = a.page.getByRole("list", { name: "Files to send" }).getByRole("listitem");
  await expect(files.and(a.page.locator("[aria-busy=false]"))).toHaveCount(2);
  // The draft restores its attachments and its reply target.
  await a.message("Plums on Sunday?").first().focus();
  // After a click, letter keys type text. They become shortcuts after keyboard navigation.
  await a.page.keyboard.press("ArrowLeft");
  await a.page.keyboard.press("r");
  await expect(a.page.getByText("Replying to")).toBeVisible();
  await a.page.reload();
  await a.openChannel();
  await expect(a.page.getByText("Replying to")).toBeVisible();
  await expect(files.filter({ hasText: "plums.png" }).locator("img")).toBeVisible();
  await expect(a.composer).toHaveValue("Both");
  await a.composer.press("Enter");
  await expect(
    b.page.getByRole("button", { name: "Image plums.png" }).locator("img"),
  ).toBeVisible();
  // The picture fits the window. After zooming in, the arrow keys pan it.
  const thumbnail = b.page.getByRole("button", { name: "Image plums.png" });
  await thumbnail.press("Enter");
  const viewer = b.page.getByRole("dialog", { name: "Pictures" });
  const large = viewer.getByRole("img", { name: "plums.png" });
  await expect(viewer).toContainText("Ana");
  await expect(large).toHaveJSProperty("naturalHeight", a.page.viewportSize()?.height);
  await viewer.getByRole("button", { name: "Zoom in" }).press("Enter");
  await b.page.keyboard.press("ArrowDown");
  await expect(large.locator("..")).toHaveAttribute("style", /scale\(2\).*translateY\(-/);
  await b.page.keyboard.press("-");
  await expect(large).toBeInViewport({ ratio: 1 });
  await b.page.keyboard.press("Escape");
  await expect(thumbnail).toBeFocused();
  const [saved] = await Promise.all([
    b.page.waitForEvent("download"),
    b.page.getByRole("button", { name: "Save letter.txt" }).click(),
  ]);
  expect(await readFile(await saved.path(), "utf8")).toBe("Dear Ben");
  await b.page.getByRole("button", { name: "Files", exact: true }).click();
  await expect(b.page.getByRole("region", { name: "Other files" })).toContainText("letter.txt");

  // Delete, undo, and delete again. The reply keeps its position.
  const plums = a.message("Plums on Sunday?").first();
  await plums.focus();
  await a.page.keyboard.press("Delete");
  await expect(answer).toContainText("Message deleted");
  await a.page.getByRole("button", { name: "Undo" }).click();
  await expect(answer).toContainText("Plums on Sunday?");
  await plums.focus();
  await a.page.keyboard.press("Delete");
  // Leaving the channel ends the undo period.
  await a.newChannel("other");
  await expect(b.message("Yes @Ana")).toContainText("Message deleted");
  await b.page.reload();
  await b.openChannel();
  await expect(b.message("Yes @Ana")).toContainText("Message deleted");
  await expect(b.message("Yes @Ana").getByRole("button", { name: /🍐.*Ana/ })).toBeVisible();

  // Channel names must be unique.
  await a.page.getByRole("button", { name: "New channel" }).click();
  await a.page.getByRole("dialog").getByLabel("Name").fill("#General");
  await a.page.keyboard.press("Enter");
  await expect(a.page.getByText("#general already exists.")).toBeVisible();
  await a.page.keyboard.press("Escape");

  // A direct conversation is listed under the other member's name.
  await a.page.getByRole("button", { name: "New conversation" }).click();
  await a.page.getByRole("checkbox", { name: "Ben" }).check();
  await a.page.keyboard.press("Enter");
  await expect(a.composer).toHaveAccessibleName("Message to Ben");
  await a.say("Just between us");
  await b.page
    .getByRole("region", { name: "Direct messages" })
    .getByRole("link", { name: /Ana/ })
    .click();
  await expect(b.message("Just between us")).toBeVisible();
  await b.page.getByRole("button", { name: "Options for Ana" }).last().click();
  await b.page.getByRole("menuitem", { name: "Pin to the top" }).click();
  await expect(b.page.getByRole("link", { name: /Ana.*pinned/ })).toBeVisible();
  await b.page.getByRole("button", { name: "Options for Ana" }).last().click();
  await b.page.getByRole("menuitem", { name: "Mute" }).click();
  await expect(
    b.page.getByRole("link", { name: /Ana.*muted/ }).locator(".lucide-bell-off"),
  ).toBeVisible();
  await b.page.getByRole("button", { name: "Options for Ana" }).last().click();
  await b.page.getByRole("menuitem", { name: "Disappearing messages" }).click();
  await expect(b.page.getByText("Choose a time limit")).toBeVisible();
  await b.page.getByLabel("Keep new messages").selectOption("7 days");
  await expect(b.page.getByText("After this time")).toBeVisible();
  await b.page.getByRole("button", { name: "Save" }).click();
  await expect(a.page.getByText("Ben set messages to disappear after 7 days")).toBeVisible();
  await expect(a.page.getByRole("button", { name: "Disappears after 7 days" })).toBeVisible();
  // Simulates a click on an old notification.
  await b.page.evaluate(() => (location.hash += "/m/1@00:1:0"));
  await expect(b.page.getByText("That message has disappeared, or has not")).toBeVisible();
  // The button disappears when its setting is turned off, and the focus moves to the composer.
  await a.composer.press("ArrowLeft");
  await a.page.getByRole("button", { name: "Disappears after 7 days" }).press("Enter");
  await a.page.getByLabel("Keep new messages").selectOption("Forever");
  await a.page.getByRole("button", { name: "Save" }).press("Enter");
  await expect(a.composer).toBeFocused();
  // The files panel keeps showing the conversation's files while Ana views a note.
  await a.page.getByRole("button", { name: "Files", exact: true }).click();
  await a.openNote("Welcome");
  await expect(a.page.getByRole("heading", { name: /^Files in/ })).toHaveText("Files in Ben");

  // The URL in a comment notification opens the comments.
  await b.openNote("Welcome");
  await b.page.evaluate(() => (location.hash += "/m/1@00:1:0"));
  await expect(b.page.getByLabel("Comment on the whole note")).toBeVisible();
});

test("a long thread opens at the selected message, whose toolbar hides when the mouse leaves", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page, composer } = tab;
  await tab.createSpace("Garden");
  await tab.openChannel();
  await composer.fill(`${"plums\n".repeat(60)}or pears?`);
  await composer.press("Enter");
  await tab.message("or pears?").focus();
  await expect(page.getByRole("toolbar", { name: "Message actions" })).toBeAttached();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("r");
  await composer.fill("Quinces");
  await composer.press("Enter");
  const answer = tab.message("Quinces");
  await answer.hover();
  await answer.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("menuitem", { name: "View thread" }).click();
  const thread = page.getByRole("list", { name: "Thread messages" });
  await expect(thread.getByText("Quinces")).toBeInViewport();
  await composer.click();
  await expect(answer.getByRole("toolbar")).toHaveCount(0);

  // The toolbar also hides if the focus returned to it from a menu.
  const more = answer.getByRole("button", { name: "More actions" });
  await answer.hover();
  await more.click();
  await page.getByRole("menuitem", { name: "Pin" }).click();
  await expect(answer).toContainText("Pinned");
  await expect(page.locator("[data-message]:focus-within")).toContainText("Quinces");
  await page.mouse.move(0, 0);
  await page.locator(":focus").blur();
  await expect(answer.getByRole("toolbar")).toHaveCount(0);
});
