/**
 * Who is told about suggestions, who is credited, and where they follow their note.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it } from "vitest";
import * as Y from "yjs";
import { plainText } from "@skein/client/model/content/content.ts";
import { notesOfSpace } from "@skein/client/model/import/space-export.ts";
import { chosenVault } from "@skein/client/model/import/vault-file.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import type { NoteComments } from "@skein/client/runtime/comments/api.ts";
import { NoteSuggestions } from "@skein/client/runtime/comments/suggestions-api.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { noteSnapshot } from "@skein/client/runtime/notes/note-snapshot.ts";
import { storeNoteHistory } from "@skein/client/runtime/notes/past.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { replaceTail } from "@skein/shared/device/tail-rows.ts";
import { recordSuggestion, suggestedText } from "@skein/shared/note/suggestions.ts";
import {
  arrive,
  eventually,
  joined,
  type Person,
  spaceOf,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { append, edit, linesOf, paragraph, sharingOf, written } from "../../support/note-places.ts";
import { asText, recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

type User = Pick<Person, "tab" | "browser">;
const idle = (...people: User[]) => untilIdle(...people.map(({ browser }) => browser));

async function inComments<T>(
  { tab }: User,
  place: NotePlace,
  task: (comments: NoteComments, suggestions: NoteSuggestions) => T | Promise<T>,
): Promise<T> {
  const space = spaceOf(tab, place.space);
  const comments = await space.comments.open(place.note);
  try {
    return await task(comments, new NoteSuggestions(space, comments));
  } finally {
    comments.close();
  }
}

/** Suggests a change of the last occurrence of `old`. */
const suggest = (user: User, place: NotePlace, old: string, text: string) =>
  inComments(user, place, async ({ doc }, suggestions) => {
    const flat = new FlatNote(doc);
    const at = flat.text.lastIndexOf(old);
    expect(await suggestions.suggest(flat.placeAt(at, at + old.length), text)).toBe("suggested");
  });

const threadOf = ({ threads }: NoteComments, text: string) =>
  threads.get().find(({ suggestion }) => suggestion && suggestedText(suggestion).trim() === text);

const accept = (user: User, place: NotePlace, text: string) =>
  inComments(user, place, (comments, suggestions) =>
    expect(suggestions.accept(threadOf(comments, text)?.name ?? "")).toBe("accepted"),
  );

const decline = (user: User, place: NotePlace, text: string) =>
  inComments(user, place, (comments, all) => all.decline(threadOf(comments, text)?.name ?? ""));

const threadsOf = (user: User, place: NotePlace) =>
  inComments(user, place, ({ threads }) =>
    threads
      .get()
      .map(({ suggestion: its }) =>
        its ? `${suggestedText(its).trim()} ${its.decision?.kind ?? "open"}` : "comment",
      )
      .toSorted(),
  );

async function unreadOf({ tab }: User, place: NotePlace): Promise<string[]> {
  const space = spaceOf(tab, place.space);
  const { lines } = await (await space.unreadNotes()).read();
  return lines
    .flatMap(({ items }) => items)
    .filter(({ kind }) => kind !== "added")
    .map(({ kind, by, suggestions = [] }) =>
      [kind, ...by.map((member) => space.core.nameOf(member)), suggestions.length].join(" "),
    )
    .toSorted();
}
const toldOf = async (user: User, place: NotePlace) =>
  (await unreadOf(user, place)).filter((line) => !line.startsWith("changed"));

/** Oldest first. */
async function historyOf({ tab }: User, { space, note }: NotePlace): Promise<string[]> {
  const history = await spaceOf(tab, space).history.open(note);
  const shown = history.versions.get().map(async ({ key, people, accepted = [] }) => {
    const text = plainText((await history.read(key))?.content ?? []).trim();
    const pairs = accepted.map((one) => ` (${one.suggestedBy.name}, ${one.acceptedBy.name})`);
    return `${people.map(({ name }) => name).join()}: ${text}${pairs.join("")}`;
  });
  return (await Promise.all(shown).finally(() => history.close())).toReversed();
}

