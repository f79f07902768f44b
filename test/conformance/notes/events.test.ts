/** Events, their cards and the agenda, in whole runtimes. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { agendaSources, rowsByDay } from "@skein/client/views/agenda/agenda-rows.ts";
import { audienceTargets, chatTargets } from "@skein/client/views/agenda/targets.ts";
import { eventNotesIn, lookOf } from "@skein/client/views/find/found-notes.ts";
import { taskTargets } from "@skein/client/views/tasks/message-task.ts";
import { translateMarkers } from "@skein/client/model/chat/markers.ts";
import { noticeIn } from "@skein/client/model/chat/statements.ts";
import { Element, plainText } from "@skein/client/model/content/content.ts";
import { attendance } from "@skein/client/model/events/attendance.ts";
import type { EventChange } from "@skein/client/model/events/event.ts";
import { plainLine } from "@skein/client/model/events/event-content.ts";
import { announceEdit } from "@skein/client/runtime/events/announce-edits.ts";
import { changeNote } from "@skein/client/runtime/notes/change-note.ts";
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

/** Each notice's fact with its times in UTC, then its mentions. */
const noticesIn = ({ channel }: Talker): string[] =>
  channel.messages.get().flatMap(({ statement, text }) => {
    const notice = noticeIn(statement);
    if (notice === undefined) return [];
    const dates = notice.dates.map(
      ({ start, former, isOngoing }) =>
        `${start}${isOngoing ? " on" : ""}${former ? ` was ${former}` : ""}`,
    );
    const parts = [
      notice.news,
      ...dates,
      notice.place,
      text.split("\n")[1]?.split(", ").sort().join(", "),
    ];
    return parts.filter(Boolean).join(" ").replaceAll("2025-", "");
  });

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
  expect(textsIn(ben.channel)[0]).toBe(
    `📊 ${link} · 2025-07-01 19:00 UTC+02:00\n1️⃣ Going\n2️⃣ Maybe\n3️⃣ Not going`,
  );
  expect(noticesIn(ben)).toEqual([
    "moved 07-02T18:00Z on was 07-01T17:00Z @Ben",
    "cancelled 07-09T18:00Z",
    "cancelled 07-16T18:00Z on",
    "cancelled 07-02T18:00Z @Ben",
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
  } = await invited(["Ana"]);
  await change(ana, note, moveAll({ scope: "one", when: at("07-03T19:00") }));
  await change(ana, note, moveAll({ when: at("07-01T20:00") }));
  await synced();
  const [, ...notices] = ana.channel.messages.get();
  expect(notices.map(({ answers }) => answers !== undefined)).toEqual([true, false]);
  expect(noticesIn(ana)).toEqual([
    "moved 07-03T17:00Z was 07-01T17:00Z",
    "moved 07-08T18:00Z on was 07-08T17:00Z",
  ]);
});

/** Ben and Cleo are going to the first date. */
async function going() {
  const { people, ...rest } = await invited(["Ana", "Ben", "Cleo"]);
  const [ana, ben, cleo] = people;
  await Promise.all([answer(ben, "1️⃣"), answer(cleo, "1️⃣")]);
  await rest.synced();
  return { ana, ben, cleo, ...rest };
}

it("does not count a former member as going", async () => {
  const { ana, ben } = await going();
  const names = () => attendance(ana.channel.messages.get()[0], ana.space.members.get())[0].names;
  expect(names().toSorted()).toEqual(["Ben", "Cleo"]);
  await ana.space.removeMember(ben.space.core.me);
  await expect.poll(names, eventually).toEqual(["Cleo"]);
});

const corrected = { timeout: 60_000 };

