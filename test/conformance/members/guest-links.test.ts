/**
 * Sharing one note with people outside its space.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import * as Y from "yjs";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { readComments } from "@skein/client/runtime/export/comments.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import { commentMarks, type CommentPlace } from "@skein/shared/note/comment-places.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { Element } from "@skein/client/model/content/content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { syncGuestCopy } from "@skein/client/runtime/audiences/guest-copy.ts";
import { countMerge } from "@skein/client/runtime/audiences/merge-counts.ts";
import { withNote } from "@skein/client/runtime/audiences/note-pair.ts";
import { readRecords, recordCloser } from "@skein/client/runtime/audiences/records.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  spaceOf,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { recoverAt, restart, token, untilAt, untilHas } from "../../support/hosting.ts";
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
import { PeerHub } from "../../support/peer-hub.ts";
import { alsoOn } from "../../support/second-device.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));
const untilOut = ({ space }: Person) =>
  expect.poll(() => space.isRemoved.get(), eventually).toBe(true);

/** Lets the time pass in which restoring a trashed note keeps its links. */
async function outwaitUndo(...people: Person[]): Promise<void> {
  await idle(...people);
  world.aheadMs += 61_000;
}

async function visit(link: string, name = "Gus") {
  const person = await arrive(world, name);
  const space = await joined(person.tab, link);
  return { ...person, space, copy: { space: space.tag, note: guestNoteId(space.tag) } };
}

it("a guest's edits to a shared note sync through any device of the link's creator, until a member revokes the link", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const plan = await written(ben, ben.space, "Plan", "Dig");
  const map = await attach(ben, plan, "Map");
  const payroll = await attach(ben, await written(ben, ben.space, "Pay", "May"), "Payroll");
  const link = await (await sharingOf(ben, plan)).createLink("editor");
  const gus = await visit(link);
  await untilReads(gus, gus.copy, "Dig");
  const hosted = await untilHas(phone.tab, gus.space);
  await idle(ana, ben, phone, gus);
  for (const space of [gus.space, hosted])
    expect(space.people.authors().map(({ name }) => name)).toEqual(["Ben", "Gus"]);
  expect(await fileText(gus, gus.copy, map)).toBe("Map");

  await Promise.all([
    append(gus, gus.copy, "Sow"),
    edit(ana, plan, (now) => now.with(0, paragraph("Dig deep"))),
  ]);
  await append(gus, gus.copy, new Element("file", { file: payroll }, []));
  const seeds = await attach(gus, gus.copy, "Seeds");
  await expect.poll(() => fileText(ana, plan, seeds), eventually).toBe("Seeds");
  await untilReads(ana, plan, "Dig deep", "Sow");
  await untilReads(gus, gus.copy, "Dig deep", "Sow");
  await idle(ana, ben, phone, gus);
  expect(await fileText(gus, gus.copy, payroll)).toBeUndefined();

  ben.tab.close();
  await edit(gus, gus.copy, (now) => now.slice(1));
  await untilReads(ana, plan, "Sow");

  await phone.tab.app.setOffline(true);
  const sharing = await sharingOf(ana, plan);
  expect(sharing.links.get()).toEqual([{ space: gus.space.tag, role: "editor", creator: "Ben" }]);
  await expect(sharing.move(await ana.tab.app.conversations.onlyMe(ana.space.tag))).rejects.toThrow(
    "Revoke",
  );
  await sharing.revokeLink(gus.space.tag);
  await append(ana, plan, "Secret");
  await append(gus, gus.copy, "Late");
  await idle(ana, gus);
  expect(sharing.closingLinks.get()).toMatchObject([{ creator: "Ben" }]);
  await phone.tab.app.setOffline(false);
  await untilOut(gus);
  await expect
    .poll(() => phone.space.conversations.all.get().map(({ name }) => name.get()), eventually)
    .toEqual(["Only me"]);
  await expect.poll(() => sharing.closingLinks.get(), eventually).toEqual([]);
  expect([await linesOf(ana, plan), await linesOf(gus, gus.copy)]).toEqual([
    ["Sow", "Secret"],
    ["Sow", "Late"],
  ]);
  expect(await ana.tab.app.join(link)).toMatchObject({ reason: "unknown or revoked" });
});

