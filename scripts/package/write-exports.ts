/** Writes each workspace's `exports` map from aliases.txt. A house test checks that they agree. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest, root } from "../workspace.ts";
import { exportsOf, workspaces } from "./layout.ts";

for (const workspace of workspaces) {
  const manifest = { ...readManifest(join(root, workspace)), exports: exportsOf(workspace) };
  writeFileSync(join(root, workspace, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}
