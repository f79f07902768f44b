/** From the installed package and a domain name to a chat with a phone, with a local authority. */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, expect } from "@playwright/test";
import { UserCommand } from "../support/command.ts";
import { freePort } from "../support/free-port.ts";
import { npmInstall } from "../support/npm-install.ts";
import { npmPack } from "../support/npm-pack.ts";
import { startPebble } from "../support/pebble.ts";
import { keepToRelays, openTab } from "./harness/device.ts";
import { waitWhileInert } from "./harness/inert.ts";
import { headlessShell } from "./harness/launch.ts";
import { test } from "./harness/test.ts";
import { postponeWordsIn } from "./harness/words-reminder.ts";

test("a host gets a certificate, opens the printed link and invites a phone; a stranger cannot create a space", async () => {
  // Packing may have to build the package.
  test.setTimeout(900_000);
  await using stack = new AsyncDisposableStack();
  const { path: folder } = stack.use(mkdtempDisposableSync(join(tmpdir(), "skein-domain-")));
  const pebble = stack.use(await startPebble());
  const run = (...words: string[]) => new UserCommand(folder, words, pebble.settings);
  const install = [...npmInstall(), "--prefix", ".", "--omit=optional", await npmPack(folder)];
  await new UserCommand(folder, install).output();

  const port = String(await freePort());
  const relay = run("node_modules/.bin/skein", "serve", "--domain", "skein.test", "--port", port);
  stack.defer(async () => void (await relay.stop()));
  const origin = await relay.address();
  const setupLink = await relay.printed(/https:\S+#\/setup\/\w{32}/);

  // Chromium on Linux takes its roots from the NSS database in the home folder.
  const store = `sql:${folder}/.pki/nssdb`;
  mkdirSync(join(folder, ".pki/nssdb"), { recursive: true });
  writeFileSync(join(folder, "root.pem"), pebble.root);
  await run("certutil", "-d", store, "-A", "-t", "C,,", "-n", "pebble", "-i", "root.pem").output();
  const browser = await chromium.launch({
    ...headlessShell("--host-resolver-rules=MAP skein.test 127.0.0.1, MAP * ~NOTFOUND"),
    env: { ...process.env, HOME: folder },
  });
  stack.use(browser);
  await waitWhileInert(browser);
  postponeWordsIn(browser);
  const open = async (address: string, viewport = { width: 1_280, height: 720 }) => {
    const context = await browser.newContext({ viewport, serviceWorkers: "block" });
    await keepToRelays(context);
    return openTab(context, address);
  };

  const ana = await open(setupLink);
  await expect(ana.page.getByText("You can now create spaces")).toBeVisible();
  expect(ana.page.url()).not.toContain("setup");
  await ana.introduce("Ana");
  await ana.createSpace("Garden");
  await ana.openChannel();
  await ana.say("Hello Ben");
  await expect(ana.tick("Hello Ben")).toHaveAccessibleName(/Sent/);

  const ben = await open(`http://skein.test:${pebble.httpPort}`, { width: 390, height: 844 });
  expect(new URL(ben.page.url()).origin).toBe(origin);
  await ben.introduce("Ben");
  await ben.join(await ana.invite());
  await expect(ben.message("Hello Ben")).toBeVisible();

  // Both personal spaces belong to the one group.
  await expect
    .poll(() => run("node_modules/.bin/skein", "admin", "spaces").output())
    .toMatch(/^SPACE.*\n\w{32} .*\n {2}\+ 2 spaces of its members.*\n$/);

  const stranger = await open(`${origin}/#/setup/${"0".repeat(32)}`);
  await expect(stranger.page.getByText("This setup link does not work")).toBeVisible();
  await stranger.introduce("Eve");
  await stranger.createSpace("Weeds");
  await expect(stranger.syncPill).toContainText("relay token required");
});