it("on a private relay, a member can share a private note by read-only link, and a link over their quota is refused", async () => {
  restart(relay, { token });
  const { tab } = await arrive(world, "Ana");
  const tag = await tab.app.createSpace("Garden");
  await vi.waitUntil(async () => (await tab.app.enterToken(tag, token)) === "taken", eventually);
  const ben = await visit(await inviteFrom(spaceOf(tab, tag)), "Ben");
  const mine = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(tag));
  const poem = await written(ben, mine, "Poem", "Roses");
  await idle(ben);
  const sharing = await sharingOf(ben, poem);
  const link = await sharing.createLink("reader");
  const [gus, hal] = [await visit(link), await visit(link, "Hal")];
  await append(ben, poem, "Violets");
  await mine.notes.rename(poem.note, "Ode");
  await untilReads(gus, gus.copy, "Roses", "Violets");
  await expect
    .poll(() => gus.space.catalog.notes.get(), eventually)
    .toMatchObject([{ title: "Ode" }]);
  expect(gus.space.core.mayWrite).toBe(false);

  relay.memberSpacesMax = 0;
  await expect(sharing.createLink("reader")).rejects.toThrow("did not accept");
  await expect.poll(() => ben.space.sync.get().waiting, eventually).toBe(0);
  expect(sharing.links.get()).toHaveLength(1);
  await idle(ben, gus, hal);
  await mine.catalog.trashNote(poem.note, true);
  await outwaitUndo(ben);
  await Promise.all([gus, hal].map(untilOut));
});

it("a guest link's preview shows the note's title, and says that it is a note", async () => {
  const [ana] = await together(world, "Ana");
  const plan = await written(ana, ana.space, "Plan", "Dig");
  const link = await (await sharingOf(ana, plan)).createLink("reader");
  expect(await ana.tab.app.readInvite(link)).toMatchObject({ space: "Plan", isNote: true });
});

it("a guest copy is named after its note's current title, which its host's later devices cannot recover after a deletion", async () => {
  const [ana] = await together(world, "Ana");
  const phone = await alsoOn(world, ana);
  const { note } = await written(ana, ana.space, "Dismissal", "Dig");
  const sharing = await sharingOf(ana, { space: ana.space.tag, note });
  const link = await sharing.createLink("reader");
  const gus = await visit(link);
  const copies = [
    gus.space,
    await untilHas(ana.tab, gus.space),
    await untilHas(phone.tab, gus.space),
  ];
  const names = () => copies.map(({ name }) => name.get());
  await expect.poll(names, eventually).toEqual(copies.map(() => "Dismissal"));
  await ana.space.notes.rename(note, "Dismissal in May");
  await expect.poll(names, eventually).toEqual(copies.map(() => "Dismissal in May"));

  await ana.space.catalog.trashNote(note, true);
  await ana.space.deletion.request([note]);
  await untilOut(gus);
  await idle(ana, phone, gus);
  expect(gus.space.name.get()).toBe("Dismissal in May");
  const tablet = await alsoOn(world, ana, "tablet");
  await idle(ana, tablet);
  const recovered = [
    await recoverableOnDevice(tablet.tab.app.held.personalSpace()[0]),
    await recoverableAtRelay(gus.space.core, relay.store),
  ];
  expect(recovered.map((text) => text.includes("Dismissal"))).toEqual([false, false]);
});

