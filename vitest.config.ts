/**
 * One project per kind of test, so that scripts/test.ts can run and count them separately. Unit
 * tests are next to their source; tests that span packages are in test/.
 */
import { posix } from "node:path";
import { playwright, type PlaywrightProviderOptions } from "@vitest/browser-playwright";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { headlessLaunchOptions } from "./scripts/chromium.ts";
import { firefoxLaunchOptions } from "./scripts/firefox.ts";
import { baseline } from "./scripts/test/baseline.ts";
import { cores } from "./scripts/test/cores.ts";
import { timeLimit } from "./scripts/test/idle-time.ts";
import { virtualTests } from "./scripts/test/virtual-tests.ts";

const setupFiles = ["./test/support/property-seed.ts"];
/** The guard of globals comes last, so that it removes fake timers before the clocks are read. */
const guards = {
  clocks: "./test/support/guards/clocks.ts",
  globals: "./test/support/guards/globals.ts",
};
const pauses = "./test/support/process-pauses.ts";
const seedWanted = process.env["SKEIN_SEED"] ?? "1";
const propertySeed =
  seedWanted === "random" ? Math.floor(Math.random() * 2 ** 31) : Number(seedWanted);
if (!Number.isSafeInteger(propertySeed)) throw new Error(`SKEIN_SEED=${seedWanted}: no integer`);

/** Set by `pnpm fuzz editors`. Without it, only a few editing scenarios run. */
const stories = process.env["SKEIN_STORIES"];
const editorStories =
  stories === undefined
    ? undefined
    : { first: Number(process.env["SKEIN_STORY"]), count: Number(stories) };

const browserTests = [
  "client/src/**/*.browser.test.{ts,tsx}",
  "test/fuzz/editors/*.browser.test.ts",
];

/** The slowest files start first, so that all workers finish together. The rest are ordered by size. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const secondsOf = ({ moduleId }: TestSpecification): number =>
      baseline.files[posix.relative(this.ctx.config.root, moduleId)] ?? 0;
    const sorted = await super.sort(files);
    return sorted.toSorted((a, b) => secondsOf(b) - secondsOf(a));
  }
}

function nodeProject(name: string, include: string[], testTimeoutMs = 30_000) {
  return {
    test: {
      name,
      include,
      exclude: [...browserTests, ...(process.env["SKEIN_TEST_EXCLUDE"]?.match(/[^,]+/g) ?? [])],
      setupFiles: [...setupFiles, pauses, guards.clocks, guards.globals],
      environment: "node" as const,
      // Workers reuse loaded modules between files, because loading them is half the cost of most
      // files. The guards therefore fail a file that leaves global state changed.
      isolate: false,
      testTimeout: testTimeoutMs,
      hookTimeout: testTimeoutMs,
      expect: { poll: { timeout: 5_000 } },
    },
  };
}

/** Node loads the files itself. Vite turns every import into a getter, which costs a tenth of the time. */
const withoutVite = { experimental: { viteModuleRunner: false, nodeLoader: false } };
const withoutViteSetup = "./test/support/without-vite-setup.ts";

/** For tests that import no components and mock no modules. */
function nativeProject(...options: Parameters<typeof nodeProject>) {
  const { test } = nodeProject(...options);
  const setUp = [withoutViteSetup, ...test.setupFiles];
  return { test: { ...test, ...withoutVite, setupFiles: setUp } };
}

/**
 * For workers that run whole apps for minutes. With V8's defaults, they collect garbage often, on
 * threads that compete with other workers, and compile code again that an earlier file has used.
 */
const longLived = {
  execArgv: [
    "--min-semi-space-size=64",
    "--max-semi-space-size=64",
    "--initial-old-space-size=512",
    "--single-threaded-gc",
    "--no-flush-bytecode",
  ],
};

/** These import components. */
const conformanceWithVite = [
  "test/fuzz/**/*.test.ts",
  "test/conformance/chat/chosen-files.test.ts",
];

const conformance = nativeProject(
  "conformance",
  ["test/{conformance,interop}/**/*.test.ts"],
  90_000,
).test;

const simulation = nodeProject(
  "simulation",
  ["test/simulation/**/*.test.ts"],
  timeLimit(360_000),
).test;

function browserProject(
  name: "chromium" | "firefox",
  launchOptions: NonNullable<PlaywrightProviderOptions["launchOptions"]>,
  ownSetupFiles: string[] = [],
) {
  return {
    optimizeDeps: {
      entries: browserTests,
      // Vite's dependency scan misses the imports of workspace packages, and a dependency that it
      // discovers later reloads the running test.
      include: [
        "fast-check",
        "@skein/shared > @noble/ciphers/aes.js",
        "@skein/shared > @noble/hashes/hkdf.js",
      ],
    },
    test: {
      name,
      include: browserTests,
      setupFiles: [...setupFiles, ...ownSetupFiles],
      globalSetup: ["./test/support/open-rooms.ts"],
      testTimeout: 60_000,
      expect: { poll: { timeout: 5_000 } },
      // Only one window of a Firefox process can have the focus.
      fileParallelism: name !== "firefox",
      // Below the ephemeral range; vite takes the next one if this is in use.
      api: { port: 21_000 + Math.floor(Math.random() * 9_000) },
      browser: {
        enabled: true,
        headless: true,
        ui: false,
        screenshotFailures: false,
        traceView: false,
        // Every file would load them again. Reported errors are mapped without them.
        dependencySourcemaps: false,
        provider: playwright({ launchOptions }),
        instances: [{ browser: name }],
      },
    },
  };
}

export default defineConfig({
  test: {
    silent: "passed-only",
    // One more than the number of CPU cores, because many tests wait for a timer or the disk.
    maxWorkers: cores + 1,
    sequence: { sequencer: LongestFirst },
    tags: [
      { name: "real-time", description: "Uses real sockets, processes or files" },
      { name: "slow", description: "Left out of the quick run" },
    ],
    provide: { propertySeed, editorStories },
    projects: [
      nativeProject("shared", ["shared/src/**/*.test.ts"]),
      nativeProject("server", ["server/src/**/*.test.ts"]),
      nodeProject("client", ["client/src/**/*.test.{ts,tsx}"]),
      nodeProject("house", ["test/house/**/*.test.ts"]),
      {
        test: {
          ...conformance,
          ...longLived,
          exclude: [...conformance.exclude, ...virtualTests, ...conformanceWithVite],
        },
      },
      {
        test: {
          ...conformance,
          ...longLived,
          name: "conformance-virtual",
          include: [...virtualTests],
          setupFiles: [...setupFiles, "./test/support/virtual/vitest-setup.ts", guards.globals],
        },
      },
      nodeProject("conformance-vite", conformanceWithVite, 90_000),
      // These tests start their own PostgreSQL, Redis and HAProxy servers.
      nativeProject("cluster", ["test/cluster/**/*.test.ts"], 180_000),
      {
        test: {
          ...simulation,
          ...withoutVite,
          ...longLived,
          setupFiles: [
            withoutViteSetup,
            ...setupFiles,
            pauses,
            "./test/support/idle-time-setup.ts",
            guards.globals,
          ],
        },
      },
      browserProject("chromium", headlessLaunchOptions()),
      browserProject("firefox", firefoxLaunchOptions(), ["./test/support/firefox-setup.ts"]),
    ],
  },
});
