/** Checks the contents and size of the `skein/browser` bundle. */
import { relative } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { openSkein } from "@skein/client/sdk/browser/index.ts";
import { bundleBrowser } from "../../scripts/package/browser.ts";
import { root } from "../../scripts/workspace.ts";
import { buildSdkPage, initialChunks } from "../support/sdk-page.ts";

const bundle = await bundleBrowser();
const chunks = initialChunks(bundle);
const allCode = bundle.map((file) => (file.type === "chunk" ? file.code : "")).join("\n");
const modules = chunks
  .flatMap((chunk) => Object.entries(chunk.modules))
  .filter(([, { renderedLength }]) => renderedLength > 0)
  .map(([id]) => relative(root, id).replaceAll("\\", "/"));

it("skein/browser loads no chat or notes code", () => {
  const ofApp = /\/(chat|notes?|catalog|messages|conversations|search|read-models|features|ui)\//;
  expect(modules.filter((path) => ofApp.test(path)).toSorted()).toEqual([]);
});

it("skein/browser erases without the code that shows chat or reads the catalog", () => {
  const all = bundle.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
  expect(all.filter((id) => id.endsWith("/erasing.ts"))).toHaveLength(1);
  expect(all.filter((id) => /\/(catalog-engine|draft|channel-writer)\.ts$/.test(id))).toEqual([]);
});

it("skein/browser bundles no dependency, and imports the host program's Yjs", () => {
  expect(modules.flatMap((path) => /.*node_modules\/([^/]+)/.exec(path)?.[1] ?? [])).toEqual([]);
  const imported = chunks.flatMap(({ imports }) => imports).filter((name) => !name.endsWith(".js"));
  expect(new Set(imported)).toEqual(new Set(["yjs", "y-protocols/awareness"]));
});

it("skein/browser needs no worker, asset or ICU formatter", () => {
  expect(allCode.match(/new Worker|import\.meta|\{\w+, (plural|select|number).*/g)).toBeNull();
});

it("skein/browser calls none of the app's queries, which its device lacks", () => {
  expect(allCode.match(/device\.queries\b|\bqueries\b[^}]*\} = [\w.#]*device/g)).toBeNull();
});

it("skein/browser adds at most 273 KB to a page, gzipped and excluding Yjs", async () => {
  const page = await buildSdkPage(bundle, /^(yjs$|y-protocols|@automerge)/);
  const bytes = page.reduce((sum, { code }) => sum + gzipSync(code, { level: 9 }).length, 0);
  expect(bytes).toBeLessThanOrEqual(273_000);
}, 60_000);

it("skein/browser can be imported on a server, where it refuses to open", async () => {
  await expect(openSkein({ data: "app" })).rejects.toMatchObject({ code: "storage" });
});
