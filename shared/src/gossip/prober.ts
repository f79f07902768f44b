/**
 * Detects unresponsive replicas, with the failure detector of SWIM (Das, Gupta and Motivala, DSN
 * 2002). Each round probes one replica, in an order that is reshuffled for each pass. If it does
 * not reply, three others are asked to probe it (an "errand"). It is declared silent only after
 * several attempts, and only if other replicas did reply. Otherwise this device is the one that is
 * disconnected, which is the main source of false alarms (Dadgar, Phillips and Currey, Lifeguard,
 * DSN-W 2018).
 *
 *   probe ──▶ retry ──▶ three others probe ──▶ probe ──▶ … (`stepsMax`) ──▶ silent
 *       any message from it, or a reply from those three: it is alive
 *       no message from anyone: probe others too, with backoff, until one replies
 *
 * A lagging relay causes retries, which would slow it further. So the timeout follows the
 * round-trip time, an isolated device requests no indirect probes, and a replica is declared silent
 * only once a later probe got a reply. Progress is counted in steps, not in time, so a laptop that
 * slept reports no false failures.
 */
import type { Random } from "../env.ts";
import type { ReplicaId } from "../id/id.ts";
import { ProbeTimeout } from "./probe-timeout.ts";

/** The number of replicas asked to probe indirectly: k in SWIM. */
const helpersMax = 3;
/** Three cycles of probe, retry and indirect probe. At 20 % loss, all fail once in 50,000 times. */
const stepsMax = 9;
const controlsMax = 3;
/** The limit on concurrent probes. A quiet space rarely has more than one. */
const probesMax = 3;
/** After this long without any message, this device considers itself disconnected. */
const aloneMs = 3_000;
const pauseMsMax = 8_000;
/**
 * Rate limits on probes, which bound the load on a lagging relay. Indirect probes have their own
 * limit. Otherwise a flood of them would starve this device's own probes, and dead replicas would
 * stay present forever.
 */
const ownProbeRate = { atOnce: 15, perSecond: 3 };
const indirectProbeRate = { atOnce: 6, perSecond: 1 };
/** The limit on pending indirect probes. Beyond it, the oldest is dropped. */
const indirectProbesMax = 64;
const indirectProbeMs = 1_000;

export type ProberStep =
  | { readonly kind: "probe"; readonly to: ReplicaId; readonly number: number }
  | {
      readonly kind: "errand";
      readonly to: ReplicaId;
      readonly replica: ReplicaId;
      readonly number: number;
    }
  /** Reports a successful indirect probe to its requester, with the requester's `number`. */
  | { readonly kind: "answer"; readonly to: ReplicaId; readonly number: number }
  | { readonly kind: "silent"; readonly replica: ReplicaId; readonly sinceMs: number }
  | { readonly kind: "cut off" };

interface Probe {
  readonly replica: ReplicaId;
  readonly number: number;
  readonly beganAt: number;
  readonly helpers: Set<ReplicaId>;
  steps: number;
  /** The number of probes sent to other replicas, to check that replies arrive at all. */
  controls: number;
  /** The number of steps taken without a message from any replica. */
  aloneSteps: number;
  nextAt: number;
}

interface IndirectProbe {
  readonly replica: ReplicaId;
  readonly from: ReplicaId;
  readonly number: number;
  readonly untilMs: number;
}

export class Prober {
  readonly #random: Random;
  readonly #timeout = new ProbeTimeout();
  readonly #probes = new Map<ReplicaId, Probe>();
  #indirectProbes: IndirectProbe[] = [];
  #numbers = 0;
  #lastMessageAt = Number.NEGATIVE_INFINITY;
  /** The send time of the newest probe that got a reply. */
  #answeredSince = Number.NEGATIVE_INFINITY;
  readonly #own = new ProbeRateLimiter(ownProbeRate);
  readonly #forOthers = new ProbeRateLimiter(indirectProbeRate);

  constructor(random: Random) {
    this.#random = random;
  }

  get patienceMs(): number {
    return this.#timeout.ms;
  }

  /**
   * Starts probing `replica`. Does nothing if it is already being probed, a limit is reached, or
   * this device seems isolated.
   */
  ask(replica: ReplicaId, now: number): ProberStep | undefined {
    for (const { aloneSteps } of this.#probes.values()) if (aloneSteps > 0) return undefined;
    if (this.#probes.has(replica) || this.#probes.size >= probesMax) return undefined;
    if (!this.#own.may(1, now)) return undefined;
    this.#probes.set(replica, {
      replica,
      number: ++this.#numbers,
      beganAt: now,
      helpers: new Set(),
      steps: 1,
      controls: 0,
      aloneSteps: 0,
      nextAt: now + this.#pause(),
    });
    return this.#createProbe(replica, now);
  }

  /** Sends one probe to a replica that is believed to be gone. There is no retry. */
  call(replica: ReplicaId, now: number): ProberStep | undefined {
    return this.#own.may(1, now) ? this.#createProbe(replica, now) : undefined;
  }

  #createProbe(replica: ReplicaId, now: number): ProberStep {
    const number = ++this.#numbers;
    this.#timeout.asked(number, now);
    return { kind: "probe", to: replica, number };
  }

