/**
 * A simulated process, such as a tab or a relay. Its events are dropped once it is dead, and
 * deferred while it is frozen.
 */
import type { Schedule } from "./schedule.ts";

export class Actor {
  dead = false;
  #frozen = false;
  readonly #deferred: (() => void)[] = [];
  readonly #schedule: Schedule;

  constructor(schedule: Schedule) {
    this.#schedule = schedule;
  }

  get frozen(): boolean {
    return this.#frozen;
  }

  after(delayMs: number, run: () => void): void {
    this.#schedule.after(delayMs, () => this.now(run));
  }

  /** Never settles if the actor dies. */
  delay(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  freeze(): void {
    this.#frozen = true;
  }

  /** Resumes the actor. Deferred events run first, in order, each as a separate event. */
  thaw(): void {
    this.#frozen = false;
    this.#drain();
  }

  /** Runs within the current event, or later if the actor is frozen or has deferred events. */
  now(run: () => void): void {
    if (this.dead) return;
    if (this.#frozen || this.#deferred.length > 0) this.#deferred.push(run);
    else run();
  }

  #drain(): void {
    this.#schedule.after(0, () => {
      if (this.dead || this.#frozen) return;
      this.#deferred.shift()?.();
      if (this.#deferred.length > 0) this.#drain();
    });
  }
}
