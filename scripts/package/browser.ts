/**
 * Bundles `skein/browser`. The result has no workers, URLs or CommonJS, so a program's bundler needs
 * no configuration for it.
 */
import { join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import { root } from "../workspace.ts";

const entry = join(root, "client/src/sdk/browser/index.ts");

/** The app loads these on demand. Here they come with the entry, so that they work offline. */
const eager = ["client/src/engine/leader/leader.ts", "client/src/engine/tab/member-actions.ts"];

const adaptations: Plugin = {
  name: "skein-browser",
  enforce: "pre",
  resolveId: (specifier) =>
    specifier.endsWith("/language/t.ts") ? join(root, "client/src/language/untranslated.ts") : null,
  transform: (code, id) =>
    join(id) === entry
      ? code + eager.map((file) => `import ${JSON.stringify(join(root, file))};`).join("\n")
      : null,
};

/** The entry, index.js, comes first. */
export async function bundleBrowser(): Promise<Rolldown.RolldownOutput["output"]> {
  const results = await build({
    root,
    configFile: false,
    logLevel: "error",
    plugins: [adaptations],
    build: {
      write: false,
      target: ["chrome123", "firefox128", "safari17.5"],
      // The program's bundler minifies it, and its stack traces stay readable until then.
      minify: false,
      license: { fileName: "licenses.md" },
      lib: { entry, formats: ["es"], fileName: "index" },
      rolldownOptions: {
        external: /^(yjs$|y-protocols\/|@automerge\/)/,
        preserveEntrySignatures: "strict",
        output: {
          comments: { jsdoc: false },
          // One file compresses much better than the fifty that its shared modules would make.
          codeSplitting: { groups: [{ name: "engine", tags: ["$initial"] }] },
        },
      },
    },
  });
  const [{ output }] = results as [Rolldown.RolldownOutput];
  return output;
}