it("names the first date that changes, also if only a later one has a card", async () => {
  const { ana, ben, note, synced } = await going();
  await (await ana.space.events()).invite(note, "2025-07-29", ana.channel.id);
  await synced();
  await ben.channel.react(ben.channel.messages.get()[1].key, "1️⃣", true);
  await synced();
  await change(ana, note, { kind: "cancel", scope: "following", key: "2025-07-15" });
  await change(ana, note, { kind: "restore", key: "2025-07-22" });
  await change(
    ana,
    note,
    moveAll({ scope: "following", key: "2025-07-15", when: at("07-17T19:00") }),
  );
  await synced();
  expect(noticesIn(ben)).toEqual([
    "cancelled 07-15T17:00Z on 07-29T17:00Z @Ben",
    "restored 07-15T17:00Z on 07-29T17:00Z @Ben",
    "moved 07-17T17:00Z on was 07-15T17:00Z 07-31T17:00Z was 07-29T17:00Z @Ben",
  ]);
});

it("names the title, the reader's time and a new place in the chat and in Unread", async () => {
  const { ana, ben, note, link, synced } = await going();
  await change(ana, note, moveAll({ scope: "one", place: "Barn" }));
  await synced();
  const clock = new Date("2025-07-01T17:00Z").toLocaleTimeString([], { timeStyle: "short" });
  const rest = new RegExp(`^ · Tue.* 2025.*${clock.replace(/\s/u, ".")} · New place: Barn$`, "iu");
  const [line] = textsIn(ben.channel)[1].split("\n");
  expect(line.replace(`Event changed · ${link}`, "")).toMatch(rest);
  const [{ excerpt }] = ben.space.chat.news.get()[0].mentions;
  expect(excerpt).toBe(line.replace(link, "Choir"));
});

it("words a notice that 0.5.0 stored for the reader, also in Unread", async () => {
  const { ana, ben, link, synced } = await going();
  await ana.channel.post(`*Event moved:* ${link} · 2025-07-02 (was 2025-07-01)\n@Ben`);
  await synced();
  const [{ excerpt }] = ben.space.chat.news.get()[0].mentions;
  expect(excerpt).toMatch(/^Event moved · Choir · .*Jul.* \(was .*Jul.*\)$/u);
});

it.each([0, 1])(
  "ends with the time that holds after rival moves, and after choice %i",
  async (choice) => {
    const { ana, ben, cleo, note, synced } = await going();
    await ben.tab.app.setOffline(true);
    await change(ana, note, moveAll({ when: at("07-01T09:00") }));
    await change(ben, note, moveAll({ when: at("07-01T10:00") }));
    await ben.tab.app.setOffline(false);
    const utc = (value: string) => (value.includes("T09") ? "07-01T07:00Z" : "07-01T08:00Z");
    await expect.poll(() => noticesIn(cleo), corrected).toHaveLength(3);
    await synced();
    const values = (await eventOf(ana, note)).conflicts.when;
    expect(noticesIn(cleo).slice(2)).toEqual([
      expect.stringMatching(`^on ${utc(values[0])} .*was ${utc(values[1])} .*@Cleo`),
    ]);
    await change(ana, note, { kind: "choose", property: "when", value: values[choice] });
    await synced();
    expect(noticesIn(cleo).slice(3)).toEqual([
      expect.stringMatching(
        `^${choice ? "moved" : "confirmed"} ${utc(values[choice])} on.* @Ben, @Cleo$`,
      ),
    ]);
  },
);

it.each(["cancels", "trashes"])(
  "ends with the cancellation when one member %s and another moves",
  async (how) => {
    const { ana, ben, cleo, note, synced } = await going();
    await ben.tab.app.setOffline(true);
    if (how === "trashes") await ana.space.trashAndAnnounce(note, true);
    else await change(ana, note, { kind: "cancel", scope: "all", key });
    for (const clock of ["09:00", "10:00"])
      await change(ben, note, moveAll({ when: at(`07-01T${clock}`) }));
    await ben.tab.app.setOffline(false);
    await expect.poll(() => noticesIn(cleo), corrected).toHaveLength(4);
    await synced();
    expect(noticesIn(cleo).slice(3)).toEqual(["off 07-01T08:00Z on @Ben, @Cleo"]);
  },
);

