/** The lab (client/src/lab): its scenarios behave as described, using the production code. */
import { readFileSync } from "node:fs";
import { initializeWasm } from "@automerge/automerge/slim";
import { type LabState, LabView } from "@skein/client/lab/lab-state.ts";
import { type LabPlatform, LabWorld } from "@skein/client/lab/lab-world.ts";
import { presets } from "@skein/client/lab/presets.ts";
import { comparisons } from "@skein/client/lab/side-by-side.ts";
import {
  documentKinds,
  pathOfScenario,
  type Scenario,
  parseScenario,
  standard,
} from "@skein/client/lab/scenario.ts";
import { describe, expect, it } from "vitest";

const platform: LabPlatform = {
  settled: () => new Promise((resolve) => process.nextTick(resolve)),
  loadAutomerge: () => {
    const path = new URL(import.meta.resolve("@automerge/automerge/automerge.wasm"));
    return initializeWasm(new Uint8Array(readFileSync(path)));
  },
};

async function begin(scenario: Scenario) {
  const world = await LabWorld.begin(scenario, platform);
  const view = new LabView(world);
  const at = async (ms: number) => {
    await world.schedule.runUntil(ms);
    expect(world.bugs).toEqual([]);
    return view.state();
  };
  return { world, at };
}

/** Every device has every complete log, and has no unsent entries. */
const hasAll = ({ replicas }: LabState) =>
  replicas.every(({ waiting, lacks }) => waiting === 0 && lacks === 0);

