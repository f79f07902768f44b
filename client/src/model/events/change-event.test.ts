import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Element, plainText } from "../content/content.ts";
import { frontMatterText } from "../content/merge-properties.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";
import { changeEvent } from "./change-event.ts";
import { plainLine, withCurrentEvent } from "./event-content.ts";
import { eventYaml, readEvent, withEvent, withValues } from "./event-properties.ts";
import { parseTime } from "./event-time.ts";
import { hasConflictAt, lastDayFrom } from "./series-facts.ts";
import { invitedOccurrence, nextOccurrence, occurrencesIn } from "./occurrences.ts";

const berlin = (start: string) => parseTime(`2027-${start}/PT2H Europe/Berlin`);
const weekly = "when: 2027-03-02T19:00/PT2H Europe/Berlin\nrepeat: FREQ=WEEKLY\nplace: Hall";
const poll = "poll 0123456789abcdef/7@ab:3:0";

const between = (yaml: string, from: string, to: string, zone = "UTC") =>
  occurrencesIn(readEvent(yaml), { fromMs: Date.parse(from), toMs: Date.parse(to), zone });
const instants = (...range: Parameters<typeof between>) =>
  between(...range).map(({ startMs }) => new Date(startMs).toJSON().slice(5, 16));
const inMarch = (yaml: string) =>
  between(yaml, "2027-03-01", "2027-04-01").filter((one) => !one.isCancelled);
const march = (yaml: string) =>
  inMarch(yaml)
    .map(({ time }) => time.start.slice(8, 13))
    .join(" ");

const after = (start: string, ...changes: object[]) =>
  changes.reduce<string>((yaml, change) => {
    const event = changeEvent(readEvent(yaml), change);
    return typeof event === "string" ? event : withEvent(yaml, readEvent(yaml), event);
  }, start);
const move = (scope: string, day: string, start: string, more = {}) => ({
  kind: "move",
  scope,
  key: `2027-03-${day}`,
  when: berlin(start),
  repeat: "FREQ=WEEKLY",
  place: "Hall",
  ...more,
});
const cancel = (scope: string, day: string) => ({ kind: "cancel", scope, key: `2027-03-${day}` });

describe("occurrences", () => {
  it("keep the wall-clock time across a clock change", () => {
    expect(instants(weekly, "2027-03-20", "2027-04-01")).toEqual(["03-23T18:00", "03-30T17:00"]);
  });

  it("move a skipped time forward, and take the first of a repeated time", () => {
    const daily = "when: 2027-03-01T02:30/PT0M Europe/Berlin\nrepeat: FREQ=DAILY";
    expect(instants(daily, "2027-03-28", "2027-03-29")).toEqual(["03-28T01:30"]);
    expect(instants(daily, "2027-10-31", "2027-11-01")).toEqual(["10-31T00:30"]);
  });

  it("place whole days in the reader's zone, and include those that have already begun", () => {
    const trip = "when: 2027-03-02/P10D";
    expect(instants(trip, "2027-03-11", "2027-04-01", "America/New_York")).toEqual(["03-02T05:00"]);
    expect(instants(trip, "2027-03-12T05:00Z", "2027-04-01", "America/New_York")).toEqual([]);
  });

  it("include one that was moved into the range from far away", () => {
    const yaml = `${weekly}\nexcept 2027-09-07: 2027-03-03T10:00/PT1H Europe/Berlin`;
    expect(march(yaml)).toBe("02T19 03T10 09T19 16T19 23T19 30T19");
  });

  it("are bounded for a daily event that lasts a century", () => {
    const yaml = "when: 1950-01-01/P36000D\nrepeat: FREQ=DAILY";
    expect(between(yaml, "2027-03-01", "2027-03-02")).toHaveLength(33);
  });

  it("reach the next leap day", () => {
    const event = readEvent("when: 2024-02-29/P1D\nrepeat: FREQ=YEARLY");
    expect(nextOccurrence(event, Date.parse("2024-03-05"), "UTC").key).toBe("2028-02-29");
  });
});