  /** Records that `replica` is alive, and tells those that asked for an indirect probe of it. */
  heard(replica: ReplicaId, now: number): readonly ProberStep[] {
    this.#lastMessageAt = now;
    if (this.#probes.get(replica)?.steps === 1) this.#timeout.judged(true);
    this.#probes.delete(replica);
    if (this.#indirectProbes.length === 0) return [];
    const done = this.#indirectProbes.filter((errand) => errand.replica === replica);
    this.#indirectProbes = this.#indirectProbes.filter(
      (errand) => errand.replica !== replica && now < errand.untilMs,
    );
    return done.map(({ from, number }) => ({ kind: "answer", to: from, number }));
  }

  /** Handles a direct or indirect reply. If a helper lied, a later round finds the failure. */
  answered(from: ReplicaId, number: number, now: number): void {
    const askedAt = this.#timeout.answered(number, now) ?? Number.NEGATIVE_INFINITY;
    this.#answeredSince = Math.max(this.#answeredSince, askedAt);
    for (const [replica, probe] of this.#probes) {
      if (probe.number === number && probe.helpers.has(from)) this.#probes.delete(replica);
    }
  }

  /** Probes `replica` on behalf of `from`. */
  run(from: ReplicaId, number: number, replica: ReplicaId, now: number): ProberStep | undefined {
    if (!this.#forOthers.may(1, now)) return undefined;
    this.#indirectProbes.push({ replica, from, number, untilMs: now + indirectProbeMs });
    if (this.#indirectProbes.length > indirectProbesMax) this.#indirectProbes.shift();
    return this.#createProbe(replica, now);
  }

  /** @param helper returns a random present replica, or undefined if there is none. */
  tick(now: number, helper: () => ReplicaId | undefined): readonly ProberStep[] {
    const steps: ProberStep[] = [];
    for (const [replica, probe] of this.#probes) {
      if (now < probe.nextAt) continue;
      if (this.#lastMessageAt < probe.beganAt) {
        // In a quiet space, a second without any message is normal, so the backoff starts later.
        const doublings = Math.max(0, probe.aloneSteps++ - 2);
        probe.nextAt = now + Math.min(this.#pause() * 2 ** doublings, pauseMsMax);
        if (now >= probe.beganAt + aloneMs) steps.push({ kind: "cut off" });
        // Probe another replica, in case only the target is gone.
        const other = this.#other(replica, helper);
        steps.push(this.#createProbe(other ?? replica, now));
        continue;
      }
      probe.aloneSteps = 0;
      if (probe.steps === stepsMax) {
        const isProven = this.#answeredSince >= probe.beganAt;
        const other = isProven ? undefined : this.#other(replica, helper);
        if (other !== undefined && probe.controls < controlsMax && this.#own.may(1, now)) {
          probe.controls++;
          probe.nextAt = now + this.#pause();
          steps.push(this.#createProbe(other, now));
          continue;
        }
        this.#probes.delete(replica);
        // Without proof that replies arrive, the target's reply may just be late.
        if (isProven) steps.push({ kind: "silent", replica, sinceMs: probe.beganAt });
        continue;
      }
      if (probe.steps === 1) this.#timeout.judged(false);
      probe.nextAt = now + this.#pause();
      const asksOthers = (probe.steps + 1) % 3 === 0;
      if (!this.#own.may(asksOthers ? helpersMax : 1, now)) continue;
      probe.steps++;
      if (!asksOthers) {
        steps.push(this.#createProbe(replica, now));
        continue;
      }
      probe.helpers.clear();
      for (let tries = 0; tries < 2 * helpersMax && probe.helpers.size < helpersMax; tries++) {
        const to = this.#other(replica, helper);
        if (to === undefined || probe.helpers.has(to)) continue;
        probe.helpers.add(to);
        steps.push({ kind: "errand", to, replica, number: probe.number });
      }
    }
    return steps;
  }

  get wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const { nextAt } of this.#probes.values()) wake = Math.min(wake, nextAt);
    return wake;
  }

  #other(than: ReplicaId, helper: () => ReplicaId | undefined): ReplicaId | undefined {
    for (let tries = 0; tries < 8; tries++) {
      const other = helper();
      if (other !== than) return other;
    }
    return undefined;
  }

  /** The timeout with 10 % jitter, so that devices do not stay in lockstep. */
  #pause(): number {
    return this.patienceMs * (0.9 + 0.2 * this.#random.fraction());
  }
}

/** A token bucket that limits the rate of probes. */
class ProbeRateLimiter {
  readonly #pace: typeof ownProbeRate;
  #left: number;
  #countedAt = Number.NEGATIVE_INFINITY;

  constructor(pace: typeof ownProbeRate) {
    this.#pace = pace;
    this.#left = pace.atOnce;
  }

  may(count: number, now: number): boolean {
    const { atOnce, perSecond } = this.#pace;
    const passedS = Math.max(0, now - this.#countedAt) / 1_000;
    this.#left = Math.min(atOnce, this.#left + passedS * perSecond);
    this.#countedAt = now;
    if (this.#left < count) return false;
    this.#left -= count;
    return true;
  }
}