describe("the app's sync demonstration page", () => {
  const ring: Scenario = {
    ...standard,
    topology: "ring",
    document: "catalog",
    steps: [
      { kind: "cut", of: [0, 1], atMs: 5_000 },
      { kind: "freeze", of: [2], atMs: 6_000 },
      { kind: "pace", writes: 0, atMs: 12_000 },
      { kind: "wake", of: [2], atMs: 14_000 },
      { kind: "heal", of: [0, 1], atMs: 15_000 },
    ],
  };

  const tunnel = presets[0].scenario;
  const others = [
    { name: "a ring with the list of notes", scenario: ring },
    { name: "a note with bold words", scenario: { ...tunnel, document: "rich" as const } },
    {
      name: "a note that is typed as two people did",
      scenario: { ...tunnel, document: "recorded" as const, writes: 600 },
    },
  ];

  it.each([...presets, ...others])(
    "shows devices differing at first and agreeing 30 seconds after the last step of the scenario $name",
    async ({ scenario }) => {
      const { at } = await begin(scenario);
      const healsAtMs = scenario.steps.at(-1)?.atMs ?? 0;
      const apart = await at(healsAtMs);
      expect(apart.isEqual).toBe(false);
      expect(hasAll(apart)).toBe(false);
      const together = await at(healsAtMs + 30_000);
      expect(together.isEqual).toBe(true);
      expect(hasAll(together)).toBe(true);
    },
  );

  it.each(documentKinds)(
    "ends with the same %s on all simulated devices, despite copied and restored devices and duplicated changes",
    async (document) => {
      const { world, at } = await begin({
        ...standard,
        replicas: 3,
        document,
        network: { ...standard.network, twicePercent: 50 },
        writes: 240,
        steps: [
          { kind: "backup", of: [1], atMs: 1_000 },
          { kind: "copy", of: 2, atMs: 1_500 },
          { kind: "cut", of: [0, 2], atMs: 2_000 },
          { kind: "restore", of: [1], atMs: 3_000 },
          { kind: "pace", writes: 0, atMs: 4_000 },
          { kind: "heal", of: [0, 2], atMs: 5_000 },
        ],
      });
      expect((await at(5_000)).isEqual).toBe(false);
      // A log that has forked twice may have to wait for the next time that devices compare.
      const together = await at(120_000);
      expect(together.isEqual).toBe(true);
      expect(hasAll(together)).toBe(true);
      expect(world.replicas[0]?.document.lines).not.toEqual([]);
    },
  );

  it.each(["counter-operations", "counter", "upwards"] as const)(
    "counts every increment in %s exactly once, although each is sent twice",
    async (document) => {
      const network = { ...standard.network, twicePercent: 100 };
      const { world, at } = await begin({ ...standard, document, network, writes: 0 });
      const counted = ({ replicas }: LabState) =>
        replicas.map(({ lines }) => Number(lines[0]?.units[0]?.text ?? 0));
      const [before = 0] = counted(await at(2_000));
      for (const each of [0, 1, 2, 3, 4, 0, 1]) world.do({ kind: "write", of: each, text: "5" });
      expect(counted(await at(10_000))).toEqual([0, 1, 2, 3, 4].map(() => before + 35));
    },
  );

  it("shows an extra branch of a device's log in the scenario where its browser profile is copied", async () => {
    const scenario = presets.find(({ name }) => name === "A copied profile")?.scenario ?? standard;
    const { at } = await begin(scenario);
    const { logs } = await at(60_000);
    expect(logs.map(({ name }) => name)).toEqual(["Ana", "Ben", "Cleo", "Dora", "Ben, branch"]);
  });

  it("keeps one of two times that were written apart, and shows the other as a suggestion", async () => {
    const { scenario } =
      presets.find(({ name }) => name === "Two times for one meeting") ?? presets[0];
    const { at } = await begin(scenario);
    const shown = ({ replicas }: LabState) =>
      replicas.map(({ lines }) =>
        lines.map(({ by, units }) => [by ?? [], units.map(({ text }) => text)].flat().join(" ")),
      );
    const plan = (time: string) => [`We meet on Friday at ${time}.`, "Bring 40 chairs."];
    const onAll = (lines: readonly string[]) => [lines, lines, lines];
    expect(shown(await at(13_000))).toEqual(onAll(plan("11:30")));
    expect(shown(await at(30_000))).toBeOneOf([
      onAll([...plan("11:00"), "Ben suggests “10:30” instead of “11:00”"]),
      onAll([...plan("10:30"), "Ana suggests “11:00” instead of “10:30”"]),
    ]);
  });

  it("detects devices leaving and returning without a central list", async () => {
    const { scenario } = presets.find(({ name }) => name === "Who is here?") ?? presets[0];
    const { at } = await begin(scenario);
    const believersIn = (state: LabState, index: number) =>
      state.replicas.filter(({ believesIn }) => believesIn?.[index] === true).length;
    expect(believersIn(await at(5_900), 2)).toBe(6);
    // A frozen device still considers itself online.
    expect(believersIn(await at(27_900), 2)).toBe(1);
    const back = await at(45_000);
    expect(back.devices.map(({ party }) => believersIn(back, party))).toEqual([6, 6, 6, 6, 6, 6]);
  });

  it("replays a user's actions from a link", async () => {
    const first = await begin(standard);
    await first.at(3_000);
    first.world.do({ kind: "cut", of: [0, 1] });
    first.world.do({ kind: "write", of: 0, text: "Hello. Is (anybody) there! ä" });
    await first.at(7_300.25);
    first.world.do({
      kind: "network",
      network: { latencyMs: 10, jitterMs: 0, lossPercent: 30, twicePercent: 20 },
    });
    first.world.do({ kind: "heal", of: [0], from: [-1] });
    const slow = { latencyMs: 900, jitterMs: 0, lossPercent: 0, twicePercent: 0 };
    first.world.do({ kind: "network", network: slow, of: [1], from: [-1] });
    const seen = await first.at(12_000);
    // Only one of the five devices' relay connections is slow.
    expect(seen.lines.map(({ network }) => network)).toEqual([
      ...[undefined, slow],
      ...[undefined, undefined, undefined],
    ]);

    const link = pathOfScenario({ ...standard, steps: first.world.steps });
    const again = await begin(parseScenario(link) ?? { ...standard, seed: 2 });
    expect(await again.at(12_000)).toEqual(seen);
    expect(seen.replicas[0]?.lines.flatMap(({ units }) => units.map(({ text }) => text))).toContain(
      "(anybody)",
    );
  });

  it("restores devices from backups, and syncs the changes they lack", async () => {
    const { world, at } = await begin({ ...standard, replicas: 3, document: "channel" });
    await at(4_000);
    world.do({ kind: "backup", of: [1] });
    await at(10_000);
    world.do({ kind: "restore", of: [1] });
    world.do({ kind: "pace", writes: 0 });
    const forgotten = await at(10_002);
    expect(forgotten.replicas[1]?.lacks).toBeGreaterThan(0);
    const whole = await at(40_000);
    expect(whole.isEqual).toBe(true);
    expect(hasAll(whole)).toBe(true);
  });

  it("converges to the same value with every sync mode and text implementation", async () => {
    await platform.loadAutomerge();
    const all = comparisons.map((compare) => compare());
    expect(all.map(({ what, isEqual }) => [what, isEqual])).toEqual(
      all.map(({ what }) => [what, true]),
    );
    for (const { ways } of all)
      for (const { bytesEach } of ways) expect(bytesEach).toBeGreaterThan(0);
  });

  it("rejects an invalid scenario", () => {
    const link = pathOfScenario({ ...standard, steps: [{ kind: "copy", of: 1, atMs: 5 }] });
    expect(parseScenario(link)).toBeDefined();
    const spoilt = [
      link.replace("v=1", "v=2"),
      link.replace("replicas=5", "replicas=500"),
      link.replace("by=relay", "by=post"),
      link.replace("5.copy.1", "5.burn.1"),
      link.replace("5.copy.1", "5.copy.x"),
      "/lab",
    ];
    for (const path of spoilt) expect([path, parseScenario(path)]).toEqual([path, undefined]);
  });
});
