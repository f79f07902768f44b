/**
 * Rates that the relays of a fleet share through Redis. Asking it for every message would cost more than
 * the message, so each relay gives a portion away by itself, and then takes further ones from what all
 * of them have left: who does little is never asked about, and who does much is counted within a fiftieth for
 * each relay. While Redis is silent every relay counts on its own.
 */
import {
  type RateLimiterAbstract,
  RateLimiterMemory,
  RateLimiterRedis,
  RLWrapperTimeouts,
} from "rate-limiter-flexible";
import { type NewRate, type Rate, waitOf } from "./rate.ts";

/** What is needed of a Redis client. */
export interface ScriptRunner {
  readonly isReady: boolean;
  /** Rejects at once while Redis is out of reach. */
  eval(
    script: string,
    options: { readonly keys: string[]; readonly arguments: string[] },
  ): Promise<unknown>;
}

const portionsPerMinute = 50;
const windowMs = 60_000;
/** Somebody waits at the door meanwhile. */
const answerWithinMs = 250;

export const fleetRates =
  (redis: ScriptRunner, now: () => number): NewRate =>
  (name, perMinute) => {
    const counts = { points: perMinute, duration: windowMs / 1_000 };
    const shared = new RLWrapperTimeouts({
      limiter: new RateLimiterRedis({
        ...counts,
        storeClient: redis,
        useRedisPackage: true,
        rejectIfRedisNotReady: true,
        keyPrefix: `skein:${name}`,
      }),
      timeoutMs: answerWithinMs,
      insuranceLimiter: new RateLimiterMemory(counts),
    });
    return new FleetRate(shared, Math.ceil(perMinute / portionsPerMinute), now);
  };

interface Account {
  left: number;
  /** A further portion is on its way: in how many ms, if there is none. */
  asking: Promise<number> | undefined;
  /** Until then Redis has nothing more for it. */
  emptyUntilMs: number;
}

class FleetRate implements Rate {
  readonly #shared: RateLimiterAbstract;
  readonly #portion: number;
  readonly #now: () => number;
  #accounts = new Map<string, Account>();
  #sinceMs = Number.NEGATIVE_INFINITY;

  constructor(shared: RateLimiterAbstract, portion: number, now: () => number) {
    this.#shared = shared;
    this.#portion = portion;
    this.#now = now;
  }

  async take(key: string, points: number): Promise<number> {
    for (;;) {
      const account = this.#accountOf(key);
      if (account.left >= points) {
        account.left -= points;
        return 0;
      }
      const emptyMs = account.emptyUntilMs - this.#now();
      if (emptyMs > 0) return emptyMs;
      account.asking ??= this.#ask(key, account, points);
      const waitMs = await account.asking;
      if (waitMs > 0) return waitMs;
    }
  }

  async #ask(key: string, account: Account, points: number): Promise<number> {
    const portion = Math.max(this.#portion, points - account.left);
    try {
      const waitMs = await waitOf(this.#shared, key, portion);
      if (waitMs === 0) account.left += portion;
      else account.emptyUntilMs = this.#now() + waitMs;
      return waitMs;
    } finally {
      account.asking = undefined;
    }
  }

  /** All begin anew once a minute: so those that are gone are forgotten. */
  #accountOf(key: string): Account {
    const now = this.#now();
    if (Math.abs(now - this.#sinceMs) >= windowMs) {
      this.#accounts = new Map();
      this.#sinceMs = now;
    }
    const account = this.#accounts.get(key) ?? {
      left: this.#portion,
      asking: undefined,
      emptyUntilMs: 0,
    };
    this.#accounts.set(key, account);
    return account;
  }
}