async function compact({ space: { core } }: Pick<Person, "space">, { note }: NotePlace) {
  await storeNoteHistory(core, note, undefined);
  const snapshot = await noteSnapshot(core, note);
  if (snapshot === undefined) throw new Error("no snapshot");
  const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending];
  await core.device.kv.write(scope, "relaxed", (tx) =>
    replaceTail(tx, core.tag, note, snapshot.bytes, snapshot.upTo),
  );
}

/** Ben's edit, "two", lost against Ana's. */
const recordCrossing = (user: User, place: NotePlace, [ana, ben]: readonly [Person, Person]) =>
  inComments(user, place, ({ doc }) => {
    const crossing = { against: ana.space.core.me };
    const runs = [{ text: "two", marks: {} }];
    const lost = { name: "lost", replaced: "six", runs, by: ben.space.core.me, crossing, atMs: 1 };
    recordSuggestion(doc, lost, new FlatNote(doc).placeAt(0, 3));
  });

it("lists open suggestions for a note's authors until they are decided or marked as read", async () => {
  const [ana, ben, cem, dan] = await together(world, "Ana", "Ben", "Cem", "Dan");
  const phone = await alsoOn(world, cem);
  const plan = await written(ana, ana.space, "Plan", "Dig 3 beds");
  await idle(ana, ben, cem, dan);
  await append(cem, plan, "Sow");
  await suggest(dan, plan, "Dig", "Rake");
  await idle(ana, ben, cem, dan);
  await suggest(ben, plan, "3", "4");
  await idle(ana, ben, cem, dan, phone);
  await compact(ana, plan);
  expect(await toldOf(ana, plan)).toEqual(["suggested Dan Ben 2"]);
  expect(await toldOf(phone, plan)).toEqual(["suggested Dan Ben 2"]);
  expect(await toldOf(ben, plan), "suggesting makes nobody an author").toEqual([]);

  const unread = await cem.space.unreadNotes();
  await unread.dismissAll();
  await decline(ana, plan, "Rake");
  await idle(ana, cem, phone);
  expect(await toldOf(phone, plan)).toEqual([]);
  expect(await toldOf(ana, plan)).toEqual(["suggested Ben 1"]);
  await suggest(ben, plan, "Sow", "Plant");
  await accept(ana, plan, "4");
  await idle(ana, ben, phone);
  expect(await toldOf(phone, plan)).toEqual(["suggested Ben 1"]);
  await accept(phone, plan, "Plant");
  await idle(ana, phone);
  expect(await toldOf(ana, plan)).toEqual([]);
});

it("tells both sides of a crossing, also the one who recorded it or muted the note", async () => {
  const [ana, ben, cem] = await together(world, "Ana", "Ben", "Cem");
  const plan = await written(cem, cem.space, "Plan", "six weeks");
  await idle(ana, ben, cem);
  await (await ben.space.unreadNotes()).setMuted(plan.note, true);
  await recordCrossing(ana, plan, [ana, ben]);
  await idle(ana, ben, cem);
  expect(await unreadOf(ana, plan)).toEqual(["crossed Ben 1"]);
  expect(await unreadOf(ben, plan)).toEqual(["crossed Ana 1"]);
  expect(await unreadOf(cem, plan)).toEqual(["suggested Ben 1"]);
  await decline(cem, plan, "two");
  await idle(ana, ben, cem);
  for (const person of [ana, ben, cem]) expect(await unreadOf(person, plan)).toEqual([]);
});

it("lists edits that crossed for both writers, and credits only the words that stand", async () => {
  const [ana, ben, cem] = await together(world, "Ana", "Ben", "Cem");
  const plan = await written(cem, cem.space, "Plan", "Wait one day here");
  await idle(ana, ben, cem);
  ben.browser.online.set(false);
  await edit(ana, plan, () => [paragraph("Wait six weeks here")]);
  await edit(ben, plan, () => [paragraph("Wait two months here")]);
  await idle(ana, cem);
  ben.browser.online.set(true);
  await expect.poll(() => toldOf(ana, plan), eventually).toEqual(["crossed Ben 1"]);
  await idle(ana, ben, cem);
  expect(await toldOf(ben, plan)).toEqual(["crossed Ana 1"]);
  const history = await cem.space.history.open(plan.note);
  const now = await history.read(history.versions.get()[0]?.key ?? "");
  history.close();
  const stands = plainText(now?.content ?? []).includes("six weeks") ? "Ana" : "Ben";
  const authors = new Set(now?.written?.map(([, author]) => author?.name));
  expect([...authors]).toEqual(["Cem", stands]);
  expect((await historyOf(cem, plan)).join()).not.toMatch(/sixtwo|twosix|weeksmonths|monthsweeks/u);
});

