/** `pnpm format`: formats files in the style that `npm test` checks. */
import { spawnSync } from "node:child_process";
import { root, toolPath } from "./workspace.ts";

const args = [toolPath("oxfmt"), ...process.argv.slice(2)];
const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
process.exitCode = status ?? 1;
