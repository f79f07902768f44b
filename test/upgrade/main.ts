/**
 * Generates a set of upgrade fixtures by using this checkout as a person would. It must be built.
 *
 *   node test/upgrade/main.ts
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserContextOptions, chromium, expect as baseExpect } from "@playwright/test";
import { PostgresStore } from "@skein/server/store/postgres/store.ts";
import { SqliteStore } from "@skein/server/store/sqlite/store.ts";
import { chromiumLaunchOptions } from "../../scripts/chromium.ts";
import { addPicture } from "../browser/harness/add-picture.ts";
import { createEditLink, moveNote } from "../browser/harness/audiences.ts";
import { type DeviceTab, keepToRelays, openTab } from "../browser/harness/device.ts";
import { chooseFor, postPoll } from "../browser/harness/group-chat.ts";
import { linkInto, openAdvanced, press, revokeOther } from "../browser/harness/own-devices.ts";
import { subscribeToPush } from "../browser/harness/push.ts";
import { startSdkSite } from "../browser/harness/sdk-site.ts";
import { UserCommand } from "../support/command.ts";
import { untilIdle } from "../support/idle.ts";
import { findProgram } from "../support/local-server.ts";
import { PostgresServer } from "../support/postgres.ts";
import { PushService } from "../support/push-service.ts";
import { makeKeysExtractable, saveBrowserData } from "./browser-data.ts";
import { appendToPlan, openPlan, readPlan, runProgram } from "./documents.ts";
import {
  exportFrom,
  type Files,
  fixtures,
  origin,
  passphrase,
  port,
  readFiles,
  typedNote,
  writeFiles,
  zip,
} from "./fixture.ts";
import { query, type Store } from "./query.ts";
import { confirmSnapshot, exposeSnapshotPolicy } from "./snapshots.ts";
import { readStoreFacts } from "./store-facts.ts";

const expect = baseExpect.configure({ timeout: 30_000 });
const checkout = join(import.meta.dirname, "../..");
const commit = execFileSync("git", ["-C", checkout, "rev-parse", "--short=8", "HEAD"]);
const target = join(fixtures, String(commit).trim());
const scratch = mkdtempSync(join(tmpdir(), "skein-fixtures-"));
const started: UserCommand[] = [];
// The headless shell has no notifications.
const browser = await chromium.launch(chromiumLaunchOptions());
using pushService = await PushService.start();
const postgres = await PostgresServer.start();

try {
  mkdirSync(target, { recursive: true });
  await withDocuments();
  await withSqlite();
  await withPostgres();
  await withAudiences();
  await start("node_modules/vitest/vitest.mjs", ["run", "--root", import.meta.dirname], {
    SKEIN_TEST_FIXTURES: target,
  }).output();
  writeFileSync(join(target, "created.txt"), `${new Date().toISOString()}\n`);
} finally {
  await Promise.all([browser.close(), ...started.map((each) => each.stop())]);
  await postgres.dispose();
  rmSync(scratch, { recursive: true });
}

async function withSqlite(): Promise<void> {
  const relay = await startRelay({});
  const ana = await fillSpace("sqlite");
  const { page } = ana;
  const peer = start("client/src/headless/main.ts", [
    "--link",
    await ana.invite(),
    "--name=Shed",
    "--relay-only",
  ]);
  await expect(ana.members).toContainText("Shed");
  await addSnapshot(ana, join(scratch, "data"));
  const sent = await exportFrom(page);
  await expect(async () => {
    await start("client/src/headless/main.ts", ["--export=copy"]).output();
    expect(readFiles(join(scratch, "copy"))["Garden/space.json"]?.length).toBe(
      sent["Garden/space.json"]?.length,
    );
  }).toPass({ timeout: 60_000 });
  await peer.stop();
  await relay.stop();
  await save("sqlite-export", sent);
  await save("peer", readFiles(join(scratch, "peer")));
  await save("sqlite", readFiles(join(scratch, "data")));
  await saveBackup("sqlite", {});
  const folder = join(scratch, "data");
  await saveFacts("sqlite", folder, await SqliteStore.open({ folder, onDied: () => {} }));

  await ana.openNote("Plan");
  await ana.type(" Written offline.");
  await ana.openChannel();
  await ana.say("Not sent yet");
  // The app loads its dialogs from the relay, but must not sync with it again.
  await page.context().routeWebSocket(/.*/, (socket) => socket.close());
  await page.goto("about:blank");
  const appServer = await startRelay({ SKEIN_DATA: "empty" });
  await page.goto(origin);
  await save("device-export", await exportFrom(page));
  await saveDevice("device", ana);

  await openAdvanced(ana);
  await page.getByRole("button", { name: "Back up" }).click();
  await page.getByLabel("Passphrase").fill(passphrase);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Create backup" }).click();
  await (await download).saveAs(join(target, "backup.skein"));

  await page.reload();
  await ana.openSettings("Privacy");
  await page.getByRole("button", { name: "Set a passphrase" }).click();
  for (const label of ["Passphrase", "Confirm passphrase"])
    await page.getByLabel(label, { exact: true }).fill(passphrase);
  await page.getByRole("button", { name: "Set passphrase" }).click();
  await expect(page.getByText("Passphrase saved")).toBeVisible();
  await saveDevice("locked-device", ana);
  await page.close();
  await appServer.stop();
}

