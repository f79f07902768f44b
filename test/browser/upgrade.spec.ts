/**
 * The data of each release (test/upgrade/main.ts) that needs a browser: IndexedDB's migrations, the
 * service worker and `skein/browser`. test/conformance/upgrade opens the rest.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { type Browser, expect } from "@playwright/test";
import manifest from "../../package.json" with { type: "json" };
import { programPath } from "../../scripts/test/programs.ts";
import { UserCommand } from "../support/command.ts";
import { PushService } from "../support/push-service.ts";
import { blankPage, loadBrowserData } from "../upgrade/browser-data.ts";
import { eraseAndRecover, openPlan, readPlan, runProgram } from "../upgrade/documents.ts";
import {
  clockOffsetMs,
  clockScript,
  contents,
  exportFrom,
  type Files,
  fixtures,
  origin,
  port,
  preloading,
  releasesSince,
  unzip,
  writeFiles,
} from "../upgrade/fixture.ts";
import { type DeviceTab, keepToRelays, openTab } from "./harness/device.ts";
import { fullBrowser } from "./harness/launch.ts";
import { protectWords, readWords, recoverWith, revokeOther } from "./harness/own-devices.ts";
import { pushWorker, subscribingTo } from "./harness/push.ts";
import { type SdkSite, startSdkSite } from "./harness/sdk-site.ts";
import { test } from "./harness/test.ts";

// The tests share one port.
test.describe.configure({ mode: "default" });

const root = join(import.meta.dirname, "../..");
const [, oldest] = releasesSince("0.1.0")[0]!;
const fixture = (release: string, name: string): Promise<Files> =>
  unzip(join(fixtures, release, `${name}.zip`));
const browserData = async (release: string, name: string): Promise<string> =>
  String((await fixture(release, name))["browser.json"]);

/** Starts `skein serve` in a new folder with these files as its data. */
async function serve(release: string, data: Files, environment = {}) {
  const folder = mkdtempSync(join(tmpdir(), "skein-upgrade-"));
  writeFiles(join(folder, "data"), data);
  const main = [preloading(clockScript(release)), programPath("skein")];
  const words = [process.execPath, ...main, "serve", `--port=${port}`];
  const relay = new UserCommand(folder, words, environment);
  await relay.address();
  return {
    folder,
    async [Symbol.asyncDispose]() {
      await relay.stop("SIGKILL");
      rmSync(folder, { recursive: true });
    },
  };
}

async function open(browser: Browser, release: string, device?: string): Promise<DeviceTab> {
  const context = await browser.newContext();
  await keepToRelays(context);
  await context.addInitScript(clockScript(release));
  if (device) await loadBrowserData(context, origin, await browserData(release, device));
  return openTab(context, origin);
}

test.describe("beside an empty relay, the app", () => {
  let relay: AsyncDisposable;
  test.beforeAll(async () => {
    relay = await serve(oldest, {});
  });
  test.afterAll(() => relay[Symbol.asyncDispose]());

  for (const [version, release] of releasesSince("0.1.0")) {
    test(`opens a browser's data from ${version}`, async ({ browser }) => {
      const tab = await open(browser, release, "device");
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
      const expected = contents(await fixture(release, "device-export"));
      await expect(async () =>
        expect(contents(await exportFrom(tab.page))).toMatchObject(expected),
      ).toPass({ timeout: 25_000 });
    });
  }

  for (const [version, release] of releasesSince("0.4.0")) {
    test(`shows a poll, a profile photo and the updated device from ${version}`, async ({
      browser,
    }) => {
      const ana = await open(browser, release, "audiences-device");
      await ana.openChannel();
      const poll = ana.message("Which day?");
      await expect(poll.getByRole("button", { name: /Sunday.*1 vote/ })).toBeVisible();
      await poll.locator(".avatar img").evaluate((image: HTMLImageElement) => image.decode());
      await ana.openSettings("Devices and recovery");
      await expect(ana.page.getByText(`Skein ${manifest.version}`)).toBeVisible();
    });
  }
});

