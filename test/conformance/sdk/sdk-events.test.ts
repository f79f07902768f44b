/** Programs create, import and list events. */
import type { EventRange, NewEvent } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { expect, it, vi } from "vitest";
import { calendarOf } from "../../support/calendar-text.ts";
import { patience, sdkPair } from "../../support/sdk-world.ts";

vi.setConfig({ testTimeout: 90_000 });

const zone = "Europe/Berlin";
const year = { from: new Date("2027-01-01"), to: new Date("2028-01-01"), zone };
const choir = { title: "Choir", start: new Date("2027-03-23T18:00Z"), zone };
const fair = ["UID:fair", "SUMMARY:Fair", "DTSTART;VALUE=DATE:20270327"];

it("lists occurrences in order across a clock change, for the readers of each audience", async () => {
  const { ana, bot } = await sdkPair();
  const { id, card } = await ana.createEvent({
    ...choir,
    // The third occurrence would start an hour after this limit.
    repeat: "RRULE:FREQ=WEEKLY;UNTIL=20270406T160000Z",
    place: "Hall: #2",
    description: "Bring music",
    channel: "general",
  });
  const trip = await ana.createEvent({ title: "Trip", day: "2027-03-27", days: 2 });
  const rehearsal = (start: string, end: string) => ({
    ...choir,
    note: id,
    place: "Hall: #2",
    start: new Date(start),
    end: new Date(end),
  });
  const expected = [
    rehearsal("2027-03-23T18:00Z", "2027-03-23T19:00Z"),
    { note: trip.id, title: "Trip", day: "2027-03-27", days: 2 },
    rehearsal("2027-03-30T17:00Z", "2027-03-30T18:00Z"),
  ];
  expect(await ana.events(year)).toStrictEqual(expected);
  await ana.waitFor(card!, "delivered");
  await expect.poll(() => bot.events(year), patience).toEqual(expected);
  expect(await bot.readNote(id)).toContain("Bring music");
  await bot.react(card!, "1️⃣");
  expect(await bot.messages("general")).toMatchObject([{ ...card, reactions: [{ count: 1 }] }]);

  const between = { from: new Date("2027-03-28T23:00Z"), to: new Date("2027-03-30T17:00Z") };
  expect(await ana.events({ ...between, zone })).toEqual([]);
  expect(await ana.events({ ...between, zone: "America/New_York" })).toEqual([expected[1]]);

  const { id: channel } = await ana.startConversation(["Bot"]);
  // Berlin's clocks show 02:30 for the second time.
  const night = { start: new Date("2027-10-31T01:30Z"), end: new Date("2027-10-31T01:45Z") };
  await ana.createEvent({ ...choir, ...night, channel });
  await ana.importCalendar(calendarOf(fair), { from: year.from, channel });
  await expect
    .poll(() => bot.events({ ...year, channel }), patience)
    .toMatchObject([{ title: "Fair" }, night]);

  await ana.trashNote(trip.id);
  await ana.updateNote(id, (text) =>
    text.replace("place:", "except 2027-03-23: cancelled\nplace:"),
  );
  expect(await ana.events(year)).toEqual([expected[2]]);
});