it("a guest link is revoked when its creator is made read-only, even if they have unsent changes", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const plan = await written(ben, ben.space, "Plan", "Dig");
  const link = await (await sharingOf(ben, plan)).createLink("reader");
  const gus = await visit(link);
  await idle(ana, ben, gus);
  await ben.tab.app.setOffline(true);
  await ben.space.catalog.createNote("Unsent");
  await ana.space.setRole(ben.space.core.me, "reader");
  await idle(ana);
  await ben.tab.app.setOffline(false);
  await untilOut(gus);
  expect(await ana.tab.app.join(link)).toMatchObject({ reason: "unknown or revoked" });
});

it("a guest link is revoked when its creator, removed while offline, recovers their account on a new device", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const plan = await written(ben, ben.space, "Plan", "Dig");
  const link = await (await sharingOf(ben, plan)).createLink("reader");
  const gus = await visit(link);
  await idle(ana, ben, gus);
  await ben.tab.app.setOffline(true);
  await ana.space.removeMember(ben.space.core.me);
  await idle(ana);
  await recoverAt(world, ben.tab, relay);
  await untilOut(gus);
  expect(await ana.tab.app.join(link)).toMatchObject({ reason: "unknown or revoked" });
});

it.each(["leaves", "is removed", "finds the note deleted"])(
  "a guest link stops working when its creator %s",
  async (how) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const plan = await written(ben, ben.space, "Plan", "Dig");
    const sharing = await sharingOf(ben, plan);
    const link = await sharing.createLink("editor");
    const gus = await visit(link);
    await ana.space.people.restrictInvites(true);
    await idle(ana, ben, gus);
    await expect(sharing.createLink("reader")).rejects.toThrow("can invite");
    if (how === "leaves") await ben.tab.app.leave(ben.space.tag);
    else if (how === "is removed") await ana.space.removeMember(ben.space.core.me);
    else {
      await ben.tab.app.setOffline(true);
      await ana.space.catalog.trashNote(plan.note, true);
      await ana.space.deletion.request([plan.note]);
      await idle(ana);
      await ben.tab.app.setOffline(false);
    }
    await untilOut(gus);
    await expect
      .poll(() => ben.space.core.device.store.heads(gus.space.tag), eventually)
      .toEqual([]);
    expect(await ana.tab.app.join(link)).toMatchObject({ reason: "unknown or revoked" });
    expect(await recoverableAtRelay(gus.space.core, relay.store)).not.toContain("Dig");
    if (how !== "is removed") return;
    await ana.space.setRole(ben.space.core.me, "editor");
    await idle(ana);
    ben.tab.close();
    const back = await another(ben);
    await expect
      .poll(() => [back.space.isRemoved.get(), back.space.core.mayWrite], eventually)
      .toEqual([false, true]);
    await idle(ana, back);
    const { links } = await sharingOf(back, plan);
    await expect.poll(() => links.get(), eventually).toEqual([]);
  },
);

async function hosting() {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const plan = await written(ben, ben.space, "Plan", "Dig");
  const link = await (await sharingOf(ben, plan)).createLink("editor");
  const gus = await visit(link);
  await untilReads(gus, gus.copy, "Dig");
  await idle(ana, ben, gus);
  return { ana, ben, gus, plan, link };
}

it("only one of the link creator's devices merges a guest's edit, although neither has published its features", async () => {
  const silent = vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
  onTestFinished(() => silent.mockRestore());
  const { ana, ben, gus, plan } = await hosting();
  const phone = await alsoOn(world, ben);
  await untilHas(phone.tab, gus.space);
  await idle(ana, ben, phone, gus);
  const writers = [ben, phone].map(({ space }) => vi.spyOn(space.core, "append"));
  await append(gus, gus.copy, "Sow");
  await untilReads(ana, plan, "Dig", "Sow");
  await idle(ana, ben, phone, gus);
  expect(await linesOf(ana, plan)).toEqual(["Dig", "Sow"]);
  const merging = writers.filter(({ mock }) => mock.calls.some(([to]) => to === plan.note));
  expect(merging).toHaveLength(1);
});

