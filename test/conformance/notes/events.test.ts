/** Events, their cards and the agenda, in whole runtimes. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { agendaSources, rowsByDay } from "@skein/client/features/agenda/agenda-rows.ts";
import { audienceTargets, chatTargets } from "@skein/client/features/agenda/targets.ts";
import { eventNotesIn, lookOf } from "@skein/client/features/find/found-notes.ts";
import { taskTargets } from "@skein/client/features/tasks/message-task.ts";
import { translateMarkers } from "@skein/client/model/chat/markers.ts";
import type { EventChange } from "@skein/client/model/events/event.ts";
import { plainLine } from "@skein/client/model/events/event-content.ts";
import { eventYaml } from "@skein/client/model/events/event-properties.ts";
import { loadTasks } from "@skein/client/runtime/tasks/stored-tasks.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  eventually,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { revoke } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const key = "2025-07-01";
const at = (start: string) => ({ start: `2025-${start}`, minutes: 120, zone: "Europe/Berlin" });
const choir = { title: "Choir", when: at("07-01T19:00"), repeat: "FREQ=WEEKLY", place: "Hall" };
const moveAll = (fields: object): EventChange => ({
  ...choir,
  kind: "move",
  scope: "all",
  key,
  ...fields,
});
const change = async ({ space }: Talker, note: DocumentId, what: EventChange) =>
  (await space.events()).change(note, what);
const eventOf = async ({ space }: Talker, note: DocumentId) =>
  (await (await space.events()).readAll()).get(note);
const answer = ({ channel }: Talker, emoji: string) =>
  channel.react(channel.messages.get()[0].key, emoji, true);

async function invited(names: string[], event = choir) {
  const people = await talking(world, ...names);
  const events = await people[0].space.events();
  const note = await events.create(event);
  expect(await events.invite(note, key, people[0].channel.id)).toBe(true);
  const synced = () => untilIdle(...people.map(({ browser }) => browser));
  await synced();
  return { people, note, synced, link: `[Choir](note:${note})` };
}

it("mentions those who are going when their date moves or is cancelled", async () => {
  const {
    people: [ana, ben, cleo],
    note,
    synced,
    link,
  } = await invited(["Ana", "Ben", "Cleo"]);
  await Promise.all([answer(ana, "1️⃣"), answer(ben, "1️⃣"), answer(cleo, "3️⃣")]);
  await synced();
  await change(ana, note, moveAll({}));
  await change(ana, note, moveAll({ when: at("07-02T20:00") }));
  await change(ana, note, { kind: "cancel", scope: "one", key: "2025-07-09" });
  await change(ana, note, { kind: "cancel", scope: "following", key: "2025-07-16" });
  await change(ana, note, { kind: "cancel", scope: "one", key: "2025-07-02" });
  await synced();
  expect(textsIn(ben.channel)).toEqual([
    `📊 ${link} · 2025-07-01 19:00 UTC+02:00\n1️⃣ Going\n2️⃣ Maybe\n3️⃣ Not going`,
    `*Event moved:* ${link} · 2025-07-02 20:00 UTC+02:00 and later dates (was 2025-07-01 19:00 UTC+02:00)\n@Ben`,
    `*Event cancelled:* ${link} · 2025-07-09 20:00 UTC+02:00`,
    `*Event cancelled:* ${link} · 2025-07-16 20:00 UTC+02:00 and later dates`,
    `*Event cancelled:* ${link} · 2025-07-02 20:00 UTC+02:00\n@Ben`,
  ]);
  expect(translateMarkers(textsIn(ben.channel)[0])).toBe(`Event · ${link}`);
  expect([ben, cleo].map(({ space }: Talker) => space.chat.news.get()[0].mentions.length)).toEqual([
    2, 0,
  ]);
});

it("announces a change to dates without a card outside the thread of another date", async () => {
  const {
    people: [ana],
    note,
    synced,
    link,
  } = await invited(["Ana"]);
  await change(ana, note, moveAll({ scope: "one", when: at("07-03T19:00") }));
  await change(ana, note, moveAll({ when: at("07-01T20:00") }));
  await synced();
  const [, ...notices] = ana.channel.messages.get();
  expect(notices.map(({ text, answers }) => [text, answers !== undefined])).toEqual([
    [`*Event moved:* ${link} · 2025-07-03 19:00 UTC+02:00 (was 2025-07-01 19:00 UTC+02:00)`, true],
    [
      `*Event moved:* ${link} · 2025-07-08 20:00 UTC+02:00 and later dates (was 2025-07-08 19:00 UTC+02:00)`,
      false,
    ],
  ]);
});

const foldersOf = ({ space }: Talker): string[][] => {
  const tree = space.catalog.tree.get();
  return tree.notes
    .filter(({ id, kind }) => kind === "folder" && tree.isListed(id))
    .map(({ id, title }) => [
      title,
      ...tree
        .childrenOf(id)
        .map((note) => note.title)
        .sort(),
    ]);
};

it.each(["none", "renamed", "trashed", "deleted"])(
  "puts events that are created apart in one new folder (earlier folder: %s)",
  async (earlier) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const [hers, his] = [await ana.space.events(), await ben.space.events()];
    if (earlier !== "none") {
      const note = await hers.create(choir);
      const folder = ana.space.catalog.tree.get().parentOf(note);
      if (earlier === "renamed") await ana.space.notes.rename(folder, "Past");
      else await ana.space.catalog.trashNote(folder, true);
      if (earlier === "deleted") await ana.space.deletion.request([folder]);
    }
    await untilIdle(ana.browser, ben.browser);
    await ben.tab.app.setOffline(true);
    await hers.create({ ...choir, title: "Fair" });
    await his.create({ ...choir, title: "Trip" });
    await ben.tab.app.setOffline(false);
    const kept = earlier === "renamed" ? [["Past", "Choir"]] : [];
    for (const person of [ana, ben]) {
      await expect
        .poll(() => foldersOf(person), eventually)
        .toEqual([...kept, ["Events", "Fair", "Trip"]]);
    }
  },
);

it("imports a calendar without a name into the folder of new events", async () => {
  const [ana] = await talking(world, "Ana");
  const events = await ana.space.events();
  await events.create(choir);
  const text =
    "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Fair\nDTSTART:20270302\nEND:VEVENT\nEND:VCALENDAR";
  await events.importCalendar(text, { fromMs: 0, zone: "UTC" });
  expect(foldersOf(ana)).toEqual([["Events", "Choir", "Fair"]]);
});

it("keeps a title from mentioning anyone", async () => {
  const {
    people: [, ben],
  } = await invited(["Ana", "Ben"], { ...choir, title: "] @channel @Ben `" });
  expect(ben.space.chat.news.get()).toMatchObject([{ count: 1, mentions: [] }]);
});

it("keeps concurrent changes, and offers two times until a member chooses", async () => {
  const {
    people: [ana, ben],
    note,
    synced,
  } = await invited(["Ana", "Ben"]);
  await ben.tab.app.setOffline(true);
  await change(ana, note, moveAll({ when: at("07-01T18:00") }));
  await change(ana, note, { kind: "cancel", scope: "one", key: "2025-07-08" });
  await change(ben, note, moveAll({ when: at("07-01T19:30"), place: "Barn" }));
  await change(ben, note, { kind: "cancel", scope: "one", key: "2025-07-15" });
  await ben.tab.app.setOffline(false);
  await expect.poll(() => eventOf(ana, note), eventually).toMatchObject({ place: "Barn" });
  await synced();
  const merged = await eventOf(ana, note);
  expect(await eventOf(ben, note)).toEqual(merged);
  expect(merged.exceptions).toEqual({ "2025-07-08": "cancelled", "2025-07-15": "cancelled" });
  const times = ["18:00", "19:30"].map((clock) => `2025-07-01T${clock}/PT2H Europe/Berlin`);
  expect(merged.conflicts.when.toSorted()).toEqual(times);
  await change(ben, note, { kind: "choose", property: "when", value: times[0] });
  await synced();
  expect(await eventOf(ana, note)).toEqual({
    ...merged,
    when: at("07-01T18:00"),
    conflicts: undefined,
  });
});

it("keeps a time when two members choose differently at once", async () => {
  const {
    people: [ana, ben],
    note,
    synced,
  } = await invited(["Ana", "Ben"]);
  const apart = async (...changes: EventChange[]) => {
    await ben.tab.app.setOffline(true);
    await Promise.all([change(ana, note, changes[0]), change(ben, note, changes[1])]);
    await ben.tab.app.setOffline(false);
    await expect.poll(() => ben.space.outbox.items.get(), eventually).toEqual([]);
    await synced();
    return (await eventOf(ana, note))?.conflicts?.when.toSorted();
  };
  const times = await apart(
    moveAll({ when: at("07-01T18:00") }),
    moveAll({ when: at("07-01T20:00") }),
  );
  expect(
    await apart(...times.map((value) => ({ kind: "choose", property: "when", value }))),
  ).toEqual(times);
});

it("tells those who are going by a comment where only owners can post", async () => {
  const {
    people: [ana, ben],
    note,
    synced,
  } = await invited(["Ana", "Ben"]);
  await answer(ana, "2️⃣");
  await (await ana.space.moderation()).setAnnouncementOnly(ana.channel.id, true);
  await synced();
  expect(await change(ben, note, { kind: "cancel", scope: "all", key })).toBe("saved");
  await synced();
  expect(ana.space.chat.news.get()).toMatchObject([
    { note, mentions: [{ author: ben.space.core.me }] },
  ]);
});

it("does not announce a change to a duplicate under the original's card", async () => {
  const {
    people: [ana],
    note,
    synced,
  } = await invited(["Ana"]);
  const copy = await ana.space.notes.duplicate(note, "Copy");
  expect(await change(ana, copy, { kind: "cancel", scope: "all", key })).toBe("saved");
  await synced();
  expect(textsIn(ana.channel)).toHaveLength(1);
});

it("finds an event by its place, without showing its properties", async () => {
  const {
    people: [ana],
    note,
  } = await invited(["Ana"]);
  const found = async (text: string) => (await ana.space.search(wordsAlone(text)))?.texts;
  await expect
    .poll(() => found("Hall"), eventually)
    .toMatchObject([{ document: note, excerpt: "Hall" }]);
  expect(await found("weekly")).toEqual([]);
});

it("labels events in search results, also private and archived ones", async () => {
  const [{ tab, space }] = await talking(world, "Ana");
  const own = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  const note = await (await space.events()).create(choir);
  await space.catalog.archiveNote(note, true);
  const plan = await space.catalog.createNote("Plan");
  const trip = await (await own.events()).create({ ...choir, title: "Trip" });
  await expect.poll(() => space.audiences.get().length, eventually).toBe(2);
  const events = await eventNotesIn(space.audiences.get());
  const event = { Icon: { displayName: "CalendarDays" }, kind: "Event", textKind: "In an event" };
  expect([note, trip, plan].map((id) => lookOf(id, events))).toMatchObject([
    event,
    event,
    { Icon: { displayName: "FileText" }, kind: "Note", textKind: "In a note" },
  ]);
});

it.each(["note", "folder"])(
  "tells those who are going when the %s is trashed and restored",
  async (what) => {
    const {
      people: [ana, ben],
      note,
      synced,
    } = await invited(["Ana", "Ben"]);
    await answer(ben, "1️⃣");
    await synced();
    const id = what === "note" ? note : ana.space.catalog.tree.get().parentOf(note)!;
    // Repeating a step changes nothing, and tells nobody.
    for (const isTrashed of [true, true, false, false])
      expect(await ana.space.trashAndAnnounce(id, isTrashed)).toBe(true);
    await synced();
    expect(textsIn(ben.channel).slice(1)).toEqual([
      expect.stringMatching(/^\*Event cancelled.*\n@Ben$/),
      expect.stringMatching(/^\*Event restored.*\n@Ben$/),
    ]);
  },
);

it("tells those who are going when edited properties move, break or restore the event", async () => {
  const {
    people: [ana, ben],
    note,
    synced,
  } = await invited(["Ana", "Ben"]);
  await answer(ben, "1️⃣");
  await synced();
  const events = await ana.space.events();
  const first = eventYaml((await eventOf(ana, note))!);
  const moved = first.replace("T19:00", "T20:00");
  const steps = [first, `${first}\nroom: 2`, moved, moved.replace("T20:00", "T2"), moved];
  for (const [at, after] of steps.slice(1).entries())
    expect(await events.announceProperties(note, steps[at], after)).toBe(true);
  await synced();
  expect(textsIn(ben.channel).slice(1)).toEqual(
    ["moved", "cancelled", "restored"].map((news): unknown =>
      expect.stringMatching(`^\\*Event ${news}.*07-01 20:00.*\n@Ben$`),
    ),
  );
});

it("restores a version's text without moving the event", async () => {
  const {
    people: [ana],
    note,
    synced,
  } = await invited(["Ana"]);
  const history = await ana.space.history.open(note);
  await history.name(history.versions.get()[0].key, "First");
  await change(ana, note, moveAll({ when: at("07-02T20:00") }));
  await (await ana.space.tasks()).add(note, plainLine("Pack"));
  await history.restore(history.named.get()[0].key);
  await synced();
  expect(await (await ana.space.events()).description(note)).toBe("");
  expect(await eventOf(ana, note)).toMatchObject({ when: at("07-02T20:00") });
  history.close();
});

it("refuses a read-only member's change and card", async () => {
  const {
    people: [ana, ben],
    note,
    synced,
  } = await invited(["Ana", "Ben"]);
  await ana.space.setRole(ben.space.core.me, "reader");
  await synced();
  expect(await change(ben, note, moveAll({ place: "Barn" }))).toBe("refused");
  expect(await (await ben.space.events()).invite(note, key, ben.channel.id)).toBe(false);
});

const expectTargets = ({ tab, space }: Pick<Talker, "tab" | "space">) =>
  expect.poll(() => chatTargets(tab.app, space).map(({ label }) => label), eventually);

it("offers new events only where a member can still write", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { me } = ben.space.core;
  const board = { kind: "private", name: "board", others: [me] } as const;
  const tag = await ana.tab.app.conversations.start(ana.space.tag, board);
  await expectTargets(ben).toEqual(["#general", "Only me", "board"]);
  await spaceOf(ana.tab, tag).removeMember(me);
  await expectTargets(ben).toEqual(["#general", "Only me"]);
  await ana.space.setRole(me, "reader");
  await expectTargets(ben).toEqual(["Only me"]);
  await ana.space.removeMember(me);
  await expect.poll(() => ben.space.isRemoved.get(), eventually).toBe(true);
  await expectTargets(ben).toEqual(["Only me"]);
});

it("neither offers nor creates private notes and events on a revoked device", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others: [],
  });
  const lost = await alsoOn(world, ana);
  await expectTargets(lost).toContain("Only me");
  await revoke(ana.tab, lost);
  await expectTargets(lost).toEqual([]);
  expect(audienceTargets(lost.tab.app, lost.space)).toEqual([]);
  await expect(lost.tab.app.conversations.onlyMe(lost.space.tag)).rejects.toThrow("revoked");
});

it("offers a revoked device no note for a new task", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.space.catalog.createNote("Plan");
  const lost = await alsoOn(world, ana);
  await revoke(ana.tab, lost);
  await expect.poll(() => lost.tab.app.isRevoked.get(), eventually).toBe(true);
  expect((await taskTargets(lost.tab.app, lost.space)).map(({ label }) => label)).toEqual([]);
});

it("offers a removed member only a private note for a new task, and saves it", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.catalog.createNote("Plan");
  await ana.space.removeMember(ben.space.core.me);
  await expect.poll(() => ben.space.isRemoved.get(), eventually).toBe(true);
  expect(await taskTargets(ben.tab.app, ben.space)).toMatchObject([{ value: "Only me" }]);
  const own = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(ben.space.tag));
  const list = await own.catalog.createNote("To do");
  expect(await (await own.tasks()).add(list, plainLine("Pack"))).toBe("saved");
});

it("lists events and due tasks of all audiences on the reader's days, until they are deleted", async () => {
  const {
    people: [ana],
    note,
  } = await invited(["Ana"]);
  const own = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const trip = await (await own.events()).create({ title: "Trip", when: { start: key, days: 2 } });
  await (await own.tasks()).add(trip, plainLine("Pack 📅 2025-07-01"));
  const sources = await agendaSources(ana.space.audiences.get());
  const stop = sources.subscribe(() => {});
  const days = () =>
    [...rowsByDay(sources.get(), key, 3, "Asia/Tokyo").values()].map((rows) =>
      rows.map((row) => (row.task ? "task" : row.note)),
    );
  await expect.poll(days, eventually).toEqual([[trip, "task"], [trip, note], []]);
  await ana.space.catalog.trashNote(note, true);
  expect(days()).toEqual([[trip, "task"], [trip], []]);
  const cached = async () => JSON.stringify([...(await loadTasks(ana.space.core))]);
  await expect.poll(cached, eventually).toContain("Hall");
  await ana.space.deletion.request([note]);
  await expect.poll(cached, eventually).not.toContain("Hall");
  stop();
});
