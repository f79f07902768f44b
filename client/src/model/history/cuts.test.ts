import { expect, it } from "vitest";
import { Copies, entriesOf, charPairsIn, type CopiedRange, piecesIn } from "./cuts.ts";

const piece = (from: number, clock: number, to: number, copy: number, length = 3): CopiedRange => ({
  ...{ client: from, clock, length },
  copy: { client: to, clock: copy },
});

it("the list of characters moved by a line split round-trips through its encoding, and is ignored if malformed", () => {
  const cut = [piece(1, 10, 7, 0), piece(2, 5, 7, 3, 1)];
  const many = Array.from({ length: 2_500 }, (_, at) =>
    piece(1, 20 * at, 7, 30 * at, 1 + (at % 29)),
  );
  const long = [piece(1, 0, 7, 0, 15_000), piece(2, 0, 7, 15_000, 15_000)];
  for (const pieces of [[], cut, many, long]) {
    expect([...entriesOf(pieces)].flatMap((entry) => piecesIn(...entry))).toEqual(pieces);
  }
  for (const [key, value] of [
    ["7:0", "words"],
    ["7:0", [1, 10, "3", 0]],
    ["7:0", [1, -10, 3, 0]],
    ["x:0", [1, 10, 3, 0]],
    ["7:0", [1, 10, 1e9, 0]],
  ] as const) {
    expect(piecesIn(key, value)).toEqual([]);
  }
});

it("traces a character through repeated line splits, and does not hang on a circular or very long history of splits", () => {
  const copies = new Copies();
  copies.learn([piece(1, 10, 7, 0), piece(7, 0, 8, 20), piece(1, 11, 9, 0)]);
  copies.begin();
  const names = [...copies.of({ client: 8, clock: 21 })].map(({ client, clock }) => [
    client,
    clock,
  ]);
  expect(names).toEqual([
    [1, 11],
    [7, 1],
    [9, 0],
    [8, 21],
  ]);
  copies.learn([piece(8, 20, 1, 10)]);
  expect(copies.of({ client: 8, clock: 21 }).length).toBeLessThanOrEqual(4);
  // A huge number of remote records must not freeze the page.
  copies.learn(Array.from({ length: 50_000 }, (_, at) => piece(3, 0, 3, at, 20_000)));
  for (const [letter] of charPairsIn(piece(3, 0, 4, 0, 2_000))) {
    expect(copies.of(letter)).not.toEqual([]);
  }
});
