/** The options of a run with recorded steps. Unlike a seed's steps, they survive a change of the generator. */
import type { AppOptions, Step } from "./options.ts";

/** Two members with instant disks take these steps. */
export const withSteps = (...steps: Step[]): AppOptions => ({
  seed: 1,
  people: 2,
  diskMsMax: 0,
  cryptoMsMax: 0,
  steps,
});
