import { describe, expect, test } from "vitest";
import { eventYaml, readEvent } from "../event-properties.ts";
import { timeText } from "../event-time.ts";
import { occurrencesIn } from "../occurrences.ts";
import { calendarBytesMax, CalendarError, decodeCalendar } from "./calendar-file.ts";
import { type FileEvent, readCalendar } from "./read-calendar.ts";

/** A `|` separates lines. */
const component = (name: string, lines: readonly string[]): string =>
  [`BEGIN:${name}`, ...lines, `END:${name}`].join("|").replaceAll("|", "\r\n");
const calendar = (...lines: string[]): string => component("VCALENDAR", lines);
const vevent = (...lines: string[]): string => component("VEVENT", lines);
const read = (text: string) => [...readCalendar(text, "UTC", Date.parse("2027")).events];
const uids = (text: string) => read(text).map((each) => "event" in each && each.event.uid);

/** The occurrences that remain after the events were stored in notes. */
function agenda(...lines: string[]): string[] {
  const range = { fromMs: Date.parse("2027"), toMs: Date.parse("2028"), zone: "UTC" };
  return read(calendar(...lines)).flatMap((each) => {
    if ("reason" in each) return each.reason;
    return occurrencesIn(readEvent(eventYaml(each.event))!, range)
      .filter(({ isCancelled }) => !isCancelled)
      .map(({ startMs, title = each.title, place = "" }) =>
        `${new Date(startMs).toISOString().slice(5, 16)} ${title} ${place}`.trim(),
      );
  });
}

const choir = "UID:choir|SUMMARY:Choir|DTSTART;TZID=Europe/Berlin:20270316T190000";

