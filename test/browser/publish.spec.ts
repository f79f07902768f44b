/**
 * A published note is open to any Yjs editor. An unmodified y-websocket client edits it together
 * with members.
 */
import { expect } from "@playwright/test";
import * as Y from "yjs";
import { YjsEditor } from "../support/yjs-editor.ts";
import { pairUp } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

let relay: RelayProcess;
test.beforeAll(async () => {
  relay = await RelayProcess.start({ SKEIN_YJS: "open" });
});
test.afterAll(() => {
  YjsEditor.closeAll();
  return relay.remove();
});

/** The room's text as an external editor sees it, line by line. */
const linesOf = ({ doc }: YjsEditor): string[] =>
  doc
    .getXmlFragment("default")
    .toArray()
    .map((block) => (block as Y.XmlElement).toArray().map(String).join(""));

function write({ doc }: YjsEditor, text: string): void {
  const block = new Y.XmlElement("paragraph");
  block.insert(0, [new Y.XmlText(text)]);
  doc.getXmlFragment("default").push([block]);
}

test("an external Yjs editor can edit a published note until it is unpublished", async ({
  browser,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  const { page } = ana.tab;
  await ana.tab.newNote("Bees");
  await ana.tab.type("Frames in the shed");
  await ben.tab.openNote("Bees");

  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Publish to other apps" }).click();
  await expect(page.getByText("not encrypted", { exact: false }).first()).toBeVisible();
  await page.getByRole("button", { name: "Publish without encryption" }).click();
  await expect(page.getByText("kept up to date")).toBeVisible();
  const part = (name: string) =>
    page.locator(".publish-address > div", { hasText: name }).locator("dd").innerText();
  expect(await part("Server")).toBe(`ws://localhost:${relay.port}/yjs`);
  const room = await part("Room");
  expect(room).toMatch(/^[0-9a-f]{32}$/);
  await page.keyboard.press("Escape");

  const fred = await new YjsEditor({ port: relay.port, room }).synced();
  await expect.poll(() => linesOf(fred)).toEqual(["Frames in the shed"]);
  write(fred, "Fred counts twelve");
  for (const { tab } of [ana, ben]) {
    await expect.poll(() => tab.lines()).toEqual(["Frames in the shed", "Fred counts twelve"]);
  }
  // Ana's device forwards Ben's edits, and her undo does not revert Fred's.
  await ben.tab.type(" and two in the barn");
  await expect.poll(() => linesOf(fred).join(" ")).toContain("and two in the barn");
  await ana.tab.editor.click();
  await page.keyboard.press("Control+z");
  await page.keyboard.press("Control+z");
  await expect.poll(async () => (await ana.tab.lines()).join(" ")).not.toContain("Frames");
  expect((await ana.tab.lines()).join(" ")).toContain("Fred counts twelve");

  // Ben sees who published the note, and unpublishes it.
  await ben.tab.page.getByRole("button", { name: "Not encrypted" }).click();
  await expect(ben.tab.page.getByText("Published by Ana’s device.")).toBeVisible();
  await ben.tab.page.getByRole("button", { name: "Stop publishing" }).click();
  await ben.tab.page.getByRole("button", { name: "Stop publishing" }).click();
  await expect.poll(() => linesOf(fred)).toEqual([]);
  await expect(page.getByRole("button", { name: "Not encrypted" })).toHaveCount(0);
  write(fred, "Is anybody there?");
  await ana.tab.type("!");
  await expect.poll(() => ben.tab.lines()).toEqual(await ana.tab.lines());
  expect((await ana.tab.lines()).join(" ")).not.toContain("Is anybody there?");
  expect(linesOf(fred)).toEqual(["Is anybody there?"]);
});
