import { describe, expect, it } from "vitest";
import { ReadTimer } from "./read-timer.ts";

describe("the read timer", () => {
  it("marks a message as read once, after it has been visible for a second", () => {
    const timer = new ReadTimer(true);
    timer.appear("a", 0);
    timer.appear("b", 500);
    expect(timer.nextAtMs()).toBe(1_000);
    expect(timer.take(999)).toEqual([]);
    expect(timer.take(1_000)).toEqual(["a"]);
    expect(timer.nextAtMs()).toBe(1_500);
    expect(timer.take(1_500)).toEqual(["b"]);
    timer.appear("a", 2_000);
    expect(timer.take(9_000)).toEqual([]);
    expect(timer.nextAtMs()).toBeUndefined();
  });

  it("does not mark a message that scrolls past as read", () => {
    const timer = new ReadTimer(true);
    timer.appear("a", 0);
    timer.disappear("a");
    timer.appear("a", 900);
    expect(timer.take(1_500)).toEqual([]);
    expect(timer.take(1_900)).toEqual(["a"]);
  });

  it("marks a message as read only after the user has been looking for a full second without interruption", () => {
    const timer = new ReadTimer(true);
    timer.appear("a", 0);
    timer.look(false, 900);
    expect(timer.take(5_000)).toEqual([]);
    expect(timer.nextAtMs()).toBeUndefined();
    timer.look(true, 6_000);
    expect(timer.take(6_900)).toEqual([]);
    expect(timer.take(7_000)).toEqual(["a"]);
  });

  it("waits for the user to return if a message appears while they are away", () => {
    const timer = new ReadTimer(false);
    timer.appear("a", 0);
    expect(timer.take(10_000)).toEqual([]);
    timer.look(true, 10_000);
    expect(timer.take(10_500)).toEqual([]);
    expect(timer.take(11_000)).toEqual(["a"]);
  });

  it("does not restart its one-second count when told again that the user is looking", () => {
    const timer = new ReadTimer(true);
    timer.appear("a", 0);
    timer.look(true, 800);
    expect(timer.take(1_000)).toEqual(["a"]);
  });
});