describe("times", () => {
  test.each([
    ["DTSTART:20270302", "2027-03-02/P1D"],
    ["dtstart;value=date:20270302|dtend:20270305", "2027-03-02/P3D"],
    ["DTSTART:20270302|DURATION:P1W", "2027-03-02/P7D"],
    ["DTSTART:20270302T000000|X-MICROSOFT-CDO-ALLDAYEVENT:TRUE", "2027-03-02/P1D"],
    ["DTSTART:20270302T190000|DURATION:PT90M", "2027-03-02T19:00/PT1H30M"],
    ["DTSTART:2027-03-02T19:00:05+01:00", "2027-03-02T18:00:05/PT0M UTC"],
    ["DTSTART;TZID=Europe/Oslo:20270327T120000|DURATION:P1D", "2027-03-27T12:00/PT23H Europe/Oslo"],
    ["DTSTART:20270302T010000Z|DTEND;TZID=Asia/Tokyo:20270302T120000", "2027-03-02T01:00/PT2H UTC"],
    ['DTSTART;TZID="Tokyo Standard Time":20270302T190000', "2027-03-02T19:00/PT0M Asia/Tokyo"],
    ["DTSTART;TZID=/example.org/1/Asia/Tokyo:20270302T190000", "2027-03-02T19:00/PT0M Asia/Tokyo"],
    ["DTSTART;TZID=GMT+1000:20270302T190000", "2027-03-02T19:00/PT0M Etc/GMT-10"],
    ["DTSTART;TZID=US-Eastern:20270302T190000", "2027-03-02T19:00/PT0M US/Eastern"],
    [
      "DTSTART;TZID=Eastern Time (US & Canada):20270302T190000",
      "2027-03-02T19:00/PT0M America/New_York",
    ],
    ['DTSTART;TZID="tzone://Microsoft/Utc":20270302T190000', "2027-03-02T19:00/PT0M UTC"],
  ])("reads %s", (lines, time) => {
    const events = read(calendar(vevent(lines)));
    expect(events.map((each) => "event" in each && timeText(each.event.when))).toEqual([time]);
  });

  test.each([
    ["DTSTART:20270323T190000", ["03-23T18:00"]],
    ["DTSTART:20270323T180000Z|RRULE:FREQ=WEEKLY;COUNT=2", ["03-23T18:00", "03-30T17:00"]],
    ["DTSTART:20270327T023000|RRULE:FREQ=DAILY;COUNT=2", ["03-27T01:30", "03-28T01:30"]],
    ["DTSTART:20271031T023000", ["10-31T00:30"]],
    ["DTSTART:20271031T013000Z", ["10-31T01:30"]],
  ])("places %s in the calendar's zone", (lines, starts) => {
    expect(agenda("X-WR-TIMEZONE:Europe/Berlin", vevent(lines))).toEqual(starts);
  });

  const name = "(UTC+01:00) Home";
  const zone = (month: number): string =>
    component("VTIMEZONE", [
      `TZID:${name}|BEGIN:STANDARD|DTSTART:16010101T030000|TZOFFSETFROM:+0200|TZOFFSETTO:+0100`,
      "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10|END:STANDARD",
      "BEGIN:DAYLIGHT|DTSTART:16010101T020000|TZOFFSETFROM:+0100|TZOFFSETTO:+0200",
      `RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=${month}|END:DAYLIGHT`,
    ]);
  const weekly = vevent(`DTSTART;TZID=${name}:20270323T190000|RRULE:FREQ=WEEKLY;COUNT=2`);

  test("follows the clock changes of a zone that the file defines", () => {
    expect(agenda(weekly, zone(3))).toEqual(["03-23T18:00", "03-30T17:00"]);
  });

  test("repeats an event in a zone that is only an offset with minutes", () => {
    const event = vevent('DTSTART;TZID="GMT+05:30":20270323T190000|RRULE:FREQ=WEEKLY;COUNT=2');
    expect(agenda(event)).toEqual(["03-23T13:30", "03-30T13:30"]);
  });

  const fixed = (id: string, offset: string): string =>
    component("VTIMEZONE", [
      `TZID:${id}|BEGIN:STANDARD|DTSTART:16010101T000000`,
      `TZOFFSETFROM:${offset}|TZOFFSETTO:${offset}|END:STANDARD`,
    ]);
  const inJuly = (id: string, year = 2027): string =>
    vevent(`DTSTART;TZID=${id}:${year}0701T100000`);

  test.each([
    ["Eastern Standard Time", fixed("Eastern Standard Time", "-0500"), "07-01T15:00"],
    [
      "GMT",
      zone(3).replace(name, "GMT").replaceAll("+0100", "+0000").replaceAll("+0200", "+0100"),
      "07-01T09:00",
    ],
    ["Europe/Berlin", fixed("Europe/Berlin", "+0100"), "07-01T08:00"],
  ])("trusts the definition of %s unless that is an IANA name", (id, definition, start) => {
    expect(agenda(definition, inJuly(id))).toEqual([start]);
  });

  test.each([
    ["UTC", fixed("UTC", "+0000"), "UTC"],
    ["W. Europe Standard Time", zone(3).replace(name, "W. Europe Standard Time"), "Europe/Berlin"],
  ])("keeps the zone of %s, also before its definition applied", (id, definition, iana) => {
    const events = read(calendar(definition, inJuly(id), inJuly(id, 1990)));
    expect(events).toMatchObject([
      { event: { when: { zone: iana } } },
      { event: { when: { zone: iana } } },
    ]);
  });

  test.each([
    ["Fossify", "America/Chicago", "20270304T010000Z", ["03-04T01:00", "03-18T00:00"]],
    ["Simple Mobile Tools", "Europe/Berlin", "20270303T180000Z", ["03-03T18:00", "03-17T18:00"]],
  ])("places a series from %s in the user's zone, %s", (maker, userZone, start, starts) => {
    const text = calendar(
      `PRODID:-//${maker}//NONSGML Event Calendar//EN`,
      vevent(`DTSTART:${start}|RRULE:FREQ=WEEKLY;INTERVAL=1;COUNT=3;BYDAY=WE|EXDATE:20270310`),
    );
    const [{ event }] = [...readCalendar(text, userZone, Date.parse("2027")).events] as FileEvent[];
    const range = { fromMs: Date.parse("2027"), toMs: Date.parse("2028"), zone: "UTC" };
    const held = occurrencesIn(event, range).filter(({ isCancelled }) => !isCancelled);
    expect(held.map(({ startMs }) => new Date(startMs).toISOString().slice(5, 16))).toEqual(starts);
    expect(event.when.zone).toBe(userZone);
  });

  test("accepts only single events in a zone that matches no real one", () => {
    const single = vevent(`DTSTART;TZID="${name}":20270323T190000`);
    expect(agenda(zone(2), single, weekly)).toEqual(["03-23T17:00", expect.stringContaining(name)]);
  });
});