it.each([
  ["all", "02", "03-04T19:00", "04T19 11T19 18T19"],
  ["following", "09", "03-11T19:00", "02T19 11T19 18T19"],
  ["all", "02", "03-09T19:00", "09T19 16T19"],
])(
  "a series with an end drops no date when %s move from day %s to %s",
  (scope, day, start, days) => {
    const repeat = "FREQ=WEEKLY;UNTIL=20270316";
    const yaml = weekly.replace("FREQ=WEEKLY", repeat);
    expect(march(after(yaml, move(scope, day, start, { repeat })))).toBe(days);
  },
);

it("restoring a version keeps the event, also beside other properties", () => {
  const note = (yaml: string) => [
    new Element("codeBlock", { language: propertiesLanguage }, plainLine(yaml)),
  ];
  const restored = withCurrentEvent(
    note("room: 1\nwhen: 2027-01-01/P1D"),
    note(`${weekly}\nroom: 2`),
  );
  expect(plainText(restored)).toBe(`${weekly}\nroom: 1`);
});

describe("properties", () => {
  it("of the first version are read whole", () => {
    const yaml = readFileSync(new URL("fixtures/version-1.txt", import.meta.url), "utf8").trim();
    expect(inMarch(yaml).map(({ time, place, title }) => [time.start, place ?? title])).toEqual([
      ["2027-03-02T19:00", "Hall: room 2"],
      ["2027-03-13", "Concert"],
      ["2027-03-16T19:00", "Hall: room 2"],
      ["2027-03-24T20:00", "Barn"],
    ]);
    expect(eventYaml(readEvent(yaml))).toBe(yaml);
  });

  it.each([
    "soon",
    "2027-03-02",
    "2027-02-30/P1D",
    "2027-03-02/P0D",
    "2027-03-02T25:00/PT1H",
    "2027-03-02T19:00/PT1H Mars/Olympus",
    "2027-03-02/P99999999D",
  ])("with `when: %s` are no event", (when) => expect(readEvent(`when: ${when}`)).toBeUndefined());

  it.each(["Hall: room 2 # left", '"Zum Löwen"', "[x]", "- a", "012", "*a", "cancelled"])(
    "keep the place %s as text",
    (place) => {
      const event = { when: berlin("03-02T19:00"), place, places: { "2027-03-09": place } };
      expect(readEvent(eventYaml(event))).toEqual(event);
    },
  );

  it("cannot be added through a line break in the place", () => {
    const when = berlin("03-02T19:00");
    expect(readEvent(eventYaml({ when, place: "a\ncancelled: true" }))).toEqual({
      when,
      place: "a cancelled: true",
    });
  });

  it("offer two times as a choice, also after the SDK has made one a comment", () => {
    const yaml = "when: 2027-03-02/P1D\nwhen: 2027-03-03/P1D";
    for (const text of [yaml, frontMatterText(yaml)]) {
      const event = readEvent(text);
      expect(event.conflicts).toEqual({ when: ["2027-03-03/P1D", "2027-03-02/P1D"] });
      const chosen = withValues(text, event, new Map([["when", ["2027-03-02/P1D"]]]));
      expect(readEvent(chosen)).toEqual({ when: { start: "2027-03-02", days: 1 } });
    }
  });

  it("of other kinds, and comments, survive a change", () => {
    const yaml = `tags:\n  - choir\n${weekly}\n# ask for the key`;
    expect(after(yaml, move("all", "02", "03-02T19:00", { place: "Barn" }))).toBe(
      yaml.replace("Hall", "Barn"),
    );
  });
});