test("an identity from 0.1.0 is recovered from its words, which are then needed to revoke its first device", async ({
  browser,
}) => {
  await using _relay = await serve(oldest, await fixture(oldest, "sqlite"));
  const first = await open(browser, oldest, "device");
  const words = await readWords(first);
  const second = await open(browser, oldest);
  await recoverWith(second, words);
  await second.openNote("Plan");
  await protectWords(second, words);
  await expect(second.page.getByText("Can be fully revoked", { exact: true })).toHaveCount(2);
  await revokeOther(second, words);
  await expect(first.page.getByText("This device was revoked")).toBeVisible();
});

test.describe("on a device that has not opened the app since the upgrade,", () => {
  // The headless shell has no notifications.
  let browser: Browser;
  test.beforeAll(async ({ playwright }) => {
    browser = await playwright.chromium.launch(fullBrowser());
  });
  test.afterAll(() => browser.close());

  for (const [version, release] of releasesSince("0.2.0")) {
    test(`a push subscription from ${version} keeps working`, async () => {
      using service = await PushService.start();
      const environment = { SKEIN_PUSH_SERVICES: service.origin };
      await using _relay = await serve(release, await fixture(release, "sqlite"), environment);
      await using ben = await browser.newContext({
        serviceWorkers: "allow",
        permissions: ["notifications"],
      });
      await loadBrowserData(ben, origin, await browserData(release, "sqlite-member"));
      const page = await blankPage(ben, origin);
      await page.evaluate(async () => {
        await navigator.serviceWorker.register("/service-worker.js");
        await navigator.serviceWorker.ready;
      });
      await page.close();
      const { inWorker, deliver, payload, shown } = await pushWorker(ben, origin, service);
      // The recorded endpoint is gone. Replacing it needs both the device's row and the relay's.
      await inWorker(`${clockScript(release)} ${subscribingTo(service.subscription("renewed"))}
        new Promise((waitUntil) => dispatchEvent(Object.assign(new Event("pushsubscriptionchange"), { waitUntil })))`);
      await using _ana = (await open(browser, release, "device")).page.context();
      // The service checks the expiry of the relay's signature.
      const laterMs = Date.now() + clockOffsetMs(release) + 3_600_000;
      const clock = mock.method(Date, "now", () => laterMs);
      await deliver(await payload(0).finally(() => clock.mock.restore()));
      await expect.poll(shown).toMatchObject([{ title: "Ana in #general", body: "Not sent yet" }]);
    });
  }
});

test.describe("skein/browser", () => {
  let site: SdkSite;
  test.beforeAll(async () => {
    site = await startSdkSite({ withLazyChunks: true });
  });
  test.afterAll(() => site.close());

  for (const [version, release] of releasesSince("0.4.0")) {
    test(`opens a page's documents from ${version}, including edits not yet sent or fully saved`, async ({
      context,
    }) => {
      await context.addInitScript(clockScript(release));
      await loadBrowserData(context, site.origin, await browserData(release, "documents-page"));
      const page = await openPlan(context, site.origin, origin);
      const plan = "Hall kitchen unsent unsaved";
      await expect.poll(() => readPlan(page)).toBe(plan);
      const readFiles = `space.files().then((all) => Promise.all(all.map(async ({ id }) => (await space.getFile(id)).text())))`;
      expect(await page.evaluate(readFiles)).toEqual(version === "0.4.0" ? [] : ["3 by 4"]);

      const data = await fixture(release, "documents-sqlite");
      await using relay = await serve(release, data, { SKEIN_APP_ORIGINS: site.origin });
      const program = join(relay.folder, "program");
      writeFiles(program, await fixture(release, "documents-program"));
      await page.evaluate("space.sync()");
      expect(
        await runProgram(root, [program, "attic"], [preloading(clockScript(release))]),
      ).toEqual({
        plan: `${plan} attic`,
        board: ["kitchen", "attic"],
      });
      await expect.poll(() => readPlan(page)).toBe(`${plan} attic`);
      expect(await eraseAndRecover(page, origin)).toEqual({ leftovers: [], plan: `${plan} attic` });
    });
  }
});