describe("series", () => {
  test.each([
    ["20270330T170000Z", 3],
    ["20270330T165959Z", 2],
    ["20270330", 3],
    ["20270316T175959Z", 0],
  ])("ends at UNTIL=%s", (until, count) => {
    expect(agenda(vevent(choir, `RRULE:FREQ=WEEKLY;UNTIL=${until}`))).toHaveLength(count);
  });

  test.each(["COUNT=0", "INTERVAL=0", "COUNT=;BYMONTHDAY="])(
    "ignores the loose part %s",
    (part) => {
      const rule = `RRULE:FREQ=MONTHLY;${part};UNTIL=20270627T220000Z;BYDAY=4SA`;
      expect(agenda(vevent("DTSTART;VALUE=DATE:20270424", rule))).toEqual([
        "04-24T00:00",
        "05-22T00:00",
        "06-26T00:00",
      ]);
    },
  );

  test("ends a timed series from Google before a bare UNTIL date", () => {
    const rule = "UID:a@google.com|RRULE:FREQ=DAILY;UNTIL=20270303";
    expect(agenda(vevent(rule, "DTSTART:20270302T100000Z"))).toEqual(["03-02T10:00"]);
    expect(agenda(vevent(rule, "DTSTART:20270302"))).toHaveLength(2);
  });

  test("takes an all-day series' UNTIL for a midnight only if the calendar's zone allows it", () => {
    const event = vevent("DTSTART:20270324|RRULE:FREQ=DAILY;UNTIL=20270325T170000Z");
    expect(agenda("X-WR-TIMEZONE:America/Los_Angeles", event)).toHaveLength(2);
    expect(agenda("X-WR-TIMEZONE:Asia/Bangkok", event)).toHaveLength(3);
    expect(agenda(event)).toHaveLength(3);
  });

  test("adds and excludes dates in every notation", () => {
    const event = vevent(
      choir,
      "RRULE:FREQ=WEEKLY;COUNT=3|EXDATE:20270323,20270330T170000Z|EXDATE:20270502T170000Z",
      "RDATE;VALUE=PERIOD:20270316T080000Z/PT1H|RDATE;VALUE=DATE:20270501,20270502",
    );
    expect(agenda(event)).toEqual(["03-16T08:00 Choir", "03-16T18:00 Choir", "05-01T17:00 Choir"]);
  });

  test("applies the latest revision of each override, with its title, place and description", () => {
    const id = "UID:choir|RECURRENCE-ID:20270323T180000Z";
    const events = [
      vevent(id, "SEQUENCE:2|DTSTART:20270324T100000Z|SUMMARY:Gig|LOCATION:Park|DESCRIPTION:Hats"),
      vevent(id, "SEQUENCE:1|DTSTART:20270325T100000Z"),
      vevent("UID:choir|RECURRENCE-ID:20270330T170000Z|STATUS:CANCELLED"),
      vevent(choir, "RRULE:FREQ=WEEKLY;COUNT=3|LOCATION:Hall"),
    ];
    expect(agenda(...events)).toEqual(["03-16T18:00 Choir Hall", "03-24T10:00 Gig Park"]);
    expect(read(calendar(...events))).toMatchObject([{ description: "2027-03-24\nHats" }]);
  });

  test.each([";TZID=Tokyo Standard Time:20270309T000000", ":20270308T230000Z"])(
    "moves an all-day occurrence with RECURRENCE-ID%s",
    (id) => {
      const series = vevent("UID:bins|DTSTART:20270302|RRULE:FREQ=WEEKLY;COUNT=2");
      const moved = vevent(`UID:bins|RECURRENCE-ID${id}|DTSTART:20270310`);
      expect(agenda(series, moved)).toEqual(["03-02T00:00", "03-10T00:00"]);
    },
  );

  test("moves the following occurrences and their exclusions", () => {
    const series = vevent(choir, "RRULE:FREQ=WEEKLY;BYDAY=TU;COUNT=4|EXDATE:20270330T170000Z");
    const moved = vevent(
      "UID:choir|RECURRENCE-ID;RANGE=THISANDFUTURE:20270323T180000Z",
      "DTSTART:20270321T090000Z|SUMMARY:Mass",
    );
    expect(agenda(series, moved)).toEqual([
      "03-16T18:00 Choir",
      "03-21T09:00 Mass",
      "04-04T08:00 Mass",
    ]);
  });

  test.each([
    ["overrides without a series", "UID:a|RECURRENCE-ID:20270301", "UID:a|RECURRENCE-ID:20270302"],
    ["events with one UID", "UID:a|DTSTART:20270301", "UID:a|DTSTART:20270302"],
    ["events without a UID", "DTSTART:20270301", "DTSTART:20270302"],
  ])("gives %s distinct, stable ids", (_, one, other) => {
    const ids = uids(calendar(vevent(one), vevent(other), vevent(one)));
    expect(new Set(ids).size).toBe(2);
    expect(uids(calendar(vevent(other), vevent(one)))).toEqual([ids[1], ids[0]]);
  });

  test("takes the latest revision across concatenated calendars", () => {
    const text = calendar(vevent(choir, "SEQUENCE:1|STATUS:CANCELLED")) + calendar(vevent(choir));
    expect(read(text)).toMatchObject([{ event: { uid: "choir", isCancelled: true } }]);
  });
});

