import { expect, test } from "vitest";
import { forwardClock } from "./forward-clock.ts";

function world() {
  const time = { wall: 1_000_000, steady: 50 };
  const clock = forwardClock(
    () => time.wall,
    () => time.steady,
  );
  const pass = (ms: number): number => {
    time.wall += ms;
    time.steady += ms;
    return clock.now();
  };
  return { time, pass };
}

test("the monotonic clock returns the wall clock's time", () => {
  const { pass } = world();
  expect([pass(0), pass(1_500)]).toEqual([1_000_000, 1_001_500]);
});

test("the monotonic clock follows a wall clock that jumps ahead", () => {
  const { time, pass } = world();
  pass(0);
  time.wall += 9_000_000;
  expect([pass(0), pass(10)]).toEqual([10_000_000, 10_000_010]);
});

test("the monotonic clock keeps advancing when the wall clock jumps back", () => {
  const { time, pass } = world();
  pass(0);
  time.wall -= 500_000;
  expect([pass(0), pass(10), pass(10)]).toEqual([1_000_000, 1_000_010, 1_000_020]);
});
