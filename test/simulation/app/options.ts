/** Turns a seed into a plain list of steps. Each step has its own dice, so that others can be dropped. */
import { Prng } from "@skein/shared/simulated/prng.ts";
import { featuresOf } from "./features.ts";
import type { Action } from "./turn.ts";

/** After the action, the run waits for some milliseconds, or until the devices are idle. */
export type Step = readonly [action: string, dice: number, pause: number | "sync"];

export interface AppOptions {
  /** Seeds the keys and the timing. */
  readonly seed: number;
  /** The members at the start: an owner, and editors. */
  readonly people: number;
  readonly diskMsMax: number;
  readonly cryptoMsMax: number;
  readonly steps: readonly Step[];
  /** The name of a bug in planted.ts. */
  readonly planted?: string | undefined;
}

/** Each seed leaves out most features, so that the rest meet often (swarm testing). */
const featureChance = 0.35;
const pausesMs = [0, 0, 3, 20, 100, 700, 3_000];

export function optionsOf(seed: number): AppOptions {
  const dice = new Prng(seed);
  const features = featuresOf(seed);
  const chosen = features.filter(() => dice.chance(featureChance));
  const actions = [...new Map([dice.pick(features), ...chosen].flatMap(Object.entries))];
  const isLarge = dice.chance(0.08);
  const syncChance = dice.pick([0.1, 0.3, 0.5]);
  const step = (): Step => [
    pickByWeight(dice, actions),
    dice.between(0, 9_999),
    dice.chance(syncChance) ? "sync" : dice.pick(pausesMs),
  ];
  return {
    seed,
    people: isLarge || dice.chance(0.2) ? 3 : 2,
    diskMsMax: dice.pick([0, 5, 40]),
    cryptoMsMax: dice.pick([0, 1, 5]),
    steps: Array.from({ length: isLarge ? dice.between(20, 35) : dice.between(6, 16) }, step),
  };
}

function pickByWeight(dice: Prng, actions: readonly [string, Action][]): string {
  let left = dice.fraction() * actions.reduce((sum, [, { weight }]) => sum + weight, 0);
  const [name] = actions.find(([, { weight }]) => (left -= weight) < 0) ?? dice.pick(actions);
  return name;
}
