import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { holdMs, watchGestures } from "./watch-gestures.ts";

let done: string[];
let row: HTMLElement;
let stop: () => void;

beforeEach(() => {
  vi.useFakeTimers();
  done = [];
  const list = document.body.appendChild(document.createElement("div"));
  row = list.appendChild(document.createElement("article"));
  row.dataset["message"] = "plums";
  stop = watchGestures(list, {
    swipe: (key) => () => done.push(`swipe ${key}`),
    hold: (key) => () => done.push(`hold ${key}`),
  });
});

afterEach(() => {
  stop();
  vi.useRealTimers();
  document.body.replaceChildren();
});

type Point = readonly [x: number, y: number];

function fire(type: string, [clientX, clientY]: Point, pointerType = "touch"): void {
  const init = { bubbles: true, isPrimary: true, pointerType, clientX, clientY };
  row.dispatchEvent(new PointerEvent(type, init));
}

/** Rests at the end of the path for the time of a long press. */
function drag(start: Point, path: readonly Point[], end = "pointerup", pointerType?: string): void {
  fire("pointerdown", start, pointerType);
  for (const point of path) fire("pointermove", point, pointerType);
  vi.advanceTimersByTime(holdMs);
  fire(end, path.at(-1) ?? start, pointerType);
}

/** Ends the touch, and returns whether a click would follow. */
const isTap = (): boolean =>
  row.dispatchEvent(new Event("touchend", { bubbles: true, cancelable: true }));

it("a swipe replies once, and puts the message back", () => {
  drag(
    [100, 50],
    [
      [120, 52],
      [170, 60],
    ],
  );
  expect(done).toEqual(["swipe plums"]);
  expect(row.style.translate).toBe("");
  expect(isTap()).toBe(false);
});

it("in a right-to-left layout, only a swipe to the left replies, and the message follows it", () => {
  row.parentElement!.dir = "rtl";
  drag([100, 50], [[200, 50]]);
  drag([innerWidth - 5, 50], [[innerWidth - 120, 50]]);
  expect(done).toEqual([]);
  fire("pointerdown", [200, 50]);
  fire("pointermove", [140, 50]);
  expect(row.style.translate).toBe("-60px");
  fire("pointerup", [140, 50]);
  expect(done).toEqual(["swipe plums"]);
});

it("a long press shows the actions although the finger trembles, and is not also a tap", () => {
  drag([100, 50], [[103, 54]]);
  expect(done).toEqual(["hold plums"]);
  expect(isTap()).toBe(false);
});

it("a short press stays a tap", () => {
  fire("pointerdown", [100, 50]);
  fire("pointerup", [100, 50]);
  vi.advanceTimersByTime(holdMs);
  expect(done).toEqual([]);
  expect(isTap()).toBe(true);
});

it.each<[string, () => void]>([
  ["a short swipe", () => drag([100, 50], [[130, 50]])],
  [
    "a swipe that returns",
    () =>
      drag(
        [100, 50],
        [
          [180, 50],
          [110, 50],
        ],
      ),
  ],
  ["a backward swipe", () => drag([200, 50], [[100, 50]])],
  ["a swipe from the screen's edge", () => drag([5, 50], [[120, 50]])],
  [
    "a scroll that drifts sideways",
    () =>
      drag(
        [100, 50],
        [
          [102, 70],
          [200, 90],
        ],
      ),
  ],
  ["a swipe that the browser cancels", () => drag([100, 50], [[180, 50]], "pointercancel")],
  ["a drag with a mouse", () => drag([100, 50], [[180, 50]], "pointerup", "mouse")],
])("%s does nothing", (_, gesture) => {
  gesture();
  expect(done).toEqual([]);
  expect(row.style.translate).toBe("");
});