describe("a change", () => {
  it.each([
    ["moves one", [move("one", "09", "03-10T20:00")], "02T19 10T20 16T19 23T19 30T19"],
    [
      "moves the following",
      [move("following", "16", "03-17T20:00")],
      "02T19 09T19 17T20 24T20 31T20",
    ],
    [
      "moves the following earlier",
      [move("following", "16", "03-15T20:00")],
      "02T19 09T19 15T20 22T20 29T20",
    ],
    [
      "moves the following twice",
      [move("following", "16", "03-17T20:00"), move("following", "17", "03-18T21:00")],
      "02T19 09T19 18T21 25T21",
    ],
    ["moves all", [move("all", "16", "03-04T20:00")], "04T20 11T20 18T20 25T20"],
    [
      "keeps a moved first date when all dates get new hours",
      [move("one", "02", "03-04T19:00"), move("all", "09", "03-02T20:00")],
      "04T19 09T20 16T20 23T20 30T20",
    ],
    [
      "keeps a moved first date when all dates get another weekday",
      [move("one", "02", "03-04T19:00"), move("all", "09", "03-03T19:00")],
      "04T19 10T19 17T19 24T19 31T19",
    ],
    [
      "keeps a date on its own day when it and the following get new hours",
      [move("one", "16", "03-18T19:00"), move("following", "16", "03-16T20:00")],
      "02T19 09T19 18T19 23T20 30T20",
    ],
    [
      "keeps a date's own hours when it and the following get a new end",
      [
        move("one", "16", "03-16T21:00"),
        move("following", "16", "03-16T19:00", { repeat: "FREQ=WEEKLY;UNTIL=20270323" }),
      ],
      "02T19 09T19 16T21 23T19",
    ],
    [
      "replaces a date's own hours when it and the following get new hours",
      [move("one", "16", "03-16T21:00"), move("following", "16", "03-16T20:00")],
      "02T19 09T19 16T20 23T20 30T20",
    ],
    [
      "replaces a moved first date when the event no longer repeats",
      [move("one", "02", "03-04T19:00"), move("all", "02", "03-02T20:00", { repeat: undefined })],
      "02T20",
    ],
    ["cancels one", [cancel("one", "09")], "02T19 16T19 23T19 30T19"],
    [
      "cancels the following",
      [move("one", "23", "03-24T20:00"), cancel("following", "16")],
      "02T19 09T19",
    ],
    ["cancels all", [cancel("all", "16")], ""],
    [
      "keeps cancellations when the weekday changes",
      [cancel("one", "09"), cancel("following", "30"), move("all", "02", "03-01T20:00")],
      "01T20 15T20 22T20",
    ],
    [
      "restores a series without its cancelled dates",
      [cancel("one", "09"), cancel("all", "02"), { kind: "restore", key: "2027-03-02" }],
      "02T19 16T19 23T19 30T19",
    ],
  ])("%s", (_, changes, expected) => expect(march(after(weekly, ...changes))).toBe(expected));

  it.each(["one", "following"])("restores the moved time after cancelling %s", (scope) => {
    const moved = after(weekly, move(scope, "16", "03-16T21:00"));
    expect(march(after(moved, cancel(scope, "16")))).not.toContain("T21");
    expect(after(moved, cancel(scope, "16"), { kind: "restore", key: "2027-03-16" })).toBe(moved);
  });

  it("keeps an exception that is named by its original start", () => {
    const yaml = `${weekly}\nexcept 2027-03-09T19:00: cancelled`;
    expect(march(after(yaml, move("all", "02", "03-02T20:00")))).toBe("02T20 16T20 23T20 30T20");
  });

  it("keeps a later part's weekday when all dates get new hours or a new end", () => {
    const split = after(weekly, move("following", "16", "03-17T19:00"));
    expect(march(after(split, move("all", "02", "03-02T20:00")))).toBe(
      "02T20 09T20 17T20 24T20 31T20",
    );
    const until = (day: string) =>
      march(
        after(
          split,
          move("all", "02", "03-02T19:00", { repeat: `FREQ=WEEKLY;UNTIL=202703${day}` }),
        ),
      );
    expect([until("25"), until("10")]).toEqual(["02T19 09T19 17T19 24T19", "02T19 09T19"]);
  });

  it("keeps the exceptions and cards of a member who had not seen the series move", () => {
    const late = after(weekly, cancel("one", "09"), move("one", "16", "03-16T15:00")).slice(
      weekly.length,
    );
    const moved = after(weekly, move("all", "02", "03-03T19:00"), move("all", "03", "03-04T19:00"));
    const merged = `${moved}${late}\n${poll}: 2027-03-23`;
    expect(march(merged)).toBe("04T19 16T15 25T19");
    expect(readEvent(merged).invitations[0].keys).toEqual(["2027-03-25"]);
    expect(march(after(merged, { kind: "restore", key: "2027-03-11" }))).toBe(
      "04T19 11T19 16T15 25T19",
    );
  });

  it("does not move a cancellation beyond the new end to the last date", () => {
    const shortened = move("all", "02", "03-03T19:00", { repeat: "FREQ=WEEKLY;UNTIL=20270320" });
    expect(march(after(weekly, cancel("one", "23"), shortened))).toBe("03T19 10T19 17T19");
  });

  it("keeps the number of a course's dates", () => {
    const change = move("following", "09", "03-10T19:00", { repeat: "FREQ=WEEKLY;COUNT=3" });
    expect(march(after(weekly.replace("WEEKLY", "WEEKLY;COUNT=3"), change))).toBe(
      "02T19 10T19 17T19",
    );
  });

  it("changes the place of one date, and of the following ones", () => {
    const yaml = after(
      weekly,
      move("one", "09", "03-09T19:00", { place: "" }),
      move("following", "23", "03-23T19:00", { place: "Barn" }),
    );
    expect(inMarch(yaml).map(({ place }) => place)).toEqual([
      "Hall",
      undefined,
      "Hall",
      "Barn",
      "Barn",
    ]);
  });

  it("keeps answers with their occurrence", () => {
    const event = readEvent(
      after(`${weekly}\n${poll}: 2027-03-16`, move("all", "02", "03-04T20:00")),
    );
    expect(invitedOccurrence(event, event.invitations[0], "UTC").time.start).toBe(
      "2027-03-18T20:00",
    );
  });

  it("is refused if it would replace earlier dates, or its occurrence is gone", () => {
    expect(after(weekly, move("following", "16", "03-08T19:00"))).toBe("overlaps");
    expect(after(weekly, cancel("one", "10"))).toBe("gone");
  });
});

