/**
 * The running relay's side of `skein admin`: records when spaces were last used, and disconnects
 * blocked spaces. The store refuses their writes by itself, so polling is fast enough.
 */
import type { Clock } from "@skein/shared/env.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Job } from "../base/sweeper.ts";
import type { Registry } from "../store/registry.ts";

const minuteMs = 60_000;

export class SpaceWatch {
  readonly #registry: Registry;
  readonly #clock: Clock;
  readonly #pending = new Set<SpaceTag>();
  /** Spaces already recorded for `#minute`. A busy space costs one row update a minute. */
  readonly #recorded = new Set<SpaceTag>();
  #minute = 0;

  constructor(registry: Registry, clock: Clock) {
    this.#registry = registry;
    this.#clock = clock;
  }

  readonly onWrite = (space: SpaceTag): void => void this.#pending.add(space);

  job(everyMs: number, evict: (space: SpaceTag) => void): Job {
    return {
      name: "blocked spaces and last activity",
      everyMs,
      firstMs: everyMs,
      countMax: 1,
      slice: async () => {
        for (const space of await this.#registry.blockedSpaces()) evict(space);
        await this.flush();
        return 0;
      },
    };
  }

  async flush(): Promise<void> {
    const minute = Math.floor(this.#clock.now() / minuteMs);
    if (minute !== this.#minute) this.#recorded.clear();
    this.#minute = minute;
    const spaces = [...this.#pending].filter((space) => !this.#recorded.has(space));
    this.#pending.clear();
    if (spaces.length === 0) return;
    await this.#registry.recordActivity(spaces, minute * minuteMs);
    for (const space of spaces) this.#recorded.add(space);
  }
}