it("guest edits do not reach a note while it is in the trash, and the link works again once it is restored", async () => {
  const { ana, ben, gus, plan, link } = await hosting();
  await ana.space.catalog.trashNote(plan.note, true);
  await append(gus, gus.copy, "Sow");
  await idle(ana, ben, gus);
  expect(await linesOf(ana, plan)).toEqual(["Dig"]);
  await ana.space.catalog.trashNote(plan.note, false);
  await untilReads(ana, plan, "Dig", "Sow");
  const hal = await visit(link, "Hal");
  await untilReads(hal, hal.copy, "Dig", "Sow");
  expect(gus.space.isRemoved.get()).toBe(false);
});

const inDoc = <T>({ tab }: Person, { space, note }: NotePlace, read: (doc: Y.Doc) => T) =>
  withNote({ space: spaceOf(tab, space), note }, ({ doc }) => read(doc));

async function comment(
  person: Person,
  at: NotePlace,
  [first = "", ...replies]: string[],
  place?: CommentPlace,
) {
  const comments = await spaceOf(person.tab, at.space).comments.open(at.note);
  await comments.add(first, place);
  const thread = await vi.waitUntil(
    () =>
      comments.threads
        .get()
        .find(({ messages: [head] }) => head?.text === first && comments.channel.nameOf(head.key)),
    eventually,
  );
  for (const reply of replies) await comments.answer(thread, reply);
  return { comments, thread };
}

it("a host's export has the guests' comments once, while the link is open and after it has closed", async () => {
  const { ana, ben, gus, plan } = await hosting();
  await comment(ana, plan, ["When?"]);
  await comment(gus, gus.copy, ["Why?", "And where?"]);
  await idle(ana, ben, gus);
  const exported = async () => {
    const files = new Map<string, unknown>();
    await ben.space.exportTo({ write: async (path, bytes) => void files.set(path, bytes) }, {});
    return String(files.get("comments/Plan.md")).match(/Gus|via guest link|[\w ]+\?/gu);
  };
  const asGuest = ["Why?", "And where?"].flatMap((text) => ["Gus", "via guest link", text]);
  expect(await exported()).toEqual(["When?", ...asGuest]);
  await (await sharingOf(ben, plan)).revokeLink(gus.space.tag);
  await expect.poll(() => ben.tab.app.space(gus.space.tag), eventually).toBeUndefined();
  expect(await exported()).toEqual(["When?", ...asGuest]);
});

async function threadsAt({ tab }: Person, { space, note }: NotePlace): Promise<string[][]> {
  const threads = await readComments(spaceOf(tab, space).core, note, {
    marks: new Map(),
    suggestions: [],
  });
  return threads.map(({ messages }) => messages.map(({ text }) => text));
}

const via = (name: string, text: string): string => `**${name}** (via guest link)\n${text}`;

async function untilClosed({ space }: Person): Promise<void> {
  await expect
    .poll(async () => (await readRecords(space.core)).links, eventually)
    .toMatchObject([{ isClosed: true }]);
}

