import type { DocumentId } from "@skein/shared/id/id.ts";
import ICAL from "ical.js";
import { expect, test } from "vitest";
import type { CalendarEvent } from "../event.ts";
import { readEvent } from "../event-properties.ts";
import { occurrencesIn } from "../occurrences.ts";
import { allUidsOf } from "./exported-ids.ts";
import { readCalendar } from "./read-calendar.ts";
import { writeCalendar } from "./write-calendar.ts";

const note = "0123456789abcdef" as DocumentId;
const range = { fromMs: Date.parse("2027"), toMs: Date.parse("2028"), zone: "Asia/Tokyo" };
const weekly = "when: 2027-03-02T19:00/PT2H America/New_York\nrepeat: FREQ=WEEKLY;COUNT=9";

const agenda = (entries: readonly { title: string; event: CalendarEvent }[]): string[] =>
  entries
    .flatMap(({ title, event }) =>
      occurrencesIn(event, range).flatMap((each) =>
        each.isCancelled ? [] : [each.startMs, each.endMs, each.title ?? title, each.place].join(),
      ),
    )
    .sort();

test.each([
  "when: 2027-03-02/P2D\nrepeat: FREQ=MONTHLY;UNTIL=20270602\nexcept 2027-04-02: cancelled",
  "when: 2027-03-02T19:00/PT0M\nrepeat: FREQ=DAILY;COUNT=9;UNTIL=20270304",
  "when: 2027-10-31T01:30/PT2H Europe/Berlin",
  "when: 2027-03-02T19:00/PT1H UTC\nrepeat: FREQ=SECONDLY",
  `${weekly}\ncancelled: true`,
  `${weekly}\nexcept 2027-03-09: 2027-03-10/P1D\ntitle 2027-03-16: Gig`,
  `${weekly}\nexcept 2027-03-09T08:00: 2027-03-09T08:00/PT1H UTC`,
  `${weekly}\nplace: Hall\nplace 2027-03-09: none\nplace from 2027-03-20: Park`,
  `${weekly}\nfrom 2027-03-16: 2027-03-17T08:00/PT1H UTC, FREQ=DAILY\nfrom 2027-03-20: cancelled`,
])("exports the same occurrences, under recognisable ids, for %j", (yaml) => {
  const entry = { note, title: "Choir", event: readEvent(yaml)! };
  const all = [...readCalendar(writeCalendar([entry], 0), "UTC", 0).events];
  const read = all.filter((each) => "event" in each);
  expect(read).toEqual(all);
  expect(agenda(read)).toEqual(agenda([entry]));
  for (const { event } of read) expect(allUidsOf(note, entry.event)).toContain(event.uid);
});

test.each([
  ["Europe/Berlin", "17:00"],
  ["Asia/Calcutta", "13:30"],
])("writes text and a definition of %s that ical.js reads", (zone, clock) => {
  const title = `a\\n, b; c\nEND:VEVENT\n${"é🎻".repeat(40)}`;
  const event = { when: { start: "2027-07-01T19:00", minutes: 60, zone }, place: title };
  const text = writeCalendar([{ note, title, event, description: title }], 0);
  const read = new ICAL.Event(ICAL.Component.fromString(text).getFirstSubcomponent("vevent")!);
  expect([read.summary, read.location, read.description]).toEqual([title, title, title]);
  expect(read.startDate.toJSDate()).toEqual(new Date(`2027-07-01T${clock}Z`));
  expect(text).not.toMatch(/\p{Surrogate}/u);
  for (const line of text.split("\r\n")) expect(new Blob([line]).size).toBeLessThanOrEqual(75);
});

test("writes the last day instead of a count if the rule may not match the first day", () => {
  const event = { when: { start: "2027-03-02", days: 1 }, repeat: "FREQ=WEEKLY;BYDAY=FR;COUNT=2" };
  expect(writeCalendar([{ note, title: "Bins", event }], 0)).toContain("BYDAY=FR;UNTIL=20270305\r");
});

test("gives a later export a higher SEQUENCE and its time", () => {
  const entry = { note, title: "Choir", event: readEvent(weekly)! };
  const [first = 0, second] = ["2027-03-01T10:00Z", "2027-03-01T10:01Z"].map((time) =>
    Number(/^SEQUENCE:(\d+)/m.exec(writeCalendar([entry], Date.parse(time)))?.[1]),
  );
  expect(second).toBeGreaterThan(first);
  expect(writeCalendar([entry], Date.parse("2027"))).toContain("LAST-MODIFIED:20270101T000000Z");
});

test("exports the cancellation of a stretch that had its own UID", () => {
  const event = readEvent(`${weekly}\nfrom 2027-03-16: cancelled, 2027-03-17/P1D, FREQ=DAILY`)!;
  const text = writeCalendar([{ note, title: "Choir", event }], 0);
  expect([...readCalendar(text, "UTC", 0).events].slice(1)).toMatchObject([
    { event: { uid: "0123456789ab@skein#2027-03-16", isCancelled: true } },
  ]);
});

test("gives the duplicate of an imported note its own UID", () => {
  const entry = { note, title: "Choir", event: readEvent(`${weekly}\nuid: choir`)! };
  const text = writeCalendar([entry, { ...entry, note: "f".repeat(16) as DocumentId }], 0);
  expect(text.match(/^UID:.*/gm)).toEqual(["UID:choir", "UID:ffffffffffffffff@skein"]);
});