it("imports each event once, names bad ones, and stores pending writes when it closes", async () => {
  const { ana, anaDevice, open } = await sdkPair();
  const text = calendarOf(
    fair,
    ["UID:old", "SUMMARY:Old", "DTSTART:20200101T100000Z"],
    ["UID:bad", "SUMMARY:Bad", "DTSTART:soon"],
  );
  const writes = Promise.all([
    ana.importCalendar(text, { from: year.from }),
    ana.createEvent(choir),
  ]);
  await anaDevice.close();
  expect((await writes)[0]).toMatchObject({ added: 1, past: 1, failed: [{ title: "Bad" }] });
  await expect(ana.events(year)).rejects.toMatchObject({ code: "closed" });

  const [again, from] = [(await open("Ana")).space(), new Date(0)];
  expect(await again.importCalendar(text, { from })).toMatchObject({ added: 1, known: 1 });
  const titles = (await again.events({ ...year, from })).map(({ title }) => title);
  expect(titles).toEqual(["Old", "Choir", "Fair"]);

  const revised = calendarOf(
    ["UID:fair", "SEQUENCE:1", "SUMMARY:Fair", "DTSTART;VALUE=DATE:20270313"],
    ["UID:old", "SEQUENCE:1", "DTSTART:20200101T100000Z", "STATUS:CANCELLED"],
    ["UID:doctor", "SUMMARY:Doctor", "CLASS:PRIVATE", "DTSTART:20271201T100000Z"],
  );
  expect(await again.previewCalendar(revised, { from })).toMatchObject({
    added: [],
    updated: [
      { title: "Fair", day: "2027-03-13", cancelled: false },
      { title: "Old", cancelled: true },
    ],
    private: [{ title: "Doctor", start: new Date("2027-12-01T10:00Z") }],
  });
  expect(await again.importCalendar(revised, { from })).toMatchObject({ updated: 2, private: 1 });
  expect(await again.events({ ...year, from })).toMatchObject([{ day: "2027-03-13" }, choir]);
  const shared = await again.importCalendar(revised, { from, includePrivate: true });
  expect(shared).toMatchObject({ added: 1, known: 2 });

  const named = (text: string): string => text.replace("VERSION:2.0", "NAME:Club");
  await again.importCalendar(named(calendarOf(["UID:gym", "DTSTART:20900101"])), { from });
  const empty = named(calendarOf());
  expect(await again.importCalendar(empty)).toMatchObject({ updated: 0, missing: 1 });
  expect(await again.importCalendar(empty, { cancelMissing: true })).toMatchObject({ updated: 1 });
});

it("rejects bad arguments and members who may not write, and changes nothing", async () => {
  const { ana, bot } = await sdkPair();
  const notes = await ana.notes();
  const naming = (name: string) => ({
    code: "invalid-input",
    message: expect.stringContaining(`\`${name}\``) as string,
  });
  const wrong = {
    title: ["", undefined],
    start: [undefined, "2027-03-23", new Date(Number.NaN), new Date(8e15)],
    end: [year.from, new Date(8e15)],
    day: ["2027-02-30", "2027-03-23"],
    days: [0, 2],
    zone: ["Mars/Olympus"],
    place: ["x".repeat(1_001)],
    location: ["Hall"],
    repeat: [
      "often",
      "FREQ=HOURLY",
      "FREQ=DAILY;BYHOUR=3",
      "FREQ=DAILY;UNTIL=20280101T990000Z",
      "FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30",
    ],
  };
  for (const [name, values] of Object.entries(wrong)) {
    for (const value of values) {
      const event: NewEvent = { ...choir, [name]: value };
      await expect(ana.createEvent(event)).rejects.toMatchObject(naming(name));
    }
  }
  for (const to of [undefined, Infinity, new Date(0), new Date(8e15)])
    await expect(ana.events({ ...year, to } as EventRange)).rejects.toMatchObject(naming("to"));
  await expect(ana.importCalendar("Hello")).rejects.toMatchObject({ code: "invalid-input" });
  await expect(ana.createEvent({ ...choir, channel: "nowhere" })).rejects.toMatchObject({
    code: "not-found",
  });

  const readOnly = { code: "read-only" };
  const [owner, member] = [runtimeOf(ana).space, runtimeOf(bot).space];
  const { id: channel } = owner.chat.channels.get()[0]!;
  await (await owner.moderation()).setAnnouncementOnly(channel, true);
  await vi.waitUntil(() => member.core.rules.isAnnouncementOnly(channel), patience);
  await expect(bot.createEvent({ ...choir, channel })).rejects.toMatchObject(readOnly);
  await ana.setRole("Bot", "reader");
  await vi.waitUntil(() => !member.core.mayWrite, patience);
  await expect(bot.createEvent(choir)).rejects.toMatchObject(readOnly);
  await expect(bot.previewCalendar(calendarOf(fair))).rejects.toMatchObject(readOnly);
  await expect(bot.importCalendar(calendarOf(fair))).rejects.toMatchObject(readOnly);
  expect([await ana.notes(), await bot.notes()]).toEqual([notes, notes]);
});

it("lists a long range completely, or rejects it", async () => {
  const { ana } = await sdkPair();
  await ana.createEvent({ title: "Water", day: "2027-01-01", days: 2, repeat: "daily" });
  const until = (day: string) => ana.events({ ...year, to: new Date(day), zone: "UTC" });
  expect((await until("2147-01-01")).length).toBe(43_829);
  await expect(until("2400-01-01")).rejects.toThrow("Use a shorter range");
});