it("revoking a guest link copies the guests' comments to the note, and leaves unsent text on the guest's device", async () => {
  const { ana, ben, gus, plan } = await hosting();
  await comment(ana, plan, ["Between ourselves"]);
  await append(gus, gus.copy, "Dig again");
  const place = await inDoc(gus, gus.copy, (doc) => {
    const text = (noteContent(doc).get(1) as Y.XmlElement).get(0);
    const at = (index: number, side: number) =>
      Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(text, index, side));
    return { from: at(0, 0), to: at(3, -1), quote: "Dig", exact: true } as const;
  });
  const { comments, thread } = await comment(gus, gus.copy, ["Twice?"], place);
  comments.resolve(thread, true);
  const longest = "🌱".repeat(limits.postBytesMax / 4);
  await comment(gus, gus.copy, [longest]);
  await idle(ana, ben, gus);
  await (await spaceOf(ben.tab, gus.space.tag).comments.open(gus.copy.note)).answer(thread, "Yes");
  await idle(ben, gus);
  await gus.tab.app.setOffline(true);
  await append(gus, gus.copy, "Unsent");
  await (await sharingOf(ana, plan)).revokeLink(gus.space.tag);
  await edit(ana, plan, (now) => [paragraph("Dig in secret"), ...now]);
  await untilClosed(ana);

  const [own, twice, long, ...more] = await threadsAt(ana, plan);
  expect([own, twice, more]).toEqual([
    ["Between ourselves"],
    [via("Gus", "Twice?"), via("Ben", "Yes")],
    [],
  ]);
  expect(long?.map((part) => part.slice(via("Gus", "").length)).join("")).toBe(longest);
  const marks = await inDoc(ana, plan, (doc) =>
    Array.from(commentMarks(doc).values(), ({ place: kept, isResolved }) => {
      const [from, to] = [kept?.from, kept?.to].map(
        (at) =>
          at && Y.createAbsolutePositionFromRelativePosition(Y.decodeRelativePosition(at), doc),
      );
      return [String(from?.type.toJSON()), from?.index, to?.index, isResolved];
    }),
  );
  expect(marks).toEqual([["Dig again", 0, 3, true]]);

  await gus.tab.app.setOffline(false);
  await untilOut(gus);
  gus.tab.close();
  const back = await another(gus);
  await untilReads(back, gus.copy, "Dig", "Dig again", "Unsent");
  await expect
    .poll(() => back.space.outbox.items.get(), eventually)
    .toMatchObject([{ kind: "note" }]);
  expect(await threadsAt(back, gus.copy)).toEqual([["Twice?", "Yes"], [longest]]);
});

it.each(["at once", "after waiting for a lost device"])(
  "a guest's last edit and comment reach the note when the link's creator leaves the space %s",
  async (when) => {
    const { ana, ben, gus, plan } = await hosting();
    if (when !== "at once") {
      const phone = await alsoOn(world, ben);
      await untilHas(phone.tab, gus.space);
      await idle(ben, phone, gus);
      await recordCloser(spaceOf(phone.tab, gus.space.tag).core);
      await idle(ben, phone, gus);
      phone.tab.close();
    }
    const { core } = spaceOf(ben.tab, gus.space.tag);
    const appendMembership = core.appendMembership.bind(core);
    vi.spyOn(core, "appendMembership").mockImplementation(async (operation, more) => {
      if (operation.kind !== "remove" || operation.member === core.me)
        return appendMembership(operation, more);
      await ben.tab.app.setOffline(true);
      await append(gus, gus.copy, "Sow");
      await comment(gus, gus.copy, ["Done"]);
      await idle(gus);
      const written = await appendMembership(operation, more);
      await core.untilApplied(written.head.to);
      await ben.tab.app.setOffline(false);
      return written;
    });
    await ben.tab.app.leave(plan.space);
    await untilClosed(ana);
    expect(await linesOf(ana, plan)).toEqual(["Dig", "Sow"]);
    expect(await threadsAt(ana, plan)).toEqual([[via("Gus", "Done")]]);
  },
  120_000,
);

