/**
 * Rate-limits an address mainly by its failed attempts, so that many people can share it. Once over
 * the limit, all its requests are refused. Otherwise the response would still reveal a correct
 * guess.
 */
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { NewRate, Rate } from "./rate.ts";

const windowMs = 60_000;
const addressesMax = 10_000;

interface AttemptsOptions {
  readonly newRate: NewRate;
  readonly now: () => number;
}

export class Attempts {
  readonly #now: () => number;
  readonly #chargesMax: number;
  readonly #requests: Rate;
  readonly #clusterCharges: Rate;
  /** Counted here as well, because a `Rate` can be read neither synchronously nor without taking from it. */
  readonly #charges = new RecentMap<string, { count: number; untilMs: number }>(addressesMax);

  /** @param requestsFactor times as many requests are allowed in all, including successful ones. */
  constructor(
    { newRate, now }: AttemptsOptions,
    name: string,
    chargesPerMinute: number,
    requestsFactor: number,
  ) {
    this.#now = now;
    this.#chargesMax = chargesPerMinute;
    this.#requests = newRate(
      name,
      Math.min(Number.MAX_SAFE_INTEGER, chargesPerMinute * requestsFactor),
    );
    this.#clusterCharges = newRate(`${name}-charges`, chargesPerMinute);
  }

  /** Counts a request. Resolves with 0 if it may proceed, else with the ms to wait. */
  async begin(address: string, points = 1): Promise<number> {
    return this.blockedMs(address) || this.#requests.take(address, points);
  }

  /** Check this again just before revealing an outcome, or parallel guesses would all pass `begin` together. */
  blockedMs(address: string): number {
    const charges = this.#charges.get(address);
    if (charges === undefined || charges.count < this.#chargesMax) return 0;
    return Math.max(0, charges.untilMs - this.#now());
  }

  /** Counts a failed or costly attempt. */
  charge(address: string, points = 1): void {
    const known = this.#charges.get(address);
    const { count, untilMs } =
      known !== undefined && this.#now() < known.untilMs
        ? known
        : { count: 0, untilMs: this.#now() + windowMs };
    this.#charges.set(address, { count: count + points, untilMs });
    this.#clusterCharges.take(address, points).then(
      (waitMs) => {
        if (waitMs > 0)
          this.#charges.set(address, { count: this.#chargesMax, untilMs: this.#now() + waitMs });
      },
      // The local count still applies.
      () => {},
    );
  }
}
