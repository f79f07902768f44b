/**
 * Private notes, notes of conversations, and moves between audiences.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it } from "vitest";
import { progressRows } from "@skein/client/views/devices/revocation-text.ts";
import { Element, keyOf, plainText } from "@skein/client/model/content/content.ts";
import { linkTarget } from "@skein/client/runtime/audiences/api.ts";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { recordMove } from "@skein/client/runtime/audiences/records.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  another,
  eventually,
  type Person,
  spaceOf,
  together,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { recoverAt, restoreAt, untilAt, untilHas, wipe } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import {
  append,
  attach,
  edit,
  fileText,
  linesOf,
  paragraph,
  sharingOf,
  untilReads,
  written,
} from "../../support/note-places.ts";
import { deviceOf, revoke, untilProgress } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));
const onlyMe = async ({ tab, space }: Person) =>
  spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
const listed = ({ space }: Person) =>
  space.audiences
    .get()
    .flatMap(
      ({
        name,
        space: {
          catalog: { notes },
        },
      }) => notes.get().flatMap(({ title, trashed }) => (trashed ? [] : `${name}: ${title}`)),
    )
    .sort();

async function board(
  { tab, space }: Person,
  other: Person,
  kind: "private" | "direct" = "private",
  name = "board",
) {
  return spaceOf(
    tab,
    await tab.app.conversations.start(space.tag, { kind, name, others: [other.space.core.me] }),
  );
}

async function move(person: Person, place: NotePlace, { tag }: Space): Promise<NotePlace> {
  return { space: tag, note: await (await sharingOf(person, place)).move(tag) };
}

it("a thousand private notes use no more logs than one private note does", async () => {
  const [ana] = await together(world, "Ana");
  const { store } = ana.space.core.device;
  const logs = async () => {
    await idle(ana);
    const spaces = [ana.space, ...ana.space.conversations.all.get()];
    return (await Promise.all(spaces.map(({ tag }) => store.heads(tag)))).flat().length;
  };
  await written(ana, await onlyMe(ana), "First", "Text");
  expect(await logs()).toBe(2);
  for (let batch = 0; batch < 9; batch++) {
    const space = await onlyMe(ana);
    await written(ana, space, "Another", "Text");
    await space.catalog.createNotes(
      Array.from({ length: 110 }, () => ({ id: space.catalog.newNoteId(), title: "Idea" })),
    );
  }
  expect([listed(ana).length, await logs()]).toEqual([1_000, 2]);
});

it("private notes created independently on two devices are all listed, found, exported and recovered", async () => {
  const [ana] = await together(world, "Ana");
  const phone = await alsoOn(world, ana);
  await phone.tab.app.setOffline(true);
  await written(ana, await onlyMe(ana), "Diary", "Plums");
  const ideas = await written(phone, await onlyMe(phone), "Ideas", "Quinces");
  await expect.poll(() => phone.space.sync.get().waiting, eventually).toBeGreaterThan(0);
  await phone.tab.app.setOffline(false);
  for (const device of [ana, phone])
    await expect
      .poll(() => listed(device), eventually)
      .toEqual(["Only me: Diary", "Only me: Ideas"]);
  await idle(ana, phone);
  expect((await onlyMe(ana)).tag).toBe((await onlyMe(phone)).tag);
  expect(ana.space.conversations.rows.get()).toEqual([]);
  await expect
    .poll(() => ana.space.search(wordsAlone("quinces")), eventually)
    .toMatchObject({ texts: [{ document: ideas.note }] });
  const paths: string[] = [];
  await exportWithPrivate(
    ana.tab.app,
    ana.space,
    { write: async (path) => void paths.push(path) },
    {},
  );
  expect(paths.filter((path) => /^private.Only me.*(Diary|Ideas).md$/u.test(path))).toHaveLength(2);
  await untilReads({ tab: await recoverAt(world, ana.tab, relay) }, ideas, "Quinces");
});

it("revoking a device rotates the keys of private notes and guest links", async () => {
  const [ana] = await together(world, "Ana");
  const phone = await alsoOn(world, ana);
  const diary = await written(ana, await onlyMe(ana), "Diary", "Plums");
  await (await sharingOf(ana, diary)).createLink("reader");
  await untilReads(phone, diary, "Plums");
  await idle(ana, phone);
  phone.tab.close();
  await revoke(ana.tab, phone);
  await untilProgress(ana.tab, phone, {
    Garden: "done",
    "Private notes": "done",
    "Guest link to Diary": "done",
  });
  const rows = (await ana.tab.app.devices.revocations()).progress(deviceOf(phone)).get();
  expect(progressRows(rows).map(({ name }) => name)).toEqual([
    "Garden",
    "Private notes",
    "1 guest link",
  ]);
  expect((await onlyMe(ana)).core.record.get().contentKeys.length).toBeGreaterThan(1);
});

it("a note in a direct chat that the other member named 'Only me' is listed under that member, not as a private note", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const direct = await board(ben, ana, "direct", "Only me");
  await direct.catalog.createNote("Trip");
  await expect.poll(() => listed(ana), eventually).toEqual(["Ben: Trip"]);
  await idle(ana, ben);
  expect((await onlyMe(ana)).tag).not.toBe(direct.tag);
});

it("moving a note includes its files and offline edits, and asks about edits by members who lose access", async () => {
  const [owner, ana, ben, cem] = await together(world, "Dan", "Ana", "Ben", "Cem");
  const phone = await alsoOn(world, ana);
  const original = await written(ana, ana.space, "Minutes", "Agenda");
  const file = await attach(ana, original, "Figures");
  const audience = await board(ana, ben);
  for (const { tab } of [ben, phone]) await untilHas(tab, audience);
  await idle(owner, ana, ben, cem, phone);
  // The original stays until an owner's device is online.
  for (const { tab } of [owner, ben, cem]) await tab.app.setOffline(true);
  await edit(ben, original, (now) => [paragraph("Ben's"), ...now]);
  await edit(cem, original, (now) => now.with(0, paragraph("Agenda for May")));
  await cem.space.notes.rename(original.note, "May");
  const moved = await move(ana, original, audience);
  await append(ana, moved, "Secret");

  await ben.tab.app.setOffline(false);
  await untilReads(ben, moved, "Ben's", "Agenda", "Secret");
  await expect.poll(() => fileText(ben, moved, file), eventually).toBe("Figures");
  await cem.tab.app.setOffline(false);
  await untilReads(ben, original, "Ben's", "Agenda for May");
  await idle(ana, ben, cem, phone);
  expect(await linesOf(ana, moved)).toEqual(["Ben's", "Agenda", "Secret"]);
  const sharing = await sharingOf(ben, moved);
  expect(sharing.editedOriginal.get()).toEqual(original);
  expect(sharing.originals.get()).toEqual([original]);
  await sharing.settle("merge");
  await idle(ana, ben, cem, phone);
  expect(sharing.editedOriginal.get()).toBeUndefined();
  expect(await linesOf(ana, moved)).toEqual(["Ben's", "Agenda for May", "Secret"]);
  expect([listed(ana), listed(cem)]).toEqual([["board: May"], []]);
  expect(linkTarget(ben.space, original.note)?.row.id).toBe(moved.note);

  await owner.tab.app.setOffline(false);
  await owner.space.removeMember(ben.space.core.me);
  await expect.poll(() => spaceOf(ben.tab, audience.tag).isRemoved.get(), eventually).toBe(true);
  await append(ana, moved, "Later");
  await idle(ana, ben);
  expect(await linesOf(ben, moved)).not.toContain("Later");
});

it("moving a private note to a shared place reveals neither the titles of linked notes nor later edits to the original", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const mine = await onlyMe(ana);
  const draft = await written(ana, mine, "Draft", "Hello");
  const link = { note: await mine.catalog.createNote("Resignation"), title: "Resignation" };
  await append(ana, draft, new Element("paragraph", {}, [new Element("noteLink", link, [])]));
  const shared = await move(ana, draft, await board(ana, ben));
  await append(ana, draft, "Afterthought");
  await idle(ana);
  const content = keyOf(await edit(ana, shared));
  expect(content).toContain(link.note);
  expect(content).not.toMatch(/Resignation|Afterthought/u);
  await expect(move(ana, draft, ana.space)).rejects.toThrow("moved or deleted");

  const back = await move(ana, shared, mine);
  await (await sharingOf(ana, back)).settle("merge");
  expect([await linesOf(ana, back), await linesOf(ana, shared)]).toEqual([
    ["Hello", "Afterthought"],
    ["Hello"],
  ]);
});

it("edits to a moved note's original are not copied over once the moved note is permanently deleted", async () => {
  const [ana] = await together(world, "Ana");
  const [original, mine] = [await written(ana, ana.space, "Plan", "Dig"), await onlyMe(ana)];
  const { note } = await move(ana, original, mine);
  await mine.catalog.trashNote(note, true);
  await mine.deletion.request([note]);
  await idle(ana);
  const changed: unknown[] = [];
  mine.core.onApplied.on((entries) => changed.push(...entries.map(({ document }) => document)));
  await append(ana, original, "Sow");
  await idle(ana);
  expect(changed).not.toContain(note);
});

it("once a moved note's original is restored from the trash, edits to it no longer reach the moved note", async () => {
  const [ana] = await together(world, "Ana");
  const original = await written(ana, ana.space, "Plan", "Keep this");
  const moved = await move(ana, original, await onlyMe(ana));
  await ana.space.catalog.trashNote(original.note, false);
  await idle(ana);
  await edit(ana, original, () => [paragraph("Other")]);
  await ana.space.catalog.trashNote(original.note, true);
  await idle(ana);
  const sharing = await sharingOf(ana, moved);
  await sharing.settle("ignore");
  expect([await linesOf(ana, moved), sharing.editedOriginal.get()]).toEqual([
    ["Keep this"],
    undefined,
  ]);
});

it("forging a record that a note was moved, or reusing its id, does not expose the note's private original", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [mine, audience] = [await onlyMe(ana), await board(ana, ben)];
  const draft = await written(ana, mine, "Draft", "Hello");
  const shared = await move(ana, draft, audience);
  await append(ana, draft, "Secret");
  await audience.catalog.trashNote(shared.note, true);
  for (const [note, original] of [
    [ben.space.catalog.newNoteId(), shared.note],
    [shared.note, draft.note],
  ] as const) {
    await ben.space.catalog.createNotes([{ id: note, title: "Bait" }]);
    await recordMove(ben.space.core, { note, original, copied: new Map() });
    await idle(ana, ben);
    const sharing = await sharingOf(ana, { space: ana.space.tag, note });
    expect.soft(sharing.editedOriginal.get()).toBeUndefined();
    sharing.close();
  }
  const index = await written(ana, mine, "Index", "See");
  const link = new Element("noteLink", { note: shared.note, title: "Draft" }, []);
  await append(ana, index, new Element("paragraph", {}, [link]));
  expect(keyOf(await edit(ana, await move(ana, index, ana.space)))).not.toContain("Draft");
});

it("private notes and their history outlast removal, readmission, a backup and a wiped relay", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const mine = await onlyMe(ben);
  const diary = await move(ben, await written(ben, ben.space, "Diary", "Plums"), mine);
  await idle(ana, ben);
  await ana.space.removeMember(ben.space.core.me);
  await expect.poll(() => ben.space.isRemoved.get(), eventually).toBe(true);
  await append(ben, diary, "Pears");
  await idle(ana, ben);
  expect(listed(ben)).toEqual(["Only me: Diary"]);
  await ana.space.setRole(ben.space.core.me, "editor");
  await idle(ana);
  ben.tab.close();
  const back = await another(ben);
  await expect
    .poll(() => [back.space.isRemoved.get(), back.space.core.mayWrite], eventually)
    .toEqual([false, true]);
  await expect.poll(() => listed(back), eventually).toEqual(["Only me: Diary"]);

  const restored = await restoreAt(world, back, relay);
  wipe(relay);
  const again = await untilHas(restored.tab, mine);
  await untilReads(restored, diary, "Plums", "Pears");
  const history = await again.history.open(diary.note);
  await expect.poll(() => history.versions.get().length, eventually).toBe(2);
  const first = history.versions.get()[1]?.key ?? "";
  expect(plainText((await history.read(first))?.content ?? []).trim()).toBe("Plums");
  await history.restore(first);
  history.close();
  await untilAt(again, relay);
  await idle(restored);
  await untilReads({ tab: await recoverAt(world, restored.tab, relay) }, diary, "Plums");
});
