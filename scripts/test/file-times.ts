/** Stores how long each test file took, and prints the slowest. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../workspace.ts";
import { type Result, say, sayName, seconds } from "./report.ts";

const timesFile = "build/test-times.json";
const printedMax = 15;

export function keepFileTimes(results: readonly Result[]): void {
  const times = results
    .flatMap(({ name: suite, outcome: { files = [] } }) =>
      files.map(({ path, ms }) => ({ suite, path, ms: Math.round(ms) })),
    )
    .sort((a, b) => b.ms - a.ms);
  if (times.length === 0) return;
  writeFileSync(join(root, timesFile), `${JSON.stringify(times, undefined, 2)}\n`);
  sayName(`slowest files (all in ${timesFile})`);
  for (const { path, ms } of times.slice(0, printedMax)) say(`${seconds(ms).padStart(9)}  ${path}`);
}