describe("the last day of a series", () => {
  const until = (day: string) => weekly.replace("WEEKLY", `WEEKLY;UNTIL=202703${day}`);
  it.each([
    ["is unknown without an end", after(weekly, move("following", "16", "03-18T19:00")), undefined],
    [
      "is in the part that moved to another weekday",
      after(weekly, move("following", "09", "03-11T19:00"), cancel("following", "25")),
      "2027-03-18",
    ],
    ["has an occurrence, although the rule ends later", until("20"), "2027-03-16"],
    ["follows from a count", weekly.replace("WEEKLY", "WEEKLY;COUNT=2"), "2027-03-09"],
    ["is not a cancelled date", after(until("16"), cancel("one", "16")), "2027-03-09"],
    ["follows a moved date", after(until("16"), move("one", "16", "03-19T19:00")), "2027-03-19"],
  ])("%s", (_, yaml, day) => expect(lastDayFrom(readEvent(yaml), "2027-03-02")).toBe(day));
});

describe("a conflict", () => {
  const [early, late] = ["10", "11"].map((hour) => `2027-03-09T${hour}:00/PT1H`);
  it.each([
    ["except 2027-03-09", early, late, [false, true, false]],
    ["place 2027-03-09", "Barn", "Attic", [false, true, false]],
    ["from 2027-03-09", early, late, [false, true, true]],
    ["place", "Barn", "Attic", [true, true, true]],
    ["except 2027-03-09", early, "cancelled", [true, true, true]],
  ])("in `%s` between %s and %s marks the dates %j", (name, first, second, marks) => {
    const event = readEvent(`${weekly}\n${name}: ${first}\n${name}: ${second}`);
    expect(["02", "09", "16"].map((day) => hasConflictAt(event, `2027-03-${day}`))).toEqual(marks);
  });
});