async function withPostgres(): Promise<void> {
  const relay = await startRelay({ SKEIN_DATABASE_URL: postgres.url });
  const ana = await fillSpace("postgres");
  await addSnapshot(ana, postgres.url);
  await save("postgres-export", await exportFrom(ana.page));
  await relay.stop();
  const dump = execFileSync(findProgram("pg_dump") ?? "pg_dump", ["--inserts", postgres.url]);
  // Without psql's own commands, any client can run it.
  await save("postgres", { "dump.sql": Buffer.from(String(dump).replaceAll(/^\\.*/gm, "")) });
  const { url } = postgres;
  await saveBackup("postgres", { SKEIN_DATABASE_URL: url });
  await saveFacts("postgres", url, await PostgresStore.open({ url, clock: Date }));
}

/** A private note, a guest link, a poll, a photo, a revoked device and a synced folder, in a space of their own. */
async function withAudiences(): Promise<void> {
  const relay = await startRelay({ SKEIN_DATA: "audiences" });
  const [ana, phone, guest] = [await arrive("Ana"), await arrive(), await arrive("Gus")];
  await ana.createSpace("Garden");
  await ana.openChannel();
  await postPoll(ana, "Which day?", ["Friday", "Sunday"]);
  await ana.message("Which day?").getByRole("button", { name: "Sunday" }).click();
  await ana.openSettings("Profile");
  await addPicture(ana, "photo");
  await linkInto(ana, phone);
  await phone.openChannel();
  await expect(phone.message("Which day?")).toBeVisible();
  await ana.openSettings("Devices and recovery");
  await revokeOther(ana);
  await expect(ana.page.getByText("The keys have changed")).toBeVisible();
  await press(ana, "Close");
  await expect(phone.page.getByText("This device was revoked")).toBeVisible();
  await saveDevice("audiences-revoked", phone);

  await ana.newNote("Diary");
  await moveNote(ana, "Only me", /original is erased/);
  await ana.type("Quinces in October");
  await ana.newNote("Rota");
  await ana.type("Ana waters on Monday");
  const link = await createEditLink(ana);
  await guest.join(link);
  await expect(guest.editor).toContainText("Monday");
  await expect(guest.editor).toHaveAttribute("contenteditable", "true");
  await guest.type(", Gus on Friday");
  await expect(guest.editor).toContainText("Gus on Friday");
  await expect(ana.editor).toContainText("Gus on Friday");
  writeFileSync(join(target, "guest-link.txt"), `${link}\n`);

  const laptop = join(scratch, "laptop");
  writeFiles(join(laptop, "notes"), { "Shed/Tools.md": Buffer.from(typedNote) });
  const sync = ["sync", join(laptop, "notes"), "--once", `--data=${join(laptop, "peer")}`];
  await start("scripts/cli/main.ts", [
    ...sync,
    "--name=Laptop",
    "--link",
    await ana.invite(),
  ]).output();
  await save("audiences-folder", readFiles(laptop, ["**", "notes/.skein/**", "notes/.skein/.*"]));

  await untilIdle(ana, guest);
  await saveDevice("audiences-guest", guest);
  await saveDevice("audiences-device", ana);
  await Promise.all([ana, phone, guest].map(({ page }) => page.close()));
  await relay.stop();
  await save("audiences-sqlite", readFiles(join(scratch, "audiences")));
}

