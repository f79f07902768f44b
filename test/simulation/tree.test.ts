/** A sample of note tree seeds. `pnpm simulate --tree` runs more. */
import { expect, it } from "vitest";
import { runTree, treeMutants } from "./tree.ts";

it("after random simultaneous changes to the folder tree, all devices show the same tree with each note exactly once", async () => {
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
