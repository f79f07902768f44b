/** Builds a page of `browser/` as the app is built, and serves it to Chromium. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "@playwright/test";
import { build, preview } from "vite";
import { chromiumLaunchOptions } from "../../scripts/chromium.ts";

/** @param run Receives a function that opens the page in a new browser on each call. */
export async function withPage<T>(
  folder: string,
  run: (
    inBrowser: <R>(ask: (page: Page) => Promise<R>) => Promise<R>,
    address: string,
  ) => Promise<T>,
): Promise<T> {
  const outDir = await mkdtemp(join(tmpdir(), "skein-bench-"));
  const root = join(import.meta.dirname, folder);
  const common = { configFile: false, root, logLevel: "error" } as const;
  await build({
    ...common,
    worker: { format: "es" },
    build: { outDir, target: ["chrome123"], emptyOutDir: true },
  });
  const server = await preview({
    ...common,
    build: { outDir },
    preview: { port: 0, host: "localhost" },
  });
  try {
    const address = server.resolvedUrls?.local[0];
    if (address === undefined) throw new Error("the page is not served");
    return await run(async (ask) => {
      const browser = await chromium.launch(chromiumLaunchOptions());
      try {
        const page = await browser.newPage();
        page.on("pageerror", (error) => process.stderr.write(`${String(error)}\n`));
        page.setDefaultTimeout(300_000);
        await page.goto(address);
        return await ask(page);
      } finally {
        await browser.close();
      }
    }, address);
  } finally {
    await server.close();
    await rm(outDir, { recursive: true, force: true });
  }
}