describe("files", () => {
  test.each([
    ["LOCATION:Hall", "missing or invalid"],
    ["DTSTART:20270230", "missing or invalid"],
    ["DTSTART:20270302|DURATION:P99999999999D", "missing or invalid"],
    ["DTSTART;TZID=BST:20270302T100000", "BST"],
    ["DTSTART:20270302|RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30", "No date"],
    ["DTSTART:20270302|RRULE:FREQ=DAILY|EXRULE:FREQ=WEEKLY", "not supported"],
    [`DTSTART:20270302|LOCATION:${"x".repeat(5_000)}`, "too large"],
  ])("names bad event %# and reads the rest", (lines, reason) => {
    expect(read(calendar(vevent("SUMMARY:Bad", lines), vevent(choir)))).toMatchObject([
      { title: "Bad", reason: expect.stringContaining(reason) as unknown },
      { event: { uid: "choir" } },
    ]);
  });

  test.each(["", "BEGIN:VEVENT\nDTSTART:20270302"])("reports a file cut off after %j", (end) => {
    expect(read(calendar(vevent(choir)).replace("END:VCALENDAR", end))).toMatchObject([
      { reason: "Part of the file is missing. Export the calendar again." },
      { event: { uid: "choir" } },
    ]);
  });

  test.each([
    ["not an iCalendar", "<!doctype html><title>Sign in</title>"],
    ["not an iCalendar", calendar("VERSION:1.0", vevent(choir))],
    ["zip archive", "PK\u0003\u0004"],
    ["too large", calendar().padEnd(calendarBytesMax + 1)],
  ])("refuses a file: %s", (message, text) => {
    expect(() => read(text)).toThrow(CalendarError);
    expect(() => read(text)).toThrow(message);
  });

  test("decodes UTF-16, Windows-1252 and a fold inside a character", async () => {
    const text = calendar(vevent("DTSTART:20270302|SUMMARY:Café"));
    const bytes = (from: string, of: (unit: number) => number[]): Uint8Array =>
      Uint8Array.from(from.split("").flatMap((unit) => of(unit.charCodeAt(0))));
    for (const file of [
      new TextEncoder().encode(`\uFEFF${text}`),
      bytes(`\uFEFF${text}`, (unit) => [unit, unit >> 8]),
      bytes(text, (unit) => [0, unit]),
      bytes(text, (unit) => [unit]),
      bytes(text.replace("é", "\u00C3\r\n \u00A9"), (unit) => [unit]),
    ])
      expect(read((await decodeCalendar(file)).text)).toMatchObject([{ title: "Café" }]);
  });

  test("reports the encoding of UTF-8 with an invalid byte as a guess", async () => {
    const clean = new TextEncoder().encode(calendar(vevent("DTSTART:20270302|SUMMARY:Café")));
    expect((await decodeCalendar(clean)).guessed).toBeUndefined();
    expect((await decodeCalendar(Uint8Array.of(...clean, 0xff))).guessed).toBe("Windows-1252");
  });

  test("ignores padding, other line endings and a misread byte order mark", () => {
    const text = calendar(vevent("DTSTART:20270302|SUMMARY:Cho| ir | night"));
    const copies = [" \n", "\r", "\r\r\n"].map((ending) => text.replaceAll("\r\n", ending));
    for (const copy of [...copies, `ï»¿${text}`, `"${text}"`])
      expect(read(copy)).toMatchObject([{ title: "Choir night" }]);
  });

  test("converts only Google's descriptions from HTML, and ignores those of alarms", () => {
    const html = 'A &amp; B<br><a href="https://example.org">Map</a>';
    const event = vevent(choir, "BEGIN:VALARM|DESCRIPTION:Ring|END:VALARM", `DESCRIPTION:${html}`);
    expect(read(calendar(event))).toMatchObject([{ description: html }]);
    expect(read(calendar("PRODID:-//Google Inc", event))).toMatchObject([
      { description: "A & B\nMap (https://example.org)" },
    ]);
  });
});

