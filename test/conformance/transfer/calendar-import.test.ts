/**
 * Importing calendars, in whole runtimes.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it } from "vitest";
import { writeCalendar } from "@skein/client/model/events/ics/write-calendar.ts";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const options = { fromMs: Date.parse("2027"), zone: "Europe/Berlin", name: "Club" };
const calendarOf = (...events: string[]): string =>
  `BEGIN:VCALENDAR\n${events.map((each) => `BEGIN:VEVENT\n${each}\nEND:VEVENT\n`).join("")}END:VCALENDAR`;

it("imports upcoming events as plain text, once for all members, and again after trashing", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [hers, his] = [await ana.space.events(), await ben.space.events()];
  const description = "- [ ] @Ben **sings** [[Plan]]";
  const text = calendarOf(
    `SUMMARY:Choir\nDTSTART:20200303T190000Z\nRRULE:FREQ=WEEKLY\nDESCRIPTION:${description}`,
    "SUMMARY:Fair\nDTSTART:20200501",
    "SUMMARY:Bad\nDTSTART:soon",
  );
  const report = { added: 1, known: 0, past: 1, failed: [{ title: "Bad" }] };
  expect(await hers.importCalendar(text, options)).toMatchObject(report);
  await untilIdle(ana.browser, ben.browser);
  const elsewhere = { ...options, zone: "Asia/Tokyo", name: "Copy" };
  expect(await his.importCalendar(text, elsewhere)).toMatchObject({ added: 0, known: 1 });

  const tree = ben.space.catalog.tree.get();
  expect(tree.notes.map(({ title }) => title).sort()).toEqual(["Choir", "Club"]);
  const folder = tree.notes.find(({ kind }) => kind === "folder")!.id;
  const note = await ben.space.notes.open(tree.childrenOf(folder)[0]!.id);
  expect(note.doc.getXmlFragment(note.fragment).toJSON()).toContain(
    `<paragraph>${description}</paragraph>`,
  );
  await note.close();

  await ben.space.catalog.trashNote(folder, true);
  expect(await his.importCalendar(text, options)).toMatchObject(report);
  expect((await his.read()).eventsByNote.size).toBe(1);
});

it("adds nothing from the space's own export", async () => {
  const [{ space }] = await together(world, "Ana");
  const events = await space.events();
  const when = { start: "2027-03-02", days: 1 };
  const note = await events.create({ title: "Bins", when, repeat: "FREQ=WEEKLY" });
  const later = { when: { start: "2027-03-17", days: 1 }, repeat: "FREQ=WEEKLY", place: "Yard" };
  await events.change(note, { kind: "move", key: "2027-03-16", scope: "following", ...later });
  const event = (await events.readAll()).get(note)!;
  const { notes } = space.catalog.tree.get();
  const text = writeCalendar([{ note, title: "Bins", event }], 0);
  expect(await events.importCalendar(text, options)).toMatchObject({ added: 0, known: 2 });
  expect(space.catalog.tree.get().notes).toEqual(notes);
});

it("applies a lone override to its series, or else adds it once", async () => {
  const [{ space }] = await together(world, "Ana");
  const events = await space.events();
  const imported = (event: string) => events.importCalendar(calendarOf(event), options);
  const moved = (uid: string, day: string): string =>
    `UID:${uid}\nRECURRENCE-ID:${day}T150000Z\nDTSTART:${day}T180000Z`;
  await imported("UID:choir\nDTSTART:20270308T150000Z\nRRULE:FREQ=WEEKLY");
  expect(await imported(moved("choir", "20270322"))).toMatchObject({ added: 0, updated: 1 });
  expect(await imported(moved("choir", "20270322"))).toMatchObject({ updated: 0, known: 1 });
  expect([...(await events.readAll()).values()]).toMatchObject([
    { exceptions: { "2027-03-22": { start: "2027-03-22T19:00" } } },
  ]);
  expect(await imported(moved("band", "20270322"))).toMatchObject({ added: 1, known: 0 });
  expect(await imported(moved("band", "20270329"))).toMatchObject({ added: 1, known: 0 });
  expect(await imported(moved("band", "20270322"))).toMatchObject({ added: 0, known: 1 });
});

it("completes an interrupted import in the same folder", async () => {
  const [{ space }] = await together(world, "Ana");
  const events = await space.events();
  const text = calendarOf(
    ...Array.from({ length: 130 }, (_, at) => `UID:e${at}\nDTSTART:20270302`),
  );
  const interrupted = events.importCalendar(text, {
    ...options,
    onProgress: () => {
      throw new Error("Interrupted");
    },
  });
  await expect(interrupted).rejects.toThrow("Interrupted");
  expect(await events.importCalendar(text, options)).toMatchObject({ added: 2, known: 128 });
  expect(space.catalog.tree.get().notes).toHaveLength(131);
});
