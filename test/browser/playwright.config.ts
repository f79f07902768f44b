/**
 * Browser tests drive the built client against real relays, which fixtures start and stop, so that a
 * failed test leaves none running.
 */
import { join } from "node:path";
import { defineConfig } from "@playwright/test";
import { scheduleAsBatch } from "../../scripts/batch-scheduling.ts";
import { headlessShell } from "./harness/launch.ts";

scheduleAsBatch();

const build = join(import.meta.dirname, "../../build");

/** What takes longest begins first, so that all workers end together. */
const long = [
  "copies",
  "looks",
  "mixed-versions",
  "package",
  "peer-cuts",
  "peers",
  "trouble",
  "upgrade",
].map((name) => `**/${name}.spec.ts`);

export default defineConfig({
  testDir: ".",
  outputDir: join(build, "browser"),
  // One more than processors: much of a test is waiting for what people would wait for.
  workers: 3,
  fullyParallel: true,
  projects: [
    { name: "long", testMatch: long },
    { name: "others", testIgnore: long },
  ],
  retries: 0,
  timeout: 360_000,
  // Less than the suite's limit in scripts/test/suites.ts, so that what ran is still reported.
  globalTimeout: 59 * 60_000,
  // A bound for a machine with other things to do, not a measure: what is slow shows in a bench.
  expect: { timeout: 25_000 },
  forbidOnly: !["", "0", "false"].includes(process.env["CI"] ?? ""),
  reporter: [["list"], ["json", { outputFile: join(build, "browser.json") }]],
  use: {
    browserName: "chromium",
    headless: true,
    // It keeps the whole app for starts without a network, which costs a third of most tests. Those that
    // need it say so.
    serviceWorkers: "block",
    launchOptions: headlessShell(),
    // Recording doubles what a test costs the processor; SKEIN_TRACE=on tells more of a failure.
    trace: process.env["SKEIN_TRACE"] === "on" ? "retain-on-failure" : "off",
    screenshot: "only-on-failure",
  },
});
