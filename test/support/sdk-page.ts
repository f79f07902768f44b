/** Builds a page's script with `skein/browser`, as a program's Vite would. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build, type Rolldown } from "vite";
import { root } from "../../scripts/workspace.ts";

type Output = Rolldown.RolldownOutput["output"];

const main = `
  import * as Y from "yjs";
  import { openSkein } from "./index.js";
  Object.assign(globalThis, { Y, openSkein });`;

/** Returns the entry, followed by the chunks that load with it. */
export async function buildSdkPage(
  bundle: Output,
  external = /^@automerge/,
  withLazyChunks = false,
): Promise<Rolldown.OutputChunk[]> {
  const folder = mkdtempSync(join(root, "node_modules/.sdk-site-"));
  try {
    for (const file of bundle) {
      if (file.type === "chunk") writeFileSync(join(folder, file.fileName), file.code);
    }
    const input = join(folder, "main.js");
    writeFileSync(input, main);
    const result = await build({
      root: folder,
      configFile: false,
      logLevel: "error",
      build: { write: false, rolldownOptions: { input, external } },
    });
    const { output } = result as Rolldown.RolldownOutput;
    return withLazyChunks ? output.filter((file) => file.type === "chunk") : initialChunks(output);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export function initialChunks(output: Output): Rolldown.OutputChunk[] {
  const chunks = new Set([output[0]]);
  for (const { imports } of chunks) {
    for (const file of output)
      if (file.type === "chunk" && imports.includes(file.fileName)) chunks.add(file);
  }
  return [...chunks];
}
