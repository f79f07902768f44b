/**
 * The core's only sources of time and randomness. Code in `shared/` receives an `Env`, and never
 * reads a clock, generates random numbers or sets a timer itself. The browser and the relay pass
 * real ones; the simulator passes virtual time and a seeded generator.
 */
export interface Env {
  readonly clock: Clock;
  readonly random: Random;
}

export interface Clock {
  /**
   * Milliseconds since 1970. It never goes back (forward-clock.ts), so deadlines still expire if
   * the user sets the clock back. It may differ by years between devices, so ordering never depends
   * on it.
   */
  now(): number;
}

export interface Random {
  /** `length` fresh random bytes, of cryptographic quality outside the simulator. */
  bytes(length: number): Uint8Array<ArrayBuffer>;
  /** A number in [0, 1), for jitter and choices; never for keys. */
  fraction(): number;
}
