/** Member and device features that need a real browser's storage, files or pages. */
import { randomBytes } from "node:crypto";
import { expect, type Page } from "@playwright/test";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { epochId } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { decodeFrame, encodeFrame } from "@skein/shared/protocol/codec.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Frame } from "@skein/shared/protocol/messages.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { openTab } from "./harness/device.ts";
import { openAdvanced } from "./harness/own-devices.ts";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a read-only member cannot write or forge entries, and reads nothing new after being removed while online or offline", async ({
  browser,
  relay,
}) => {
  const ana = await arrive(browser, relay, "Ana");
  await ana.tab.createSpace("Garden");
  const link = await ana.tab.invite({ role: "reader" });
  const ben = await arrive(browser, relay, "Ben");
  await ben.tab.join(link);
  await ben.tab.openNote("Welcome");
  await expect(ben.tab.editor).toContainText("Get started");
  await expect(ben.tab.editor).toHaveAttribute("contenteditable", "false");
  await ben.tab.page.getByRole("link", { name: "general" }).click();
  await expect(ben.tab.page.getByText("Only owners and editors can write")).toBeVisible();
  await expect(ben.tab.composer).toHaveCount(0);

  // Acts as a modified app would, within Ben's authorised relay session.
  await ben.context.addInitScript(keepSockets);
  const heard = heardBy(ben.tab.page);
  await ben.tab.page.reload();
  const space = await heard.space;
  const [log, epoch, publicKey] = [9, epochId(randomBytes(8)), randomBytes(32)];
  const replica = replicaIdOf(relaySuite(), publicKey);
  await sendFrom(ben.tab.page, { type: "alias", log, space, replica, epoch, publicKey });
  const writer = { kind: "opens", nonce: randomBytes(16) } as const;
  const items = [
    { epoch, writer, body: { kind: "encrypted", encrypted: randomBytes(80) } as const },
  ];
  const signature = randomBytes(64);
  await sendFrom(ben.tab.page, { type: "entries", log, first: 1, items, signature });
  await expect.poll(() => heard.leaves).toContain(codes.forbidden);
  await ana.tab.openChannel();
  await ana.tab.say("Who is there?");
  expect(await ana.tab.messages()).toEqual(["Who is there?"]);

  await ben.tab.page.reload();
  await expect(ben.tab.message("Who is there?")).toBeVisible();
  // Ben's device shows the message before storing it.
  await expect(ana.tab.tick("Who is there?")).toHaveAccessibleName(/Delivered|Read/);

  await ben.tab.page.close();
  const { page } = ana.tab;
  const letIn = page.getByRole("button", { name: "Restore access for Ben" });
  const removeAndSay = async (text: string, keepsLinks: boolean) => {
    await page.getByRole("button", { name: "Options for Ben" }).click();
    await page.getByRole("menuitem", { name: "Remove from the space" }).click();
    const dialog = page.getByRole("dialog", { name: "Remove Ben" });
    await expect(dialog).toBeVisible();
    if (keepsLinks) await dialog.getByText("End all open links").click();
    await expect(dialog.getByText("Any invite link that still works")).toHaveCount(
      keepsLinks ? 1 : 0,
    );
    await page.getByRole("button", { name: "Remove", exact: true }).click();
    await expect(letIn).toBeVisible();
    await ana.tab.say(text);
    await expect(ana.tab.tick(text)).toHaveAccessibleName(/Sent/);
  };
  await page.getByRole("button", { name: "Members (2)" }).click();
  await removeAndSay("While Ben is away", true);
  const back = await openTab(ben.context, relay.origin);
  const told = back.page.getByText(/removed you from “Garden”/);
  await expect(told).toBeVisible();
  await expect(back.page.getByText("except in one-to-one conversations")).toBeVisible();
  await back.page.getByRole("link", { name: "general" }).click();
  await expect.poll(() => back.messages()).toEqual(["Who is there?"]);

  // Positive control: the message is available once Ben is a member again.
  await letIn.click();
  await expect(page.getByRole("dialog")).toContainText("“Not sent”, will be delivered");
  await expect(page.getByRole("dialog")).toContainText("does not restore their private channels");
  await page.getByRole("button", { name: "Restore access", exact: true }).click();
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(letIn).toHaveCount(0);
  await expect(ana.tab.syncPill).toHaveText(/Up to date|nobody else online/);
  await back.page.reload();
  await expect(back.message("While Ben is away")).toBeVisible();
  await expect(told).toHaveCount(0);
  await expect(page.locator(".log-event")).toContainText(["Ana removed Ben", "Ben is back"]);
  const returned = back.page.locator(".trouble", { hasText: "You are a member of Garden again." });
  await returned.getByRole("button", { name: "Close" }).click();
  await expect(returned).toHaveCount(0);
  // The first link predates the removal and could not readmit Ben, so the dialog creates another.
  await page.getByRole("button", { name: "Invite", exact: true }).first().click();
  await page.getByRole("button", { name: "Options", exact: true }).click();
  const revoke = page.getByRole("button", { name: "Revoke this invite" });
  for (const count of [2, 1]) {
    await expect(revoke).toHaveCount(count);
    await revoke.first().click();
  }
  await expect(revoke).toHaveCount(0);
  await page.keyboard.press("Escape");
  await removeAndSay("While Ben is there", false);
  await expect(told).toBeVisible();
  expect(await back.messages()).toEqual(["Who is there?", "While Ben is away"]);
  await ana.tab.tick("Who is there?").click();
  const info = page.getByRole("complementary", { name: "Message info" });
  await expect(info.getByRole("listitem")).toHaveText([/Ben.*no longer a member/]);
});

