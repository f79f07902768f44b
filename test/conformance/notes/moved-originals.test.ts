/** What happens to the original of a note that moves to fewer readers. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { plainText } from "@skein/client/model/content/content.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { withPair } from "@skein/client/runtime/audiences/note-pair.ts";
import { editsOf } from "@skein/client/runtime/audiences/note-ref.ts";
import { readRecords, recordMove } from "@skein/client/runtime/audiences/records.ts";
import { retireOriginal } from "@skein/client/runtime/audiences/retire-original.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { readThreads } from "@skein/client/runtime/export/comments.ts";
import { type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilHas } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import {
  append,
  attach,
  edit,
  fileText,
  linesOf,
  paragraph,
  sharingOf,
  written,
} from "../../support/note-places.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";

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
const titles = ({ catalog: { notes } }: Space) => notes.get().map(({ title }) => title);
const atRelay = ({ space }: Person) => recoverableAtRelay(space.core, relay.store);

async function move(person: Person, place: NotePlace, { tag }: Space): Promise<NotePlace> {
  return { space: tag, note: await (await sharingOf(person, place)).move(tag) };
}

async function comment({ tab }: Person, { space, note }: NotePlace, text: string): Promise<void> {
  const comments = await spaceOf(tab, space).comments.open(note);
  await comments.add(text, undefined);
  comments.close();
}

const commentsOf = async ({ tab }: Person, { space, note }: NotePlace) =>
  [...(await readThreads(spaceOf(tab, space).core, note)).values()].flat().map(({ text }) => text);

/** Oldest first, each with its authors. */
async function versionsOf({ tab }: Person, { space, note }: NotePlace): Promise<string[]> {
  const history = await spaceOf(tab, space).history.open(note);
  const all = [...history.versions.get().toReversed(), ...history.named.get()];
  const shown = all.map(async ({ key, name, people }) => {
    const text = plainText((await history.read(key))?.content ?? []).trim();
    return `${name ?? people.map((each) => each.name).join()}: ${text}`;
  });
  return Promise.all(shown).finally(() => history.close());
}

it("a note that an owner makes private keeps its history, comments and files, and its original is erased", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const original = await written(ana, ana.space, "Pay", "Plums");
  const file = await attach(ana, original, "Figures");
  await idle(ana, ben);
  await edit(ben, original, () => [paragraph("Quinces")]);
  await comment(ben, original, "Medlars");
  await idle(ana, ben);
  const history = await ana.space.history.open(original.note);
  await history.name(history.versions.get()[0]?.key ?? "", "Agreed");
  history.close();
  const before = await versionsOf(ana, original);
  expect(before).toEqual([
    expect.stringMatching(/^Ana: Plums/u),
    "Ben: Quinces",
    "Agreed: Quinces",
  ]);

  const moved = await move(ana, original, await onlyMe(ana));
  await idle(ana, ben);
  expect(titles(ben.space)).toEqual([]);
  expect(await atRelay(ana)).not.toMatch(/Plums|Quinces|Medlars/u);
  expect(await recoverableOnDevice(ben.space.core)).not.toMatch(/Plums|Quinces|Medlars/u);
  expect(await versionsOf(ana, moved)).toEqual(before.toSpliced(2, 0, "Ana: Quinces"));
  expect(await commentsOf(ana, moved)).toEqual(["**Ben** (before the note moved)\nMedlars"]);
  expect(await fileText(ana, moved, file)).toBe("Figures");
  expect(titles(await onlyMe(ana))).toEqual(["Pay"]);
});

it("an owner's device erases the original of an editor's note, unless others wrote or commented in it", async () => {
  const [ana, ben, cem] = await together(world, "Ana", "Ben", "Cem");
  const own = await written(ben, ben.space, "Own", "Plums");
  const edited = await written(ben, ben.space, "Edited", "Pears");
  const commented = await written(ben, ben.space, "Commented", "Figs");
  await idle(ana, ben, cem);
  await append(cem, edited, "Quinces");
  await comment(cem, commented, "Medlars");
  await idle(ana, ben, cem);
  const mine = await onlyMe(ben);
  await move(ben, own, mine);
  await move(ben, commented, mine);
  const moved = await move(ben, edited, mine);
  await idle(ana, ben, cem);
  expect(titles(cem.space)).toEqual(["Edited", "Commented"]);
  expect(await atRelay(ana)).not.toContain("Plums");
  expect(ana.space.deletion.awaitingOwner.get()).toHaveLength(2);
  expect((await sharingOf(ben, moved)).originals.get()).toEqual([edited]);

  await ana.space.deletion.request([edited.note]);
  await cem.space.catalog.trashNote(commented.note, false);
  await idle(ana, ben, cem);
  await cem.space.catalog.trashNote(commented.note, true);
  await idle(ana, ben, cem);
  expect([titles(cem.space), ana.space.deletion.awaitingOwner.get()]).toEqual([["Commented"], []]);
  expect(await linesOf(ben, moved)).toEqual(["Pears", "Quinces"]);
});

