import { afterEach, expect, it, vi } from "vitest";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import { forgetPlace, placeIn, watchPlace } from "./reading-place.ts";

const channel = { id: "00", nameOf: (key: string) => `name of ${key}` } as OpenChannel;

afterEach(() => {
  vi.restoreAllMocks();
  document.body.replaceChildren();
});

/** Shows the channel, and returns a function that leaves it. */
function shown(): () => void {
  const scroller = document.body.appendChild(document.createElement("div"));
  const row = scroller.appendChild(document.createElement("p"));
  Object.assign(row.dataset, { message: "m" });
  row.textContent = "Plums";
  return watchPlace(channel, scroller, () => false);
}

it("does not save the reading position after Mark as unread, but saves it on the next visit", () => {
  const leave = shown();
  forgetPlace(channel.id);
  leave();
  expect(placeIn(channel.id)).toBeUndefined();
  shown()();
  expect(placeIn(channel.id)).toMatchObject({ message: "name of m" });
});

it("the saved reading position in a channel is forgotten an hour later", () => {
  shown()();
  vi.spyOn(Date, "now").mockReturnValue(Date.now() + 3_600_000);
  expect(placeIn(channel.id)).toBeUndefined();
});