/** Connected documents. The page's last two edits are only in its database and its `localStorage`. */
async function withDocuments(): Promise<void> {
  const site = await startSdkSite({ withLazyChunks: true });
  const relay = await startRelay({ SKEIN_DATA: "documents", SKEIN_APP_ORIGINS: site.origin });
  const context = await browser.newContext();
  await makeKeysExtractable(context);
  const page = await openPlan(context, site.origin, origin);
  await appendToPlan(page, "Hall", "sent");
  await page.evaluate(`space.addFile(new File(["3 by 4"], "sizes.txt", { type: "text/plain" }))`);
  const link = await page.evaluate<string>("space.invite()");
  await runProgram(checkout, [join(scratch, "program"), "kitchen", link]);
  await expect.poll(() => readPlan(page)).toBe("Hall kitchen");
  await relay.stop();

  await appendToPlan(page, " unsent", "saved");
  await page.evaluate("provider.disconnect()");
  await appendToPlan(page, " unsaved");
  await page.goto("about:blank");
  const data = await saveBrowserData(context, site.origin);
  site.close();
  expect(data).toContain("/unsaved/");
  await save("documents-page", { "browser.json": Buffer.from(data) });
  await save("documents-program", readFiles(join(scratch, "program")));
  await save("documents-sqlite", readFiles(join(scratch, "documents")));
}

/** The order to prune is not due yet, so the store has both the snapshot and the entries. */
async function addSnapshot(owner: DeviceTab, store: Store): Promise<void> {
  const witness = await arrive("Cleo");
  await witness.join(await owner.invite());
  await expect(owner.members).toContainText("Cleo");
  await confirmSnapshot(store, owner.page, witness.page);
  await witness.page.close();
}

async function saveBackup(name: string, environment: NodeJS.ProcessEnv): Promise<void> {
  const folder = join(scratch, `${name}-backup`);
  await start("scripts/cli/main.ts", ["admin", "backup", folder], environment).output();
  await save(`${name}-backup`, readFiles(folder));
}

async function saveFacts(
  name: string,
  address: Store,
  store: SqliteStore | PostgresStore | Error,
): Promise<void> {
  if (store instanceof Error) throw store;
  const [command] = await store.dueCommands(Number.MAX_SAFE_INTEGER, 1);
  const [row] = await query(address, "SELECT id FROM push_subscriptions");
  if (command === undefined) throw new Error("The store has no order to prune.");
  const facts = await readStoreFacts(store, {
    space: command.space,
    subscriber: String(row?.["id"]),
  });
  await store.close();
  expect(facts.subscription).toContain("/phone");
  expect(facts.erased).toHaveLength(1);
  expect(facts.scheduled).toHaveLength(1);
  writeFileSync(join(target, `${name}-facts.json`), JSON.stringify(facts));
}

