import { afterEach, expect, it, vi } from "vitest";
import type { OpenChannel } from "../../runtime/api/chat.ts";
import { forgetPlace, placeIn, watchPlace } from "./reading-place.ts";

const channel = { id: "00", nameOf: (key: string) => `name of ${key}` } as OpenChannel;

afterEach(() => {
  vi.restoreAllMocks();
  document.body.replaceChildren();
});

/** Answers with how it is left. */
function shown(): () => void {
  const scroller = document.body.appendChild(document.createElement("div"));
  const row = scroller.appendChild(document.createElement("p"));
  Object.assign(row.dataset, { message: "m" });
  row.textContent = "Plums";
  return watchPlace(channel, scroller, () => false);
}

it("is not kept where somebody has marked something unread, but at their next visit", () => {
  const leave = shown();
  forgetPlace(channel.id);
  leave();
  expect(placeIn(channel.id)).toBeUndefined();
  shown()();
  expect(placeIn(channel.id)).toMatchObject({ message: "name of m" });
});

it("is over after a while", () => {
  shown()();
  vi.spyOn(Date, "now").mockReturnValue(Date.now() + 3_600_000);
  expect(placeIn(channel.id)).toBeUndefined();
});