it.each(["returns", "is lost"])(
  "guests' comments are saved to a trashed note exactly once, even if the device saving them crashes halfway and %s",
  async (fate) => {
    const { ana, ben, gus, plan } = await hosting();
    const phone = await alsoOn(world, ben);
    await untilHas(phone.tab, gus.space);
    await comment(gus, gus.copy, ["Why?", "And when?"]);
    await idle(ben, phone, gus);
    const replicaOf = ({ tab }: Person) => spaceOf(tab, gus.space.tag).core.replica;
    // The device that stops would lose an election.
    const [other, stopping] = replicaOf(ben) < replicaOf(phone) ? [ben, phone] : [phone, ben];
    other.tab.close();
    const { core } = stopping.space;
    const write = core.append.bind(core);
    let hasStopped = false;
    vi.spyOn(core, "append").mockImplementation(async (document, ...rest) => {
      if (document !== commentsOn(core.device.suite, plan.note)) return write(document, ...rest);
      await stopping.tab.app.setOffline(true);
      await write(document, ...rest);
      await core.untilApplied(core.head.get());
      stopping.tab.die();
      hasStopped = true;
      throw new Error("stopped");
    });
    await ana.space.catalog.trashNote(plan.note, true);
    await outwaitUndo(ana, stopping);
    await vi.waitUntil(() => hasStopped, eventually);
    if (fate === "is lost") world.aheadMs += 25 * 3_600_000;
    await idle(ana, await another(other));
    if (fate === "returns") {
      const back = await another(stopping);
      await back.tab.app.setOffline(false);
      await idle(ana, back);
    }
    await untilClosed(ana);
    expect(await threadsAt(ana, plan)).toEqual([[via("Gus", "Why?"), via("Gus", "And when?")]]);
  },
);

it.each(["a revocation", "the host's removal"])(
  "when %s ends a guest link, guest edits that had not reached the note are saved as a private note of the link's creator",
  async (cause) => {
    const { ana, ben, gus, plan, link } = await hosting();
    const hal = await visit(link, "Hal");
    await ben.tab.app.setOffline(true);
    await append(gus, gus.copy, "Sow");
    await untilReads(hal, hal.copy, "Dig", "Sow");
    await append(hal, hal.copy, "Reap");
    const seeds = await attach(hal, hal.copy, "Seeds");
    await expect.poll(() => fileText(gus, gus.copy, seeds), eventually).toBe("Seeds");
    await comment(hal, hal.copy, ["Done"]);
    const isRevoked = cause === "a revocation";
    if (isRevoked) await (await sharingOf(ben, plan)).revokeLink(gus.space.tag);
    else await ana.space.removeMember(ben.space.core.me);
    await idle(ana, gus, hal);
    await ben.tab.app.setOffline(false);
    const { kind, space } = await vi.waitUntil(() => ben.space.audiences.get()[1], eventually);
    const { id, title } = await vi.waitUntil(() => space.catalog.notes.get()[0], eventually);
    const kept = { space: space.tag, note: id };
    expect([kind, title]).toEqual(["me", "Plan (guest edits)"]);
    await untilReads(ben, kept, "Dig", "Sow", "Reap");
    expect(await fileText(ben, kept, seeds)).toBe("Seeds");
    await expect
      .poll(() => threadsAt(ben, isRevoked ? plan : kept), eventually)
      .toEqual([[via("Hal", "Done")]]);
    if (isRevoked) await untilClosed(ana);
    expect(await linesOf(ana, plan)).toEqual(["Dig"]);
  },
);

it("revoking a read-only guest link does not copy a guest's forged comment to the note", async () => {
  const [ana] = await together(world, "Ana");
  const plan = await written(ana, ana.space, "Plan", "Dig");
  const sharing = await sharingOf(ana, plan);
  const gus = await visit(await sharing.createLink("reader"));
  await idle(ana, gus);
  const { core } = gus.space;
  const runs: VerifiedBatch[] = [];
  core.onWritten.on(({ batch }) => runs.push(batch as VerifiedBatch));
  vi.spyOn(core, "mayWrite", "get").mockReturnValue(true);
  const post = draftPost("Forged", 1);
  if (post.kind !== "ready") throw new Error(post.kind);
  await core.append(commentsOn(core.device.suite, gus.copy.note), () => [post.operation]);
  gus.browser.closeAll();
  relay.stop();
  await relay.store.append(core.tag, runs);
  relay.start();
  await expect
    .poll(() => ana.space.core.device.store.heads(core.tag), eventually)
    .toContainEqual(expect.objectContaining({ replica: core.replica }));
  await sharing.revokeLink(core.tag);
  await untilClosed(ana);
  expect(await threadsAt(ana, plan)).toEqual([]);
});

