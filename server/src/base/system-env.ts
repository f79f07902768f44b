/** The real clock and random source, as the `Env` that the relay's components take. */
import { randomBytes } from "node:crypto";
import type { Env } from "@skein/shared/env.ts";
import { forwardClock } from "@skein/shared/forward-clock.ts";

export const systemEnv: Env = {
  clock: forwardClock(
    () => Date.now(),
    () => performance.now(),
  ),
  random: {
    bytes: (length) => new Uint8Array(randomBytes(length)),
    fraction: () => Math.random(),
  },
};