it("lists a crossing of the user's own devices in a private note", async () => {
  const [ana] = await together(world, "Ana");
  const mine = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const diary = await written(ana, mine, "Diary", "six weeks");
  await recordCrossing(ana, diary, [ana, ana]);
  await idle(ana);
  expect(await unreadOf(ana, diary)).toEqual(["crossed 1"]);
});

it("names who suggested and who accepted in the history, also after a compaction", async () => {
  const [ana, ben, cem] = await together(world, "Ana", "Ben", "Cem");
  const plan = await written(ana, ana.space, "Plan", "Dig 3 beds");
  await idle(ana, ben, cem);
  await compact(cem, plan);
  await suggest(ben, plan, "3", "4");
  await idle(ana, ben, cem);
  for (const person of [ana, cem])
    expect(await historyOf(person, plan)).toEqual(["Ana: Dig 3 beds"]);
  world.aheadMs += 600_000;
  await accept(ana, plan, "4");
  await idle(ana, ben, cem);
  world.aheadMs += 600_000;
  await append(ana, plan, "Sow");
  await idle(ana, ben, cem);
  const all = ["Ana: Dig 3 beds", "Ana: Dig 4 beds (Ben, Ana)", "Ana: Dig 4 beds\nSow"];
  expect(await historyOf(cem, plan)).toEqual(all);
  await compact(cem, plan);
  expect(await historyOf(cem, plan)).toEqual(all);
});

it("gives no credit to a device that only settles a crossing", async () => {
  const [ana, ben, cem, dan] = await together(world, "Ana", "Ben", "Cem", "Dan");
  const plan = await written(ana, ana.space, "Plan", "Meet");
  await idle(ana, ben, cem, dan);
  const unread = await dan.space.unreadNotes();
  await unread.dismissAll();
  await edit(ben, plan, () => [paragraph("Meet at 11:30")]);
  // Only the first update that sets the key spells it out.
  for (const digit of ["1", "0"]) {
    await idle(ana, ben, cem, dan);
    await inComments(cem, plan, ({ doc }) =>
      doc.transact(() => {
        const text = new FlatNote(doc).lines[0]?.parts[0]?.type as Y.XmlText;
        text.delete(11, 1);
        text.insert(11, digit);
        doc.getMap("meta").set("settled", [digit]);
      }),
    );
  }
  await idle(ana, ben, cem, dan);
  expect(await historyOf(dan, plan)).toEqual(["Ana: Meet", "Ben: Meet at 11:00"]);
  expect(await unreadOf(dan, plan)).toEqual(["changed Ben 0"]);
  const history = await dan.space.history.open(plan.note);
  const now = await history.read(history.versions.get()[0]?.key ?? "");
  history.close();
  expect(now?.written?.map(([count, author]) => `${author?.name} ${count}`)).toEqual([
    "Ana 4",
    "Ben 9",
  ]);
  await append(cem, plan, "Mine");
  await idle(cem, dan);
  expect((await historyOf(dan, plan)).slice(1)).toEqual([
    "Ben: Meet at 11:00",
    "Cem: Meet at 11:00\nMine",
  ]);
});

it.for([
  ["addition", 0, 1],
  ["addition", 1, 0],
  ["replacement", 0, 1],
  ["replacement", 1, 0],
] as const)(
  "keeps the text of an accepted %s once if one of two who accept it goes on editing (%i, %i)",
  async ([kind, first, second]) => {
    const people = await together(world, "Ana", "Ben");
    const [one, other] = [people[first], people[second]];
    const plan = await written(one, one.space, "Plan", "Sow beans");
    const [old, text] = kind === "addition" ? ["beans", "beans today"] : ["beans", "today"];
    await suggest(one, plan, old, text);
    await suggest(one, plan, "beans", "beans here");
    await idle(...people);
    other.browser.online.set(false);
    for (const person of people) await accept(person, plan, "today");
    await accept(other, plan, "here");
    await idle(one);
    other.browser.online.set(true);
    await idle(...people);
    for (const { space } of people) await space.notes.crossings.settle(plan.note);
    await idle(...people);
    const [line = ""] = await linesOf(one, plan);
    expect(line.split(" ").toSorted()).toEqual(`Sow ${text} here`.split(" ").toSorted());
    expect(await linesOf(other, plan)).toEqual([line]);
    expect(await threadsOf(one, plan)).toEqual(["here accepted", "today accepted"]);
  },
);

