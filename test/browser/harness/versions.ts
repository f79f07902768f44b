/** A relay and devices that each run the code of a chosen checkout. */
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext } from "@playwright/test";
import { UserCommand } from "../../support/command.ts";
import { freePort } from "../../support/free-port.ts";
import { exposeSnapshotPolicy, frequentSweeps } from "../../upgrade/snapshots.ts";
import { type DeviceTab, keepToRelays, openTab } from "./device.ts";

export interface VersionedRelay extends AsyncDisposable {
  readonly origin: string;
  readonly data: string;
}

export async function startRelayOf(checkout: string): Promise<VersionedRelay> {
  const data = mkdtempSync(join(tmpdir(), "skein-versions-"));
  const port = await freePort();
  const relay = new UserCommand(
    data,
    [process.execPath, frequentSweeps(checkout), join(checkout, "server/src/main.ts")],
    { SKEIN_HOST: "127.0.0.1", SKEIN_PORT: String(port), SKEIN_DATA: data },
  );
  await relay.address();
  return {
    origin: `http://localhost:${port}`,
    data,
    async [Symbol.asyncDispose]() {
      await relay.stop("SIGKILL");
      rmSync(data, { recursive: true });
    },
  };
}

/** The app comes from `checkout` whatever the relay serves, as it does from a service worker's cache. */
export async function openDeviceOf(
  checkout: string,
  browser: Browser,
  { origin }: VersionedRelay,
  name?: string,
): Promise<DeviceTab> {
  // Chromium does not count a page that Playwright supplies as coming from loopback.
  const context = await browser.newContext({ permissions: ["local-network-access"] });
  await keepToRelays(context);
  await serveApp(context, checkout);
  const tab = await openTab(context, origin);
  if (name !== undefined) await tab.introduce(name);
  return tab;
}

/** A later call takes precedence, so the next reload updates the device. */
export async function serveApp(context: BrowserContext, checkout: string): Promise<void> {
  const dist = join(checkout, "client/dist");
  const files = new Set(globSync("**/*.*", { cwd: dist }));
  const fileOf = ({ pathname }: URL): string => pathname.slice(1) || "index.html";
  await context.route(
    (url) => files.has(fileOf(url)),
    (route) => route.fulfill({ path: join(dist, fileOf(new URL(route.request().url()))) }),
  );
  await exposeSnapshotPolicy(context, checkout);
}
