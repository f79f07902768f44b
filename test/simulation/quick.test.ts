/** The sample of the simulation that `npm test` runs. */
import { expect, it } from "vitest";
import { optionsOf, usualMix } from "./options.ts";
import { run } from "./run.ts";

it("20 random simulations of devices syncing under the default mix of failures pass every correctness check", async () => {
  for (let seed = 1; seed <= 20; seed++) {
    expect((await run(optionsOf(seed, usualMix))).violations, `seed ${seed}`).toEqual([]);
  }
});
