/**
 * What every audience must support. Ana acts in each, and is a guest of Gus for the guest copy.
 *
 * @module-tag slow
 */
import { afterAll, aroundAll, beforeAll, describe, expect, it } from "vitest";
import { copyPastedFiles } from "@skein/client/views/notes/aids/paste-files.ts";
import { taskFiles } from "@skein/client/views/tasks/task-files.ts";
import { Element, Text } from "@skein/client/model/content/content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { taskText } from "@skein/client/model/tasks/task.ts";
import { isOnDevice } from "@skein/client/runtime/audiences/api.ts";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { fileNamesIn } from "@skein/client/runtime/audiences/copy-files.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import {
  eventually,
  joined,
  type Person,
  spaceOf,
  together,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { runOnVirtualTime } from "../../support/virtual/vitest-run.ts";
import { untilHas } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import {
  append,
  attach,
  edit,
  fileText,
  paragraph,
  sharingOf,
  untilReads,
  written,
} from "../../support/note-places.ts";
import { asText, recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";
import { alsoOn } from "../../support/second-device.ts";

const audiences = [
  "whole space",
  "private channel",
  "direct conversation",
  "only me",
  "guest copy",
] as const;
type Audience = (typeof audiences)[number];

interface Note extends NotePlace {
  /** Another device that can read it. */
  readonly reader: Person;
  /** Where the reader has it. The host of a guest copy reads the original. */
  readonly seenAt: NotePlace;
}

let world: AppWorld;
let relay: RelayHost;
let ana: Person, phone: Person, ben: Person, gus: Person;
let spaces: Record<Exclude<Audience, "guest copy"> | "another space", Space>;

aroundAll(runOnVirtualTime);
beforeAll(async () => {
  world = new AppWorld();
  relay = world.relay();
  [[ana, ben], [gus]] = await Promise.all([together(world, "Ana", "Ben"), together(world, "Gus")]);
  phone = await alsoOn(world, ana);
  const { app } = ana.tab;
  const converse = async (kind: "private" | "direct") =>
    spaceOf(
      ana.tab,
      await app.conversations.start(ana.space.tag, {
        kind,
        name: "board",
        others: [ben.space.core.me],
      }),
    );
  spaces = {
    "whole space": ana.space,
    "private channel": await converse("private"),
    "direct conversation": await converse("direct"),
    "only me": spaceOf(ana.tab, await app.conversations.onlyMe(ana.space.tag)),
    "another space": spaceOf(ana.tab, await app.createSpace("Shed")),
  };
});
afterAll(() => world.end());

const idle = () => untilIdle(...[ana, phone, ben, gus].map(({ browser }) => browser));
const poll = <T>(read: () => T) => expect.poll(read, { ...eventually, interval: 50 });
const held = ({ tab }: Person, { space }: NotePlace) => spaceOf(tab, space);
const keyOf = async (place: NotePlace, name: string) =>
  (await new NoteFiles(held(ana, place).core, place.note).find(name))?.object.key;

async function noteIn(audience: Audience | "another space", text: string): Promise<Note> {
  if (audience === "guest copy") {
    const seenAt = await written(gus, gus.space, text, text);
    const { tag } = await joined(
      ana.tab,
      await (await sharingOf(gus, seenAt)).createLink("editor"),
    );
    const place = { space: tag, note: guestNoteId(tag) };
    await untilReads(ana, place, text);
    await poll(() => held(ana, place).catalog.notes.get()).toHaveLength(1);
    return { ...place, reader: gus, seenAt };
  }
  const place = await written(ana, spaces[audience], text, text);
  const reader = audience === "only me" || audience === "another space" ? phone : ben;
  await untilHas(reader.tab, spaces[audience]);
  return { ...place, reader, seenAt: place };
}

/** Does what the editor does with the clipboard's HTML. Resolves with what the user is told. */
async function paste(from: NotePlace, to: NotePlace, file: string): Promise<string[]> {
  const problems = await copyPastedFiles(
    { app: ana.tab.app, space: held(ana, to), note: { id: to.note } as never, onWords: () => {} },
    `<div data-file="${file}" data-name="a.txt" data-source="${from.space}/${from.note}"></div>`,
  );
  await append(ana, to, new Element("file", { file, name: "a.txt" }, []));
  return problems;
}

async function destroy(place: NotePlace): Promise<void> {
  await held(ana, place).catalog.trashNote(place.note, true);
  await held(ana, place).deletion.request([place.note]);
}

const untilOpens = ({ reader, seenAt }: Note, file: string, text: string) =>
  poll(() => fileText(reader, seenAt, file)).toBe(text);

/** From the workspace, as the app searches. */
async function found(person: Person, place: NotePlace, word: string) {
  const space = held(person, place);
  const outer = space.within === undefined ? space : spaceOf(person.tab, space.within);
  const result = await outer.search(wordsAlone(word));
  return result?.isReading === false ? result.texts.map(({ document }) => document) : undefined;
}

async function exported(place: NotePlace): Promise<string> {
  const space = held(ana, place);
  let all = "";
  await exportWithPrivate(
    ana.tab.app,
    space.within === undefined ? space : ana.space,
    {
      async write(_path, content) {
        if (typeof content === "string") all += content;
        else for await (const bytes of content) all += asText(bytes);
      },
    },
    {},
  );
  return all;
}

/** Words that no other audience uses. */
const wordsFor = (audience: Audience) => (name: string) => name + audience.replace(" ", "");

describe.each(audiences)("%s", (audience) => {
  const word = wordsFor(audience);

  it("a file pasted into a note from any other kind of space still opens after the source note is permanently deleted", async () => {
    const target = await noteIn(audience, "Target");
    const others = [...audiences, "another space" as const].filter((each) => each !== audience);
    const pasted = await Promise.all(
      others.map(async (name) => {
        const source = await noteIn(name, "Source");
        const [file, other] = [await attach(ana, source, name), await attach(ana, source, "other")];
        expect(await paste(source, target, file)).toEqual([]);
        return { name, source, file, otherKey: asText((await keyOf(source, other))!) };
      }),
    );
    for (const { name, source, file } of pasted) {
      if (name === "guest copy") await ana.tab.app.leave(source.space);
      else {
        await destroy(source);
        await poll(() => keyOf(source, file)).toBeUndefined();
      }
    }
    for (const { name, file } of pasted) await untilOpens(target, file, name);
    const readable = await recoverableAtRelay(held(target.reader, target).core, relay.store);
    expect(readable).toContain(asText((await keyOf(target, pasted[0]!.file))!));
    for (const { otherKey } of pasted) expect(readable.includes(otherKey)).toBe(false);
  });

  it("a note's files, comments and tasks reach its readers, and the note can be searched and exported", async () => {
    const note = await noteIn(audience, word("plums"));
    const [mine, theirs] = [held(ana, note), held(note.reader, note)];
    expect(isOnDevice(ana.tab.app, mine).get()).toBe(true);
    await untilOpens(note, await attach(ana, note, word("figures")), word("figures"));

    const comments = await mine.comments.open(note.note);
    await comments.add(word("remark"), undefined);
    const seen = await theirs.comments.open(note.note);
    await poll(() => seen.threads.get().map(({ messages }) => messages[0]?.text)).toEqual([
      word("remark"),
    ]);
    for (const open of [comments, seen]) open.close();

    const line = [new Text([{ text: "Prune", marks: {} }])];
    expect(await (await mine.tasks()).add(note.note, line)).toBe("saved");
    const tasks = await held(note.reader, note.seenAt).tasks();
    const unsubscribe = tasks.list.subscribe(() => {});
    const listed = () => tasks.list.get().byNote.get(note.seenAt.note) ?? [];
    await poll(() => listed().map(taskText)).toEqual(["Prune"]);
    expect(await tasks.change(note.seenAt.note, listed()[0]!, { isDone: true })).toBe("saved");
    unsubscribe();
    await poll(async () => JSON.stringify(await edit(ana, note))).toContain('"checked":true');

    await poll(() => found(ana, note, word("plums"))).toEqual([note.note]);
    await poll(() => found(note.reader, note.seenAt, word("plums"))).toEqual([note.seenAt.note]);
    const archive = await exported(note);
    for (const name of ["plums", "figures", "remark"]) expect(archive).toContain(word(name));
    if (note.reader !== ben)
      await poll(() => found(ben, { ...note, space: ben.space.tag }, word("plums"))).toEqual([]);
  });

  it("copies a private message's attachment into a task created from it", async () => {
    const [note, from] = [await noteIn(audience, "To do"), spaces["direct conversation"]];
    const shelf = await from.files();
    const object = await shelf.keep(new Blob(["Quote"]), () => {}, new AbortController().signal);
    const to = held(ana, note);
    const files = (await taskFiles([{ name: "a.txt", object, preview: undefined }], from, to))!;
    expect(await (await to.tasks()).add(note.note, [], files)).toBe("saved");
    const [name] = fileNamesIn(await edit(ana, note));
    expect(await keyOf(note, name!)).not.toEqual(object.key);
    await untilOpens(note, name!, "Quote");
  });

  it("restores a version with its pasted file, after the file's source is erased", async () => {
    const [note, source] = [
      await noteIn(audience, "First"),
      await noteIn("another space", "Source"),
    ];
    const file = await attach(ana, source, "Figures");
    await paste(source, note, file);
    await destroy(source);
    const history = await held(ana, note).history.open(note.note);
    expect(await history.name(history.versions.get()[0]!.key, "With file")).toBe(true);
    await poll(() => history.named.get()).toHaveLength(1);
    await edit(ana, note, () => [paragraph("Second")]);
    await untilReads(note.reader, note.seenAt, "Second");
    expect(await history.restore(history.named.get()[0]!.key)).toMatchObject({ kind: "restored" });
    history.close();
    await poll(async () => JSON.stringify(await edit(note.reader, note.seenAt))).toMatch(
      new RegExp(`First.*${file}`, "u"),
    );
    await untilOpens(note, file, "Figures");
  });
});

it("a guest cannot permanently delete a shared note, which stays listed and editable", async () => {
  const note = await noteIn("guest copy", "Kept");
  expect(held(ana, note).deletion.isAllowed.get()).toBe(false);
  await expect(destroy(note)).rejects.toThrow(/owner/u);
  await idle();
  expect(gus.space.catalog.tree.get().isListed(note.seenAt.note)).toBe(true);
  await append(gus, note.seenAt, "More");
  await untilReads(ana, note, "Kept", "More");
});

describe.each(audiences.filter((each) => each !== "guest copy"))("%s", (audience) => {
  const word = wordsFor(audience);

  it("a note can be trashed, restored and permanently deleted, and its duplicates keep its files", async () => {
    const note = await noteIn(audience, "Original");
    const [mine, theirs] = [held(ana, note), held(note.reader, note)];
    const file = await attach(ana, note, "Figures");
    const copies = [
      await mine.notes.duplicate(note.note, "Copy"),
      await mine.notes.newFromTemplate(note.note),
    ];
    await append(ana, note, word("secret"));
    await mine.catalog.trashNote(note.note, true);
    await poll(() => theirs.catalog.tree.get().is("trashed", note.note)).toBe(true);
    await theirs.catalog.trashNote(note.note, false);
    await poll(() => mine.catalog.tree.get().isListed(note.note)).toBe(true);
    await poll(() => found(note.reader, note, word("secret"))).toEqual([note.note]);

    await destroy(note);
    for (const { core } of [mine, theirs])
      await poll(() => recoverableOnDevice(core)).not.toContain(word("secret"));
    await poll(() => found(note.reader, note, word("secret"))).toEqual([]);
    expect(await exported(note)).not.toContain(word("secret"));
    for (const copy of copies)
      await untilOpens({ ...note, seenAt: { ...note, note: copy! } }, file, "Figures");
  });
});

it("pasting an attachment fails if it is not in the note it was supposedly copied from, even if another note has it", async () => {
  const [diary, bait] = [await noteIn("only me", "Diary"), await noteIn("private channel", "Bait")];
  const [file, target] = [
    await attach(ana, diary, "Secret"),
    await noteIn("whole space", "Target"),
  ];
  for (const from of [bait, { space: "", note: "" } as NotePlace]) {
    expect(await paste(from, target, file)).toEqual([
      "“a.txt” could not be copied. The original is not on this device, or was deleted.",
    ]);
  }
  expect(await keyOf(target, file)).toBeUndefined();
});

it("a file that cannot be downloaded is reported, and copied when it arrives", async () => {
  const [source, target] = [
    await noteIn("private channel", "Source"),
    await noteIn("only me", "Target"),
  ];
  const file = await attach(ben, source, "Figures");
  await idle();
  await ana.tab.app.setOffline(true);
  expect(await paste(source, target, file)).toEqual([
    "“a.txt” could not be copied. Keep Skein open until it is downloaded, or paste again later.",
  ]);
  await ana.tab.app.setOffline(false);
  await untilOpens(target, file, "Figures");
  expect(await paste(source, target, file)).toEqual([]);
});

it("reports that a conversation is no longer on the device once the user leaves it", async () => {
  const isHere = isOnDevice(ben.tab.app, spaceOf(ben.tab, spaces["private channel"].tag));
  const seen = [isHere.get()];
  isHere.subscribe(() => seen.push(isHere.get()));
  await ben.tab.app.leave(spaces["private channel"].tag);
  await expect.poll(() => seen, eventually).toEqual([true, false]);
});
