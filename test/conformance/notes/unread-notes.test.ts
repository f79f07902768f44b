/**
 * What *Unread* lists about notes, in whole apps.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { chosenVault } from "@skein/client/model/import/vault-file.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { noteSnapshot } from "@skein/client/runtime/notes/note-snapshot.ts";
import { storeNoteHistory } from "@skein/client/runtime/notes/past.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { replaceTail } from "@skein/shared/device/tail-rows.ts";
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
import { untilIdle } from "../../support/idle.ts";
import {
  append,
  edit,
  paragraph,
  sharingOf,
  untilReads,
  written,
} from "../../support/note-places.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Pick<Person, "browser">[]) =>
  untilIdle(...people.map(({ browser }) => browser));

async function linesIn(space: Space): Promise<string[]> {
  const { lines, state } = await (await space.unreadNotes()).read();
  expect(state).toBe("current");
  const tree = space.catalog.tree.get();
  return lines
    .map(({ kind, note, by, items }) => {
      const [{ kind: act, size } = {}] = items;
      const what = kind === "note" ? act : `${kind} ${items.length}`;
      const amount = kind === "note" && size && `+${size.added} -${size.removed}`;
      const names = by.map((member) => space.core.nameOf(member)).join();
      return [names, what, note && tree.get(note)?.title, amount].filter(Boolean).join(" ");
    })
    .sort();
}

/** Ana has written "Plan" before Ben arrives. */
async function arrived(role: "editor" | "reader" = "editor") {
  const [ana] = await together(world, "Ana");
  const plan = await written(ana, ana.space, "Plan", "Dig 3 beds");
  const person = await arrive(world, "Ben");
  const ben = { ...person, space: await joined(person.tab, await inviteFrom(ana.space, role)) };
  await idle(ana, ben);
  expect(await linesIn(ben.space), "a newcomer has nothing unread").toEqual([]);
  return { ana, ben, plan };
}

/** Keeps the note on screen until it counts as read. Resolves with the text that was seen before. */
async function look({ space }: Pick<Person, "space">, { note }: NotePlace) {
  const unread = await space.unreadNotes();
  const open = await space.notes.open(note);
  const stop = unread.view(note);
  const changes = await unread.changesIn(note);
  await space.core.device.scheduler.sleep(1_500);
  await open.close();
  stop();
  return changes?.before && plainText(changes.before).trim();
}

const importInto = (space: Space, count: number) =>
  space.importNotes(
    chosenVault(Array.from({ length: count }, (_, at) => new File(["Fee: 10"], `Page ${at}.md`))),
    { signal: new AbortController().signal, onProgress: () => {}, fileBytesMax: 1 },
  );

it.for(["editor", "reader"] as const)(
  "lists what others added, changed and trashed until the %s has seen it on any device",
  async (role) => {
    const { ana, ben, plan } = await arrived(role);
    const phone = await alsoOn(world, ben);
    const old = await written(ana, ana.space, "Old", "Weeds");
    await idle(ana, ben);
    await look(ben, old);
    await edit(ana, plan, () => [paragraph("Dig 4 deep beds")]);
    const seeds = await written(ana, ana.space, "Seeds", "Beans and peas");
    const empty = { ...plan, note: await ana.space.catalog.createNote("Empty") };
    await ana.space.catalog.trashNote(old.note, true);
    await idle(ana, ben, phone);
    const all = [
      "Ana added Empty",
      "Ana added Seeds +3 -0",
      "Ana changed Plan +2 -1",
      "Ana trashed Old",
    ];
    expect(await linesIn(ben.space)).toEqual(all);
    expect(await linesIn(phone.space)).toEqual(all);
    expect(await linesIn(ana.space)).toEqual([]);

    expect(await look(phone, plan)).toBe("Dig 3 beds");
    for (const place of [seeds, empty, old]) expect(await look(phone, place)).toBeUndefined();
    await idle(ana, ben, phone);
    // Without `read`, which would check again.
    const { list } = await ben.space.unreadNotes();
    await expect.poll(() => list.get().lines, eventually).toEqual([]);
    await ana.space.catalog.trashNote(old.note, false);
    await ana.space.catalog.trashNote(old.note, true);
    await expect.poll(() => [...list.get().marked], eventually).toEqual([old.note]);
  },
);

it("keeps private read marks across devices, and leaves the user's own edits out of a change", async () => {
  const { ana, ben, plan } = await arrived();
  await ben.space.core.device.privacy.set(ben.space.tag, false);
  const phone = await alsoOn(world, ben);
  await append(phone, plan, "Mine first");
  await written(phone, phone.space, "Diary", "Rain");
  await idle(ana, ben, phone);
  expect(await linesIn(ben.space)).toEqual([]);
  await append(ana, plan, "Hers");
  await idle(ana, phone);
  await append(phone, plan, "Mine last");
  await idle(ana, ben, phone);
  expect(await linesIn(ben.space)).toEqual(["Ana changed Plan +1 -0"]);
  expect(await look(phone, plan)).toBe("Dig 3 beds\nMine first\nMine last");
  await idle(ben, phone);
  expect(await linesIn(ben.space)).toEqual([]);
});

