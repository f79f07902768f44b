import { describe, expect, it } from "vitest";
import { Arrivals } from "./arrivals.ts";

describe("updates of a Yjs room", () => {
  it("that arrive out of order count as received only up to the first missing one", () => {
    const arrivals = new Arrivals();
    arrivals.add(1, 2);
    arrivals.add(6, 6);
    arrivals.add(4, 5);
    expect([arrivals.through, arrivals.hasGap]).toEqual([2, true]);
    arrivals.add(3, 3);
    expect([arrivals.through, arrivals.hasGap]).toEqual([6, false]);
  });

  it("leave no gap once the missing updates have been read from the store", () => {
    const arrivals = new Arrivals();
    arrivals.add(3, 4);
    arrivals.add(8, 9);
    // In the middle of the second range.
    arrivals.reach(8);
    expect([arrivals.through, arrivals.hasGap]).toEqual([9, false]);
  });

  it("are reported as incomplete when every second one of 100,000 is missing, until all are read from the store", () => {
    const arrivals = new Arrivals();
    for (let number = 2; number < 100_000; number += 2) arrivals.add(number, number);
    expect([arrivals.through, arrivals.hasGap]).toEqual([0, true]);
    arrivals.reach(1);
    // The updates that are no longer tracked are read from the store.
    expect(arrivals.through).toBe(2);
    expect(arrivals.hasGap).toBe(true);
    arrivals.reach(99_999);
    expect(arrivals.hasGap).toBe(false);
  });
});
