/**
 * Times each SDK call and command on a small and a large space, beside a release. Both builds are
 * packaged, have a relay of their own and run the same script in turns. CPU time is the device's.
 *
 * The reference is the last release, or the one that a part such as `sdk:0.4.0` names. `sdk:sends`
 * counts only confirmed sends, beside the release of their goal. Other parts run one group of calls.
 */
import { join } from "node:path";
import { releasesSince } from "../upgrade/fixture.ts";
import { buildRelease } from "../upgrade/release.ts";
import type { Bench, Figure } from "./figure.ts";
import { type Build, startBuild } from "./sdk/build.ts";
import { type GroupName, groups } from "./sdk/groups.ts";
import type { Sample } from "./sdk/scene.ts";

const repository = join(import.meta.dirname, "../..");
const releases = new Map(releasesSince("0.4.0"));
const sendsGoal = { release: "0.4.0", ratio: ">= 1.5 ×" };

interface Run {
  readonly say: (words: string) => void;
  readonly isShort: boolean;
  /** This code, and the release. */
  readonly builds: readonly [Build, Build];
}

export const sdkBench: Bench = {
  name: "sdk",
  about: "each SDK call and command on a small and a large space, beside a release",
  parts: [...releases.keys(), "sends", ...Object.keys(groups)],
  async run(say, isShort, part) {
    const asked = part === "sends" ? sendsGoal.release : (part ?? "");
    const version = releases.has(asked) ? asked : [...releases.keys()].at(-1);
    say(`packaging this code and ${version}`);
    await using ours = await startBuild(repository);
    await using theirs = await startBuild(
      await buildRelease(repository, releases.get(version ?? "")!),
    );
    const run: Run = { say, isShort, builds: [ours, theirs] };
    const all = Object.keys(groups) as GroupName[];
    const one = all.find((group) => group === part);
    if (one !== undefined) return await callFigures(run, [one]);
    const sends = await sendsFigures(run, version === sendsGoal.release ? sendsGoal.ratio : null);
    return part === "sends" ? sends : [...sends, ...(await callFigures(run, all))];
  },
};

async function sendsFigures(run: Run, goal: string | null): Promise<Figure[]> {
  const count = run.isShort ? 20 : goal === null ? 50 : 200;
  run.say("confirmed sends");
  await using devices = await startDevices(run, 0);
  await Promise.all(devices.pair.map((device) => device.confirmSends(count)));
  const [ours, theirs] = await inTurns(run, devices.pair, 3, (device) =>
    device.confirmSends(count),
  );
  const perSecond = (samples: Sample[]): number => 1_000 / median(samples, "elapsedMs");
  return [
    {
      figure: "confirmed sends a second",
      value: perSecond(ours),
      unit: "",
      reference: perSecond(theirs),
      goal,
    },
    figureOf("confirmed send: CPU", "cpuMs", ours, theirs),
  ];
}

async function callFigures(run: Run, names: readonly GroupName[]): Promise<Figure[]> {
  const sizes = run.isShort ? { small: 20 } : { small: 20, large: 1_500 };
  const byCall = new Map<string, Figure[]>();
  for (const [size, messages] of Object.entries(sizes)) {
    run.say(`writing ${messages} messages`);
    await using devices = await startDevices(run, messages);
    for (const name of names) {
      run.say(`${name}, ${size}`);
      const [ours, theirs] = await inTurns(run, devices.pair, groups[name].rounds, (device) =>
        device.play(name),
      );
      for (const [call, samples] of Map.groupBy(ours, (sample) => sample.call)) {
        const references = theirs.filter((sample) => sample.call === call);
        byCall.set(call, [
          ...(byCall.get(call) ?? []),
          figureOf(`${call}, ${size}`, "elapsedMs", samples, references),
          figureOf(`${call}, ${size}: CPU`, "cpuMs", samples, references),
        ]);
      }
    }
  }
  return [...byCall.values()].flat();
}

type Device = ReturnType<Build["launch"]>;

async function startDevices(
  { builds }: Run,
  messages: number,
): Promise<{ pair: Device[] } & AsyncDisposable> {
  await using starting = new AsyncDisposableStack();
  const pair = builds.map((build) => starting.use(build.launch()));
  await Promise.all(pair.map((device) => device.fill(messages)));
  return Object.assign(starting.move(), { pair });
}

/** The builds also take turns to go first. A short run has one round, with both at once. */
async function inTurns(
  { isShort }: Run,
  pair: readonly Device[],
  rounds: number,
  measure: (device: Device) => Promise<Sample[]>,
): Promise<[ours: Sample[], theirs: Sample[]]> {
  const [ours = [], theirs = []] = isShort ? await Promise.all(pair.map(measure)) : [];
  for (let round = 0; round < (isShort ? 0 : rounds); round++)
    for (const device of round % 2 === 0 ? pair : pair.toReversed())
      (device === pair[0] ? ours : theirs).push(...(await measure(device)));
  return [ours, theirs];
}

type Measure = "elapsedMs" | "cpuMs";

/** A call that the release lacks has no reference. */
const figureOf = (figure: string, measure: Measure, ours: Sample[], theirs: Sample[]): Figure => ({
  figure,
  value: median(ours, measure),
  unit: "ms",
  reference: theirs.length === 0 ? null : median(theirs, measure),
  goal: null,
});

const median = (samples: readonly Sample[], measure: Measure): number =>
  samples.map((sample) => sample[measure]).sort((a, b) => a - b)[samples.length >> 1] ?? Number.NaN;
