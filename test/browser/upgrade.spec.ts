/**
 * Opens data written by each release (test/upgrade/main.ts), and compares its contents with the export
 * that the release made of the same data.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { mock } from "node:test";
import { type Browser, expect } from "@playwright/test";
import manifest from "../../package.json" with { type: "json" };
import { UserCommand } from "../support/command.ts";
import { untilIdle } from "../support/idle.ts";
import { findProgram } from "../support/local-server.ts";
import { PostgresServer } from "../support/postgres.ts";
import { PushService } from "../support/push-service.ts";
import { blankPage, loadBrowserData } from "../upgrade/browser-data.ts";
import { eraseAndRecover, openPlan, readPlan, runProgram } from "../upgrade/documents.ts";
import {
  exportFrom,
  type Files,
  firstRelease,
  fixtures,
  origin,
  passphrase,
  port,
  readFiles,
  releases,
  typedNote,
  unzip,
  writeFiles,
} from "../upgrade/fixture.ts";
import { query, type Store } from "../upgrade/query.ts";
import { frequentSweeps, prune } from "../upgrade/snapshots.ts";
import { type DeviceTab, keepToRelays, openTab } from "./harness/device.ts";
import { fullBrowser } from "./harness/launch.ts";
import { press, protectWords, readWords, recoverWith, revokeOther } from "./harness/own-devices.ts";
import { pushWorker, subscribingTo } from "./harness/push.ts";
import { startSdkSite } from "./harness/sdk-site.ts";
import { test } from "./harness/test.ts";

// The tests share one port.
test.describe.configure({ mode: "default" });

const root = join(import.meta.dirname, "../..");
const cleanups: (() => unknown)[] = [];
let folder = "";
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "skein-upgrade-"));
});
test.afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  rmSync(folder, { recursive: true });
});

/** space.json, with the bytes of each attachment in place of its path. */
function contents(files: Files, ignored: readonly string[] = []) {
  return JSON.parse(String(files["Garden/space.json"]), (key, value: unknown) => {
    if (key === "version" || ignored.includes(key)) return undefined;
    const isAttachment = key === "path" && !String(value).endsWith(".md");
    return isAttachment ? files[`Garden/${String(value)}`]?.toString("base64") : value;
  }) as Record<string, unknown>;
}

/** Later versions may add fields, but not add, change or lose a list item. */
function expectSame(actual: Files, expected: Files, ignored?: readonly string[]) {
  expect(contents(actual, ignored)).toMatchObject(contents(expected, ignored));
}

async function expectWhole(tab: DeviceTab, expected: Files) {
  await tab.page.getByRole("region", { name: "Direct messages" }).getByRole("link").click();
  await expect(tab.message("Just between us")).toBeVisible();
  await tab.openNote("Plan");
  await expect(tab.editor.locator("th, td")).toContainText([
    "Crop",
    "Rows",
    "Beans",
    "3",
    "Peas",
    "2",
  ]);
  await expect(tab.editor.getByRole("checkbox", { checked: true })).toHaveCount(1);
  await expect(async () => expectSame(await exportFrom(tab.page), expected)).toPass({
    timeout: 25_000,
  });
}

