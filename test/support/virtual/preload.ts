/**
 * Loads everything that the runtime would import on demand. A first import reads files on the real
 * event loop, so it would make a run depend on the runs before it.
 */
import { globSync, readFileSync } from "node:fs";
import { registerHooks, type ResolveHookSync } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { loadAutomerge } from "@skein/client/node/node-platform.ts";

const root = join(import.meta.dirname, "../../..");
/** These need a browser or a bundler. */
const browserOnly = /automerge-wasm|browser-notifications/;

const packageFiles = new Map<string, string>();
let loading: Promise<void> | undefined;

export function preloadRuntime(): Promise<void> {
  return (loading ??= load());
}

async function load(): Promise<void> {
  const files = globSync("{client/src/runtime,shared/src}/**/*.ts", {
    cwd: root,
    exclude: ["**/*.{test,contract,laws}.ts"],
  });
  const addresses = files.flatMap((file) => {
    const path = join(root, file);
    return [...readFileSync(path, "utf8").matchAll(/\bimport\("([^"]+\.ts)"\)/g)].map(
      ([, name = ""]) => (name.startsWith(".") ? new URL(name, pathToFileURL(path)).href : name),
    );
  });
  registerHooks({ resolve });
  for (const address of new Set(addresses)) if (!browserOnly.test(address)) await import(address);
  await loadAutomerge();
}

const resolve: ResolveHookSync = (name, context, next) => {
  const at = (url: string) => ({ url, shortCircuit: true });
  if (name === "@noble/hashes/argon2.js") return at(new URL("argon2.ts", import.meta.url).href);
  // A bundler would supply a worker's address. Node has no `Worker` global, so it is never used.
  if (name.endsWith("?worker&url")) return at('data:text/javascript,export default ""');
  // The rest only saves time: Vitest's own hook sends every import to its main process.
  if (/^\..*\.ts$/.test(name)) return at(new URL(name, context.parentURL).href);
  if (!name.startsWith("@skein/")) return next(name, context);
  const url = packageFiles.get(name) ?? next(name, context).url;
  packageFiles.set(name, url);
  return at(url);
};
