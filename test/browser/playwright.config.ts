/**
 * Browser tests drive the built client against real relays, which fixtures start and stop, so that a
 * failed test leaves none running.
 */
import { join } from "node:path";
import { defineConfig } from "@playwright/test";
import { scheduleAsBatch } from "../../scripts/batch-scheduling.ts";
import { baseline } from "../../scripts/test/baseline.ts";
import { cores } from "../../scripts/test/cores.ts";
import { headlessShell } from "./harness/launch.ts";

scheduleAsBatch();

const build = join(import.meta.dirname, "../../build");

/** Media does not slow down on a busy machine, but starves the pages. So these journeys run alone. */
const calls = "**/calls.spec.ts";

/** The slowest files start first, so that all workers finish together. */
const long = Object.entries(baseline.files)
  .filter(([path, seconds]) => path.endsWith(".spec.ts") && seconds >= 40)
  .map(([path]) => `**/${path}`);

export default defineConfig({
  testDir: ".",
  outputDir: join(build, "browser"),
  // One more than the number of CPU cores, because tests spend much of their time waiting.
  workers: cores + 1,
  fullyParallel: true,
  projects: [
    { name: "long", testMatch: long, testIgnore: calls },
    { name: "others", testIgnore: [...long, calls] },
    { name: "calls", testMatch: calls, workers: 1 },
  ],
  // Node loads these itself. Playwright's Babel takes seconds for the SDK's hundreds of files.
  build: { external: ["**/{client,server,shared}/src/**"] },
  retries: 0,
  timeout: 360_000,
  // Less than the suite's limit in scripts/test/suites.ts, so that finished tests are still
  // reported.
  globalTimeout: 59 * 60_000,
  // Generous enough for a busy machine. Benchmarks measure speed; this timeout does not.
  expect: { timeout: 25_000 },
  forbidOnly: !["", "0", "false"].includes(process.env["CI"] ?? ""),
  reporter: [["list"], ["json", { outputFile: join(build, "browser.json") }]],
  use: {
    browserName: "chromium",
    headless: true,
    // The service worker caches the whole app for offline use. Tests that need it opt in.
    serviceWorkers: "block",
    // Animations are drawn in software, so only a few files turn them on.
    reducedMotion: "reduce",
    launchOptions: headlessShell(),
    // Tracing doubles a test's CPU time. Set SKEIN_TRACE=on to investigate a failure.
    trace: process.env["SKEIN_TRACE"] === "on" ? "retain-on-failure" : "off",
    screenshot: "only-on-failure",
  },
});
