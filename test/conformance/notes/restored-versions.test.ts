/** What restoring a version does with the text that the version never had. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import { suggestedText, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { Element } from "@skein/client/model/content/content.ts";
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import { locateSuggestion } from "@skein/client/model/suggestions/locate-suggestion.ts";
import { accept } from "@skein/client/model/suggestions/accept.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { eventually, type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { apart, compact, idle } from "../../support/edits-apart.ts";
import { append, edit, linesOf, paragraph, untilReads } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const setLines = (person: Person, place: NotePlace, ...lines: string[]) =>
  edit(person, place, () => lines.map(paragraph));

/** A note with a named version of these lines. */
async function saved(person: Person, ...lines: string[]): Promise<NotePlace> {
  const { space } = person;
  const place = { space: space.tag, note: await space.catalog.createNote("Plan") };
  await setLines(person, place, ...lines);
  const history = await space.history.open(place.note);
  await history.name(history.versions.get()[0].key, "Good");
  history.close();
  return place;
}

async function restore({ space }: Person, { note }: NotePlace) {
  const history = await space.history.open(note);
  const restored = await history.restore(history.named.get()[0].key);
  history.close();
  if (restored.kind !== "restored") throw new Error(restored.kind);
  return restored;
}

/** The open suggestions of restores, as "author: line[replaced|suggested]line". */
async function suggested({ space }: Person, { note }: NotePlace): Promise<string[]> {
  const open = await space.notes.loaded.carry(note);
  const marks = commentMarks(open.doc);
  const flat = new FlatNote(open.doc);
  const all = [...suggestionStates(open.doc).values()]
    .filter(({ name, decision }) => name.startsWith("restore") && decision === undefined)
    .map((each) => {
      const { from, to, text } = locateSuggestion(flat, each.replaced, marks.get(each.name)!.place);
      expect(text).toBe(each.replaced);
      const line = flat.lineAt(from)!;
      const [start, end] = [flat.text.slice(line.from, from), flat.text.slice(to, line.to)];
      return `${space.core.nameOf(each.by!)}: ${start}[${text}|${suggestedText(each)}]${end}`;
    });
  await open.close();
  return all.sort();
}

const untilSuggested = (person: Person, place: NotePlace, ...all: string[]) =>
  expect.poll(() => suggested(person, place), { ...eventually, interval: 200 }).toEqual(all);

it.each(["writer", "wiper"])(
  "text typed offline during a wipe becomes its author's suggestion, if the %s reconnects first",
  async (first) => {
    const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
    const place = await saved(ana, "Carrots", "Beans");
    await idle(ana, ben, cleo);
    await apart(first === "writer" ? [ben, cleo] : [cleo, ben], async () => {
      await append(ben, place, "Order kale");
      await append(ben, place, "Call the farm");
      await setLines(cleo, place);
    });
    await untilReads(ana, place, "Order kale", "Call the farm");
    await idle(ana);
    await compact(ana, place.note);
    const restored = await restore(ana, place);
    expect(await linesOf(ana, place)).toEqual(["Carrots", "Beans"]);
    expect(restored.suggestionCount).toBe(1);
    await untilSuggested(ben, place, "Ben: Beans[|\nOrder kale\nCall the farm]");
    const comments = await ben.space.comments.open(place.note);
    const crossings = () => comments.threads.get().map(({ suggestion }) => suggestion?.crossing);
    await expect
      .poll(crossings, eventually)
      .toContainEqual({ against: ana.space.core.me, isRestore: true });
    comments.close();
    const unread = await ben.space.unreadNotes();
    const told = async () =>
      (await unread.read()).lines.flatMap(({ items }) => items.filter((each) => each.suggestions));
    await expect
      .poll(told, eventually)
      .toContainEqual(expect.objectContaining({ kind: "restored", by: [ana.space.core.me] }));

    await restored.takeBack();
    await untilReads(ben, place, "Order kale", "Call the farm");
    await untilSuggested(ben, place);
  },
);

it("suggests whole words in their place, and nothing for moved text or the restorer's own", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const place = await saved(ana, "We meet at 10:00 in the shed", "Bring gloves", "Tea after");
  await append(ana, place, "My own line");
  await idle(ana, ben);
  await edit(ben, place, ([, , tea, own]) => [
    paragraph("Agenda"),
    paragraph("We meet at 11:00 in the shed"),
    ...[tea, own],
    new Element("blockquote", {}, [paragraph("Bring gloves")]),
  ]);
  await idle(ana, ben);
  expect((await restore(ana, place)).suggestionCount).toBe(2);
  await untilSuggested(
    ben,
    place,
    "Ben: We meet at [10:00|11:00] in the shed",
    "Ben: [|Agenda\n]We meet at 10:00 in the shed",
  );
  const open = await ben.space.notes.loaded.carry(place.note);
  for (const name of suggestionStates(open.doc).keys())
    expect(accept(open.doc, name, { by: ben.space.core.me, atMs: 0 })).toBe("accepted");
  await open.close();
  await untilReads(
    ana,
    place,
    "Agenda",
    "We meet at 11:00 in the shed",
    "Bring gloves",
    "Tea after",
  );
});

it("gathers an author's lines in one suggestion if a restore changes many", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const lines = Array.from({ length: 31 }, (_, at) => `Bed number ${at}`);
  const place = await saved(ana, ...lines);
  await idle(ana, ben);
  const changed = lines.map((line) => `${line} dug`);
  await setLines(ben, place, ...changed);
  await idle(ana, ben);
  expect((await restore(ana, place)).suggestionCount).toBe(1);
  await untilSuggested(ana, place, `Ben: Bed number 30[|\n${changed.join("\n")}]`);
});
