import { expect, it } from "vitest";
import { leadTimeAt, newLeadTime } from "./lead-times.ts";

const timed = { start: "2027-03-02T19:00", minutes: 60, zone: "UTC" };
const allDay = { start: "2027-03-02", days: 1 };

it.each([
  ["17:59", { when: timed }, undefined, "60"],
  ["18:01", { when: timed }, undefined, "10"],
  ["18:55", { when: timed }, undefined, "0"],
  ["18:01", { when: timed }, "60", "10"],
  ["18:01", { when: timed }, "none", "none"],
  ["18:01", { when: timed, repeat: "FREQ=DAILY" }, "60", "60"],
  ["08:00", { when: allDay }, undefined, "60"],
  ["10:00", { when: allDay }, undefined, "none"],
  ["10:00", { when: allDay, repeat: "FREQ=DAILY" }, undefined, "60"],
] as const)(
  "at %s, a new event %j with the choice %s gets the lead time %s",
  (now, schedule, chosen, leadTime) => {
    expect(newLeadTime(schedule, chosen, Date.parse(`2027-03-02T${now}Z`), "UTC")).toBe(leadTime);
  },
);

it("keeps a date that 0.5.0 silenced silent after its series moves to other days", () => {
  const event = {
    when: { ...timed, start: "2027-03-04T19:00" },
    repeat: "FREQ=WEEKLY",
    formerSchedules: { "2027-03-04": { when: timed, repeat: "FREQ=WEEKLY" } },
  };
  const choices = new Map(Object.entries({ "": "1 60", "2027-03-09": "1" }));
  expect(["2027-03-04", "2027-03-11"].map((key) => leadTimeAt(event, choices, key))).toEqual([
    "60",
    "none",
  ]);
});