it.each(["revoking", "trashing"])(
  "after %s ends a note's guest link, edits to the guests' copy no longer reach the note, even when the link's creator leaves",
  async (how) => {
    const { ana, ben, gus, plan } = await hosting();
    await ben.tab.app.setOffline(true);
    const { sync } = spaceOf(ben.tab, gus.space.tag);
    await expect.poll(() => sync.get().network.kind, eventually).not.toBe("connected");
    if (how === "revoking") await (await sharingOf(ben, plan)).revokeLink(gus.space.tag);
    else await ben.space.catalog.trashNote(plan.note, true);
    await append(ben, gus.copy, "Sow");
    await ben.tab.app.leave(ben.space.tag);
    await ben.tab.app.setOffline(false);
    await untilClosed(ana);
    expect(await linesOf(ana, plan)).toEqual(["Dig"]);
  },
);

it.each(["can edit", "cannot read"])(
  "the comments of a closing guest link follow a note that has moved to where its creator %s it",
  async (reach) => {
    const { ana, ben, gus, plan } = await hosting();
    const audience = await (reach === "can edit"
      ? ana.tab.app.conversations.start(plan.space, { kind: "direct", others: [ben.space.core.me] })
      : ana.tab.app.conversations.onlyMe(plan.space));
    await idle(ana, ben);
    await ben.tab.app.setOffline(true);
    await comment(gus, gus.copy, ["Why?"]);
    const sharing = await sharingOf(ana, plan);
    await sharing.revokeLink(gus.space.tag);
    const moved = { space: audience, note: await sharing.move(audience) };
    await idle(ana, gus);
    await ben.tab.app.setOffline(false);
    await untilClosed(ana);
    await idle(ana, ben);
    const kept = {
      space: await ben.tab.app.conversations.onlyMe(plan.space),
      note: gus.space.tag.slice(16, 32),
    };
    const threads =
      reach === "can edit" ? threadsAt(ana, moved) : threadsAt(ben, kept as NotePlace);
    expect(await threads).toEqual([[via("Gus", "Why?")]]);
    expect(await threadsAt(ana, plan)).toEqual([]);
  },
);

it("a guest who is typing as the link closes is offered the text that was not saved", async () => {
  const { ana, gus, plan } = await hosting();
  const open = await gus.space.notes.open(gus.copy.note);
  const text = (noteContent(open.doc).get(0) as Y.XmlElement).get(0) as Y.XmlText;
  const saved = new Y.XmlElement("paragraph");
  saved.push([new Y.XmlText("A saved paragraph")]);
  noteContent(open.doc).push([saved]);
  await idle(ana, gus);
  await (await sharingOf(ana, plan)).revokeLink(gus.space.tag);
  await vi.waitUntil(
    () => {
      text.insert(text.length, "!");
      return gus.space.isRemoved.get();
    },
    { ...eventually, interval: 20 },
  );
  const typed = text.toJSON();
  const { unfinished } = await gus.tab.app.devices.workJournal();
  await expect.poll(() => unfinished.get(), eventually).toMatchObject([{ text: typed }]);
});

it("neither a link's creator nor its guests connect directly, which would reveal their IP addresses", async () => {
  world.peers = new PeerHub();
  const { ben, gus, link } = await hosting();
  const hal = await visit(link, "Hal");
  await sleep(10_000);
  const peersIn = ({ tab }: Person, { tag }: Person["space"]) =>
    tab.app.link.status.get().spaces.get(tag)?.peers.direct.length;
  expect([ben, gus, hal].map((person) => peersIn(person, gus.space))).toEqual([0, 0, 0]);
  expect(peersIn(ben, ben.space)).toBe(1);
});