it("edits and comments that miss the move are offered to their author after the original is erased", async () => {
  const [ana, ben, cem] = await together(world, "Ana", "Ben", "Cem");
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others,
  });
  const board = spaceOf(ana.tab, tag);
  await untilHas(ben.tab, board);
  const original = await written(ben, ben.space, "Minutes", "Agenda");
  await idle(ana, ben, cem);
  for (const { tab } of [ben, cem]) await tab.app.setOffline(true);
  await edit(ben, original, (now) => [paragraph("Plums"), ...now]);
  await comment(ben, original, "Medlars");
  await append(cem, original, "Quinces");
  const moved = await move(ana, original, board);
  await append(ana, moved, "Secret");
  await idle(ana);
  for (const person of [cem, ben]) {
    await person.tab.app.setOffline(false);
    await idle(ana, person);
  }
  expect(await atRelay(ana)).not.toMatch(/Agenda|Plums|Medlars|Quinces/u);

  const {
    tag: space,
    catalog: { notes },
  } = await onlyMe(cem);
  expect(notes.get()).toMatchObject([{ title: "Minutes (late edits)" }]);
  expect(await linesOf(cem, { space, note: notes.get()[0]!.id })).toEqual(["Agenda", "Quinces"]);
  const sharing = await sharingOf(ben, moved);
  await sharing.settle("merge");
  await idle(ana, ben);
  expect(sharing.editedOriginal.get()).toBeUndefined();
  expect(await linesOf(ana, moved)).toEqual(["Plums", "Agenda", "Secret"]);
  expect(await commentsOf(ana, moved)).toEqual(["**Ben** (before the note moved)\nMedlars"]);
});

it("the original of a move by an earlier release hands over its history and comments, and is erased", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const original = await written(ben, ben.space, "Pay", "Plums");
  await comment(ben, original, "Medlars");
  await idle(ana, ben);
  const mine = await onlyMe(ana);
  const from = { space: ana.space, note: original.note };
  const to = { space: mine, note: mine.catalog.newNoteId() };
  await withPair(from, to, async (note, copy) => {
    note.createBase(to.note).put(note.text.content, undefined);
    copy.text.put(note.text.content, undefined);
  });
  await mine.catalog.createNotes([{ id: to.note, title: "Pay" }]);
  await ana.space.catalog.trashNote(original.note, true);
  const copied = (await editsOf(from)).set(ana.space.core.log, ana.space.core.head.get());
  await recordMove(mine.core, { note: to.note, original: original.note, copied });
  await idle(ana, ben);
  const moved = { space: mine.tag, note: to.note };
  expect(await atRelay(ana)).not.toMatch(/Plums|Medlars/u);
  expect(await versionsOf(ana, moved)).toContain("Ben: Plums");
  expect(await commentsOf(ana, moved)).toEqual(["**Ben** (before the note moved)\nMedlars"]);
});

it("a private draft stays in its author's trash after it is shared, until the shared note is deleted permanently", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const mine = await onlyMe(ben);
  const draft = await written(ben, mine, "Draft", "Plums");
  await comment(ben, draft, "Medlars");
  const shared = await move(ben, draft, ben.space);
  await idle(ana, ben);
  expect([titles(mine), await commentsOf(ana, shared)]).toEqual([["Draft"], []]);
  await ana.space.catalog.trashNote(shared.note, true);
  await ana.space.deletion.request([shared.note]);
  await idle(ana, ben);
  expect(await recoverableOnDevice(mine.core)).not.toMatch(/Plums|Medlars/u);
});

it("a private draft is erased with its shared note, also if that has moved on to a later conversation", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const mine = await onlyMe(ben);
  const shared = await move(ben, await written(ben, mine, "Draft", "Plums"), ben.space);
  await idle(ana, ben);
  const direct = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [ben.space.core.me],
  });
  const committee = spaceOf(ana.tab, direct);
  await idle(ana, ben);
  const moved = await move(ana, shared, committee);
  await idle(ana, ben);
  expect(titles(mine)).toEqual(["Draft"]);
  await committee.catalog.trashNote(moved.note, true);
  await committee.deletion.request([moved.note]);
  await idle(ana, ben);
  expect(await recoverableOnDevice(mine.core)).not.toMatch(/Plums/u);
});

it("a check that runs just after an original's erasure does not take it for restored", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const mine = await onlyMe(ben);
  const shared = await move(ben, await written(ben, mine, "Draft", "Plums"), ben.space);
  await idle(ana, ben);
  const back = await move(ben, shared, mine);
  await idle(ana, ben);
  expect(titles(ben.space)).not.toContain("Draft");

  const record = (await readRecords(mine.core)).moves.find(({ note }) => note === back.note)!;
  await retireOriginal(
    ben.space.engine.held,
    { space: ben.space, note: shared.note },
    mine,
    record,
  );
  await idle(ana, ben);
  // Otherwise the shared note counts as deleted, and the first draft is erased with it.
  expect(ben.space.core.rules.deletions.moves.get()).toMatchObject([{ step: "erase" }]);
  expect(titles(mine)).toEqual(["Draft", "Draft"]);
});
