#!/usr/bin/env node
/** The `skein` executable: switches to Node 24 if necessary, then runs scripts/cli/main.ts. */
import { existsSync } from "node:fs";
import { findNode, isSupported, runProgram, stopWhen, stopWithNpm } from "./launch.mjs";

const launcher = process.env["_SKEIN_LAUNCHER"];
delete process.env["_SKEIN_LAUNCHER"];
if (launcher === undefined) stopWithNpm(/^["']?skein\b[^&]*$/);
// A launcher that gets SIGKILL cannot forward it.
else stopWhen(() => process.ppid !== Number(launcher));

if (isSupported(process.version)) {
  const isCheckout = existsSync(new URL("../pnpm-workspace.yaml", import.meta.url));
  const main = isCheckout ? "./cli/main.ts" : "../dist/scripts/cli/main.js";
  await import(main);
} else {
  try {
    const env = { ...process.env, _SKEIN_LAUNCHER: String(process.pid) };
    process.exitCode = (await runProgram(findNode(), process.argv.slice(1), { env })).code;
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
