/**
 * Joins the app's hundreds of small files into one for the service worker, which would otherwise
 * request and store them one by one. Pages without the worker still load the separate files.
 */
import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeferred, isScriptOrStyle, packPrefix } from "./src/worker/cached-files.ts";

interface ListedFile {
  readonly url: string;
  readonly revision: string | null;
  readonly size: number;
}

/** Larger files stay separate, so that an update downloads only those that changed. */
const packedBytesMax = 16 * 1_024;

/** Writes the pack into `outDir`, and returns the list of files to cache with it in their place. */
export function packSmallFiles(outDir: string, files: readonly ListedFile[]): ListedFile[] {
  const read = (url: string): string => readFileSync(join(outDir, url), "utf8");
  const page = read("index.html");
  // Static routes serve the page's own files from the cache, without the worker.
  const isPacked = ({ url, size }: ListedFile): boolean =>
    size <= packedBytesMax && isScriptOrStyle(url) && !isDeferred({ url }) && !page.includes(url);
  const urls = files.filter(isPacked).map(({ url }) => url);
  const pack = JSON.stringify(Object.fromEntries(urls.toSorted().map((url) => [url, read(url)])));
  const url = `${packPrefix}${hash("sha256", pack).slice(0, 10)}.json`;
  writeFileSync(join(outDir, url), pack);
  const entry = { url, revision: null, size: Buffer.byteLength(pack) };
  return [...files.filter((file) => !isPacked(file)), entry];
}
