/** Adapts compiled modules to Node 20 and 22, using the stand-ins in scripts/node20. */
import { compiledPath, released, specifierOf } from "./layout.ts";

export function adaptToOlderNode(file: string, code: string): string {
  if (file.startsWith("scripts/node20/")) return code;
  if (!released.has(file) && code.includes("import.meta.dirname")) {
    throw new Error(`${file} moves to dist/internal, so it cannot use import.meta.dirname`);
  }
  const standIn = (name: string): string => `"${specifierOf(`scripts/node20/${name}.ts`, file)}"`;
  // Any module can be the first that a program or a worker thread loads.
  let prelude = 'import "#globals";';
  if (file === "server/src/yjs/compaction-worker.ts") {
    prelude += `await (await import(${standIn("zlib")})).loadZstd();`;
  }
  const adapted = code
    .replaceAll(/(?<=\} from )"node:(crypto|sqlite|tls|zlib)"/g, (_, name: string) => standIn(name))
    .replaceAll("navigator.locks", '(globalThis[Symbol.for("skein.locks")] ?? navigator.locks)')
    .replaceAll(
      "import.meta.main",
      `(import.meta.main ?? process.argv[1]?.replaceAll("\\\\", "/").endsWith("/${compiledPath(file)}"))`,
    )
    .replaceAll(
      "import.meta.dirname",
      'process.getBuiltinModule("node:url").fileURLToPath(new URL(".", import.meta.url))',
    );
  return `${prelude}\n${adapted}`;
}
