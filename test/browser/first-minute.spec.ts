/** Invalid invite links, insecure origins, and requests to third parties. */
import { createServer } from "node:http";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, type Page } from "@playwright/test";
import { DeviceTab, openTab } from "./harness/device.ts";
import { headlessShell } from "./harness/launch.ts";
import { arrive } from "./harness/people.ts";
import { freePort } from "../support/free-port.ts";
import { test } from "./harness/test.ts";

test.use({ reducedMotion: "no-preference" });

const insecureHost = "skein.test";
test.use({
  launchOptions: headlessShell(`--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`),
});

test("a damaged, foreign, revoked, expired or used-up invite link shows an error and stays in the field", async ({
  browser,
  relay,
}) => {
  test.slow();
  const ana = await arrive(browser, relay, "Ana");
  await ana.tab.createSpace("Garden");
  const { page } = ana.tab;
  const good = await ana.tab.invite();
  const once = await ana.tab.invite({ uses: "Once", role: "reader" });
  const revoked = await ana.tab.invite();
  await page
    .getByRole("button", { name: /^Invite/ })
    .first()
    .click();
  await page.getByRole("button", { name: "Options", exact: true }).click();
  // Invites are listed oldest first, and only active ones can be revoked.
  await page.getByRole("button", { name: "Revoke this invite" }).last().click();
  await expect(page.getByRole("region", { name: "Existing invites" })).toContainText(/revoked/i);
  await page.keyboard.press("Escape");
  // Creates a one-week invite eight days in the past.
  await page.clock.setFixedTime(Date.now() - 8 * 86_400_000);
  const expired = await ana.tab.invite();
  await page.clock.setFixedTime(Date.now());

  const ben = await arrive(browser, relay, "Ben");
  await ben.tab.page.getByRole("button", { name: "Join with a link" }).click();
  const other = await foreignHost();
  const cases: [what: string, link: string, words: RegExp][] = [
    ["no link", "see you there at eight", /not an invite link/],
    ["cut off", good.slice(0, -5), /Part of this link is missing/],
    ["a wrong letter", good.slice(0, -4) + "AAAA", /Part of this link is missing|damaged/],
    [
      "foreign",
      // An invite that this relay holds would be accepted, as after a move.
      revoked.replace(relay.origin, other.origin),
      /leads to localhost:\d+, which this page/,
    ],
    ["revoked", revoked, /no longer valid/],
    ["expired", expired, /This invite has expired/],
  ];
  const field = ben.tab.page.getByLabel("Invite link");
  for (const [what, link, words] of cases) {
    await field.fill(link);
    await field.press("Enter");
    await expect(ben.tab.page.getByText(words), what).toBeVisible();
    await expect(field, what).toHaveValue(link);
  }
  other.close();
  await relay.down();
  await field.fill(good);
  await field.press("Enter");
  await expect(ben.tab.page.getByText(/The server is not responding/)).toBeVisible();
  await expect(field).toHaveValue(good);
  await relay.up();
  await field.press("Enter");
  await expect(ben.tab.page.getByText("Ana invites you to read and write")).toBeVisible();

  // The second user of a single-use link sees an error, and keeps the name that they entered.
  await ben.tab.page.getByRole("button", { name: "Back" }).click();
  await field.fill(once);
  await field.press("Enter");
  await ben.tab.page.getByRole("button", { name: "Join Garden" }).click();
  // The invite was for a read-only member.
  await ben.tab.openNote("Welcome");
  const words = await ben.tab.lines();
  await ben.tab.type("not for you");
  expect(await ben.tab.lines()).toEqual(words);
  await ben.tab.page.getByRole("link", { name: "general" }).click();
  await expect(ben.tab.page.getByText("Only owners and editors can write")).toBeVisible();
  await expect(ben.tab.composer).toHaveCount(0);
  const cleo = await arrive(browser, relay, "Cleo");
  await cleo.tab.page.getByRole("button", { name: "Join with a link" }).click();
  await cleo.tab.page.getByLabel("Invite link").fill(once);
  await cleo.tab.page.getByLabel("Invite link").press("Enter");
  await expect(cleo.tab.page.getByText(/This invite has expired/)).toBeVisible();
  await expect(cleo.tab.page.getByLabel("Invite link")).toHaveValue(once);
});

