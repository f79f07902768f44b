/** Turns a seed into a plain list of steps. Each step has its own seed, so that others can be dropped. */
import { Prng } from "@skein/shared/simulated/prng.ts";
import { actions as allActions, features, longFeatures } from "./features.ts";
import type { Action } from "./turn.ts";

/** After the action, the run waits for some milliseconds, or until the devices are idle. */
export type Step = readonly [action: string, seed: number, pause: number | "sync"];

export interface AppOptions {
  /** Seeds the keys and the timing. */
  readonly seed: number;
  /** The members at the start: an owner, and editors. */
  readonly people: number;
  readonly diskMsMax: number;
  readonly cryptoMsMax: number;
  /** Devices publish a snapshot every few entries, and owners have the relay prune its logs. */
  readonly snapshots?: boolean;
  /** Devices also connect to each other directly. */
  readonly peers?: boolean;
  /** Lowers the limit above which the relay deletes a space's oldest key rotations. */
  readonly rotationBytesMax?: number;
  /** Spaces count as large from three logs on, so they throttle receipts and retire former members. */
  readonly isLargeSpace?: boolean;
  /** Before the last check, the keys outgrow an invite, and the relay loses its data. */
  readonly outlivesRelay?: boolean;
  readonly steps: readonly Step[];
  /** The name of a bug in planted.ts. */
  readonly planted?: string | undefined;
}

/** Each seed leaves out most features, so that the rest meet often (swarm testing). */
const featureChance = 0.35;
const longChance = 0.1;
const pausesMs = [0, 0, 3, 20, 100, 700, 3_000];

export function optionsOf(seed: number): AppOptions {
  const random = new Prng(seed);
  const isLong = random.chance(longChance);
  const chosen = features.filter(() => random.chance(featureChance));
  if (isLong) chosen.push(...longFeatures);
  const actions = [...new Map([random.pick(features), ...chosen].flatMap(Object.entries))];
  const isLarge = random.chance(0.08);
  const syncChance = random.pick([0.1, 0.3, 0.5]);
  const step = (): Step => [
    pickByWeight(random, actions),
    random.between(0, 9_999),
    random.chance(syncChance) ? "sync" : random.pick(pausesMs),
  ];
  const options = {
    seed,
    people: isLarge || random.chance(0.2) ? 3 : 2,
    diskMsMax: random.pick([0, 5, 40]),
    cryptoMsMax: random.pick([0, 1, 5]),
    steps: Array.from({ length: isLarge ? random.between(20, 35) : random.between(6, 16) }, step),
  };
  if (!isLong)
    return { ...options, steps: withNeeds(options.steps), outlivesRelay: random.chance(0.005) };
  const long = {
    ...options,
    people: random.pick([3, 4, 4, 5, 6, 8]),
    snapshots: random.chance(0.8),
    rotationBytesMax: 14_000,
    peers: random.chance(0.3),
    steps: withNeeds(Array.from({ length: random.between(40, 60) }, step)),
  };
  if (!random.chance(1 / 3)) return { ...long, outlivesRelay: random.chance(0.04) };
  const added: Step = ["exceedLogLimit", random.between(0, 9_999), 0];
  const steps = long.steps.toSpliced(random.between(0, long.steps.length), 0, added);
  return { ...long, isLargeSpace: true, steps };
}

/** An added step shares the seed of the one that needs it, so the same device usually takes both. */
function withNeeds(steps: readonly Step[]): Step[] {
  const all: Step[] = [];
  for (const step of steps) {
    const [name, seed] = step;
    for (const need of allActions[name]?.needs ?? [])
      if (all.every(([taken]) => taken !== need)) all.push([need, seed, "sync"]);
    all.push(step);
  }
  return all;
}

function pickByWeight(random: Prng, actions: readonly [string, Action][]): string {
  let left = random.fraction() * actions.reduce((sum, [, { weight }]) => sum + weight, 0);
  const [name] = actions.find(([, { weight }]) => (left -= weight) < 0) ?? random.pick(actions);
  return name;
}
