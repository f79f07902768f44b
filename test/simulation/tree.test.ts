/** A sample of note tree seeds. `pnpm simulate --tree` runs more. */
import { expect, it } from "vitest";
import { runTree, treeMutants } from "./tree.ts";

it("converges on a tree with every note once after concurrent changes", async () => {
  for (let seed = 1; seed <= 20; seed++) {
    expect(await runTree(seed), `seed ${seed}`).toBeUndefined();
  }
});

it.each(treeMutants)("finds the planted bug: $name", async ({ plant }) => {
  const undo = plant();
  try {
    let found: string | undefined;
    for (let seed = 1; seed <= 40 && found === undefined; seed++) found = await runTree(seed);
    expect(found).toBeDefined();
  } finally {
    undo();
  }
});
