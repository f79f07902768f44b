/** Chooses the files of a dependency that the package needs. Paths are relative to the dependency. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "../workspace.ts";

const automerge = "@automerge/automerge";
const neverNeeded =
  /^(tests?|docs|examples?|benchmarks?|perf|coverage|node_modules)$|(^|\/)\.|\.map$|^(readme|changelog|history)\.md$/i;
const unneeded: Readonly<Record<string, RegExp>> = {
  // Its WebAssembly comes in eleven copies.
  [automerge]: /^dist\/(cjs|iife|automerge\.wasm)$|_output\/(bundler|workerd|web\/.*\.wasm)$/,
  "@aws-sdk": /^dist-(es|types)$/,
  "@photostructure/sqlite": /^(src|scripts|binding\.gyp)$/,
  "@smithy": /^dist-(es|types)$/,
  "core-js":
    /^(actual|features|full|proposals|stable|stage|web)$|^modules\/(esnext|web)\.|^es\/(?!(array|array-buffer|iterator|map|object|promise|set)(\/|$))/,
  // Headers for compiling a native module, which comes prebuilt.
  "node-addon-api": /\.h$/,
  "markdown-it": /^dist$/,
  "y-protocols": /^dist$/,
};
/** Only ES modules import these, so their CommonJS builds never load. */
const importedOnly = /^(@tiptap\/|prosemirror-|lib0$)/;

export function isNeeded(name: string, path: string): boolean {
  // Released declarations name Automerge's types.
  if (/\.[cm]?ts$/.test(path) && name !== automerge) return false;
  if (path.endsWith(".cjs") && importedOnly.test(name)) return false;
  const own = unneeded[name] ?? unneeded[name.replace(/\/.*/, "")];
  return !neverNeeded.test(path) && !own?.test(path);
}

/** Adjusts the entry points of the copies in `modules`. */
export function adjustEntries(modules: string): void {
  // Node before 20.19 does not detect that this folder holds ES modules.
  writeFileSync(join(modules, "pg-protocol/esm/package.json"), '{ "type": "module" }');

  // A program cannot reach this Automerge to initialise it, so `slim` loads its own WebAssembly.
  const folder = join(modules, automerge);
  const exports = {
    "./slim": {
      types: "./dist/index.d.ts",
      node: "./dist/mjs/entrypoints/fullfat_node.js",
      default: "./dist/mjs/entrypoints/fullfat_base64.js",
    },
    "./automerge.wasm": "./dist/mjs/wasm_bindgen_output/nodejs/automerge_wasm_bg.wasm",
  };
  writeFileSync(join(folder, "package.json"), JSON.stringify({ ...readManifest(folder), exports }));
}
