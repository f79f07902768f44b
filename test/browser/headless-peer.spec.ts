/** A browser and a headless peer stay directly connected when their relay dies. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { PeerProcess } from "../support/peer-process.ts";
import { keepToRelays, openTab } from "./harness/device.ts";
import { keepsApp } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

let relay: RelayProcess;
let folder: string;
let peer: PeerProcess | undefined;
test.beforeEach(async () => {
  relay = await RelayProcess.start();
  folder = await mkdtemp(join(tmpdir(), "skein-peer-"));
});
test.afterEach(async () => {
  await peer?.kill("SIGKILL");
  await relay.remove();
  await rm(folder, { recursive: true, force: true });
});

test("a command-line client receives a message while the relay is down, and passes it on to a new member after the author goes offline", async ({
  browser,
}) => {
  test.slow();
  const home = await browser.newContext(keepsApp);
  const ana = await openTab(home, relay.origin);
  await ana.introduce("Ana");
  await ana.createSpace("Garden");
  const link = await ana.invite();
  peer = new PeerProcess(["--link", link, "--data", folder, "--name", "Shed"]);
  await expect(ana.members).toContainText("Shed");
  await ana.openChannel();
  await ana.syncPill.click();
  await expect(ana.page.getByText(/^Directly connected with 1 device/)).toBeVisible();

  await ana.keptForOffline();
  await relay.down("SIGKILL");
  await ana.say("The relay is down");
  await expect(ana.tick("The relay is down")).toHaveAccessibleName(/delivered/i);
  await home.close();
  await relay.up();

  const context = await browser.newContext();
  await keepToRelays(context);
  const ben = await openTab(context, relay.origin);
  await ben.introduce("Ben");
  await ben.join(link);
  await ben.openChannel();
  await expect(ben.message("The relay is down")).toBeVisible({ timeout: 90_000 });
  expect(await peer.kill("SIGTERM")).toBe(0);
  expect(peer.stderr).toBe("");
});
