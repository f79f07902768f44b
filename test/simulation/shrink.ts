/**
 * Shrinks a failing seed (delta debugging; Zeller and Hildebrandt, 2002). It removes faults, and
 * reduces devices, tabs, relays, phases and delays, while the same invariant still fails. Changed
 * options change the random choices, so each candidate is tried with several seeds.
 */
import type { Mutant } from "./mutants.ts";
import { faultKinds, type Options } from "./options.ts";
import { type Outcome, run } from "./run.ts";

/** The number of seeds that must pass before a candidate is rejected. */
const seedsPerTry = 12;
/** The event budget for all candidates, which limits shrinking to about a minute. */
const eventsMax = 2_000_000;

export interface Shrunk {
  readonly outcome: Outcome;
  /** The number of candidates that were run. */
  readonly runs: number;
}

export async function shrink(failed: Outcome, mutant?: Mutant): Promise<Shrunk> {
  const promise = promiseOf(failed);
  let smallest = failed;
  let runs = 0;
  let events = 0;
  const stillBroken = async (options: Options): Promise<Outcome | undefined> => {
    for (let other = 0; other < seedsPerTry && events < eventsMax; other++) {
      runs++;
      const seed = other === 0 ? options.seed : other;
      const outcome = await run({ ...options, seed }, mutant);
      events += outcome.events;
      if (promiseOf(outcome) === promise) return outcome;
    }
    return undefined;
  };
  for (let progress = true; progress;) {
    progress = false;
    for (const reduce of reductions) {
      const smaller = reduce(smallest.options);
      if (smaller === undefined) continue;
      const outcome = await stillBroken(smaller);
      if (outcome === undefined) continue;
      smallest = outcome;
      progress = true;
    }
  }
  return { outcome: smallest, runs };
}

/** Identifies the first violated invariant by its message, without names and numbers. */
export function promiseOf({ violations }: Pick<Outcome, "violations">): string | undefined {
  const [line] = violations[0]?.split("\n", 1) ?? [];
  const isUnrest = line?.startsWith("no convergence") === true;
  return isUnrest ? "no convergence" : line?.replaceAll(/\b[0-9a-f]{4}\b|\d+/g, "#");
}

type Reduction = (options: Options) => Options | undefined;

const reductions: readonly Reduction[] = [
  ...faultKinds.map(
    (kind): Reduction =>
      (options) =>
        options.faults[kind] === 0
          ? undefined
          : { ...options, faults: { ...options.faults, [kind]: 0 } },
  ),
  to("quietSeconds", () => 0),
  to("documents", () => false),
  to("ephemeralsPerSecond", () => 0),
  to("readsPerSecond", () => 0),
  to("textBytesMax", () => 16),
  to("relays", () => 1),
  to("busForgets", () => false),
  to("sharedStore", () => false),
  to("busMsMax", () => 0),
  to("lonelyDamage", () => false),
  to("copies", () => 0),
  to("forks", () => false),
  to("twoVersions", () => false),
  to("amendments", () => false),
  to("journey", () => false),
  to("largeSpace", () => false),
  to("linksPerDevice", () => 1),
  to("devices", (devices) => Math.max(2, devices - 1)),
  to("tabsMax", (tabs) => Math.max(1, tabs - 1)),
  to("cipherMsMax", () => 0),
  to("diskMsMax", () => 0),
  to("latencyMsMax", () => 2),
  to("activeSeconds", (seconds) => (seconds < 0.2 ? 0 : seconds / 2)),
  to("faultySeconds", (seconds) => (seconds < 0.3 ? seconds : seconds / 2)),
  to("burst", () => 1),
  to("writesPerSecond", (writes) => (writes < 0.5 ? writes : writes / 2)),
];

/** The reduction returns undefined if it would change nothing. */
function to<Name extends keyof Options>(
  name: Name,
  reduced: (value: Options[Name]) => Options[Name],
): Reduction {
  return (options) => {
    const value = reduced(options[name]);
    return value === options[name] ? undefined : { ...options, [name]: value };
  };
}
