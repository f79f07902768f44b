/**
 * Bundles `skein` and its command for Node, with their dependencies in the locked and patched
 * versions. Node cannot run the TypeScript itself, because it does not strip types in node_modules.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, posix, relative } from "node:path";
import { build, normalizePath, type Plugin, type Rolldown } from "vite";
import { readManifest, root } from "../workspace.ts";
import { deviceChunks } from "./device-chunks.ts";

const packageEntries = {
  index: "client/src/sdk/index.ts",
  cli: "scripts/cli/main.ts",
};

/**
 * npm installs these: code that comes in one package per platform, and Yjs and y-protocols, of which
 * a program must load only one copy.
 */
const { dependencies, optionalDependencies } = readManifest(root);
const external = Object.keys({ ...dependencies, ...optionalDependencies });

/** Only a page loads these addresses. */
const pageAsset = /\?(worker&)?url$/;

/** Makes the files that Skein's own code finds at run time part of the bundle. */
const ownFiles = (assetRoot: string): Plugin => ({
  name: "skein-node",
  enforce: "pre",
  resolveId: (specifier) => (pageAsset.test(specifier) ? "\0page-asset" : null),
  load: (id) => (id === "\0page-asset" ? "export default undefined;" : null),
  transform: {
    filter: { id: { include: /\.ts$/, exclude: /node_modules/ } },
    handler(source, id) {
      const file = normalizePath(relative(root, id));
      const code = source
        // The bundler follows only a `require` that the module does not declare.
        .replace("const require = createRequire(import.meta.url);", "")
        .replaceAll(/new URL\("(\.[^"]+)\.ts", import\.meta\.url\)/g, (_, path: string) => {
          const fileName = `${basename(dirname(id))}-${basename(path)}.js`;
          this.emitFile({ type: "chunk", id: join(dirname(id), `${path}.ts`), fileName });
          return `new URL("./${fileName}", import.meta.url)`;
        })
        .replaceAll(
          /createRequire\(import\.meta\.url\)\.resolve\("([^"]+)"\)/g,
          (_, name: string) => {
            const fileName = basename(name);
            const bytes = readFileSync(createRequire(id).resolve(name));
            this.emitFile({ type: "asset", fileName, source: bytes });
            return pathInDist(fileName);
          },
        )
        // Paths such as ../../../client/dist then lead to the same place below dist/.
        .replaceAll("import.meta.dirname", pathInDist(posix.join(assetRoot, file, "..")));
      return code;
    },
  },
});

const pathInDist = (path: string): string =>
  `process.getBuiltinModule("node:url").fileURLToPath(new URL("./${path}", import.meta.url))`;

type Output = Rolldown.RolldownOutput["output"][number];

/** @param assetRoot the folder that contains `client/dist`, relative to the bundle. */
export async function bundleNode(
  entries: Readonly<Record<string, string>> = packageEntries,
  assetRoot = ".",
): Promise<Output[]> {
  // All chunks share one folder, so that `import.meta.url` means the same in each.
  const { plugin, groups } = deviceChunks();
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: "error",
    plugins: [ownFiles(assetRoot), plugin],
    // Resolve packages as Node does in a checkout.
    ssr: { noExternal: true, resolve: { mainFields: ["main"], conditions: ["node"] } },
    build: {
      write: false,
      ssr: true,
      ssrEmitAssets: true,
      target: "node26",
      // Stack traces stay readable.
      minify: false,
      rolldownOptions: {
        input: Object.fromEntries(
          Object.entries(entries).map(([name, file]) => [name, join(root, file)]),
        ),
        external: new RegExp(`^(${external.join("|")})(/|$)`),
        preserveEntrySignatures: "strict",
        output: { comments: false, chunkFileNames: "[name]-[hash].js", codeSplitting: { groups } },
      },
    },
  })) as Rolldown.RolldownOutput;
  return output;
}
