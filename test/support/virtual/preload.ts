/**
 * Loads everything that the runtime would import on demand. A first import reads files on the real
 * event loop, so it would make a run depend on the runs before it.
 */
import { globSync, readFileSync } from "node:fs";
import { registerHooks, type ResolveHookSync } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { loadAutomerge } from "@skein/client/node/node-platform.ts";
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
  await loadAutomerge();
}

const resolve: ResolveHookSync = (name, context, next) =>
  name === "@noble/hashes/argon2.js"
    ? { url: new URL("argon2.ts", import.meta.url).href, shortCircuit: true }
    : next(name, context);
