/** Importing a calendar again makes the agenda match the newest file. */
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it } from "vitest";
import { agendaEntries } from "@skein/client/views/events/calendar-export.ts";
import { writeCalendar } from "@skein/client/model/events/ics/write-calendar.ts";
import { occurrencesIn } from "@skein/client/model/events/occurrences.ts";
import type { CalendarImportOptions } from "@skein/client/runtime/events/api.ts";
import { calendarHome } from "@skein/client/runtime/events/import-api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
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

/** Also checks that the preview writes nothing, and says what the import then does. */
async function load(space: Space, text: string, more?: Partial<CalendarImportOptions>) {
  const [events, options] = [await space.events(), { fromMs: 0, zone: "UTC", ...more }];
  const before = await events.readAll();
  const { failed, omitsEvents: _, ...lists } = await events.previewCalendar(text, options);
  expect(await events.readAll()).toEqual(before);
  const report = await events.importCalendar(text, options);
  const counts = Object.entries(lists).map(([name, { length }]) => [name, length] as const);
  expect(report).toEqual({ ...Object.fromEntries(counts), failed });
  return report;
}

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
    "adds another event under a known row number, even with a higher SEQUENCE",
    [file("", row("1", "Art", "0202")), file("", `${row("1", "Law", "0303")}|SEQUENCE:1`)],
    ["02-02 Art", "03-03 Law"],
  ],
  [
    "cancels one of several lone occurrences when a later export omits it",
    [
      file("NAME:Club", fair, override, override.replaceAll("0313", "0327")),
      file("NAME:Club", fair, override),
    ],
    ["03-13T10:00 Choir", "03-20 Fair"],
  ],
  [
    "replaces a series with the one occurrence that a later export has",
    [weekly, override, override].map((event) => file("NAME:Club", fair, event)),
    ["03-13T10:00 Choir", "03-20 Fair"],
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

it("lists what a file will add, change and leave out", async () => {
  const [{ space }] = await together(world, "Ana");
  const [art, law] = [row("art", "Art", "0202"), row("law", "Law", "0203")];
  await load(space, file("NAME:Club", choir, fair, art, law));
  const text = file(
    "NAME:Club",
    moved,
    `${art}|SEQUENCE:1`,
    `${law}|DESCRIPTION:Room 2`,
    row("gym", "Gym", "0204"),
    `${row("doctor", "Doctor", "0205")}|CLASS:PRIVATE`,
    row("old", "Old", "0101"),
    row("bad", "Bad", "soon"),
  );
  const options = { fromMs: Date.parse("2090-02"), zone: "UTC" };
  const events = await space.events();
  const on = (start: string) => ({ when: { start } });
  expect(await events.previewCalendar(text, options)).toMatchObject({
    added: [{ title: "Gym", isPrivate: false }],
    updated: [
      { title: "Choir", before: on("2090-03-06T09:00"), event: on("2090-03-13T09:00") },
      { title: "Law" },
      { title: "Fair", event: { isCancelled: true } },
    ],
    known: [{ title: "Art" }],
    past: [{ title: "Old" }],
    private: [{ title: "Doctor" }],
    missing: [],
    failed: [{ title: "Bad" }],
    omitsEvents: true,
  });
  const others = { ...options, includesPrivate: true, cancelsMissing: false };
  expect(await events.previewCalendar(text, others)).toMatchObject({
    added: [{ title: "Gym" }, { title: "Doctor", isPrivate: true }],
    missing: [{ title: "Fair" }],
  });
});

it.each(["NAME:Club", ""])(
  "reports the events that a file with %j may have dropped, and cancels them on request",
  async (head) => {
    const [{ space }] = await together(world, "Ana");
    await load(space, file("", row("gym", "Gym", "0204")));
    await load(space, file(head, choir, fair, row("1", "Art", "0202")), { name: "Term" });
    const [text, cancel] = [file(head, fair), { name: "Term", cancelsMissing: true }];
    expect(await load(space, text, { name: "Term" })).toMatchObject({ updated: 0, missing: 2 });
    const invitation = file(`${head}\nMETHOD:REQUEST`, fair);
    expect(await load(space, invitation, cancel)).toMatchObject({ updated: 0, missing: 0 });
    expect(await load(space, text, cancel)).toMatchObject({ updated: 2, missing: 0 });
    await load(space, file("", fair), { cancelsMissing: true });
    expect(await agenda(space)).toEqual(["02-04 Gym", "03-20 Fair"]);
  },
);

it("recognises the export of the whole agenda, and does not share its private events", async () => {
  const [{ space, tab }] = await together(world, "Ana");
  const other = spaceOf(tab, await tab.app.createSpace("Other"));
  const own = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  const when = { start: "2090-03-01", days: 1 };
  for (const [title, home] of Object.entries({ Trip: space, Match: other, Doctor: own }))
    await (await home.events()).create({ title, when });
  const spaces = [space, other];
  const entries = await agendaEntries(spaces.flatMap(({ audiences }) => audiences.get()));
  const text = writeCalendar(entries, 0, "Agenda");
  expect(await load(own, text, { agenda: spaces })).toMatchObject({ added: 0, known: 3 });
  expect(await load(space, text)).toMatchObject({ added: 1, known: 1, private: 1 });

  const later = entries.filter(({ title }) => title !== "Match");
  await load(space, writeCalendar(later, 1_000, "Agenda"), { cancelsMissing: true });
  expect(await agenda(space)).toEqual(["03-01 Trip"]);
});

it("never exports a lower SEQUENCE for an imported event that was moved and moved back", async () => {
  const [{ space, browser }] = await together(world, "Ana");
  await load(space, file("", `${choir}|SEQUENCE:3`));
  const [note, { when }] = await onlyEvent(space);
  const events = await space.events();
  const exported = async (time: string): Promise<number> => {
    const text = writeCalendar(await agendaEntries(space.audiences.get()), Date.parse(time));
    await untilIdle(browser);
    return Number(/^SEQUENCE:(\d+)/mu.exec(text)?.[1]);
  };
  expect([await exported("2027-01"), await exported("2027-02")]).toEqual([3, 3]);

  const move = { kind: "move", scope: "all", key: "2090-03-06" } as const;
  await events.change(note, { ...move, when: { ...when, start: "2090-03-06T11:00" } });
  const first = await exported("2027-03");
  await events.change(note, { ...move, when });
  const second = await exported("2027-04");
  expect(second).toBeGreaterThan(first);
  await load(space, file("", moved.replace("SEQUENCE:1", "SEQUENCE:4")));
  expect(await exported("2027-05")).toBeGreaterThan(second);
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
  const privately = (source: string) => load(own, source, { agenda: [space] });
  expect(await privately(writeCalendar(entries, 0))).toMatchObject({ added: 0, known: 2 });
  expect(await privately(text)).toMatchObject({ added: 1, known: 1, private: 0 });
  expect(await privately(file("", moved))).toMatchObject({ failed: [{ title: "Choir" }] });
  expect(await agenda(own)).toEqual(["03-20 Fair"]);
});

it("proposes the audience that has a file's events, if the user can write there", async () => {
  const [{ space, tab }] = await together(world, "Ana");
  const own = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  const homeOf = async (text: string, within = space) =>
    (await calendarHome([within], text, range))?.kind;
  const [art, law] = [row("art", "Art", "0202"), row("law", "Law", "0203")];
  const first = file("NAME:Club", `${choir}|RRULE:FREQ=WEEKLY`);
  expect(await homeOf(first)).toBeUndefined();
  await load(space, first);
  const split = [
    `${choir}|RRULE:FREQ=WEEKLY;UNTIL=20900312`,
    `${row("next", "Choir", "0323")}|RRULE:FREQ=WEEKLY`,
  ];
  expect(await homeOf(file("", ...split))).toBe("space");
  expect(await homeOf(file("NAME:Club", ...split, art, law))).toBe("space");
  expect(await homeOf(file("METHOD:CANCEL", "UID:choir|SEQUENCE:1"))).toBe("space");
  expect(await homeOf(file("NAME:Club", fair))).toBeUndefined();

  const personal = file("NAME:Ana", choir, art, law);
  expect(await homeOf(personal)).toBeUndefined();
  await load(own, personal, { agenda: [space] });
  expect(await homeOf(personal)).toBe("me");

  const reader = await joined((await arrive(world, "Ben")).tab, await inviteFrom(space, "reader"));
  await expect.poll(() => agenda(reader), eventually).toContain("03-06T09:00 Choir");
  expect(await homeOf(first, reader)).toBeUndefined();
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
  range: fc.constantFrom(undefined, "", ";RANGE=THISANDFUTURE", "alone"),
});
/** Three events, of which any can be missing. */
const revisions = fc.array(fc.option(version, { nil: undefined, freq: 4 }), {
  minLength: 3,
  maxLength: 3,
});
/** In each round, both devices import one of the files so far while they are apart. */
const rounds = fc.array(fc.record({ revision: revisions, isAna: fc.boolean(), other: fc.nat() }), {
  minLength: 2,
  maxLength: 3,
});

it("ends with the agenda of a fresh import after any revisions on two devices", async () => {
  const people = await together(world, "Ana", "Ben");
  const [ana, ben] = people;
  const fresh = spaceOf(ana.tab, await ana.tab.app.createSpace("Fresh"));
  let run = 0;
  const property = fc.property(rounds, fc.boolean(), async (all, isNumbered) => {
    const name = `run${++run}x`;
    const files = all.map((round, at) => {
      const events = round.revision.flatMap((each, index) => {
        if (each === undefined) return [];
        const { day, rule, line, range: reach } = each;
        const uid = isNumbered
          ? round.revision.slice(0, index).filter(Boolean).length
          : name + index;
        const head = `UID:${uid}|SUMMARY:${name}${index}|SEQUENCE:${at}|DTSTAMP:2027010${at + 1}T000000Z`;
        const main = `${head}|DTSTART:209003${day}|RRULE:${rule}|${line}`;
        if (reach === undefined || !rule.includes("WEEKLY")) return main;
        const single = `209003${Number(day) + 7}|DTSTART:20900315`;
        if (reach === "alone") return `${head}|RECURRENCE-ID:${single}`;
        return [main, `${head}|RECURRENCE-ID${reach}:${single}`];
      });
      return file(`X-WR-CALNAME:${name}`, ...events);
    });
    for (const [at, { revision, isAna, other }] of all.entries()) {
      const [first, second] = isAna ? [ana, ben] : [ben, ana];
      await apart(people, async () => {
        // The preview asks if the file could be an excerpt or another calendar.
        const { missing } = await (await first.space.events()).previewCalendar(files[at]!, range);
        const isAsked = missing.length > 0 || revision.filter(Boolean).length < 2;
        await load(first.space, files[at]!, { cancelsMissing: isAsked || undefined });
        await load(second.space, files[other % (at + 1)]!);
      });
    }
    await load(fresh, files.at(-1)!);
    const own = async (space: Space) => (await agenda(space)).filter((line) => line.includes(name));
    for (const { space } of people) expect(await own(space)).toEqual(await own(fresh));
  });
  await fc.assert(property, { numRuns: 8, endOnFailure: true });
});