/** Ben joins and goes offline. His saved device can get what Ana then writes only from the store. */
async function fillSpace(store: string): Promise<DeviceTab> {
  const ana = await arrive("Ana");
  const ben = await arrive("Ben", { serviceWorkers: "allow", permissions: ["notifications"] });
  const { page } = ana;
  await ana.createSpace("Garden");
  await ben.join(await ana.invite());
  await ben.openChannel();
  await ben.say("Hello from Ben");
  await ana.openChannel();
  await expect(ana.message("Hello from Ben")).toBeVisible();
  await ana.say("The gate code is 4711");
  await expect(ben.message("The gate code")).toBeVisible();
  await subscribeToPush(ben, pushService);
  await setReminder(ben, "Hello from Ben");
  // Registers go out in order, so the second name arrives after the push register.
  for (const name of ["Benjamin", "Ben"]) {
    await ben.rename(name);
    await expect(ana.members.getByText(name, { exact: true })).toBeVisible();
  }
  // It would start the app in the page that saves the data.
  await ben.page.evaluate(async () => (await navigator.serviceWorker.ready).unregister());
  await ben.page.close();
  await saveDevice(`${store}-member`, ben);

  await ana.message("The gate code").press("Delete");
  await writeNote(ana);
  await page.getByRole("button", { name: "New conversation" }).click();
  await page.getByRole("checkbox", { name: "Ben" }).check();
  await page.keyboard.press("Enter");
  await expect(ana.composer).toHaveAccessibleName("Message to Ben");
  await ana.say("Just between us");
  await expect(ana.tick("Just between us")).toHaveAccessibleName(/Sent/);

  await ana.openChannel();
  await expect(ana.composer).toHaveAccessibleName("Message to general");
  const file = { name: "seeds.txt", mimeType: "text/plain", buffer: Buffer.from("Beans, peas\n") };
  await page.getByLabel("Files to send", { exact: true }).first().setInputFiles(file);
  await expect(
    page.getByRole("list", { name: "Files to send" }).locator("[aria-busy=false]"),
  ).toHaveCount(1);
  await ana.say("The list 🌱");
  await expect(ana.tick("The list")).toHaveAccessibleName(/Sent/);
  return ana;
}

async function setReminder(tab: DeviceTab, message: string): Promise<void> {
  await chooseFor(tab.message(message), "Remind me");
  const dialog = tab.page.getByRole("dialog", { name: "Remind me" });
  await dialog.getByRole("combobox").selectOption("Tomorrow at 9:00");
  const scheduled = tab.page.waitForResponse(
    (response) =>
      response.url().endsWith("/scheduled") && /"data"/.test(response.request().postData() ?? ""),
  );
  await dialog.getByRole("button", { name: "Set reminder" }).click();
  expect((await scheduled).status()).toBe(200);
}

async function writeNote(tab: DeviceTab): Promise<void> {
  await tab.newNote("Plan");
  await tab.editor.evaluate((editor) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData(
      "text/plain",
      "## Beds\n\n| Crop | Rows |\n|---|---|\n| Beans | 3 |\n| Peas | 2 |\n\n- [x] Dig\n- [ ] Sow\n\nWater **daily** at dawn",
    );
    editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
  });
  await expect(tab.editor.locator("td")).toHaveCount(4);
  await tab.editor.getByText("daily").dblclick();
  await tab.page.getByRole("button", { name: "Comment", exact: true }).click();
  await tab.page.getByLabel("Comment on this text").fill("Not when it rains");
  await tab.page.keyboard.press("Control+Enter");
  await expect(tab.page.getByRole("list", { name: "Open comments" })).toContainText("rains");
}

async function arrive(name?: string, options?: BrowserContextOptions): Promise<DeviceTab> {
  const context = await browser.newContext({ serviceWorkers: "block", ...options });
  await exposeSnapshotPolicy(context, checkout);
  await keepToRelays(context);
  await makeKeysExtractable(context);
  const tab = await openTab(context, origin);
  if (name !== undefined) await tab.introduce(name);
  return tab;
}

function start(script: string, args: string[], environment = {}): UserCommand {
  const command = new UserCommand(
    scratch,
    [process.execPath, join(checkout, script), ...args],
    environment,
  );
  started.push(command);
  return command;
}

async function startRelay(environment: NodeJS.ProcessEnv): Promise<UserCommand> {
  const relay = start("server/src/main.ts", [], {
    SKEIN_PORT: String(port),
    SKEIN_PUSH_SERVICES: pushService.origin,
    ...environment,
  });
  await relay.address();
  return relay;
}

async function saveDevice(name: string, { page }: DeviceTab): Promise<void> {
  await save(name, { "browser.json": Buffer.from(await saveBrowserData(page.context(), origin)) });
}

async function save(name: string, files: Files): Promise<void> {
  writeFileSync(join(target, `${name}.zip`), await zip(files));
}
