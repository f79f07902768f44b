import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CalendarEvent } from "./event.ts";
import { readEvent } from "./event-properties.ts";
import { changeSince, noticesOf } from "./notices.ts";

const reader = { nowMs: Date.parse("2027-01-13T12:00Z"), zone: "UTC" };
const at = (start: string, minutes = 60) => ({ start: `2027-${start}`, minutes, zone: "UTC" });
const card = { channel: "0123456789abcdef" as DocumentId, message: "1@ab:1:0" };
const past = [{ ...card, keys: ["2027-01-05"] }];
const tuesdays: CalendarEvent = {
  when: at("01-05T19:00"),
  repeat: "FREQ=WEEKLY",
  invitations: past,
};

it.each([
  [
    "a new end",
    { repeat: "FREQ=WEEKLY;UNTIL=20270131" },
    "cancelled",
    { start: "2027-02-02T19:00Z" },
  ],
  [
    "a rule that drops some dates",
    { repeat: "FREQ=WEEKLY;INTERVAL=2" },
    "changed",
    { start: "2027-01-26T19:00Z" },
  ],
  [
    "a rule that adds dates",
    { repeat: "FREQ=WEEKLY;BYDAY=TU,FR" },
    "changed",
    { start: "2027-01-15T19:00Z" },
  ],
  [
    "a new length",
    { when: at("01-05T19:00", 90) },
    "changed",
    { start: "2027-01-19T19:00Z", end: "2027-01-19T20:30Z" },
  ],
  [
    "a move of yesterday's date to tomorrow",
    { when: at("01-07T19:00"), formerSchedules: { "2027-01-07": tuesdays } },
    "moved",
    { start: "2027-01-14T19:00Z", former: "2027-01-12T19:00Z" },
  ],
])("names the first date that changes after %s", (_, fields, news, date) => {
  expect(noticesOf({ before: tuesdays, after: { ...tuesdays, ...fields } }, reader)).toMatchObject([
    { news, dates: [{ ...date, isOngoing: true }] },
  ]);
});

it("does not say that later dates change if only single ones do", () => {
  const exceptions = { "2027-01-19": "cancelled", "2027-02-09": at("02-10T19:00") } as const;
  expect(noticesOf({ before: tuesdays, after: { ...tuesdays, exceptions } }, reader)).toMatchObject(
    [
      { news: "cancelled", dates: [{ start: "2027-01-19T19:00Z", isOngoing: false }] },
      { news: "moved", dates: [{ start: "2027-02-10T19:00Z", isOngoing: false }] },
    ],
  );
});

it("corrects stored properties only if a card was told something else", () => {
  const stored = (...told: string[]): unknown => {
    const name = `${card.channel}/${card.message}`;
    const lines = [
      "when: 2027-02-02T19:00/PT1H UTC",
      "place: Hall, 2nd floor",
      `poll ${name}: 2027-02-02`,
    ];
    const event = readEvent(
      [...lines, ...told.map((value) => `told ${name}: ${value}`)].join("\n"),
    )!;
    return noticesOf({ before: event, after: event }, reader).map(({ news }) => news);
  };
  const holds = "2027-02-02T19:00/PT1H UTC, Hall, 2nd floor";
  expect([stored(), stored(holds), stored("cancelled", holds), stored("2027-02-02/P1D")]).toEqual([
    [],
    [],
    ["restored"],
    ["moved"],
  ]);
});

it("says what holds below a notice only once its date has changed again", () => {
  const event = { when: at("02-02T19:00"), invitations: [{ ...card, keys: ["2027-02-02"] }] };
  const date = { start: "2027-02-02T19:00Z", end: undefined, former: undefined, isOngoing: false };
  const notice = {
    news: "moved",
    note: card.channel,
    title: "",
    dates: [date],
    place: undefined,
    card,
  } as const;
  const states = [event, { ...event, when: at("02-03T19:00") }, { ...event, isCancelled: true }];
  expect(states.map((state) => changeSince(notice, state, "UTC"))).toMatchObject([
    undefined,
    { time: at("02-03T19:00") },
    "cancelled",
  ]);
});
