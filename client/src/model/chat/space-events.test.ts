import { expect, it } from "vitest";
import { placeEvents } from "./space-events.ts";

const events = [9, 1, 3, 4].map((lamport) => ({ lamport, atMs: undefined, name: "Ben" }));
const messages = [3, 7].map((lamport) => ({ key: `after ${lamport}`, lamport }));

it.each([
  [false, ["first: 1", "after 3: 3,4", "after 7: 9"]],
  [true, ["first: 1", "after 3: 3,4"]],
])(
  "system notices are placed between messages, and after the last one only if no newer messages exist (newer exist: %s)",
  (hasNewer, expected) => {
    const placed = [...placeEvents(events, messages, hasNewer)];
    expect(
      placed.map(([key = "first", all]) => `${key}: ${all.map(({ lamport }) => lamport).join()}`),
    ).toEqual(expected);
  },
);

it("a system notice follows the separator of its own day, and precedes that of a later day", () => {
  const dayOf = (number: number) => ({
    key: `day ${number}`,
    includes: (atMs: number) => atMs === number,
  });
  const dated = [
    { key: "monday's", lamport: 3, day: dayOf(1) },
    { key: "wednesday's", lamport: 7, day: dayOf(3) },
  ];
  const joins = [
    { lamport: 1, atMs: 0 },
    { lamport: 2, atMs: 1 },
    { lamport: 4, atMs: 2 },
    { lamport: 5, atMs: 3 },
  ].map((join) => ({ ...join, name: "Ben" }));
  expect([...placeEvents(joins, dated, false).keys()]).toEqual([
    undefined,
    "day 1",
    "monday's",
    "day 3",
  ]);
});
