/**
 * Loads everything that the runtime would import on demand. A first import reads files on the real
 * event loop, so it would make a run depend on the runs before it.
 */
import { globSync, readFileSync } from "node:fs";
import { registerHooks, type ResolveHookSync } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { resolveWithoutVite } from "../without-vite.ts";

const root = join(import.meta.dirname, "../../..");
/** These need a browser or a bundler. */
const browserOnly = /automerge-wasm|browser-notifications/;

let loading: Promise<void> | undefined;

export function preloadRuntime(): Promise<void> {
  return (loading ??= load());
}

async function load(): Promise<void> {
  const files = globSync("{client/src/{engine,runtime},shared/src}/**/*.ts", {
    cwd: root,
    exclude: ["**/*.{test,contract,laws}.ts"],
  });
  const addresses = files.flatMap((file) => {
    const path = join(root, file);
    return [...readFileSync(path, "utf8").matchAll(/\bimport\("([^"]+\.ts)"\)/g)].map(
      ([, name = ""]) => (name.startsWith(".") ? new URL(name, pathToFileURL(path)).href : name),
    );
  });
  resolveWithoutVite();
  registerHooks({ resolve });
  for (const address of new Set(addresses)) if (!browserOnly.test(address)) await import(address);
  await (await import("@skein/client/node/node-platform.ts")).loadAutomerge();
}

/** Faster replacements in this folder, by the name under which the product imports the original. */
const replacements = new Map([
  ["@noble/hashes/argon2.js", "argon2.ts"],
  ["./sha256.ts", "sha256.ts"],
]);

const resolve: ResolveHookSync = (name, context, next) => {
  const file = replacements.get(name);
  if (file === undefined) return next(name, context);
  return { url: new URL(file, import.meta.url).href, shortCircuit: true };
};
