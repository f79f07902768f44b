/** Importing a calendar again makes the agenda match the newest file. */
import fc from "fast-check";
import { afterEach, beforeEach, expect, it } from "vitest";
import { writeCalendar } from "@skein/client/model/events/ics/write-calendar.ts";
import { occurrencesIn } from "@skein/client/model/events/occurrences.ts";
import type { CalendarImportOptions } from "@skein/client/runtime/events/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  textsIn,
  together,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { calendarOf } from "../../support/calendar-text.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const range = { fromMs: Date.parse("2090"), toMs: Date.parse("2090-04-01"), zone: "UTC" };

/** A `|` separates lines. */
const file = (head: string, ...events: string[]): string =>
  calendarOf(...events.map((each) => each.split("|"))).replace("VERSION:2.0", head);

const load = async (space: Space, text: string, more?: Partial<CalendarImportOptions>) =>
  (await space.events()).importCalendar(text, { fromMs: 0, zone: "UTC", ...more });

async function agenda(space: Space): Promise<string[]> {
  const { eventsByNote } = await (await space.events()).read();
  return [...eventsByNote]
    .flatMap(([note, event]) =>
      occurrencesIn(event, range)
        .filter(({ isCancelled }) => !isCancelled)
        .map(({ time, title = space.catalog.tree.get().get(note)?.title, place = "" }) =>
          `${time.start.slice(5)} ${title} ${place}`.trim(),
        ),
    )
    .sort();
}

const onlyEvent = async (space: Space) => [...(await (await space.events()).readAll())][0]!;

async function apart(people: readonly Person[], work: () => Promise<unknown>): Promise<void> {
  for (const { tab } of people) await tab.app.setOffline(true);
  await work();
  for (const { tab } of people) await tab.app.setOffline(false);
  await untilIdle(...people.map(({ browser }) => browser));
}

const choir = "UID:choir|SUMMARY:Choir|DTSTART:20900306T090000Z";
const moved = "UID:choir|SUMMARY:Choir|DTSTART:20900313T090000Z|SEQUENCE:1";
const fair = "UID:fair|SUMMARY:Fair|DTSTART:20900320";
const override = "UID:choir|SUMMARY:Choir|RECURRENCE-ID:20900313T090000Z|DTSTART:20900313T100000Z";
const weekly = `${choir}|RRULE:FREQ=WEEKLY;COUNT=2`;
const row = (uid: string, title: string, day: string): string =>
  `UID:${uid}|SUMMARY:${title}|DTSTART:2090${day}`;

it.each([
  [
    "moves and cancels, and ignores the older file",
    [
      file("", choir, fair),
      file("", moved, `${fair}|SEQUENCE:1|STATUS:CANCELLED`),
      file("", choir, fair),
    ],
    ["03-13T09:00 Choir"],
  ],
  [
    "follows a series that ends and continues under another UID",
    [
      file("", `${choir}|RRULE:FREQ=WEEKLY`),
      file(
        "",
        `${choir}|RRULE:FREQ=WEEKLY;UNTIL=20900312`,
        `${row("next", "Choir", "0323")}|RRULE:FREQ=WEEKLY`,
      ),
    ],
    ["03-06T09:00 Choir", "03-23 Choir", "03-30 Choir"],
  ],
  [
    "obeys METHOD:CANCEL, with or without details, and before the invitation",
    [
      file("", choir),
      file("METHOD:CANCEL", "UID:choir|SEQUENCE:1", `${fair}|SEQUENCE:1|STATUS:CONFIRMED`),
      file("", choir, fair),
    ],
    [],
  ],
  [
    "replaces a lone occurrence with its series",
    [file("", override), file("", weekly, override)],
    ["03-06T09:00 Choir", "03-13T10:00 Choir"],
  ],
  [
    "tells events with the same row number apart, and follows them to other rows",
    [
      file("", row("0@default", "Algebra", "0201"), row("1", "Art", "0202")),
      file(
        "",
        row("0@default", "Biology", "0301"),
        row("1", "Law", "0302"),
        row("2", "Art", "0202"),
      ),
      file("", `${row("1", "Law", "0303")}|SEQUENCE:1`),
    ],
    ["02-01 Algebra", "02-02 Art", "03-01 Biology", "03-03 Law"],
  ],
  [
    "cancels the only upcoming event when a later export omits it",
    [
      file("NAME:Club", "UID:a|DTSTART:20000101", fair),
      file("NAME:Club", "UID:a|DTSTART:20000101", choir),
    ],
    ["03-06T09:00 Choir"],
  ],
  [
    "keeps the events that an excerpt, another calendar or a bad line omits",
    [
      file("NAME:Club", choir, fair, row("a", "Art", "0202")),
      file("NAME:Club", choir),
      file("NAME:Club", row("b", "Law", "0302"), "UID:c|DTSTART:20910101"),
      file("NAME:Club", choir, fair, row("a", "Art", "soon"), row("b", "Law", "0302")),
    ],
    ["02-02 Art", "03-02 Law", "03-06T09:00 Choir", "03-20 Fair"],
  ],
])("%s", async (_, files, expected) => {
  const [{ space }] = await together(world, "Ana");
  for (const text of files) await load(space, text);
  expect(await agenda(space)).toEqual(expected);
});