it("says what holds after a rival cancellation and move, and names no action", async () => {
  const { ana, ben, cleo, note, synced } = await going();
  await ben.tab.app.setOffline(true);
  await change(ana, note, { kind: "cancel", scope: "one", key });
  await change(ben, note, moveAll({ scope: "one", when: at("07-04T19:00") }));
  await ben.tab.app.setOffline(false);
  await expect.poll(() => noticesIn(cleo), corrected).toHaveLength(3);
  await synced();
  const isOff = (await eventOf(ana, note)).exceptions[key] === "cancelled";
  expect(textsIn(cleo.channel)[3].split(" · ")[0]).toBe(
    isOff ? "Event does not take place" : "Event takes place",
  );
});

it("tells those who answered a card that a concurrent move did not know", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await (await ana.space.events()).create(choir);
  await untilIdle(ana.browser, ben.browser, cleo.browser);
  await ben.tab.app.setOffline(true);
  await change(ben, note, moveAll({ when: at("07-01T10:00") }));
  await (await ana.space.events()).invite(note, key, ana.channel.id);
  await untilIdle(ana.browser, cleo.browser);
  await answer(cleo, "1️⃣");
  await ben.tab.app.setOffline(false);
  await expect
    .poll(() => noticesIn(cleo), corrected)
    .toEqual(["on 07-01T08:00Z was 07-01T17:00Z @Cleo"]);
});

it("repeats a notice as a comment if its channel had become announcement-only", async () => {
  const { ana, ben, cleo, note, synced } = await going();
  await ben.tab.app.setOffline(true);
  await change(ben, note, moveAll({ scope: "one", when: at("07-01T10:00") }));
  await (await ana.space.moderation()).setAnnouncementOnly(ana.channel.id, true);
  await ben.tab.app.setOffline(false);
  const comments = await cleo.space.comments.open(note);
  const notices = () => noticesIn({ ...cleo, channel: comments.channel });
  await expect.poll(notices, corrected).toHaveLength(1);
  await synced();
  expect([noticesIn(cleo), notices()]).toEqual([[], ["moved 07-01T08:00Z was 07-01T17:00Z @Cleo"]]);
  comments.close();
});

it("alerts a member whose answer the author of a notice had not received", async () => {
  const { people, note, synced } = await invited(["Ana", "Ben"]);
  const [ana, ben] = people;
  await ben.tab.app.setOffline(true);
  await answer(ben, "2️⃣");
  await change(ana, note, { kind: "cancel", scope: "one", key });
  await ben.tab.app.setOffline(false);
  await expect.poll(() => noticesIn(ben), eventually).toEqual(["cancelled 07-01T17:00Z"]);
  await synced();
  expect(ben.space.chat.news.get()[0].mentions).toHaveLength(1);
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
    invitations: [{ ...merged.invitations[0], told: [`${times[0]}, Barn`] }],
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
    expect(noticesIn(ben)).toEqual([
      "cancelled 07-01T17:00Z on @Ben",
      "restored 07-01T17:00Z on @Ben",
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
  const edit = async (from: string, to: string): Promise<void> => {
    const target = { core: ana.space.core, notes: ana.space.notes.loaded, note };
    const edited = await changeNote(target, "test", ([block, ...rest]) => [
      new Element(
        "codeBlock",
        (block as Element).attributes,
        plainLine(plainText([block]).replace(from, to)),
      ),
      ...rest,
    ]);
    await announceEdit(ana.space, note, [edited.before, edited.after]);
  };
  await edit("place:", "room: 2\nplace:");
  await edit("when: 2025-07-01T19:00", "when: 2025-07-02T20:00");
  await edit("T20:00", "T2");
  await edit("T2/", "T20:00/");
  await synced();
  expect(noticesIn(ben)).toEqual([
    "moved 07-02T18:00Z on was 07-01T17:00Z @Ben",
    "cancelled 07-02T18:00Z on @Ben",
    "restored 07-02T18:00Z on @Ben",
  ]);
  expect((await eventOf(ben, note)).invitations).toMatchObject([{ keys: ["2025-07-02"] }]);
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