/** Its last line repeats the first, so only the context tells where a suggestion belongs. */
async function suggested() {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const plan = await written(ana, ana.space, "Plan", "Dig 3 beds");
  for (const line of ["Sow Kale", "Dig 3 beds"]) await append(ana, plan, line);
  await idle(ana, ben);
  await suggest(ben, plan, "3", "Quinces");
  await suggest(ben, plan, "beds", "beds Medlars");
  await suggest(ben, plan, "Sow", "Plums");
  await suggest(ben, plan, "Kale", "Leeks");
  await idle(ana, ben);
  await decline(ana, plan, "Plums");
  await accept(ana, plan, "Leeks");
  await inComments(ana, plan, async (comments) => {
    const thread = threadOf(comments, "Quinces");
    if (thread) await comments.answer(thread, "Why?");
  });
  await idle(ana, ben);
  return { ana, ben, plan };
}
const secrets = /Quinces|Medlars|Plums|Kale/u;

async function expectFollowed(user: User, place: NotePlace): Promise<void> {
  expect(await threadsOf(user, place)).toEqual([
    "Leeks accepted",
    "Medlars open",
    "Plums declined",
    "Quinces open",
  ]);
  const said = await inComments(user, place, (all) => threadOf(all, "Quinces")?.messages);
  expect(said?.map(({ text }) => text)).toEqual([
    expect.stringMatching(/Ben/u),
    expect.stringMatching(/Why\?$/u),
  ]);
  await accept(user, place, "Quinces");
  await accept(user, place, "Medlars");
  expect(await linesOf(user, place)).toEqual([
    "Dig 3 beds",
    "Sow Leeks",
    "Dig Quinces beds Medlars",
  ]);
}

const storedOf = (user: User, place: NotePlace) =>
  inComments(user, place, ({ doc, channel }) =>
    [asText(Y.encodeStateAsUpdate(doc)), ...channel.messages.get().map(({ text }) => text)].join(),
  );

it("moves suggestions to fewer readers, and erases them with the original", async () => {
  const { ana, ben, plan } = await suggested();
  await recordCrossing(ana, await written(ana, ana.space, "Unannounced", "six weeks"), [ana, ben]);
  const other = ana.space.catalog.notes.get().find(({ id }) => id !== plan.note)?.id ?? plan.note;
  await idle(ana, ben);
  expect(await recoverableOnDevice(ben.space.core)).toMatch(secrets);
  const space = await ana.tab.app.conversations.onlyMe(ana.space.tag);
  const move = async (place: NotePlace) => ({
    space,
    note: await (await sharingOf(ana, place)).move(space),
  });
  const [moved, unannounced] = [await move(plan), await move({ ...plan, note: other })];
  await idle(ana, ben);
  expect(await recoverableAtRelay(ana.space.core, relay.store)).not.toMatch(secrets);
  expect(await recoverableOnDevice(ben.space.core)).not.toMatch(secrets);
  expect((await historyOf(ana, moved)).join()).toContain("(Ben, Ana)");
  expect(await threadsOf(ana, unannounced)).toEqual(["two open"]);
  await expectFollowed(ana, moved);
});

