/** Results for each kind of trial: the number of runs, and how long devices were disconnected. */
import { loadavg } from "node:os";
import type { Crowd } from "./crowd.ts";
import type { Outage } from "./crowd-device.ts";
import type { Held, TrialName } from "./trials.ts";

export class Figures {
  readonly #trials = new Map<TrialName, { times: number; readonly outages: Outage[] }>();

  add(name: TrialName, { outages }: Held): void {
    const trial = this.#trials.get(name) ?? { times: 0, outages: [] };
    this.#trials.set(name, trial);
    trial.times++;
    trial.outages.push(...outages);
  }

  /** Formats one human-readable line per result. */
  lines({ devices, figures, late }: Crowd): readonly string[] {
    const load = loadavg()[0]?.toFixed(1);
    return [
      `${devices.length} devices, ${figures.written} messages, ${figures.lost} further devices lost; load ${load}`,
      ...[...this.#trials].map(([name, { times, outages }]) => {
        const many = times === 1 ? "" : `, ${times} times`;
        return `${name}${many}: ${wordsOf(outages)}`;
      }),
      ...late.map((note) => `late: ${note}`),
    ];
  }
}

const lengthOf = ({ fromMs, toMs }: Outage): number => Math.round(toMs - fromMs);

function wordsOf(outages: readonly Outage[]): string {
  const sorted = outages.toSorted((a, b) => lengthOf(a) - lengthOf(b));
  const at = (share: number): Outage | undefined => sorted[Math.floor(share * (sorted.length - 1))];
  const [median, most, longest] = [at(0.5), at(0.99), at(1)];
  if (median === undefined || most === undefined || longest === undefined) {
    return "nobody was without a relay";
  }
  const times = `${lengthOf(median)} ms (median), ${lengthOf(most)} ms (99 %)`;
  return `${sorted.length} were without a relay, for ${times}, ${lengthOf(longest)} ms (longest: ${longest.reasons.join("; ")})`;
}
