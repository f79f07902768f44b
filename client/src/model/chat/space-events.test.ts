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
