/** A page and a Node program that share connected documents, each with the SDK of a chosen checkout. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContext, Page } from "@playwright/test";
import type * as Yjs from "yjs";
import type * as sdk from "@skein/client/sdk/browser/index.ts";
import { UserCommand } from "../support/command.ts";

declare const Y: typeof Yjs;
declare const openSkein: typeof sdk.openSkein;
declare const device: sdk.FullBrowserSkein;
declare const provider: sdk.Provider;

/** Runs documents-program.ts. Evaluated code resolves its imports from the working directory. */
export async function runProgram(
  checkout: string,
  args: readonly string[],
  nodeOptions: readonly string[] = [],
): Promise<unknown> {
  const source = readFileSync(join(import.meta.dirname, "documents-program.ts"), "utf8");
  const node = [process.execPath, ...nodeOptions, "--input-type=module-typescript"];
  const program = new UserCommand(join(checkout, "test"), [...node, "--eval", source, ...args]);
  return JSON.parse(await program.output());
}

/** Opens the Yjs document at an `SdkSite`, and sets the globals `device`, `space` and `provider`. */
export async function openPlan(
  context: BrowserContext,
  site: string,
  relayOrigin: string,
): Promise<Page> {
  const page = await context.newPage();
  await page.goto(site);
  await page.evaluate(async (relay) => {
    const data = "user:ana@example.org";
    const skein = await openSkein({ data, name: "Ana", relay, relayOnly: true });
    const space = skein.spaces()[0] ?? (await skein.createSpace("Studio"));
    Object.assign(globalThis, {
      device: skein,
      space,
      provider: space.connect("plan", new Y.Doc()),
    });
    await provider.whenLoaded;
  }, relayOrigin);
  return page;
}

export const readPlan = (page: Page): Promise<string> =>
  page.evaluate(() => provider.doc.getText().toJSON());

export const appendToPlan = (page: Page, text: string, until?: "saved" | "sent"): Promise<void> =>
  page.evaluate(
    async ([added, level]) => {
      const plan = provider.doc.getText();
      plan.insert(plan.length, added);
      if (level !== undefined) await provider.waitFor(level);
    },
    [text, until] as const,
  );

/** Erases the device of `openPlan`, and reads the document on a new one, from the recovery words. */
export const eraseAndRecover = (page: Page, relayOrigin: string): Promise<unknown> =>
  page.evaluate(async (relay) => {
    const words = await device.recoveryWords();
    await device.erase();
    const leftovers = [...(await indexedDB.databases()), ...Object.keys(localStorage)];
    const [space] = await (await openSkein({ data: "new", relay, relayOnly: true })).recover(words);
    const plan = space!.connect("plan", new Y.Doc());
    await plan.whenLoaded;
    return { leftovers, plan: plan.doc.getText().toJSON() };
  }, relayOrigin);
