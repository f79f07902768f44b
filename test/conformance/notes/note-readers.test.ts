/** Labels and warnings that name a note's readers include its guests. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { taskTargets } from "@skein/client/views/tasks/message-task.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { eventually, type Person, spaceOf, talking, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { conversationOf } from "../../support/chatting.ts";
import { untilIdle } from "../../support/idle.ts";
import { attach, fileText, sharingOf, written } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const onlyMe = async ({ tab, space }: Person) =>
  spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));

it("a note shared by guest link is labelled '+ guests' until the link is revoked, and deleting it still reports past guests", async () => {
  const [ana] = await together(world, "Ana");
  const { app } = ana.tab;
  const mine = await onlyMe(ana);
  const plan = await written(ana, mine, "Secret plan", "Dig");
  const diary = await written(ana, mine, "Diary", "Plums");
  const sharing = await sharingOf(ana, plan);
  await sharing.createLink("editor");
  const offered = async () =>
    (await taskTargets(app, ana.space)).slice(2).map(({ label, isWider }) => [label, isWider]);
  expect(await offered()).toEqual([
    ["Diary · Only me", false],
    ["Secret plan · Only me + guests", true],
  ]);

  await sharing.revokeLink(sharing.links.get()[0].space);
  await expect.poll(() => mine.guestLinks.get(), eventually).toMatchObject([{ state: "ended" }]);
  expect(await offered()).toContainEqual(["Secret plan · Only me", false]);
  const moved = await sharing.move(ana.space.tag);
  await ana.space.catalog.trashNote(moved, true);
  await mine.catalog.trashNote(diary.note, true);
  expect((await app.sharing.planDeletion(mine.tag, [plan.note])).hadGuests).toBe(true);
  expect((await app.sharing.planDeletion(ana.space.tag, [moved])).hadGuests).toBe(true);
  expect((await app.sharing.planDeletion(mine.tag, [diary.note])).hadGuests).toBe(false);
});

it("creating a guest link fails with “still syncing” for an unknown note, and mentions deletion for a trashed one", async () => {
  const [ana] = await together(world, "Ana");
  const { tag } = await onlyMe(ana);
  const unknown = await sharingOf(ana, { space: ana.space.tag, note: guestNoteId(tag) });
  await expect(unknown.createLink("editor")).rejects.toThrow("still syncing");
  const old = await written(ana, ana.space, "Old", "Dig");
  await ana.space.catalog.trashNote(old.note, true);
  await expect((await sharingOf(ana, old)).createLink("editor")).rejects.toThrow("or deleted");
});

it("a blocked member's files are still listed as stored in the conversation that blocking has hidden", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [mine, theirs] = await conversationOf("direct", ana, ben);
  const loan = await written(ben, theirs.space, "Loan", "900");
  const receipt = await attach(ben, loan, "Receipt");
  await expect.poll(() => fileText(ana, loan, receipt), eventually).toBe("Receipt");
  await (await ana.space.moderation()).setBlocked(ben.space.core.me, true);
  await expect
    .poll(() => ana.space.innerSpaces.get(), eventually)
    .toMatchObject([{ space: mine.space.tag, isBlocked: true }]);
  const files = await mine.space.files();
  expect(await files.here()).toMatchObject([{ authorName: "Ben" }]);
  expect(await files.largest(20)).toMatchObject([{ authorName: "Ben" }]);
});

it("backup and restore progress names each workspace, conversation, guest link and set of private notes", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await conversationOf("direct", ana, ben);
  const diary = await written(ana, await onlyMe(ana), "Diary", "Plums");
  await (await sharingOf(ana, diary)).createLink("reader");
  await untilIdle(ana.browser);
  const names: string[] = [];
  const options = {
    passphrase: "four cups of tea",
    cost: { memoryKib: 64, passes: 1, lanes: 1 },
    onSpace: (name: string) => names.push(name),
  };
  const expected = [
    "Garden",
    "a direct conversation",
    "the guest link to “Diary”",
    "your private notes",
  ];
  const { file } = await ana.tab.app.backups.backUp(options);
  expect(names.splice(0).sort()).toEqual(expected);
  await (await world.browser("new").tab()).app.backups.restore(file, options);
  expect(names.sort()).toEqual(expected);
});