test("an invite link is removed from the address bar before the app makes any request", async ({
  browser,
  relay,
  sdk,
}) => {
  const ana = await (await sdk.open(relay, "Ana")).createSpace("Garden");
  const link = await ana.invite();
  await ana.sync();
  const context = await browser.newContext();
  // The URL must already be clean at every request from the app's code.
  const page = await context.newPage();
  const addresses: string[] = [];
  page.on("request", (request) => addresses.push(request.url()));
  await page.addInitScript(() => {
    const { fetch: ask, WebSocket: Socket } = globalThis;
    const seen: string[] = [];
    Object.assign(globalThis, {
      seenAddresses: seen,
      fetch: (...args: Parameters<typeof ask>) => (seen.push(location.href), ask(...args)),
      WebSocket: class extends Socket {
        constructor(...args: ConstructorParameters<typeof Socket>) {
          seen.push(location.href);
          super(...args);
        }
      },
    });
  });
  await page.goto(link);
  const ben = new DeviceTab(page);
  await expect(page.getByRole("heading", { name: "You’re invited" })).toBeVisible();
  expect(page.url()).toBe(`${relay.origin}/`);
  await page.getByLabel("Your name").fill("Ben");
  await page.getByRole("button", { name: "Join Garden" }).click();
  await expect(ben.syncPill).toBeVisible();
  const secret = link.slice(-22);
  expect(addresses.filter((address) => address.includes(secret))).toEqual([]);
  const seen = await page.evaluate(
    () => (globalThis as unknown as { seenAddresses: string[] }).seenAddresses,
  );
  expect(seen.length).toBeGreaterThan(0);
  expect(seen.filter((address) => address.includes(secret))).toEqual([]);
  await page.goBack().catch(() => null);
  expect(page.url()).not.toContain(secret);
});

test("plain HTTP on a host other than localhost shows a page with instructions", async ({
  page,
  relay,
}) => {
  const complaints = watchConsole(page);
  await page.goto(`http://${insecureHost}:${relay.port}/#/join/AAAAAAAAAAA.AAAAAAAAAAAAAAAAAAAAAA`);
  await expect(page.getByRole("heading", { name: "This address is not secure" })).toBeVisible();
  await expect(page.getByText(`http://localhost:${relay.port}`)).toBeVisible();
  await expect(page.getByText("SKEIN_TLS_CERT")).toBeVisible();
  await expect(page.getByText(`ssh -L ${relay.port}:localhost:${relay.port}`)).toBeVisible();
  expect(page.url()).toBe(`http://${insecureHost}:${relay.port}/`);
  // The browser warns that one header has no effect over plain HTTP, which is expected here.
  const others = complaints.filter((words) => !words.includes("Cross-Origin-Opener-Policy"));
  expect(others).toEqual([]);
});

test("the app waits for lazily loaded code, and offers a retry if loading fails", async ({
  browser,
  relay,
}) => {
  const context = await browser.newContext();
  const held: (() => Promise<void>)[] = [];
  await context.route(/\/editor-view-[^/]*\.js$/, (route) => {
    held.push(() => route.continue());
  });
  const ana = await openTab(context, relay.origin);
  await ana.introduce("Ana");
  await ana.createSpace("Garden");
  await ana.page.getByRole("button", { name: "New note" }).first().click();
  const title = ana.page.getByRole("textbox", { name: "Title of the note" });
  await expect(title).toBeFocused();
  await title.fill("Seeds");
  await title.press("Enter");
  await expect.poll(() => held.length).toBeGreaterThan(0);
  await expect(title).toBeFocused();
  for (const go of held) await go();
  await expect(ana.editor).toBeFocused();

  // Going offline this early leaves chunks missing. The app reports that, and a retry loads them.
  const dialog = /\/import-dialog-[^/]*\.(?:js|css)$/;
  await context.route(dialog, (route) => route.abort());
  await ana.page.keyboard.press("Control+k");
  await ana.page.getByRole("combobox").fill("import notes");
  await ana.page.getByRole("option", { name: "Import notes" }).click();
  const alert = ana.page.getByRole("alert").filter({ hasText: "This dialog could not be shown" });
  await expect(alert).toBeInViewport();
  await context.unroute(dialog);
  await alert.getByRole("button", { name: "Try again" }).click();
  await expect(ana.page.getByRole("dialog", { name: "Import notes" })).toBeVisible();
});

