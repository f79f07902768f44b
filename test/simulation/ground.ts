/** The shared environment of a run: time, randomness, delays and the trace. */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import type { NewSpace } from "@skein/shared/space/new-space.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import type { Actor } from "@skein/shared/simulated/actor.ts";
import type { Mutant } from "./mutants.ts";
import type { FaultKind, Options } from "./options.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Schedule } from "@skein/shared/simulated/schedule.ts";
import { Trace } from "./trace.ts";
import type { FormerMembers } from "./former-members.ts";

const epochMs = 1_700_000_000_000;
const none = Promise.resolve();

export class Ground {
  readonly options: Options;
  readonly mutant: Mutant | undefined;
  readonly dice: Prng;
  readonly schedule = new Schedule(allPromises, (error) => this.bug(error));
  readonly suite: Suite;
  readonly violations: string[] = [];
  readonly fired = new Map<string, number>();
  /** Frames sent, by their type number. */
  readonly frames = new Map<number, number>();
  readonly trace = new Trace();
  space!: NewSpace;
  formerMembers: FormerMembers | undefined;
  /** Faults are injected only while this is true. */
  faulty = true;

  constructor(options: Options, mutant: Mutant | undefined) {
    this.options = options;
    this.mutant = mutant;
    this.dice = new Prng(options.seed);
    this.suite = toySuite(this.dice);
  }

  get nowMs(): number {
    return this.schedule.nowMs;
  }

  env(skewMs: number): Env {
    // Slow wires give fractional times, but the real clock (forward-clock.ts) is whole.
    const now = (): number => epochMs + skewMs + Math.floor(this.schedule.nowMs);
    return { clock: { now }, random: this.dice };
  }

  clockSkewMs(): number {
    if (!this.strikes("clock jump")) return 0;
    return this.dice.between(-10, 10) * 365 * 86_400_000;
  }

  latency(): number {
    return this.dice.between(1, this.options.latencyMsMax);
  }

  /** Waits for up to `mostMs`. With 0, it schedules no event. */
  pause(actor: Actor, mostMs: number): Promise<void> {
    return mostMs > 0 ? actor.delay(this.dice.between(0, mostMs)) : none;
  }

  /** The toy suite with delayed, out-of-order results, as in a browser. */
  suiteFor(actor: Actor): Suite {
    const mostMs = this.options.cipherMsMax;
    if (mostMs === 0) return this.suite;
    const late = async <T>(value: Promise<T>): Promise<T> => {
      await this.pause(actor, mostMs);
      return value;
    };
    const { suite } = this;
    return {
      ...suite,
      verify: (...args) => late(suite.verify(...args)),
      sign: (...args) => late(suite.sign(...args)),
      encrypt: (...args) => late(suite.encrypt(...args)),
      decrypt: (...args) => late(suite.decrypt(...args)),
    };
  }

  /** Decides whether a fault of this kind happens now, and counts it. */
  strikes(kind: FaultKind): boolean {
    const rate = this.options.faults[kind];
    if (!this.faulty || rate === 0 || !this.dice.chance(Math.min(0.5, rate))) return false;
    this.struck(kind);
    return true;
  }

  struck(what: string): void {
    this.fire(what);
    this.say(what);
  }

  /** Counts an event that every long sweep should include. */
  fire(what: string): void {
    this.fired.set(what, (this.fired.get(what) ?? 0) + 1);
  }

  say(what: string): void {
    this.trace.add(this.nowMs, what);
  }

  violated(what: string): void {
    this.say(`VIOLATED: ${what}`);
    this.violations.push(what);
  }

  bug(error: unknown): void {
    const words = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.violated(`a bug: ${words}`);
  }
}

/**
 * Resolves once the microtask queue is empty. Node runs a tick requested from a microtask only then
 * (lib/internal/process/task_queues.js), at a tenth of the cost of an event loop turn. The event
 * loop does not advance, so callers must yield between seeds.
 */
const allPromises = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));