test.each([
  ["SUMMARY;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:Gr=C3=BCnabfall", { title: "Grünabfall" }],
  ["SUMMARY;ENCODING=QUOTED-PRINTABLE:Gr=C3=|=BCn: =|abfall", { title: "Grün: abfall" }],
  ["SUMMARY;ENCODING=QUOTED-PRINTABLE;CHARSET=ISO-8859-1:Gr=FCn", { title: "Grün" }],
  ["SUMMARY:1+1=20", { title: "1+1=20" }],
  [
    "DESCRIPTION:Meet at the gate|Kit: blue shirts|Bring water|X-NOTE: a|SUMMARY: Match",
    { title: "Match", description: "Meet at the gate\nKit: blue shirts\nBring water" },
  ],
  [
    "URL:https://example.org|CONFERENCE;VALUE=URI:https://meet.example.org/a|CONFERENCE:tel:+123",
    { description: "https://example.org\nhttps://meet.example.org/a\ntel:+123" },
  ],
])("reads the text of %s", (lines, expected) => {
  expect(read(calendar(vevent("DTSTART:20270302", lines)))).toMatchObject([expected]);
});

test("reads lines that have terminal colour codes", () => {
  const lines = "DTSTART:20270302|\u001B[1;32mDESCRIPTION:Bring sco\u001B[0m| res";
  expect(read(calendar(vevent(lines)))).toMatchObject([{ description: "Bring scores" }]);
});
