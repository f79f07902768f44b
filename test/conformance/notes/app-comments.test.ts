/** Posting, replying to, resolving and reading comments on notes, in whole apps. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  spaceOf,
  together,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { type NoteComments, draftName } from "@skein/client/runtime/comments/api.ts";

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
  line.insert(0, [new Y.XmlText("Carrots and beans")]);
  note.doc.getXmlFragment(note.fragment).push([line]);
  await note.close();
  return id;
}

const position = Y.encodeRelativePosition(new Y.RelativePosition(null, "content", null));
const place = { from: position, to: position, quote: "Carrots" };

/**
 * "Carrots✓: Ana Why? | Ben Because": the quoted text, whether it is resolved, and each comment
 * with its author.
 */
const saidIn = (comments: NoteComments) =>
  comments.threads
    .get()
    .map(({ mark, messages }) => {
      const about = `${mark.place?.quote ?? ""}${mark.isResolved ? "✓" : ""}`;
      const said = messages.map(({ authorName, text, isDeleted }) =>
        isDeleted ? "gone" : `${authorName} ${text}`,
      );
      return `${about}: ${said.join(" | ")}`;
    })
    .join(" / ");

const untilSaid = (comments: NoteComments, said: string) =>
  vi.waitFor(() => expect(saidIn(comments)).toBe(said), eventually);

it("comment threads on a selection or a whole note can be replied to, resolved and deleted", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const id = await notePlans(ana);
  const hers = await ana.space.comments.open(id);
  expect((await hers.add("Why?", place)).kind).toBe("posted");
  const his = await ben.space.comments.open(id);
  await untilSaid(his, "Carrots: Ana Why?");

  const [thread] = his.threads.get();
  if (thread === undefined) throw new Error("no thread");
  await his.answer(thread, "They keep");
  await his.add("Nice plan", undefined);
  await untilSaid(hers, "Carrots: Ana Why? | Ben They keep / : Ben Nice plan");
  his.resolve(thread, true);
  await untilSaid(hers, "Carrots✓: Ana Why? | Ben They keep / : Ben Nice plan");
  const [settled] = hers.threads.get();
  if (settled === undefined) throw new Error("no thread");
  hers.resolve(settled, false);
  await untilSaid(his, "Carrots: Ana Why? | Ben They keep / : Ben Nice plan");

  // A deletion can be undone. A thread without comments is not listed.
  const whole = his.threads.get()[1];
  if (whole === undefined) throw new Error("no thread");
  const takeBack = his.remove(whole, whole.messages[0]?.key ?? "");
  await untilSaid(his, "Carrots: Ana Why? | Ben They keep");
  expect(takeBack()).toBe(true);
  await untilSaid(his, "Carrots: Ana Why? | Ben They keep / : Ben Nice plan");
  his.close();
  hers.close();
});

it("comments stay as drafts until committed, even if the page closes", async () => {
  const [ana] = await together(world, "Ana");
  const id = await notePlans(ana);
  const comments = await ana.space.comments.open(id);
  await comments.add("Why?", undefined);
  const thread = await vi.waitFor(() => {
    const [first] = comments.threads.get();
    // It has a temporary id until it is committed.
    if (first?.name.includes("@") !== true) throw new Error("no thread yet");
    return first;
  }, eventually);
  const answer = draftName.answer(thread.name);
  comments.drafts.keep(draftName.words(place), "Carrots are", place);
  comments.drafts.keep(draftName.note, "All in all");
  comments.drafts.keep(answer, "Becau");
  comments.drafts.keep(answer, "Because");
  ana.tab.hide();
  ana.tab.die();

  const tab = await ana.browser.tab();
  const space = spaceOf(tab, ana.space.tag);
  const again = await space.comments.open(id);
  expect(again.drafts.places.get()).toEqual([place]);
  expect(again.drafts.of(draftName.words(place))).toBe("Carrots are");
  await untilSaid(again, ": Ana Why?");
  const [answered] = again.threads.get();
  if (answered === undefined) throw new Error("no thread");
  await again.answer(answered, "Because");
  await again.add("Carrots are", place);
  // Text typed since, which differs from the sent comment.
  again.drafts.keep(draftName.note, "All in all, fine");
  await again.add("All in all", undefined);
  await untilSaid(again, ": Ana Why? | Ana Because / Carrots: Ana Carrots are / : Ana All in all");
  await vi.waitFor(() => expect(again.drafts.places.get()).toEqual([]), eventually);
  again.close();
  const last = await space.comments.open(id);
  expect(last.drafts.of(answer)).toBe("");
  expect(last.drafts.of(draftName.note)).toBe("All in all, fine");
  last.drafts.forget(draftName.note);
  last.close();
});

it("comments are unread for others until read, and identify their note", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const id = await notePlans(ana);
  const hers = await ana.space.comments.open(id);
  await hers.add("@Ben look", place);
  const news = ben.space.comments.unreadCount(id);
  await vi.waitFor(() => expect(news.get()).toBe(1), eventually);
  const unread = await vi.waitFor(() => {
    const [first] = ben.space.chat.news.get();
    expect(first).toMatchObject({ note: id, count: 1, mentions: [{ excerpt: "@Ben look" }] });
    return first;
  }, eventually);
  expect(ben.space.comments.noteOf(unread?.channel ?? id)?.title).toBe("Plans");
  const his = await ben.space.comments.open(id);
  await untilSaid(his, "Carrots: Ana @Ben look");
  his.channel.markRead(his.threads.get()[0]?.messages[0]?.key ?? "");
  await vi.waitFor(() => expect(news.get()).toBe(0), eventually);
  expect(ana.space.comments.unreadCount(id).get()).toBe(0);
  his.close();
  hers.close();
});

it("comments are visible to read-only members, and are exported", async () => {
  const [ana] = await together(world, "Ana");
  const id = await notePlans(ana);
  const hers = await ana.space.comments.open(id);
  await hers.add("Why?", place);
  const { tab } = await arrive(world, "Rosa");
  const rosa = await joined(tab, await inviteFrom(ana.space, "reader"));
  const comments = await vi.waitFor(async () => {
    const opened = await rosa.comments.open(id);
    if (saidIn(opened) === "Carrots: Ana Why?") return opened;
    opened.close();
    throw new Error("not there yet");
  }, eventually);
  comments.close();

  const written = new Map<string, unknown>();
  await exportSpace(ana.space, {
    write: async (path, content) => void written.set(path, content),
  });
  expect(written.get("comments/Plans.md")).toMatch(/# Comments on Plans[^]*“Carrots”[^]*Why\?/u);
  const { notes } = JSON.parse(String(written.get("space.json"))) as { notes: unknown[] };
  expect(notes).toMatchObject([
    { comments: [{ about: "Carrots", messages: [{ author: "Ana", text: "Why?" }] }] },
  ]);
  hers.close();
});
