import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { changeEvent } from "./change-event.ts";
import type { CalendarEvent } from "./event.ts";
import { readEvent } from "./event-properties.ts";
import { changeSince, isInConflict } from "./notice-status.ts";
import { noticesOf } from "./notices.ts";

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

/** Makes changes to a weekly event whose card is for 16 February, and keeps their notices. */
function history(...changes: Parameters<typeof changeEvent>[1][]) {
  let event: CalendarEvent = { ...tuesdays, invitations: [{ ...card, keys: ["2027-02-16"] }] };
  const notices = changes.flatMap((change) => {
    const before = event;
    event = changeEvent(before, change) as CalendarEvent;
    return noticesOf({ before, after: event }, reader).map((notice) => ({
      ...notice,
      note: card.channel,
      title: "",
      card: notice.told && card,
    }));
  });
  const updates = notices.map((notice) => {
    const change = changeSince(notice, event, "UTC");
    return typeof change === "object" ? change.time.start.slice(5, 10) : change;
  });
  return { event, notices, updates };
}

const move = (scope: "one" | "following", from: string, to: string, place?: string) =>
  ({
    kind: "move",
    scope,
    key: `2027-${from}`,
    when: at(`${to}T19:00`),
    repeat: "FREQ=WEEKLY",
    place,
  }) as const;
const cancel = (scope: "one" | "following", day: string) =>
  ({ kind: "cancel", scope, key: `2027-${day}` }) as const;
const restore = (day: string) => ({ kind: "restore", key: `2027-${day}` }) as const;
const thursdays = move("following", "02-02", "02-04");
const church = move("following", "02-02", "02-02", "Church");

it.each([
  [
    "an undone cancellation of the series, then one of the card's date",
    [thursdays, cancel("following", "01-26"), restore("01-26"), cancel("one", "02-18")],
    [undefined, "01-26", undefined, undefined],
  ],
  [
    "a cancellation of the series",
    [thursdays, cancel("following", "01-26")],
    ["cancelled", undefined],
  ],
  [
    "a move of the series' first date",
    [thursdays, move("one", "02-04", "02-05")],
    [undefined, undefined],
  ],
  [
    "a second move of the series",
    [thursdays, move("following", "02-04", "02-05")],
    ["02-05", undefined],
  ],
  [
    "a new place, then a move of one date",
    [church, move("one", "02-16", "02-19", "Church")],
    [undefined, undefined],
  ],
  [
    "a new place for one date, then its move",
    [move("one", "02-16", "02-16", "Church"), move("one", "02-16", "02-19", "Church")],
    [undefined, undefined],
  ],
  ["a second new place", [church, { ...church, place: "Barn" }], ["02-02", undefined]],
  [
    "a restored date without a card",
    [cancel("one", "01-26"), restore("01-26")],
    ["01-26", undefined],
  ],
  [
    "two moves of a date without a card",
    [move("one", "01-26", "01-27"), move("one", "01-26", "01-28")],
    ["01-28", undefined],
  ],
])("judges each notice by what it states after %s", (_, changes, updates) => {
  expect(history(...changes).updates).toEqual(updates);
});

it("marks only the notices about a date that is in conflict", () => {
  const { event, notices } = history(cancel("one", "01-26"), cancel("one", "02-16"));
  const marks = (conflicts?: CalendarEvent["conflicts"]) =>
    notices.map((notice) => isInConflict(notice, { ...event, conflicts }, "UTC"));
  const rivals = ["cancelled", "2027-02-19T19:00/PT1H UTC"];
  expect([marks(), marks({ "except 2027-02-16": rivals }), marks({ when: rivals })]).toEqual([
    [false, false],
    [false, true],
    [true, true],
  ]);
});
