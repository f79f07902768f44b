/**
 * Opens the formats that test/upgrade/record-club.ts has recorded for each release.
 *
 * @module-tag slow
 */
import { describe, expect, it, vi } from "vitest";
import {
  inFirstSpace,
  innerSpace,
  noteNamed,
  patiently,
  UpgradedWorld,
} from "../../upgrade/upgraded-world.ts";
import * as Y from "yjs";
import { reportedSeenMs } from "@skein/client/engine/devices/last-seen.ts";
import { agendaEntries } from "@skein/client/views/events/calendar-export.ts";
import { noticeIn } from "@skein/client/model/chat/statements.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { writeCalendar } from "@skein/client/model/events/ics/write-calendar.ts";
import { NoteLocked } from "@skein/client/runtime/api/note-locked.ts";
import { withheldFrom } from "@skein/client/runtime/audiences/withheld-columns.ts";
import { readRecords } from "@skein/client/runtime/audiences/records.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { readThreads } from "@skein/client/runtime/export/comments.ts";
import { readStorageSettings } from "@skein/client/runtime/files/storage-settings-api.ts";
import { SpaceSearch } from "@skein/client/runtime/search/space-search.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import {
  joined,
  type Person,
  spaceOf,
  type Talker,
  textsIn,
  wordsAlone,
} from "../../support/app-people.ts";
import { hashOf, looked } from "../../support/attachments.ts";
import { idle, keyOf } from "../../support/chatting.ts";
import { untilReads } from "../../support/note-places.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";
import { commentsIn } from "../../support/typist.ts";
import {
  anasPasskey,
  chairs,
  type ClubFacts,
  crowd,
  importFair,
  importWax,
  notesOf,
  sideChannels,
} from "../../upgrade/club.ts";
import { releasesSince } from "../../upgrade/fixture.ts";
import { documentsOf } from "../../upgrade/team.ts";

const factsOf = (old: UpgradedWorld): ClubFacts =>
  JSON.parse(String(old.bytes("club-facts.json"))) as ClubFacts;

const channelNamed = ({ space: { chat } }: Person, wanted: string): Promise<OpenChannel> =>
  vi.waitFor(
    () => chat.open(chat.channels.get().find(({ name }) => name === wanted)!.id),
    patiently,
  );

const titlesIn = ({ catalog }: Person["space"]): string[] =>
  catalog.notes.get().map(({ title }) => title);

/** What every member has. */
async function expectClub(person: Talker, facts: ClubFacts): Promise<void> {
  await expectMessages(person, facts);
  await expectNotes(person);
  const documents = documentsOf(person);
  const provider = documents.connect("map", new Y.Doc());
  await provider.whenLoaded;
  expect(provider.doc.getText().toJSON()).toBe("South");
  provider.doc.destroy();
  expect(await (await documents.getFile(facts.file)).text()).toBe("3 by 4");
  expect(await recoverableOnDevice(person.space.core, true)).not.toMatch(
    /passport|Swordfish|coins|Walnuts|Treasurer|North/,
  );
}

async function expectMessages(person: Talker, { benny }: ClubFacts): Promise<void> {
  const members = await channelNamed(person, "crowd");
  await expect.poll(() => textsIn(members), patiently).toEqual(crowd.map((name) => `From ${name}`));
  await expect
    .poll(() => person.channel.messages.get(), patiently)
    .toMatchObject([
      { text: "Quinces", author: benny, authorName: "Benny" },
      { isDeleted: true },
      { text: "Medlars", author: benny },
      { text: "Regretted" },
      { text: "Welcome" },
    ]);
  const [, moved] = (await channelNamed(person, "choir")).messages.get();
  expect(noticeIn(moved?.statement)).toMatchObject({
    news: "moved",
    dates: [{ start: "2090-05-02T19:00Z", former: "2090-05-01T19:00Z" }],
  });
}

async function expectNotes(person: Person): Promise<void> {
  const { space } = person;
  const rules = await noteNamed(space, "Rules");
  await untilReads(person, rules, "No dogs");
  await expect(space.catalog.renameNote(rules.note, "Hints")).rejects.toThrow(NoteLocked);

  const { note: hall } = await noteNamed(space, "Hall");
  const versions = [await notesOf(person).readNote(hall), ...(await commentsIn(space, hall))];
  expect(
    versions.map((text) => text.match(/We need \d+ chairs\./g)?.at(-1) ?? "").toSorted(),
  ).toEqual([chairs(30), chairs(35)]);

  const { note: staff } = await noteNamed(space, "Staff");
  expect(await (await space.lists()).read({ note: staff })).toMatchObject({
    rows: [{ title: "Kim" }, { title: "Lou" }],
  });
  expect(await notesOf(person).readNote((await noteNamed(space, "Kim")).note)).toContain(
    "Job: Dig",
  );
}

