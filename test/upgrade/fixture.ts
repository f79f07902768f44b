/** What the generator and the upgrade tests share. Each fixture is a ZIP archive. */
import { globSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "@playwright/test";
import {
  BlobReader,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
  ZipWriter,
} from "@zip.js/zip.js";

export const fixtures = join(import.meta.dirname, "fixtures");

/** Each release's commit, which names the folder of its fixtures. Oldest first. */
export const commits = {
  "0.1.0": "c4390acb",
  "0.2.0": "cf74387b",
  "0.3.0": "960c3210",
  "0.4.0": "5fdb4257",
  "0.5.0": "d20b0075",
  "0.6.0": "9c93985c",
};
export const releases = Object.values(commits);

/** Later releases have every fixture of earlier ones (docs/compatibility.md). */
export const releasesSince = (first: keyof typeof commits): [version: string, commit: string][] =>
  Object.entries(commits).slice(Object.keys(commits).indexOf(first));

/** Devices store their relay's address, so the port is fixed. `freePort` never returns it. */
export const port = 9_787;
export const origin = `http://localhost:${port}`;
export const passphrase = "plums ladder basket moon";
/** The file in the synced folder, in a spelling that Skein does not print. */
export const typedNote = "Oil the _shears_ [due:: 2031-05-04]\n\n* Spade\n* Rake {{< icon >}}\n";

export type Files = Record<string, Buffer>;

/** Every test takes place an hour after the data was written, so no lease or reminder ever expires. */
export const clockOffsetMs = (release: string): number =>
  Date.parse(readFileSync(join(fixtures, release, "created.txt"), "utf8").trim()) +
  3_600_000 -
  Date.now();

/** A script that moves the clock of a page or a process by `clockOffsetMs`. */
export const clockScript = (release: string): string => `{
  const now = Date.now;
  Date.now = () => now() + ${clockOffsetMs(release)};
  globalThis.Date = new Proxy(Date, {
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length > 0 ? args : [Date.now()], newTarget),
  });
}`;

/** The Node option that runs a script first. */
export const preloading = (script: string): string =>
  `--import=data:text/javascript,${encodeURIComponent(script)}`;

/**
 * An export's space.json, with the bytes of each attachment in place of its path. Compare it with
 * `toMatchObject`: later versions may add fields, but not add, change or lose a list item.
 */
export function contents(files: Files, ignored: readonly string[] = []): Record<string, unknown> {
  return JSON.parse(String(files["Garden/space.json"]), (key, value: unknown) => {
    if (key === "version" || ignored.includes(key)) return undefined;
    const isAttachment = key === "path" && !String(value).endsWith(".md");
    return isAttachment ? files[`Garden/${String(value)}`]?.toString("base64") : value;
  }) as Record<string, unknown>;
}

export async function zip(files: Files): Promise<Uint8Array> {
  const writer = new ZipWriter(new Uint8ArrayWriter());
  for (const [path, bytes] of Object.entries(files))
    await writer.add(path, new Uint8ArrayReader(new Uint8Array(bytes)));
  return writer.close();
}

export async function unzip(source: string | Blob): Promise<Files> {
  const files: Files = {};
  const reader = new ZipReader(
    new BlobReader(typeof source === "string" ? new Blob([readFileSync(source)]) : source),
  );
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
