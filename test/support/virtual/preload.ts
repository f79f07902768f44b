/**
 * Loads everything that the runtime would import on demand. A first import reads files on the real
 * event loop, so it would make a run depend on the runs before it.
 */
import { globSync, readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { loadAutomerge } from "@skein/client/node/node-platform.ts";

const root = join(import.meta.dirname, "../../..");
/** These need a browser or a bundler. */
const browserOnly = /automerge-wasm|browser-notifications/;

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
  // A bundler would supply a worker's address. Node has no `Worker` global, so it is never used.
  const hooks = registerHooks({
    resolve: (name, context, next) =>
      next(name.endsWith("?worker&url") ? 'data:text/javascript,export default ""' : name, context),
  });
  for (const address of new Set(addresses)) if (!browserOnly.test(address)) await import(address);
  hooks.deregister();
  await loadAutomerge();
}