it("shows an import and a list as one line each, but a later edit of an imported note separately", async () => {
  const { ana, ben, plan } = await arrived();
  const { catalog } = ana.space;
  await importInto(ana.space, 30);
  for (const title of ["Row 1", "Row 2"]) await catalog.createNote(title, { parent: plan.note });
  const note = catalog.notes.get().find(({ title }) => title === "Page 7")?.id ?? plan.note;
  await edit(ana, { ...plan, note }, () => [paragraph("Fee: 70")]);
  await idle(ana, ben);
  const edited = "Ana changed Page 7 +1 -1";
  expect(await linesIn(ben.space)).toEqual([edited, "Ana imported 30", "Ana rows 2 Plan"]);
  const unread = await ben.space.unreadNotes();
  for (const line of unread.list.get().lines)
    if (line.kind === "imported") await unread.dismiss(line);
  await look(ben, plan);
  expect(await linesIn(ben.space)).toEqual([edited]);
  expect(await look(ben, { ...plan, note })).toBe("Fee: 10");
});

it("marks everything as read for a device that is linked later, and lists what follows", async () => {
  const { ana, ben, plan } = await arrived();
  await importInto(ana.space, 3);
  await append(ana, plan, "Sow");
  await idle(ana, ben);
  expect(await linesIn(ben.space)).toHaveLength(2);
  await (await ben.space.unreadNotes()).dismissAll();
  expect(await linesIn(ben.space)).toEqual([]);
  await append(ana, plan, "Water well");
  const phone = await alsoOn(world, ben);
  await idle(ana, ben, phone);
  expect(await linesIn(phone.space)).toEqual(["Ana changed Plan +2 -0"]);
});

it("marks a changed note's folders, and omits muted folders and blocked members", async () => {
  const { ana, ben, plan } = await arrived();
  const folder = await ana.space.catalog.createFolder("Beds");
  await ana.space.catalog.moveNote(plan.note, folder, "last");
  await append(ana, plan, "Sow");
  await idle(ana, ben);
  const unread = await ben.space.unreadNotes();
  expect((await unread.read()).marked).toEqual(new Set([plan.note, folder]));
  await unread.setMuted(folder, true);
  await append(ana, plan, "Water");
  await written(ana, ana.space, "Seeds", "Beans");
  await idle(ana, ben);
  expect(await linesIn(ben.space)).toEqual(["Ana added Seeds +1 -0"]);
  await unread.setMuted(folder, false);
  const all = ["Ana added Seeds +1 -0", "Ana changed Plan +2 -0"];
  expect(await linesIn(ben.space)).toEqual(all);
  const moderation = await ben.space.moderation();
  await moderation.setBlocked(ana.space.core.me, true);
  expect(await linesIn(ben.space)).toEqual([]);
  await moderation.setBlocked(ana.space.core.me, false);
  expect(await linesIn(ben.space)).toEqual(all);
});

it("lists the first note of a conversation, and keeps a change through a compaction", async () => {
  const { ana, ben, plan } = await arrived();
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others,
  });
  await vi.waitFor(() => spaceOf(ben.tab, tag), eventually);
  await idle(ana, ben);
  await written(ana, spaceOf(ana.tab, tag), "Pay", "May");
  await look(ben, plan);
  await append(ana, plan, "Sow");
  await idle(ana, ben);
  expect(await linesIn(spaceOf(ben.tab, tag))).toEqual(["Ana added Pay +1 -0"]);
  const { core, reads } = ben.space;
  await storeNoteHistory(core, plan.note, reads.mark(plan.note));
  const snapshot = await noteSnapshot(core, plan.note);
  if (snapshot === undefined) throw new Error("no snapshot");
  const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending];
  await core.device.kv.write(scope, "relaxed", (tx) =>
    replaceTail(tx, core.tag, plan.note, snapshot.bytes, snapshot.upTo),
  );
  expect(await linesIn(ben.space)).toEqual(["Ana changed Plan +1 -0"]);
  expect(await look(ben, plan)).toBe("Dig 3 beds");
});

it("does not tell a guest that the host changed a note which only the guest edited", async () => {
  const [ana] = await together(world, "Ana");
  const plan = await written(ana, ana.space, "Plan", "Dig");
  const person = await arrive(world, "Gus");
  const link = await (await sharingOf(ana, plan)).createLink("editor");
  const gus = { ...person, space: await joined(person.tab, link) };
  const copy = { space: gus.space.tag, note: guestNoteId(gus.space.tag) };
  await untilReads(gus, copy, "Dig");
  await idle(ana, gus);
  await look(gus, copy);
  await append(gus, copy, "Sow");
  await untilReads(ana, plan, "Dig", "Sow");
  await idle(ana, gus);
  const { core, reads } = gus.space;
  const last = (await core.device.models.document(core.tag, copy.note)).updates.at(-1)?.id;
  expect(last && core.memberOf(last.replica), "the host stored its merge base").toBe(
    ana.space.core.me,
  );
  expect(last?.seq).toBeGreaterThan((last && reads.mark(copy.note).get(last.replica)) ?? 0);
  expect(await look(gus, copy)).toBeUndefined();

  await append(ana, plan, "Water");
  await untilReads(gus, copy, "Dig", "Sow", "Water");
  await idle(ana, gus);
  expect(await look(gus, copy)).toBe("Dig\nSow");
});