it("keeps a member's changes, offers the file's rival value, and tells the chat", async () => {
  const [{ space }] = await together(world, "Ana");
  const [events, chat] = [await space.events(), await openGeneral(space)];
  await load(space, file("", `${choir}|LOCATION:Hall|DESCRIPTION:Bring scores`));
  const [note, { when }] = await onlyEvent(space);
  const key = "2090-03-06";
  await events.change(note, { kind: "move", scope: "all", key, when, place: "Barn" });
  await events.invite(note, key, chat.id);
  await space.notes.rename(note, "Singing");

  const second = file("", `${moved}|LOCATION:Hall|DESCRIPTION:Bring hats`);
  expect(await load(space, second)).toMatchObject({ added: 0, updated: 1, known: 0 });
  expect(await agenda(space)).toEqual(["03-13T09:00 Singing Barn"]);
  expect((await onlyEvent(space))[1].conflicts).toBeUndefined();
  expect(await events.description(note)).toBe("Bring hats");
  await expect.poll(() => textsIn(chat).at(-1)).toContain("Event moved");

  const third = file("", `${moved}|LOCATION:Park`);
  await load(space, third);
  expect((await onlyEvent(space))[1].conflicts).toEqual({ place: ["Barn", "Park"] });
  await events.change(note, { kind: "choose", property: "place", value: "Barn" });
  expect(await load(space, third)).toMatchObject({ updated: 0, known: 1 });
  expect((await onlyEvent(space))[1].conflicts).toBeUndefined();
});

it("shares private events only on request, and adds nothing that the agenda shows", async () => {
  const [{ space, tab }] = await together(world, "Ana");
  const text = file("", choir, `${fair}|CLASS:CONFIDENTIAL`);
  expect(await load(space, text)).toMatchObject({ added: 1, private: 1 });
  expect(await agenda(space)).toEqual(["03-06T09:00 Choir"]);

  const events = await space.events();
  await events.create({ title: "Trip", when: { start: "2090-03-01", days: 1 } });
  const entries = [...(await events.readAll())].map(([note, event]) => ({
    note,
    title: "",
    event,
  }));
  const own = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  const privately = (source: string) => load(own, source, { agenda: space });
  expect(await privately(writeCalendar(entries, 0))).toMatchObject({ added: 0, known: 2 });
  expect(await privately(text)).toMatchObject({ added: 1, known: 1, private: 0 });
  expect(await privately(file("", moved))).toMatchObject({ failed: [{ title: "Choir" }] });
  expect(await agenda(own)).toEqual(["03-20 Fair"]);
});

it("adds nothing twice when two devices import one file while apart", async () => {
  const people = await together(world, "Ana", "Ben");
  const both = (text: string) =>
    apart(people, () => Promise.all(people.map(({ space }) => load(space, text))));
  await both(file("NAME:Club", `${choir}|DESCRIPTION:Bring scores`, fair));
  for (const { space } of people) {
    expect(await agenda(space)).toEqual(["03-06T09:00 Choir", "03-20 Fair"]);
    const tree = space.catalog.tree.get();
    const listed = tree.notes.filter(({ id }) => tree.isListed(id));
    expect(listed.map(({ title }) => title).sort()).toEqual(["Choir", "Club", "Fair"]);
  }
  await both(file("NAME:Club", `${moved}|DESCRIPTION:Bring hats\\nand water\\n\\nThanks`, fair));
  const events = await people[0].space.events();
  const [note, event] = [...(await events.read()).eventsByNote].find(
    ([, { uid }]) => uid === "choir",
  )!;
  expect([event.when.start, event.conflicts]).toEqual(["2090-03-13T09:00", undefined]);
  await expect
    .poll(() => events.description(note), eventually)
    .toBe("Bring hats\nand water\n\nThanks");
});

const version = fc.record({
  day: fc.constantFrom("06", "07"),
  rule: fc.constantFrom("", "FREQ=WEEKLY", "FREQ=WEEKLY;COUNT=2", "FREQ=DAILY;UNTIL=20900101"),
  line: fc.constantFrom(
    "",
    "LOCATION:Hall",
    "LOCATION:Park",
    "STATUS:CANCELLED",
    "EXDATE:20900313",
  ),
  range: fc.constantFrom(undefined, "", ";RANGE=THISANDFUTURE"),
});
/** Three events, of which the last can be missing. */
const revision = fc.tuple(version, version, fc.option(version, { nil: undefined, freq: 3 }));
/** In each round, both devices import one of the files so far while they are apart. */
const rounds = fc.array(fc.record({ revision, isAna: fc.boolean(), other: fc.nat() }), {
  minLength: 2,
  maxLength: 3,
});

it("ends with the agenda of a fresh import after any revisions on two devices", async () => {
  const people = await together(world, "Ana", "Ben");
  const [ana, ben] = people;
  const fresh = spaceOf(ana.tab, await ana.tab.app.createSpace("Fresh"));
  let run = 0;
  const property = fc.asyncProperty(rounds, async (all) => {
    const name = `run${++run}x`;
    const files = all.map((round, at) => {
      const events = round.revision.flatMap((each, index) => {
        if (each === undefined) return [];
        const { day, rule, line, range: reach } = each;
        const head = `UID:${name}${index}|SUMMARY:${name}${index}|SEQUENCE:${at}|DTSTAMP:2027010${at + 1}T000000Z`;
        const main = `${head}|DTSTART:209003${day}|RRULE:${rule}|${line}`;
        if (reach === undefined || !rule.includes("WEEKLY")) return main;
        return [main, `${head}|RECURRENCE-ID${reach}:209003${Number(day) + 7}|DTSTART:20900315`];
      });
      return file(`NAME:${name}`, ...events);
    });
    for (const [at, { isAna, other }] of all.entries()) {
      const [first, second] = isAna ? [ana, ben] : [ben, ana];
      await apart(people, async () => {
        await load(first.space, files[at]!);
        await load(second.space, files[other % (at + 1)]!);
      });
    }
    await load(fresh, files.at(-1)!);
    const own = async (space: Space) => (await agenda(space)).filter((line) => line.includes(name));
    for (const { space } of people) expect(await own(space)).toEqual(await own(fresh));
  });
  await fc.assert(property, { numRuns: 6, endOnFailure: true });
});