it("a guest link's creator can leave only online, the last edits then reach the note, and rejoining does not bring the link back", async () => {
  const { ana, ben, gus, plan } = await hosting();
  await ben.tab.app.setOffline(true);
  await comment(gus, gus.copy, ["Why?"]);
  await append(ben, gus.copy, "Sow");
  await idle(ben, gus);
  await expect(ben.tab.app.leave(ben.space.tag)).rejects.toThrow("Connect before you leave");
  await ben.tab.app.setOffline(false);
  const { sync } = spaceOf(ben.tab, gus.space.tag);
  await expect.poll(() => sync.get().network.kind, eventually).toBe("connected");
  await ben.tab.app.leave(ben.space.tag);
  await untilReads(ana, plan, "Dig", "Sow");
  await expect
    .poll(() => [ben.tab.app.space(plan.space), ana.space.members.get().length], eventually)
    .toEqual([undefined, 1]);
  await idle(ana, ben);
  expect(await threadsAt(ana, plan)).toEqual([[via("Gus", "Why?")]]);
  await joined(ben.tab, await inviteFrom(ana.space));
  await expect.poll(() => ana.space.members.get().length, eventually).toBe(2);
  const { links, closingLinks } = await sharingOf(ana, plan);
  await expect.poll(() => [links.get(), closingLinks.get()], eventually).toEqual([[], []]);
});

it("a guest's edit appears in the note once, even if two devices merged it independently", async () => {
  const { ana, ben, gus, plan } = await hosting();
  const phone = await alsoOn(world, ben);
  await untilHas(phone.tab, gus.space);
  await idle(ben, phone, gus);
  const hosts = [ben, phone];
  // Holds back merges until both devices have the edit and are cut off.
  const apart = Promise.withResolvers<void>();
  for (const { space } of hosts) {
    const { platform, name } = space.core.device;
    void platform.locks.request(`${name}/copying/${plan.note}`, () => apart.promise);
  }
  await edit(gus, gus.copy, () => [paragraph("Dig deep"), paragraph("Sow")]);
  for (const host of hosts) await untilReads(host, gus.copy, "Dig deep", "Sow");
  for (const { tab } of hosts) await tab.app.setOffline(true);
  apart.resolve();
  for (const { tab, space } of hosts)
    await syncGuestCopy({ space, note: plan.note }, spaceOf(tab, gus.space.tag), "editor");
  for (const { tab } of hosts) await tab.app.setOffline(false);
  await idle(ana, ben, phone, gus);
  await untilReads(ana, plan, "Dig deep", "Sow");
  await expect.poll(() => linesOf(gus, gus.copy), eventually).toEqual(["Dig deep", "Sow"]);
});

it("a note and its copy for guests are not merged until both have recorded the previous merge", async () => {
  const { ben, gus, plan } = await hosting();
  const [source, guests] = [{ ...plan, space: ben.space }, spaceOf(ben.tab, gus.space.tag)];
  await withNote(source, (note) => countMerge(guests.core, gus.copy.note, note));
  await append(ben, gus.copy, "Sow");
  await syncGuestCopy(source, guests, "editor");
  expect(await linesOf(ben, plan)).toEqual(["Dig"]);
  await withNote({ ...gus.copy, space: guests }, (copy) =>
    countMerge(guests.core, gus.copy.note, copy),
  );
  await untilReads(ben, plan, "Dig", "Sow");
});

it("after a space moves to another relay, guests' edits still arrive and private notes can be recovered there", async () => {
  const { ana, ben, gus, plan } = await hosting();
  const next = world.relay("https://new.test");
  const mine = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(plan.space));
  const diary = await written(ben, mine, "Diary", "Plums");
  await (await ana.space.relay()).announce(next.origin);
  await untilAt(gus.space, next);
  await expect.poll(() => relay.connectionCount, eventually).toBe(0);
  relay.stop();
  await append(gus, gus.copy, "Sow");
  await untilReads(ana, plan, "Dig", "Sow");
  await untilReads({ tab: await recoverAt(world, ben.tab, next) }, diary, "Plums");
});
