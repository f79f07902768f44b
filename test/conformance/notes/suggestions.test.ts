/** Making, announcing, discussing and deciding suggestions, in whole apps. */
import { afterEach, beforeEach, expect, it } from "vitest";
import * as Y from "yjs";
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import { announceSuggestions } from "@skein/client/runtime/comments/announce-suggestions.ts";
import { NoteSuggestions } from "@skein/client/runtime/comments/suggestions-api.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { recordSuggestion } from "@skein/shared/note/suggestions.ts";
import { eventually, type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function notePlans({ space }: Person): Promise<DocumentId> {
  const id = await space.catalog.createNote("Plans");
  const note = await space.notes.open(id);
  const line = new Y.XmlElement("paragraph");
  line.insert(0, [new Y.XmlText("Sow in six weeks")]);
  noteContent(note.doc).push([line]);
  await note.close();
  return id;
}

async function open({ space }: Person, note: DocumentId) {
  const comments = await space.comments.open(note);
  const text = () => new FlatNote(comments.doc).text;
  await expect.poll(text, eventually).toContain("Sow");
  return {
    comments,
    text,
    suggestions: new NoteSuggestions(space, comments),
    six: () => new FlatNote(comments.doc).placeAt(7, 10),
    thread: () => comments.threads.get()[0]!,
    threads: () =>
      comments.threads
        .get()
        .map(({ suggestion, messages }) => [
          suggestion?.decision?.kind ?? "open",
          ...messages.map((message) => message.text).toSorted(),
        ]),
  };
}

it("a suggestion in a locked note can be discussed and withdrawn, and is accepted once it is unlocked", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await notePlans(ana);
  const locks = await ana.space.notes.locks();
  await locks.lock(note);
  const [hers, his] = [await open(ana, note), await open(ben, note)];
  await expect.poll(() => his.comments.readOnly.get(), eventually).toBe(true);
  expect(await his.suggestions.suggest(his.six(), "six")).toBe("same");
  expect(await his.suggestions.suggest(his.six(), "x".repeat(5_001))).toBe("too long");
  expect(await his.suggestions.suggest(his.six(), "`` @Ana")).toBe("suggested");
  await expect.poll(hers.threads, eventually).toEqual([["open"]]);
  const news = () => ana.space.chat.news.get().map(({ count, mentions }) => [count, mentions]);
  await expect.poll(news, eventually).toEqual([[1, []]]);

  const { name } = hers.thread();
  await hers.comments.answer(hers.thread(), "Why?");
  his.suggestions.decline(name);
  await expect.poll(hers.threads, eventually).toEqual([["withdrawn", "Why?"]]);
  hers.suggestions.reopen(name);
  expect(hers.suggestions.accept(name)).toBe("refused");
  await locks.unlock(note);
  await expect.poll(() => hers.suggestions.accept(name), eventually).toBe("accepted");
  await expect.poll(his.threads, eventually).toEqual([["accepted", "Why?"]]);
  expect(his.text()).toBe("Sow in `` @Ana weeks");
  expect(his.thread().suggestion?.decision?.by).toBe(ana.space.core.me);
});

it("a crossing that two devices announce is one thread with all replies, and mentions both authors", async () => {
  const people = await together(world, "Ana", "Ben", "Cy");
  const [ana, ben, cy] = people;
  const note = await notePlans(ana);
  const views = await Promise.all(people.map((each) => open(each, note)));
  const crossing = { against: ana.space.core.me };
  const runs = [{ text: "two", marks: {} }];
  const suggestion = { name: "x", replaced: "six", runs, by: ben.space.core.me, crossing, atMs: 1 };
  for (const { tab } of people) await tab.app.setOffline(true);
  for (const [at, { space }] of people.entries()) {
    const { comments, six, thread } = views[at]!;
    recordSuggestion(comments.doc, suggestion, six());
    // Cy replies to a suggestion that has no message.
    if (space !== cy.space)
      for (const _ of ["first", "again"])
        await announceSuggestions(space.core, { id: note, doc: comments.doc }, [suggestion]);
    await comments.answer(thread(), `Reply ${at}`);
  }
  for (const { tab } of people) await tab.app.setOffline(false);
  for (const { threads, thread } of views) {
    await expect.poll(threads, eventually).toEqual([["open", "Reply 0", "Reply 1", "Reply 2"]]);
    expect(thread().announcements).toHaveLength(2);
  }
  const mentions = () => people.map(({ space }) => space.chat.news.get()[0]?.mentions.length);
  await expect.poll(mentions, eventually).toEqual([1, 1, 0]);
});

it.each([
  ["two", 0],
  ["two", 1],
  ["two\nlong", 0],
  ["two\nlong", 1],
])(
  "%j is merged once if two members accept it apart, and accepter %i types on",
  async (text, who) => {
    const people = await together(world, "Ana", "Ben");
    const note = await notePlans(people[0]);
    const views = await Promise.all(people.map((each) => open(each, note)));
    const idle = () => untilIdle(...people.map(({ browser }) => browser));
    await views[0]!.suggestions.suggest(views[0]!.six(), text);
    await idle();
    for (const { tab } of people) await tab.app.setOffline(true);
    for (const { suggestions, thread } of views)
      expect(suggestions.accept(thread().name)).toBe("accepted");
    const { doc } = views.toSorted((a, b) => a.comments.doc.clientID - b.comments.doc.clientID)[
      who
    ]!.comments;
    (new FlatNote(doc).lines[0]!.parts[0]!.type as Y.XmlText).insert(10, "!");
    await idle();
    for (const { tab } of people) await tab.app.setOffline(false);
    await idle();
    for (const { space } of people) await space.notes.crossings.settle(note);
    await idle();
    for (const each of views) {
      expect(each.text()).toBe(`Sow in ${text.replace("two", "two!")} weeks`);
      expect(each.threads()).toEqual([["accepted"]]);
    }
  },
);
