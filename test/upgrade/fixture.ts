/** What the generator and the upgrade tests share. Each fixture is a ZIP archive. */
import { globSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "@playwright/test";
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader, ZipWriter } from "@zip.js/zip.js";

export const fixtures = join(import.meta.dirname, "fixtures");
export const releases = readdirSync(fixtures);
/** Its fixtures have no push rows, erased message, snapshot or relay backup. */
export const firstRelease = "c4390acb";
/** Devices store their relay's address, so the port is fixed. `freePort` never returns it. */
export const port = 9_787;
export const origin = `http://localhost:${port}`;
export const passphrase = "plums ladder basket moon";
/** The file in the synced folder, in a spelling that Skein does not print. */
export const typedNote = "Oil the _shears_ [due:: 2031-05-04]\n\n* Spade\n* Rake {{< icon >}}\n";

export type Files = Record<string, Buffer>;

export async function zip(files: Files): Promise<Uint8Array> {
  const writer = new ZipWriter(new Uint8ArrayWriter());
  for (const [path, bytes] of Object.entries(files))
    await writer.add(path, new Uint8ArrayReader(new Uint8Array(bytes)));
  return writer.close();
}

export async function unzip(path: string): Promise<Files> {
  const files: Files = {};
  const reader = new ZipReader(new Uint8ArrayReader(new Uint8Array(readFileSync(path))));
  for (const entry of await reader.getEntries()) {
    if (!entry.directory) files[entry.filename] = Buffer.from(await entry.arrayBuffer());
  }
  return files;
}

export function readFiles(folder: string, patterns = ["**"]): Files {
  const paths = globSync(patterns, { cwd: folder }).filter((path) =>
    statSync(join(folder, path)).isFile(),
  );
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path))]));
}

export function writeFiles(folder: string, files: Files): void {
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
}

/** Exports the open space through the app. */
export async function exportFrom(page: Page): Promise<Files> {
  await page
    .getByRole("button", { name: /^Garden/ })
    .first()
    .click();
  await page.getByRole("menuitem", { name: /^Export/ }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export", exact: true }).click();
  const files = await unzip(await (await download).path());
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).last().click();
  return files;
}