describe.each(releasesSince("0.6.0"))("given a club's data from release %s,", (_, release) => {
  const upgraded = (): UpgradedWorld => new UpgradedWorld(release, "http://relay.test");

  async function served(): Promise<UpgradedWorld> {
    const old = upgraded();
    await old.serve("club-sqlite");
    return old;
  }

  it("an owner's device shows its last ticks at once, and opens whole", async () => {
    const old = upgraded();
    const facts = factsOf(old);
    const browser = await old.browser("club-owner");
    const { promise: shown, resolve: paint } = Promise.withResolvers<void>();
    const tab = await browser.tab({ first: { space: facts.space, isChannel: true, shown } });
    const ana = await inFirstSpace({ browser, tab });
    const tick = ana.channel.receipt(await keyOf(ana, "Welcome")).get();
    expect([ana.space.isLoaded.get(), tick.level, tick.isUnknown]).toEqual([
      false,
      "sent",
      undefined,
    ]);
    paint();
    await expectClub(ana, facts);

    const { space } = ana;
    expect(space.chat.channels.get().find(({ name }) => name === "crowd")?.unread).toBe(0);
    const search = new SpaceSearch(space.core, 4);
    await expect
      .poll(async () => (await search.find(wordsAlone("medlars"))).texts, patiently)
      .toMatchObject([{ excerpt: "Medlars" }]);
    search.close();
    const [first] = (await channelNamed(ana, "shed")).messages.get();
    expect(await looked(space, first!.files[0]!)).toBe(hashOf(Buffer.from("Plums")));
    expect(await readStorageSettings(space.core.device.kv)).toEqual({
      budgetBytes: 5_000_000,
      limitsAll: false,
      keptOffline: [space.tag],
    });

    const unread = await space.unreadNotes();
    const lines = (await unread.read()).lines.map(({ note }) => note);
    const isUnread = async (title: string): Promise<boolean> =>
      lines.includes((await noteNamed(space, title)).note);
    expect(await Promise.all(["Seen", "Muted", "Unseen"].map(isUnread))).toEqual([
      false,
      false,
      true,
    ]);
    const [core] = tab.app.held.personalSpace();
    expect(reportedSeenMs(core, facts.phone)).toBe(facts.phoneSeenMs);
    const settings = [...(tab.app.settings.get() ?? [])];
    expect(settings.filter(([key]) => key.startsWith("returned/"))).toEqual([
      [expect.stringContaining(facts.benny), "1"],
    ]);
  });

  it("an owner's moved notes keep their past, and imports and programs continue where they were", async () => {
    const old = upgraded();
    const ana = await old.open("club-owner");
    const { space, tab } = ana;
    const onlyMe = spaceOf(tab, await innerSpace(space, "private notes"));
    const { note: pay } = await noteNamed(onlyMe, "Pay");
    const history = await onlyMe.history.open(pay);
    const versions = history.versions.get().map(async ({ key, people }) => {
      const text = plainText((await history.read(key))?.content ?? []).trim();
      return `${people[0]?.name}: ${text}`;
    });
    expect(await Promise.all(versions)).toEqual(
      expect.arrayContaining(["Ana: Ten coins", "Ben: Twelve coins"]),
    );
    history.close();
    expect([...(await readThreads(onlyMe.core, pay)).values()].flat()).toMatchObject([
      { text: "**Ben** (before the note moved)\nAgreed" },
    ]);
    const { note: staff } = await noteNamed(space, "Staff");
    const { original } = (await readRecords(space.core)).moves.find(({ note }) => note === staff)!;
    const direct = spaceOf(tab, factsOf(old).direct);
    expect((await withheldFrom({ space: direct, note: original })).columns).toHaveLength(1);

    const { note: order } = await noteNamed(space, "Order");
    await notesOf(ana).updateNote(order, "Ash\n\nGlue\n");
    expect(await notesOf(ana).readNote(order)).toBe("Ash\n\nGlue\n\nNails\n");

    const before = titlesIn(space);
    await importWax(space, "Melt it quickly");
    await untilReads(ana, await noteNamed(space, "Wax"), "Melt it quickly");
    // The event is as it was imported, but was exported with changes.
    const calendar = writeCalendar(await agendaEntries(space.audiences.get()), Date.now());
    expect(Number(/UID:fair\r\n.*?SEQUENCE:(\d+)/s.exec(calendar)?.[1])).toBeGreaterThan(3);
    const { note: fair } = await noteNamed(space, "Fair");
    const start = async (): Promise<string | undefined> =>
      (await (await space.events()).readAll()).get(fair)?.when.start;
    await importFair(space, 11, 2);
    expect(await start()).toBe("2090-03-10T09:00");
    await importFair(space, 12, 4);
    expect(await start()).toBe("2090-03-12T09:00");
    expect(titlesIn(space)).toEqual(before);
  });

  it("a crashed device has its drafts and late edits, and finishes a deletion and an assignment", async () => {
    const cleo = await upgraded().open("club-crashed");
    const parent = cleo.channel.nameOf(await keyOf(cleo, "Quinces"))!;
    await expect
      .poll(() => cleo.channel.draft.get(), patiently)
      .toEqual({ text: "Half a thought", threads: { [parent]: "Half a reply" } });
    await expect
      .poll(() => cleo.channel.messages.get()[3], patiently)
      .toMatchObject({ isMine: true, isDeleted: true });
    const { note } = await noteNamed(cleo.space, "Unseen");
    await expect
      .poll(() => commentsIn(cleo.space, note), patiently)
      .toEqual(["*Assigned a task to* @Ana\nSow"]);
    await expectLateEdits(cleo);
  });

  it("a device that edited offline keeps what the deleting owner had not seen", async () => {
    const eve = await (await served()).open("club-late");
    await eve.tab.app.setOffline(false);
    await expectLateEdits(eve);
  });

  it("a successor is not told again that they are back", async () => {
    const old = upgraded();
    const { space, tab } = await old.open("club-successor");
    await expect.poll(() => tab.app.setting(`returned/${space.tag}`).get(), patiently).toBeTruthy();
    expect(space.members.get().find(({ id }) => id === space.core.me)?.vouchedBy).toBe("Ana");
    expect(space.people.isBack.get()).toBe(false);
  });

  it("a device that missed twelve rotations skips them while nobody else is online", async () => {
    const old = await served();
    const browser = await old.browser("club-absent");
    let refusals = 0;
    browser.onFrame = (bytes) => {
      const frame = decodeFrame(bytes);
      if (!isMalformed(frame) && frame.type === "leave") refusals++;
    };
    await expectClub(await inFirstSpace({ browser, tab: await browser.tab() }), factsOf(old));
    expect(refusals).toBeLessThan(6);
  });

  it("the relay shows a successor's link, erases an expired message and gives a new member the rest", async () => {
    const old = await served();
    const facts = factsOf(old);
    const browser = await old.browser();
    const tab = await browser.tab();
    expect(await tab.app.readInvite(facts.danLink)).toMatchObject({ returningName: "Dan" });
    expect(await old.relay.store.eraseExpired(Date.now() + 6 * dayMs, 64)).toBe(0);
    expect(await old.relay.store.eraseExpired(Date.now() + 8 * dayMs, 64)).toBe(1);
    await tab.app.introduce("Nina");
    await joined(tab, facts.invite);
    const nina = await inFirstSpace({ browser, tab });
    await expectClub(nina, facts);
    expect(textsIn(await channelNamed(nina, sideChannels[0]!))).toEqual([]);
  });

  it("a passkey recovers the owner, who gets a member's read marks from every inbox page", async () => {
    const old = await served();
    const browser = await old.browser();
    const tab = await browser.tab();
    expect(await tab.app.devices.recoverWithPasskey(anasPasskey.secret)).toBe("restored");
    const ana = await inFirstSpace({ browser, tab });
    await idle(ana);
    for (const name of sideChannels) {
      const channel = await channelNamed(ana, name);
      const info = channel.info(await keyOf({ ...ana, channel }, `Sow ${name}`));
      await expect
        .poll(() => info.get().members.find((each) => each.name === "Cleo")?.level, patiently)
        .toBe("read");
    }
  });
});

async function expectLateEdits(person: Person): Promise<void> {
  const onlyMe = spaceOf(person.tab, await innerSpace(person.space, "private notes"));
  await untilReads(person, await noteNamed(onlyMe, "Contacts (late edits)"), "Secretary");
  const { updates } = await vi.waitFor(async () => {
    const kept = await documentsOf(person).lateEdits();
    expect(kept).toMatchObject([{ name: "map" }]);
    return kept[0]!;
  }, patiently);
  const doc = new Y.Doc();
  for (const update of updates) Y.applyUpdate(doc, update);
  expect(doc.getText().toJSON()).toBe("North gate");
}
