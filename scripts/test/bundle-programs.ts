/** Bundles the programs of programs.ts in the same way as the package. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundleNode } from "../package/node.ts";
import { bundleFolder, programSources } from "./programs.ts";

const files = await bundleNode(programSources, "../..");
rmSync(bundleFolder, { recursive: true, force: true });
mkdirSync(bundleFolder, { recursive: true });
for (const file of files) {
  writeFileSync(join(bundleFolder, file.fileName), file.type === "chunk" ? file.code : file.source);
}