it("leaves suggestions out of duplicates, templates, guests' copies and moves to more readers", async () => {
  const { ana, ben, plan } = await suggested();
  expect(await storedOf(ana, plan)).toMatch(secrets);
  const { notes } = ana.space;
  const ids = [await notes.duplicate(plan.note, "Copy"), await notes.newFromTemplate(plan.note)];
  const copies = ids.flatMap((note) => (note ? { ...plan, note } : []));
  const guest = await arrive(world, "Gus");
  const sharing = await sharingOf(ana, plan);
  const { tag } = await joined(guest.tab, await sharing.createLink("editor"));
  await idle(ana, guest);
  expect(await linesOf(guest, { space: tag, note: guestNoteId(tag) })).toContain("Sow Leeks");
  expect(await recoverableOnDevice(spaceOf(guest.tab, tag).core)).not.toMatch(secrets);

  const mine = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const diary = await written(ana, mine, "Diary", "Sow Leeks");
  await suggest(ana, diary, "Leeks", "Quinces");
  copies.push({ ...plan, note: await (await sharingOf(ana, diary)).move(plan.space) });
  await idle(ana, ben);
  expect(copies).toHaveLength(3);
  for (const copy of copies) {
    expect(await linesOf(ben, copy)).toContain("Sow Leeks");
    expect(await storedOf(ben, copy)).not.toMatch(secrets);
  }
});

it("brings a guest's suggestion to the note when the link closes, in no member's name", async () => {
  const [ana] = await together(world, "Ana");
  const plan = await written(ana, ana.space, "Plan", "six weeks");
  const guest = await arrive(world, "Gus");
  const sharing = await sharingOf(ana, plan);
  const { tag } = await joined(guest.tab, await sharing.createLink("editor"));
  const copy = { space: tag, note: guestNoteId(tag) };
  await idle(ana, guest);
  await suggest(guest, copy, "weeks", "months");
  await recordCrossing(guest, copy, [ana, ana]);
  await idle(ana, guest);
  await sharing.revokeLink(tag);
  await idle(ana, guest);
  expect(await toldOf(ana, plan)).toEqual(["suggested 2"]);
  const said = await inComments(ana, plan, (all) => threadOf(all, "months")?.messages[0]?.text);
  expect(said).toMatch(/^\*\*Gus\*\* \(via guest link\)/u);
  await accept(ana, plan, "months");
  expect(await linesOf(ana, plan)).toEqual(["six months"]);
});

it("exports suggestions, which work again in a copy of the space and in imported notes", async () => {
  const { ana } = await suggested();
  const files = new Map<string, string>();
  await exportSpace(ana.space, {
    write: async (path, text) => void files.set(path, text as string),
  });
  expect(files.get("comments/Plan.md")).toContain("Suggestion: “3” → “Quinces”");
  expect(files.get("comments/Plan.md")).toContain("Suggestion: “Sow” → “Plums” (declined)");
  expect(files.get("notes/Plan.md")).not.toMatch(secrets);

  const copy = spaceOf(ana.tab, (await ana.tab.app.copySpace(ana.space, "Copy")).tag);
  const chosen = Array.from(files, ([path, text]) =>
    Object.defineProperty(new File([text], path), "webkitRelativePath", {
      value: `export/${path}`,
    }),
  );
  const mine = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const options = { signal: new AbortController().signal, onProgress: () => {}, fileBytesMax: 1 };
  await mine.importNotes(await notesOfSpace(chosenVault(chosen)), options);
  await idle(ana);
  for (const { tag, catalog } of [copy, mine]) {
    const note = catalog.notes.get().find(({ title }) => title === "Plan")?.id;
    if (note === undefined) throw new Error("the note is missing");
    await expectFollowed(ana, { space: tag, note });
  }
});

it("erases suggestions with their note, and saves a late one privately for its author", async () => {
  const { ana, ben, plan } = await suggested();
  expect(await toldOf(ana, plan)).toEqual(["suggested Ben 2"]);
  ben.browser.online.set(false);
  const late = `${"Pears ".repeat(80)}Figs`;
  await suggest(ben, plan, "Leeks", late);
  await ana.space.catalog.trashNote(plan.note, true);
  await ana.space.deletion.request([plan.note]);
  await idle(ana);
  ben.browser.online.set(true);
  await idle(ana, ben);
  expect(await toldOf(ana, plan)).toEqual([]);
  expect(await recoverableAtRelay(ana.space.core, relay.store)).not.toMatch(secrets);
  for (const { space } of [ana, ben])
    expect(await recoverableOnDevice(space.core)).not.toMatch(secrets);
  const mine = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(ben.space.tag));
  const kept = mine.catalog.notes
    .get()
    .map(({ id }) => linesOf(ben, { space: mine.tag, note: id }));
  expect(await Promise.all(kept)).toEqual([[late]]);
});