test("text typed while the Find dialog loads becomes the query and is not sent as a message", async ({
  browser,
  relay,
}) => {
  const context = await browser.newContext();
  const loaded = Promise.withResolvers<void>();
  await context.route(/\/dialogs-[^/]*\.js$/, async (route) => {
    await loaded.promise;
    await route.continue();
  });
  const ana = await openTab(context, relay.origin);
  await ana.introduce("Ana");
  await ana.createSpace("Garden");
  await ana.openChannel();
  await ana.composer.fill("Dear all");
  const { keyboard } = ana.page;
  await keyboard.press("Control+k");
  await keyboard.type("se");
  // Simulates a channel that finishes opening now and takes the focus.
  await ana.composer.focus();
  await keyboard.type("tt\n");
  loaded.resolve();
  const field = ana.page.getByRole("combobox", { name: /^Find/ });
  await expect(field).toBeFocused();
  await keyboard.type("ings");
  await expect(field).toHaveValue("settings");
  await keyboard.press("Escape");
  await expect(ana.composer).toBeFocused();
  await expect(ana.composer).toHaveValue("Dear all");
});

test("the app makes requests only to its own relay during a whole session", async ({
  browser,
  relay,
}) => {
  test.slow();
  const context = await browser.newContext({ serviceWorkers: "allow" });
  const asked: string[] = [];
  context.on("request", (request) => asked.push(request.url()));
  context.on("page", (page) => {
    page.on("websocket", (socket) => asked.push(socket.url()));
  });
  const ana = await openTab(context, relay.origin);
  const complaints = watchConsole(ana.page);
  await ana.introduce("Ana");
  await ana.createSpace("Garden");
  await ana.invite();
  await ana.newNote("Links");
  await ana.type("See https://example.org/picture.png and www.example.com for it ");
  await ana.openChannel();
  await ana.say("https://example.net/ is a link, too");
  await ana.page.keyboard.press("Control+k");
  await ana.page.getByRole("combobox").fill("settings");
  await ana.page.keyboard.press("Enter");
  await expect(ana.page.getByRole("dialog", { name: "Settings" })).toBeVisible();
  await ana.page.keyboard.press("Escape");
  await expect(ana.composer).toBeFocused();
  await ana.openOutbox();
  await ana.keptForOffline();
  await ana.page.reload();
  await expect(ana.message("is a link, too")).toBeVisible();
  expect(asked.length).toBeGreaterThan(10);
  const own = new Set([new URL(relay.origin).host]);
  const foreign = asked.filter((address) => {
    const { protocol, host } = new URL(address);
    return !["blob:", "data:"].includes(protocol) && !own.has(host);
  });
  expect(foreign).toEqual([]);
  expect(complaints).toEqual([]);
  expect(await context.cookies()).toEqual([]);
});

/** Collects console problems from now on, including Content Security Policy violations. */
function watchConsole(page: Page): string[] {
  const complaints: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  return complaints;
}

/** A local stand-in for a third-party server, which accepts requests from any origin. */
async function foreignHost(): Promise<{ origin: string; close: () => void }> {
  const server = createServer((_request, response) => {
    response.setHeader("Access-Control-Allow-Origin", "*");
    response.end("hello");
  });
  server.listen(await freePort(), "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { origin: `http://localhost:${port}`, close: () => server.close() };
}
