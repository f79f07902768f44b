/** What an operator's setup and commands look like from a browser. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import * as Y from "yjs";
import { encodeUpdate } from "@skein/server/yjs/protocol.ts";
import { YjsEditor } from "../support/yjs-editor.ts";
import { arrive } from "./harness/people.ts";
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

async function skein(...args: string[]): Promise<string> {
  const program = join(import.meta.dirname, "../../scripts/skein.mjs");
  const options = { cwd: relay.data, env: { ...process.env, SKEIN_DATA: relay.data } };
  return (await promisify(execFile)(process.execPath, [program, ...args], options)).stdout;
}

test("the app shows an explanation instead of a blank page when served from a sub-path", async ({
  page,
}) => {
  // A proxy that strips /skein/ and forwards nothing else.
  await page.route("**", async (route) =>
    route.fulfill(
      route.request().url().endsWith("/skein/")
        ? { response: await route.fetch({ url: relay.origin }) }
        : { status: 404 },
    ),
  );
  await page.goto(`${relay.origin}/skein/`);
  await expect(page.getByText("not a sub-path")).toBeVisible();
  await page.unrouteAll();
  await page.goto(relay.origin);
  await expect(page.getByText("not a sub-path")).toBeHidden();
});

test("a space that the operator deleted stays deleted despite an open tab, and returns when unblocked", async ({
  browser,
}) => {
  const { tab: ana } = await arrive(browser, relay, "Ana");
  await ana.createSpace("Garden");
  await ana.openChannel();
  // Long enough to make this space the largest, which is listed first.
  await ana.say(`first ${"and more ".repeat(200)}end`);
  await expect(ana.tick("first")).toHaveAccessibleName(/Sent/);
  const tag = /[\da-f]{32}/.exec(await skein("admin", "spaces"))?.[0] ?? "";
  await skein("admin", "delete", tag, "--yes");
  await ana.say("second");
  await expect(ana.syncPill).toContainText(/Needs attention/);
  expect(await skein("admin", "spaces")).toMatch(new RegExp(`${tag} +0 +0 B .*blocked`));
  await skein("admin", "unblock", tag);
  await ana.page.reload();
  await expect(ana.tick("second")).toHaveAccessibleName(/Sent/);
});

test("the relay accepts a 4 MB Yjs message from a browser", async ({ page }) => {
  const reader = await new YjsEditor({ port: relay.port, room: "large" }).synced();
  const doc = new Y.Doc();
  doc.getText("text").insert(0, "x".repeat(4_000_000));
  await page.goto(`${relay.origin}/healthz`);
  await page.evaluate(
    (text) => {
      const socket = new WebSocket("/yjs/large");
      const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0));
      socket.addEventListener("open", () => socket.send(bytes));
    },
    Buffer.from(encodeUpdate(Y.encodeStateAsUpdate(doc))).toString("latin1"),
  );
  await expect.poll(() => reader.text.length).toBe(4_000_000);
});
