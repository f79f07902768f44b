/**
 * Opens data written by each release (test/upgrade/main.ts), and compares its contents with the export
 * that the release made of the same data.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type Browser, expect } from "@playwright/test";
import { Client } from "pg";
import { UserCommand } from "../support/command.ts";
import { findProgram } from "../support/local-server.ts";
import { PostgresServer } from "../support/postgres.ts";
import { loadBrowserData } from "../upgrade/browser-data.ts";
import {
  exportFrom,
  type Files,
  fixtures,
  origin,
  passphrase,
  port,
  readFiles,
  unzip,
  writeFiles,
} from "../upgrade/fixture.ts";
import { type DeviceTab, keepToRelays, openTab } from "./harness/device.ts";
import { test } from "./harness/test.ts";

// The tests share one port.
test.describe.configure({ mode: "default" });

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

for (const release of readdirSync(fixtures)) {
  const fixture = (name: string) => unzip(join(fixtures, release, `${name}.zip`));
  // Every run takes place an hour after the data was written, so no retention period ever ends.
  const createdMs = Date.parse(readFileSync(join(fixtures, release, "created.txt"), "utf8").trim());
  const setClock = `{ const now = Date.now; Date.now = () => now() + ${createdMs + 3_600_000 - Date.now()}; }`;

  const skein = (args: string[], environment = {}) => {
    const clock = `--import=data:text/javascript,${encodeURIComponent(setClock)}`;
    const main = join(import.meta.dirname, "../../scripts/cli/main.ts");
    const command = new UserCommand(folder, [process.execPath, clock, main, ...args], environment);
    cleanups.push(() => command.stop("SIGKILL"));
    return command;
  };
  const serve = (environment = {}) => skein(["serve", `--port=${port}`], environment).address();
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
  test.describe(`data of ${release}`, () => {
    test("a browser's data", async ({ browser }) => {
      await serve();
      await expectWhole(await open(browser, "device"), await fixture("device-export"));
    });

    test("a browser's data behind a passphrase", async ({ browser }) => {
      await serve();
      const tab = await open(browser, "locked-device");
      await tab.page.getByLabel(/passphrase/i).fill(passphrase);
      await tab.page.keyboard.press("Enter");
      await expectWhole(tab, await fixture("device-export"));
    });

    test("a backup", async ({ browser }) => {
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

    test("a SQLite store, which then takes a device's unsent changes", async ({ browser }) => {
      writeFiles(join(folder, "data"), await fixture("sqlite"));
      await serve();
      const ben = await open(browser, "sqlite-member");
      await expectWhole(ben, await fixture("sqlite-export"));
      await open(browser, "device");
      await expect(ben.editor).toContainText("Written offline.");
      await ben.openChannel();
      await expect(ben.message("Not sent yet")).toBeVisible();
    });

    test("a PostgreSQL store", async ({ browser }) => {
      test.skip(!process.env["CI"] && !findProgram("postgres"), "PostgreSQL is not installed");
      const postgres = await PostgresServer.start();
      cleanups.push(() => postgres.dispose());
      const client = new Client(postgres.url);
      await client.connect();
      await client.query(String((await fixture("postgres"))["dump.sql"]));
      await client.end();
      await serve({ SKEIN_DATABASE_URL: postgres.url });
      await expectWhole(await open(browser, "postgres-member"), await fixture("postgres-export"));
    });

    test("a peer folder, where the comparison notices a lost record", async () => {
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

    test("an export", async () => {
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
  });
}
