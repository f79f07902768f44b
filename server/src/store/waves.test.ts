import { expect, test } from "vitest";
import { chainsOf, wavesOf } from "./waves.ts";

test("groups items by key, and builds batches that each hold the next item of every key", () => {
  const chains = chainsOf(["b1", "a1", "b2", "c1", "b3", "a2"], (item) => item.slice(0, 1));
  expect(chains).toEqual([["a1", "a2"], ["b1", "b2", "b3"], ["c1"]]);
  expect(wavesOf(chains)).toEqual([["a1", "b1", "c1"], ["a2", "b2"], ["b3"]]);
  expect(wavesOf([])).toEqual([]);
});