/** Runs in the page before the app, and records the sockets that it opens. */
function keepSockets(): void {
  const sockets: WebSocket[] = [];
  const { WebSocket: Socket } = globalThis;
  Object.assign(globalThis, {
    sockets,
    WebSocket: class extends Socket {
      constructor(...args: ConstructorParameters<typeof Socket>) {
        super(...args);
        sockets.push(this);
      }
    },
  });
}

const sendFrom = (page: Page, frame: Frame): Promise<void> =>
  page.evaluate(
    (bytes) => {
      const { sockets } = globalThis as unknown as { sockets: WebSocket[] };
      sockets.at(-1)?.send(new Uint8Array(bytes));
    },
    [...encodeFrame(frame)],
  );

/**
 * Records the read sessions that the relay grants to a page from now on: their numbers, and how
 * they end.
 */
function heardBy(page: Page) {
  const leaves: number[] = [];
  const asked = new Set<number>();
  const { promise: space, resolve } = Promise.withResolvers<number>();
  const framesOf = (payload: string | Buffer): readonly Frame[] => {
    const frame = decodeFrame(new Uint8Array(Buffer.from(payload)));
    return isMalformed(frame) ? [] : [frame];
  };
  page.on("websocket", (socket) => {
    socket.on("framesent", ({ payload }) => {
      for (const frame of framesOf(payload)) {
        if (frame.type === "hello" && frame.mode === "read") asked.add(frame.space);
      }
    });
    socket.on("framereceived", ({ payload }) => {
      for (const frame of framesOf(payload)) {
        if (frame.type === "welcome" && asked.has(frame.yourSpace)) resolve(frame.yourSpace);
        if (frame.type === "leave") leaves.push(frame.code);
      }
    });
  });
  return { space, leaves };
}

test("a backup restores everything without a relay, a passphrase locks the device, and an identity reset erases it", async ({
  browser,
  relay,
}) => {
  const passphrase = "plums ladder basket moon";
  const ana = await arrive(browser, relay, "Ana");
  await ana.tab.createSpace("Garden");
  await ana.tab.openChannel();
  await ana.tab.say("The plums are ripe");
  await expect(ana.tab.tick("The plums are ripe")).toHaveAccessibleName(/Sent/);
  const { page } = ana.tab;
  await openAdvanced(ana.tab);
  await page.getByRole("button", { name: "Back up" }).click();
  await page.getByLabel("Passphrase").fill(passphrase);
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name: "Create backup" }).click();
  const file = await (await saving).path();

  const context = await browser.newContext();
  // Blocks sync, so that everything this device shows comes from the backup file.
  await context.routeWebSocket(/.*/, (socket) => socket.close());
  const restored = await openTab(context, relay.origin);
  const { page: other } = restored;
  await other.getByRole("button", { name: "I have used Skein before" }).click();
  await other.getByRole("button", { name: "Restore from a backup" }).click();
  const choosing = other.waitForEvent("filechooser");
  await other.getByRole("button", { name: "Choose file" }).click();
  await (await choosing).setFiles(file);
  await other.getByLabel("Passphrase").fill(passphrase);
  await other.getByRole("button", { name: "Restore backup" }).click();
  const note = other.getByRole("link", { name: "Welcome" });
  await restored.openNote("Welcome");
  await expect(restored.editor).toContainText("Get started");
  await restored.openChannel();
  await expect(restored.message("The plums are ripe")).toBeVisible();

  await restored.setPassphrase(passphrase);
  await other.reload();
  await expect(other.getByRole("heading", { name: "Skein is locked" })).toBeVisible();
  await expect(note).toHaveCount(0);
  await other.getByLabel("Device passphrase").fill(passphrase);
  await other.keyboard.press("Enter");
  await expect(note).toBeVisible();

  await openAdvanced(restored);
  await other.getByRole("button", { name: "Reset identity" }).click();
  await expect(other.getByText("There is no other member who can remove you.")).toBeVisible();
  await other.getByRole("button", { name: "Erase this device" }).click();
  await other.getByRole("button", { name: "Erase and start over" }).click();
  await expect(other.getByRole("button", { name: "I have used Skein before" })).toBeVisible();
});
