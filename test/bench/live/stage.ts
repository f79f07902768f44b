/** Sets up two pages that have one document open, and the server between them. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { chromium } from "@playwright/test";
import { headlessLaunchOptions } from "../../../scripts/chromium.ts";
import { type DeviceTab, keepToRelays, openTab } from "../../browser/harness/device.ts";
import { RelayProcess } from "../../browser/harness/relay-process.ts";
import { freePort } from "../../support/free-port.ts";
import type { LivePage } from "../browser/live/main.ts";
import { openSlowLink } from "../newcomer/slow-link.ts";
import { ServerProcess } from "../relay/load.ts";
import { installProbe, type Probe } from "./probe.ts";

declare const live: LivePage;
declare const probe: Probe;

/** `notes` is the app. The others are the benchmark's page. */
export type Product = "notes" | "skein" | "stock" | "bare";
/** `distant` is a relay with a round trip of 50 ms. With `direct`, the relay is stopped. */
export type Route = "relay" | "distant" | "direct" | "tabs";

export interface Person {
  readonly tab: DeviceTab;
  /** Of all the browser's processes. */
  cpuMs(): Promise<number>;
}

export interface Stage extends AsyncDisposable {
  readonly ana: Person;
  readonly ben: Person;
  readonly server: string;
  readonly link: string;
  /** How often the relay has paused or refused a client. */
  limited(): Promise<number>;
}

export const noteTitle = "Plans";
/** Every writer has a paragraph. */
export const writersMax = 10;
const distantLink = { roundTripMs: 50, downBitsPerSecond: Infinity, upBitsPerSecond: Infinity };
/** Covers the app's lazy downloads and its first receipts. */
const settleMs = 3_000;
const limitMetrics =
  /^skein_(?:\w+\{.*"(?:429|4429|too_often|too_many)".*\}|dropped_connections_total|\w*pauses_total) (\d+)$/gm;

/** @param page the address of the benchmark's page. */
export async function openStage(product: Product, route: Route, page: string): Promise<Stage> {
  await using started = new AsyncDisposableStack();
  const { server, relay, limited } = await startServer(started, product, route, page);
  const address = product === "notes" ? server : `${page}?provider=${product}&server=${server}`;
  const ana = await launch(started, route, address);
  const link = await (product === "notes" ? createNote(ana.tab) : invitation(ana.tab));
  if (product !== "bare") {
    await ana.tab.type("a\n".repeat(writersMax));
    await ana.tab.caretAtEndOf(0);
  }
  const ben =
    route === "tabs"
      ? { ...ana, tab: await openTab(ana.tab.page.context(), ana.tab.page.url()) }
      : await launch(started, route, product === "notes" ? server : link);
  if (product === "notes" && route !== "tabs") {
    await ben.tab.introduce("Ben");
    await ben.tab.join(link);
    await ben.tab.openNote(noteTitle);
  }
  if (product === "bare") await invitation(ben.tab);
  else {
    await ben.tab.editor.locator("p").nth(writersMax).waitFor();
    await ben.tab.caretAtEndOf(1);
  }
  if (route === "direct") await ben.tab.page.waitForFunction(() => probe.hasPeer);
  if (product === "notes") for (const { tab } of [ana, ben]) await tab.keptForOffline();
  await pause(settleMs);
  if (route === "direct") await relay?.down();
  const kept = started.move();
  return { ana, ben, server, link, limited, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

async function startServer(
  started: AsyncDisposableStack,
  product: Product,
  route: Route,
  page: string,
): Promise<Pick<Stage, "server" | "limited"> & { readonly relay?: RelayProcess }> {
  const proxyPort = route === "distant" ? await freePort() : undefined;
  const reach = async (port: number): Promise<number> => {
    if (proxyPort !== undefined) started.use(await openSlowLink(proxyPort, port, distantLink));
    return proxyPort ?? port;
  };
  if (product === "stock" || product === "bare") {
    const server = await ServerProcess.start(product === "stock" ? "y-websocket" : "bare");
    started.defer(() => server.stop());
    return { server: `ws://127.0.0.1:${await reach(server.port)}`, limited: async () => 0 };
  }
  const adminPort = await freePort();
  const relay = await RelayProcess.start({
    SKEIN_APP_ORIGINS: new URL(page).origin,
    SKEIN_ADMIN_PORT: String(adminPort),
    ...(proxyPort !== undefined && { SKEIN_ORIGIN: `http://localhost:${proxyPort}` }),
  });
  started.defer(() => relay.remove());
  const limited = async (): Promise<number> => {
    const metrics = await (await fetch(`http://127.0.0.1:${adminPort}/metrics`)).text();
    return [...metrics.matchAll(limitMetrics)].reduce((sum, [, count]) => sum + Number(count), 0);
  };
  return { server: `http://localhost:${await reach(relay.port)}`, relay, limited };
}

async function launch(started: AsyncDisposableStack, route: Route, url: string): Promise<Person> {
  // Without a profile, Chromium holds IndexedDB in memory.
  const profile = await mkdtemp(join(tmpdir(), "skein-live-"));
  started.defer(() => rm(profile, { recursive: true }));
  const context = started.use(
    await chromium.launchPersistentContext(profile, headlessLaunchOptions()),
  );
  if (route !== "direct") await keepToRelays(context);
  await context.addInitScript(installProbe);
  context.on("weberror", (error) => process.stderr.write(`${String(error.error())}\n`));
  const session = await context.browser()?.newBrowserCDPSession();
  if (session === undefined) throw new Error("the context has no browser");
  return {
    tab: await openTab(context, url),
    async cpuMs() {
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1_000, 0);
    },
  };
}

/** Returns an invite. */
async function createNote(tab: DeviceTab): Promise<string> {
  await tab.introduce("Ana");
  await tab.createSpace("Garden");
  const link = await tab.invite();
  await tab.newNote(noteTitle);
  return link;
}

async function invitation({ page }: DeviceTab): Promise<string> {
  await page.waitForFunction(() => "live" in globalThis);
  return page.evaluate(() => live.invite());
}
