/** Which edits are merged by words, when people have the note open in their editors. */
import { setTimeout as sleep } from "node:timers/promises";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { createNote, idle, readNote, setOffline } from "../../support/merging/devices.ts";
import { OpenEditor } from "../../support/merging/open-editor.ts";
import { suggestedLines, Typist } from "../../support/typist.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** Both have the note open, and show their cursors unless `hidesCursors`. */
async function editing(text: string, { hidesCursors = false } = {}) {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await createNote(ana, text);
  await idle(ana, ben);
  const open = async (person: Person) => {
    const opened = await person.space.notes.open(note);
    if (!hidesCursors) opened.awareness.setLocalStateField("user", { name: "Someone" });
    return { ...person, typist: new Typist(opened), doc: opened.doc };
  };
  const people = [await open(ana), await open(ben)] as const;
  await sleep(1_000);
  const outcome = async () => {
    await idle(ana, ben);
    const found = [(await readNote(ana, note)).text, ...(await suggestedLines(ana.space, note))];
    expect((await readNote(ben, note)).text).toBe(found[0]);
    return found;
  };
  return { people, outcome };
}

it("leaves the characters of two people who type together as they are", async () => {
  const { people, outcome } = await editing("Meet at 10:00.");
  people[0].typist.typeOver("0", "1", "1");
  people[1].typist.typeOver("0", "3", ":");
  expect(await outcome()).toEqual(["Meet at 11:30."]);
});

it("merges by words if they type at once without seeing each other's cursors", async () => {
  const { people, outcome } = await editing("Meet at 10:00.", { hidesCursors: true });
  people[0].typist.typeOver("0", "1", "1");
  people[1].typist.typeOver("0", "3", ":");
  expect((await outcome()).toSorted()).toEqual(["Meet at 10:30.", "Meet at 11:00."]);
});

it("merges by words as soon as one of them is offline, although the cursors linger", async () => {
  const { people, outcome } = await editing("Meet at 10:00.");
  const [ana, ben] = people;
  for (const { typist } of people) typist.typeOver("", " ", "Meet");
  await idle(ana, ben);
  await setOffline(true, ana);
  ana.typist.typeOver("0", "1", "1");
  ben.typist.typeOver("0", "3", ":");
  await idle(ana, ben);
  await setOffline(false, ana);
  expect((await outcome()).toSorted()).toEqual(["Meet   at 10:30.", "Meet   at 11:00."]);
});

it("makes no suggestion when they take turns in one word", async () => {
  const { people, outcome } = await editing("Bring 1 chair.");
  for (let turn = 0; turn < 6; turn++) {
    people[turn % 2].typist.typeOver("", String(turn), "Bring ");
    await sleep(500);
  }
  expect(await outcome()).toEqual(["Bring 5432101 chair."]);
});

it.each([0, 1])("keeps the word of writer %i, who types on as the other's arrives", async (who) => {
  const { people, outcome } = await editing("Wait for Tuesday.", { hidesCursors: true });
  const [typing, other] = who === 0 ? people : people.toReversed();
  await setOffline(true, ...people);
  typing.typist.typeOver("Tuesday", "Wedn");
  await idle(...people);
  for (const word of ["Monday", "Sunday", "Friday"]) {
    other.typist.typeOver(/\w+day/u.exec(noteContent(other.doc).toJSON())![0], word);
    await idle(...people);
  }
  await setOffline(false, other);
  await idle(other);
  await setOffline(true, other);
  const arrived = Promise.withResolvers<void>();
  noteContent(typing.doc).observeDeep(() => {
    if (noteContent(typing.doc).toJSON().includes("Friday")) arrived.resolve();
  });
  await Promise.all([setOffline(false, typing), arrived.promise]);
  typing.typist.typeOver("", "esday", "Wedn");
  await idle(typing);
  await setOffline(false, other);
  expect(await outcome()).toEqual(["Wait for Wednesday.", "Wait for Friday."]);
});

it("restores the formatting of text that one deleted and the other edited", async () => {
  const { people, outcome } = await editing(
    "Intro. Bring **12 red** [chairs](https://example.org) now. End.",
  );
  const [ana, ben] = people;
  await setOffline(true, ana, ben);
  ana.typist.typeOver("Bring 12 red chairs now. ", "");
  ben.typist.typeOver("2", "5", "1");
  await setOffline(false, ana, ben);
  expect(await outcome()).toEqual(["Intro. Bring 15 red chairs now. End.", "Intro. End."]);
  expect(noteContent(ana.doc).toJSON()).toMatch(
    /Bring <bold>15 red<\/bold> <link [^>]*href="https:\/\/example.org"[^>]*>chairs<\/link> now\./u,
  );
});

it("waits until a writer who reconnects in the middle of a phrase has finished it", async () => {
  const { people, outcome } = await editing("First paint the fence. Then rest.");
  const [ana, ben] = people;
  await setOffline(true, ben);
  ana.typist.typeOver("paint the fence", "mow our lawn");
  ben.typist.typeOver("paint the fence", "wash");
  await idle(ana, ben);
  await setOffline(false, ben);
  let typed = "wash";
  for (const key of " every single automobile") {
    ben.typist.typeOver("", key, typed);
    typed += key;
    await sleep(100);
  }
  expect(await outcome()).toEqual([
    "First wash every single automobile. Then rest.",
    "First mow our lawn. Then rest.",
  ]);
});

it.each([
  [
    "follows a line split",
    (ana: OpenEditor) => (ana.select(11), ana.enter()),
    /^Stay here\. \n?Meet on Friday\.$/u,
  ],
  [
    "crosses another",
    (ana: OpenEditor) => (ana.select(19, 26), ana.type("Monday")),
    /^Stay here\. Meet on (Friday|Monday)\.$/u,
  ],
])("keeps words whole when both undo after an edit that %s", async (_, edit, expected) => {
  const people = await together(world, "Ana", "Ben");
  const note = await createNote(people[0], "Stay here. Meet on Tuesday.");
  await idle(...people);
  const [ana, ben] = await Promise.all(people.map(({ space }) => OpenEditor.open(space, note)));
  await setOffline(true, ...people);
  await edit(ana);
  ben.select(19, 26);
  await ben.type("Friday");
  await setOffline(false, ...people);
  await idle(...people);
  for (const editor of [ben, ana]) {
    editor.undo();
    await idle(...people);
    expect([ana.text, ben.text]).toEqual([expect.stringMatching(expected), ana.text]);
  }
  await Promise.all([ana.close(), ben.close()]);
});