for (const release of releases) {
  const fixture = (name: string) => unzip(join(fixtures, release, `${name}.zip`));
  // Every run takes place an hour after the data was written, so no retention period ever ends.
  const createdMs = Date.parse(readFileSync(join(fixtures, release, "created.txt"), "utf8").trim());
  const setClock = `{
    const now = Date.now;
    Date.now = () => now() + ${createdMs + 3_600_000 - Date.now()};
    globalThis.Date = new Proxy(Date, {
      construct: (target, args, newTarget) =>
        Reflect.construct(target, args.length > 0 ? args : [Date.now()], newTarget),
    });
  }`;
  const withClock = `--import=data:text/javascript,${encodeURIComponent(setClock)}`;

  const skein = (args: string[], environment = {}) => {
    const main = join(root, "scripts/cli/main.ts");
    const options = args[0] === "serve" ? [withClock, frequentSweeps(root)] : [withClock];
    const command = new UserCommand(
      folder,
      [process.execPath, ...options, main, ...args],
      environment,
    );
    cleanups.push(() => command.stop("SIGKILL"));
    return command;
  };
  const serve = (environment = {}) => skein(["serve", `--port=${port}`], environment).address();
  const serveStore = async (kind: string, environment = {}): Promise<Store> => {
    if (kind === "sqlite") {
      writeFiles(join(folder, "data"), await fixture("sqlite"));
      await serve(environment);
      return join(folder, "data");
    }
    test.skip(!process.env["CI"] && !findProgram("postgres"), "PostgreSQL is not installed");
    const postgres = await PostgresServer.start();
    cleanups.push(() => postgres.dispose());
    await query(postgres.url, String((await fixture("postgres"))["dump.sql"]));
    await serve({ ...environment, SKEIN_DATABASE_URL: postgres.url });
    return postgres.url;
  };
  const open = async (browser: Browser, device?: string) => {
    const context = await browser.newContext();
    await keepToRelays(context);
    await context.addInitScript(setClock);
    if (device)
      await loadBrowserData(context, origin, String((await fixture(device))["browser.json"]));
    return openTab(context, origin);
  };
  const exportPeer = async () => {
    await skein(["peer", "--export=export"]).output();
    return readFiles(join(folder, "export"));
  };

  // Unless a test loads a store, the relay is empty and can supply nothing.
  test.describe(`the current version, given data from release ${release},`, () => {
    test("opens a browser's data", async ({ browser }) => {
      await serve();
      await expectWhole(await open(browser, "device"), await fixture("device-export"));
    });

    test("opens a browser's passphrase-protected data", async ({ browser }) => {
      await serve();
      const tab = await open(browser, "locked-device");
      await tab.page.getByLabel(/passphrase/i).fill(passphrase);
      await tab.page.keyboard.press("Enter");
      await expectWhole(tab, await fixture("device-export"));
    });

    test("restores a backup", async ({ browser }) => {
      await serve();
      const tab = await open(browser);
      const { page } = tab;
      await page.getByRole("button", { name: "I use Skein on another device" }).click();
      await page.getByRole("button", { name: /backup/ }).click();
      await page.locator("input[type=file]").setInputFiles(join(fixtures, release, "backup.skein"));
      await page.getByLabel("Passphrase").fill(passphrase);
      await page.keyboard.press("Enter");
      await expectWhole(tab, await fixture("device-export"));
    });

    test("opens a SQLite relay store, which then accepts a device's unsent changes", async ({
      browser,
    }) => {
      await serveStore("sqlite");
      const ben = await open(browser, "sqlite-member");
      await expectWhole(ben, await fixture("sqlite-export"));
      await open(browser, "device");
      await expect(ben.editor).toContainText("Written offline.");
      await ben.openChannel();
      await expect(ben.message("Not sent yet")).toBeVisible();
    });

    test("recovers an identity from its recovery words and revokes its first device", async ({
      browser,
    }) => {
      await serveStore("sqlite");
      const first = await open(browser, "device");
      const words = await readWords(first);
      const second = await open(browser);
      await recoverWith(second, words);
      await expectWhole(second, await fixture("device-export"));
      await protectWords(second, words);
      await expect(second.page.getByText("Can be fully revoked", { exact: true })).toHaveCount(2);
      await revokeOther(second, words);
      await expect(first.page.getByText("This device was revoked")).toBeVisible();
    });

    test("opens a PostgreSQL relay store", async ({ browser }) => {
      await serveStore("postgres");
      await expectWhole(await open(browser, "postgres-member"), await fixture("postgres-export"));
    });

    test("opens a command-line client's data folder and exports the expected content", async () => {
      writeFiles(join(folder, "peer"), await fixture("peer"));
      await serve();
      const peer = skein(["peer"]);
      await peer.printed(/Garden/);
      expect(await peer.stop()).toBe(0);
      const expected = await fixture("sqlite-export");
      expectSame(await exportPeer(), expected);

      const database = new DatabaseSync(join(folder, "peer/peer.db"));
      database.exec("DELETE FROM messages WHERE key = (SELECT min(key) FROM messages)");
      database.close();
      const damaged = await exportPeer();
      expect(() => expectSame(damaged, expected)).toThrow("toMatchObject");
    });

    test("imports an exported space", async () => {
      const exported = await fixture("device-export");
      writeFiles(join(folder, "old"), exported);
      await skein(["peer", "--import=old", "--relay-only", `--relay=${await serve()}`]).output();
      // An import creates a new space, in which the importer writes everything.
      expectSame(await exportPeer(), exported, [
        "members",
        "id",
        "at",
        "author",
        "createdAt",
        "createdBy",
      ]);
    });

    if (release === firstRelease) return;

    test("restores a relay backup, after which a device that had missed a message's deletion stops showing the message", async ({
      browser,
    }) => {
      const empty = skein(["serve", `--port=${port}`, "--data=empty"]);
      await empty.address();
      const ben = await open(browser, "sqlite-member");
      await ben.openChannel();
      await expect(ben.message("The gate code")).toBeVisible();
      await ben.page.goto("about:blank");
      await empty.stop();

      writeFiles(join(folder, "backup"), await fixture("sqlite-backup"));
      await skein(["admin", "restore", "backup"]).output();
      await serve();
      await ben.page.goto(origin);
      await expectWhole(ben, await fixture("sqlite-export"));
      await ben.openChannel();
      await expect(ben.message("The list")).toBeVisible();
      await expect(ben.message("The gate code")).toHaveCount(0);
    });

    for (const kind of ["sqlite", "postgres"]) {
      test(`shows a member the whole space from a snapshot after the ${kind} relay has deleted its old log entries`, async ({
        browser,
      }) => {
        await prune(await serveStore(kind));
        await expectWhole(await open(browser, `${kind}-member`), await fixture(`${kind}-export`));
      });
    }

    test("keeps a push subscription working on a device that has not opened the app since the upgrade", async ({
      playwright,
    }) => {
      using service = await PushService.start();
      await serveStore("sqlite", { SKEIN_PUSH_SERVICES: service.origin });
      // The headless shell has no notifications.
      await using browser = await playwright.chromium.launch(fullBrowser());
      const ben = await browser.newContext({
        serviceWorkers: "allow",
        permissions: ["notifications"],
      });
      await loadBrowserData(ben, origin, String((await fixture("sqlite-member"))["browser.json"]));
      const page = await blankPage(ben, origin);
      await page.evaluate(async () => {
        await navigator.serviceWorker.register("/service-worker.js");
        await navigator.serviceWorker.ready;
      });
      await page.close();
      const { inWorker, deliver, payload, shown } = await pushWorker(ben, origin, service);
      // The recorded endpoint is gone. Replacing it needs both the device's row and the relay's.
      await inWorker(`${setClock} ${subscribingTo(service.subscription("renewed"))}
        new Promise((waitUntil) => dispatchEvent(Object.assign(new Event("pushsubscriptionchange"), { waitUntil })))`);
      await open(browser, "device");
      // The service checks the expiry of the relay's signature.
      const clock = mock.method(Date, "now", () => createdMs + 7_200_000);
      await deliver(await payload(0).finally(() => clock.mock.restore()));
      await expect.poll(shown).toMatchObject([{ title: "Ana in #general", body: "Not sent yet" }]);
    });

    // 0.2.0 had none of these features.
    if (release === "cf74387b") return;

    test("preserves a private note, a poll, a device revocation and a guest link", async ({
      browser,
    }) => {
      writeFiles(join(folder, "data"), await fixture("audiences-sqlite"));
      await serve();
      const ana = await open(browser, "audiences-device");
      await ana.page.getByRole("region", { name: "Notes for Only me" }).getByText("Diary").click();
      await expect(ana.editor).toHaveText("Quinces in October");
      await ana.openChannel();
      const poll = ana.message("Which day?");
      await expect(poll.getByRole("button", { name: /Sunday.*1 vote/ })).toBeVisible();
      await ana.openSettings("Devices and recovery");
      const former = ana.page.getByRole("region", { name: "Former devices" });
      await expect(former).toContainText("The keys have changed");
      await expect(ana.page.getByText(`Skein ${manifest.version}`)).toBeVisible();
      await press(ana, "Close");
      const phone = await open(browser, "audiences-revoked");
      await expect(phone.page.getByText("This device was revoked")).toBeVisible();

      const guest = await open(browser, "audiences-guest");
      await expect(guest.editor).toHaveText("Ana waters on Monday, Gus on Friday");
      await guest.type(" at six");
      await ana.openNote("Rota");
      await expect.poll(() => ana.lines()).toEqual(["Ana waters on Monday, Gus on Friday at six"]);
      const newcomer = await open(browser);
      await newcomer.introduce("Hana");
      await newcomer.join(readFileSync(join(fixtures, release, "guest-link.txt"), "utf8").trim());
      await expect(newcomer.editor).toContainText("Gus on Friday at six");
    });

    test("resumes a synced folder with an edit in each direction", async ({ browser }) => {
      writeFiles(join(folder, "data"), await fixture("audiences-sqlite"));
      const laptop = await fixture("audiences-folder");
      writeFiles(folder, laptop);
      await serve();
      const ana = await open(browser, "audiences-device");
      await ana.openNote("Rota");
      await ana.type(" only");
      await untilIdle(ana);
      const edited = typedNote.replace("Spade", "Fork");
      writeFiles(folder, { "notes/Shed/Tools.md": Buffer.from(edited) });
      await skein(["sync", "notes", "--once"]).output();
      const files = Object.entries(readFiles(join(folder, "notes")));
      expect(Object.fromEntries(files.map(([path, bytes]) => [path, String(bytes)]))).toEqual({
        "Rota.md": "Ana waters on Monday, Gus on Friday only\n",
        "Shed/Tools.md": edited,
        "Welcome.md": String(laptop["notes/Welcome.md"]),
      });
      await ana.page.getByRole("button", { name: "Find", exact: true }).click();
      await ana.page.getByRole("dialog").getByRole("combobox").fill("Tools");
      await ana.page.getByRole("option", { name: /Tools/ }).first().click();
      await expect(ana.editor.locator("p")).toHaveText([
        "Oil the shears [due:: 2031-05-04]",
        "Fork",
        "Rake {{< icon >}}",
      ]);
    });

    // 0.3.0 had none of these features.
    if (release === "960c3210") return;

    test("shows a stored profile photo, and syncs a note to a new folder with its Markdown as originally typed", async ({
      browser,
    }) => {
      writeFiles(join(folder, "data"), await fixture("audiences-sqlite"));
      await serve();
      const ana = await open(browser, "audiences-device");
      await ana.openChannel();
      const photo = ana.message("Which day?").locator(".avatar img");
      await photo.evaluate((image: HTMLImageElement) => image.decode());
      await skein(["sync", "notes", "--once", "--link", await ana.invite()]).output();
      expect(readFileSync(join(folder, "notes/Shed/Tools.md"), "utf8")).toBe(typedNote);
    });

    test("opens documents that a web page stored with the SDK, including edits not yet sent or fully saved", async ({
      context,
    }) => {
      const site = await startSdkSite({ withLazyChunks: true });
      cleanups.push(() => site.close());
      await context.addInitScript(setClock);
      const stored = await fixture("documents-page");
      await loadBrowserData(context, site.origin, String(stored["browser.json"]));
      const page = await openPlan(context, site.origin, origin);
      const plan = "Hall kitchen unsent unsaved";
      await expect.poll(() => readPlan(page)).toBe(plan);

      writeFiles(join(folder, "data"), await fixture("documents-sqlite"));
      writeFiles(join(folder, "program"), await fixture("documents-program"));
      await serve({ SKEIN_APP_ORIGINS: site.origin });
      await page.evaluate("space.sync()");
      expect(await runProgram(root, [join(folder, "program"), "attic"], [withClock])).toEqual({
        plan: `${plan} attic`,
        board: ["kitchen", "attic"],
      });
      await expect.poll(() => readPlan(page)).toBe(`${plan} attic`);
      expect(await eraseAndRecover(page, origin)).toEqual({ leftovers: [], plan: `${plan} attic` });
    });
  });
}
