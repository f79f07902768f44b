/** The test suites, in the order in which they run. */
import { globSync } from "node:fs";
import { root } from "../workspace.ts";
import { cores } from "./cores.ts";
import { check, playwright, type Runner, types, vitest } from "./runners.ts";
import type { ToolName } from "./tools.ts";
import { quickVirtualTests, virtualTests } from "./virtual-tests.ts";

export interface Suite {
  readonly name: string;
  /** The files that `npm test` runs. They must not need any external program but Chromium. */
  readonly quick?: "all" | readonly string[];
  /** What the gate runs after the quick run. */
  readonly gate?: {
    readonly files: "all" | readonly string[];
    /** Replaces the tools of the whole suite. */
    readonly needs?: readonly ToolName[];
  };
  readonly needs?: readonly ToolName[];
  /** Installed if possible; the suite also runs without them. */
  readonly prefers?: readonly ToolName[];
  /** The timeout. It allows for a machine three times slower than two idle cores. */
  readonly limitMinutes: number;
  /** Runs only when `--only` names it. */
  readonly isExtra?: boolean;
  /** Runs at the same time as that suite, which leaves processors idle. */
  readonly beside?: string;
  /**
   * In the gate and the full run, it starts first and uses only the processor time that the others leave idle. Its
   * tests must not depend on real time, and only the limit of the whole run applies to it.
   */
  readonly fillsIdleTime?: boolean;
  /** Its tests start the programs of programs.ts. */
  readonly startsPrograms?: boolean;
  readonly run: Runner;
}

/** The command, the frames, and files that take about a second or have many fast tests. */
const quickRealTimeTests: readonly string[] = globSync(
  [
    "blobs-aside",
    "command",
    "frames",
    "hostile-exchanges",
    "import-{chat-readers,round-trip,whatsapp-dates}",
    "keys-at-relays",
    "limits-table",
    "link",
    "real-work-guard",
    "relay-{abuse,admission,app-origins,limits,metrics,new-spaces,sweeping,ephemerals}",
    "replica",
    "toy-suite",
    "two-leaders",
    "vectors-*",
    "yjs-{limits,patches}",
  ]
    .map((name) => `test/conformance/*/${name}.test.ts`)
    .concat("test/fuzz/editors/merges.test.ts"),
  { cwd: root },
).filter((path) => !virtualTests.includes(path));

const journeys = "test/browser/playwright.config.ts";

/** The core's journeys, then the installed package and every release's browser data. */
const gateJourneys: readonly string[] = [
  ...["readme-tour", "offline", "ticks", "tabs", "peers", "hosting"],
  ...["package", "upgrade"],
].map((name) => `test/browser/${name}.spec.ts`);

export const suites: readonly Suite[] = [
  { name: "types", quick: "all", limitMinutes: 12, run: types },
  { name: "lint", quick: "all", limitMinutes: 12, run: check("oxlint") },
  {
    name: "format",
    quick: "all",
    limitMinutes: 3,
    beside: "lint",
    run: check("oxfmt", "--check", "."),
  },
  {
    name: "knip",
    gate: { files: "all" },
    limitMinutes: 9,
    beside: "lint",
    run: check("knip", "--no-progress"),
  },
  {
    name: "unit",
    quick: "all",
    limitMinutes: 24,
    run: vitest(["shared", "server", "client"], cores),
  },
  {
    name: "house",
    quick: "all",
    limitMinutes: 18,
    beside: "unit",
    run: vitest(["house"], Math.ceil(cores / 2)),
  },
  {
    name: "conformance",
    startsPrograms: true,
    quick: quickRealTimeTests,
    gate: { files: globSync("test/conformance/upgrade/*.test.ts", { cwd: root }), needs: [] },
    // Without it the reftable tests fail, and the others still run.
    prefers: ["reftableGit"],
    limitMinutes: 36,
    // These tests mostly wait for timers, disks and other processes. With fewer workers, the
    // simulation finishes in their idle time and leaves that of the later suites unused.
    run: vitest(["conformance", "conformance-vite"], 3 * cores),
  },
  {
    name: "conformance-virtual",
    quick: quickVirtualTests,
    gate: { files: "all" },
    limitMinutes: 36,
    beside: "conformance",
    // These tests never wait, so more workers than processors would only load the app more often.
    run: vitest(["conformance-virtual"], cores),
  },
  {
    name: "cluster",
    startsPrograms: true,
    gate: {
      files: ["cluster", "released-stores", "workflow"].map(
        (name) => `test/cluster/${name}.test.ts`,
      ),
      needs: ["postgres", "redis", "haproxy", "actionlint"],
    },
    needs: [
      "postgres",
      "redis",
      "haproxy",
      "nginx",
      "caddy",
      "pgbouncer",
      "coturn",
      "iproute2",
      "pebble",
      "systemd",
    ],
    // Without one of them its tests fail, and the others still run.
    prefers: ["seaweedfs", "compose", "actionlint"],
    limitMinutes: 24,
    // Runs alone: its clients write for as long as a trial takes, so any slowdown makes more work.
    // These tests wait for their servers about half of the time.
    run: vitest(["cluster"], 2 * cores),
  },
  {
    name: "chromium",
    needs: ["chromium"],
    prefers: ["headlessShell"],
    limitMinutes: 18,
    run: vitest(["chromium"]),
  },
  {
    name: "simulation",
    quick: ["test/simulation/quick.test.ts"],
    gate: { files: globSync("test/simulation/app/*.test.ts", { cwd: root }) },
    limitMinutes: 24,
    fillsIdleTime: true,
    // A further worker would slow down the longest file, which would then finish alone.
    run: vitest(["simulation"], cores),
  },
  {
    name: "browser",
    startsPrograms: true,
    quick: ["test/browser/journey.spec.ts"],
    gate: { files: gateJourneys },
    needs: ["chromium"],
    prefers: ["headlessShell", "postgres", "redis", "pebble", "certutil"],
    limitMinutes: 60,
    // A filter can also select the journeys of the next suite.
    run: (suite, isAside) =>
      playwright(journeys, suite.filters.length > 0 ? [] : ["long", "others"])(suite, isAside),
  },
  {
    name: "calls",
    needs: ["chromium", "coturn", "iproute2"],
    prefers: ["headlessShell"],
    limitMinutes: 10,
    run: playwright(journeys, ["calls"]),
  },
  {
    name: "webkit",
    needs: ["webkit", "chromium"],
    prefers: ["headlessShell"],
    limitMinutes: 12,
    // Runs alone, as Firefox does: beside other browsers, its journeys miss their time limits.
    run: playwright("test/browser/webkit.config.ts"),
  },
  {
    name: "firefox-journey",
    needs: ["firefox", "pulseaudio", "chromium"],
    prefers: ["headlessShell"],
    limitMinutes: 8,
    run: playwright("test/browser/firefox-journey.config.ts"),
  },
  {
    name: "firefox",
    needs: ["firefox"],
    limitMinutes: 30,
    isExtra: true,
    run: vitest(["firefox"]),
  },
  {
    name: "firefox-app",
    needs: ["firefox"],
    limitMinutes: 45,
    isExtra: true,
    run: playwright("test/browser/firefox.config.ts"),
  },
];
