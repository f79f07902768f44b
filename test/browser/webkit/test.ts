/** Adds a WebKit browser with a new profile, and a second site to navigate to. */
import { once } from "node:events";
import { mkdtempDisposable } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test as base } from "../harness/test.ts";
import { WebKitBrowser } from "./browser.ts";
import { startDesktop } from "./desktop.ts";

export const test = base.extend<{ webkit: WebKitBrowser; otherSite: string }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from it.
  webkit: async ({}, provide, info) => {
    await using folder = await mkdtempDisposable(join(tmpdir(), "skein-webkit-"));
    await using desktop = await startDesktop(folder.path);
    await using webkit = new WebKitBrowser(desktop, folder.path);
    const version = await webkit.command<number[]>("version");
    process.stdout.write(`WebKitGTK ${version.join(".")}\n`);
    await provide(webkit);
    if (info.status !== "passed") await webkit.command("screenshot", info.outputPath("webkit.png"));
  },
  // oxlint-disable-next-line no-empty-pattern -- As above.
  otherSite: async ({}, provide) => {
    const server = createServer((_, response) =>
      response.setHeader("Content-Type", "text/html").end("<!doctype html><h1>Another site</h1>"),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    await provide(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    server.close().closeAllConnections();
  },
});
