import { expect, it } from "vitest";
import { readEvent } from "../../model/events/event-properties.ts";
import { rowsByDay } from "./agenda-rows.ts";

it("marks a conflict only on the date that it affects", () => {
  const event = readEvent(
    [
      "when: 2027-03-02T19:00/PT1H",
      "repeat: FREQ=DAILY",
      "except 2027-03-03: 2027-03-03T18:00/PT1H",
      "except 2027-03-03: 2027-03-03T20:00/PT1H",
    ].join("\n"),
  );
  const source = { byNote: new Map(), eventsByNote: new Map([["choir", event]]) };
  expect([...rowsByDay([source], "2027-03-02", 3, "UTC").values()]).toMatchObject([
    [{ hasConflict: false }],
    [{ hasConflict: true }],
    [{ hasConflict: false }],
  ]);
});
