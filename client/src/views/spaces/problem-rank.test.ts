import { expect, it } from "vitest";
import type { Trouble } from "../../engine/api/trouble.ts";
import { byRank } from "./problem-rank.ts";

it("ranks unsaved changes first, then lost data, other serious problems and calm ones", () => {
  const ranked = ["storage full", "left out", "not opened", "update ready"];
  const troubles = ranked.toReversed().map((kind) => ({ kind, atMs: 0 }) as Trouble);
  expect(troubles.toSorted(byRank).map(({ kind }) => kind)).toEqual(ranked);
});
