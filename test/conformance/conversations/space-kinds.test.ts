/** What each kind of space says about its readers, and what blocking and deletion do across kinds. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { visibleTo } from "@skein/client/views/notes/sharing/audience-text.ts";
import { describeOriginals } from "@skein/client/views/notes/tree/originals-text.ts";
import { audienceWith } from "@skein/client/runtime/audiences/api.ts";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { readersInWords, spaceTitle } from "@skein/client/engine/api/space-text.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { eventually, type Person, spaceOf, talking, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { conversationOf } from "../../support/chatting.ts";
import { untilIdle } from "../../support/idle.ts";
import { sharingOf, written } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));
const onlyMe = async ({ tab, space }: Person) =>
  spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
const board = async ({ tab, space }: Person, other: Person) =>
  spaceOf(
    tab,
    await tab.app.conversations.start(space.tag, {
      kind: "private",
      name: "board",
      others: [other.space.core.me],
    }),
  );
const titles = ({ catalog: { notes } }: Space) => notes.get().map(({ title }) => title);

/** Resolves with the note's places, the first one included. */
async function moved(person: Person, title: string, first: Space, ...route: Space[]) {
  const places = [await written(person, first, title, "Ben earns 900")];
  for (const { tag } of route) {
    const sharing = await sharingOf(person, places.at(-1)!);
    places.push({ space: tag, note: await sharing.move(tag) });
    sharing.close();
  }
  return places;
}

/** Moves notes of one audience to the trash, and plans their deletion. */
async function planned({ tab }: Person, ...places: NotePlace[]) {
  const space = spaceOf(tab, places[0]!.space);
  const notes = places.map(({ note }) => note);
  for (const note of notes) await space.catalog.trashNote(note, true);
  return tab.app.sharing.planDeletion(space.tag, notes);
}

it("describes who can read a workspace, a conversation, private notes and a guest link, including someone who left", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [, theirs] = await conversationOf("private", ana, ben);
  const diary = await written(ana, await onlyMe(ana), "Diary", "Plums");
  await (await sharingOf(ana, diary)).createLink("reader");
  const described = () =>
    [ana.space.description.get(), ...ana.space.innerSpaces.get()].map(
      (space) => `${space.kind}: ${spaceTitle(space)}: ${readersInWords(space)}`,
    );
  await expect
    .poll(described, eventually)
    .toEqual([
      "workspace: Garden: all current and future members of Garden",
      "conversation: shed: you and Ben, and anyone added to shed later",
      "private notes: Private notes: only you",
      "guest copy: Guest link to Diary: anyone with its guest link",
    ]);
  const mine = (await onlyMe(ana)).description.get();
  expect(visibleTo(mine, { hasGuests: true, isPublished: true })).toBe(
    "Visible to you, and to anyone with a guest link or its published address.",
  );

  await ben.tab.app.leave(theirs.space.tag);
  await expect
    .poll(described, eventually)
    .toContain("conversation: shed: you, and possibly Ben (left), and anyone added to shed later");
});

it("a direct chat hidden by blocking the other person still says who can read it, is exported, and counts unsent changes", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [{ space: direct }] = await conversationOf("direct", ana, ben);
  const loan = await written(ana, direct, "Loan record", "Owes 50");
  await (await ana.space.moderation()).setBlocked(ben.space.core.me, true);
  await idle(ana, ben);
  expect(ana.space.conversations.rows.get()).toEqual([]);
  expect(ana.space.audiences.get().map(({ kind }) => kind)).toEqual(["space"]);
  expect.soft(audienceWith(ana.space, loan.note)?.space.tag).toBe(direct.tag);
  expect.soft(readersInWords(direct.description.get())).toBe("you and Ben");

  const files = new Map<string, unknown>();
  const target = { write: async (path: string, text: unknown) => void files.set(path, text) };
  await exportWithPrivate(ana.tab.app, ana.space, target, {});
  expect.soft(files.get("private/Ben/notes/Loan record.md")).toContain("Owes 50");
  expect.soft(files.get("private/Ben/skein-conversation.json")).toMatch(/"name": "Ben".*"hello"/su);

  await ana.tab.app.setOffline(true);
  await direct.notes.rename(loan.note, "Loan");
  await expect.poll(() => ana.space.sync.get().waiting, eventually).toBeGreaterThan(0);
});

it("emptying the trash deletes the originals of notes that moved once or several times", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [mine, shared] = [await onlyMe(ana), await board(ana, ben)];
  await written(ana, ana.space, "Kept", "Text");
  // Online, the originals that had more readers would be erased without being asked for.
  await ana.tab.app.setOffline(true);
  const once = await moved(ana, "Pay", ana.space, mine);
  const often = await moved(ana, "Rent", mine, ana.space, shared, mine);
  const plan = await planned(ana, once.at(-1)!, often.at(-1)!);
  expect(describeOriginals(plan)).toEqual([
    "This also erases the originals “Pay” and “Rent”, left in the trash of “Garden” by a move.",
    "This also erases the original “Rent”, left in the trash of “Private notes” by a move.",
    "This also erases the original “Rent”, left in the trash of “board” by a move.",
  ]);
  await plan.run();
  await ana.tab.app.setOffline(false);
  await idle(ana, ben);
  expect([mine, ben.space, spaceOf(ben.tab, shared.tag)].map(titles)).toEqual([[], ["Kept"], []]);
});

it("deleting a note that was moved twice says where its earlier copies remain and who can read them", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const shared = await board(ben, ana);
  await ben.tab.app.setOffline(true);
  const [, middle, last] = await moved(ben, "Pay", ben.space, shared, await onlyMe(ben));
  const plan = await planned(ben, last!);
  // A restore after the confirmation opened is kept too.
  await shared.catalog.trashNote(middle!.note, false);
  expect(describeOriginals(await planned(ben, last!))).toEqual([
    "The original “Pay” remains in the trash of “Garden”, visible to all current and future members of Garden. You cannot delete notes there.",
    "The restored original “Pay” remains in “board”, visible to you and Ana, and anyone added to board later.",
  ]);
  await plan.run();
  expect([await onlyMe(ben), shared, ben.space].map(titles)).toEqual([[], ["Pay"], ["Pay"]]);
});

it.each(["deleted", "left"])(
  "deleting a note that was moved twice also deletes the original, even if its intermediate copy or channel was %s",
  async (gap) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const shared = await board(ana, ben);
    const mine = await onlyMe(ana);
    const [, middle, last] = await moved(ana, "Pay", mine, shared, ana.space);
    if (gap === "deleted") await shared.deletion.request([middle!.note]);
    else {
      await ana.tab.app.leave(shared.tag);
      await vi.waitUntil(() => ana.tab.app.space(shared.tag) === undefined, eventually);
    }
    const plan = await planned(ana, last!);
    expect(plan).toMatchObject({ originals: [{ fate: "deleted" }], isComplete: gap === "deleted" });
    await plan.run();
    await idle(ana, ben);
    expect([titles(ben.space), titles(mine)]).toEqual([[], []]);
  },
);
