/**
 * Two members change one time while apart, and their stored edits are compacted or replaced by a
 * space snapshot before they meet.
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { lastRebase } from "@skein/client/engine/core/rebased.ts";
import { compactTails } from "@skein/client/engine/core/tail-compaction.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { withSnapshots } from "@skein/client/runtime/notes/compaction.ts";
import { readMergeInput } from "@skein/client/runtime/notes/merge-input.ts";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { notesWithRetainedEdits } from "@skein/shared/device/retained-edit-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { beforeEach, expect, it } from "vitest";
import type * as Y from "yjs";
import { another, type Talker, talking } from "../../support/app-people.ts";
import { chatUntilPruneCommand } from "../../support/archive-suite.ts";
import { ArchiveWorld, eagerSnapshots, onlyConfirming } from "../../support/archive-world.ts";
import { idle } from "../../support/chatting.ts";
import { append, linesOf, written } from "../../support/note-places.ts";
import { PeerHub } from "../../support/peer-hub.ts";
import { suggestedLines, typeIn } from "../../support/typist.ts";

const at = (time: string): string => `We meet at ${time} today.`;

let world: ArchiveWorld;
let ana: Talker;
let ben: Talker;
let cleo: Talker;
let note: DocumentId;

beforeEach(() => {
  world = ArchiveWorld.inMemory();
  world.snapshots = onlyConfirming;
});

async function shareNote(): Promise<void> {
  [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const place = await written(ana, ana.space, "Plan", at("10:00"));
  note = place.note;
  for (const line of ["Ana: ", "Ben: "]) await append(ana, place, line);
  await idle(ana, ben, cleo);
}

const setOffline = (isOffline: boolean, ...people: Talker[]) =>
  Promise.all(people.map(({ tab }) => tab.app.setOffline(isOffline)));

const toEleven = ({ space }: Talker) =>
  typeIn(space, note, (typist) => typist.typeOver("0", "1", "at 1"));
const toHalfPast = ({ space }: Talker) =>
  typeIn(space, note, (typist) => typist.typeOver("0", "3", ":"));

/** Runs what the leader tab runs once a minute. */
async function runCompaction({ space }: Talker): Promise<void> {
  const { kv } = space.core.device;
  const epoch = await kv.read([stores.leadership], (tx) => tx.get(stores.leadership, "epoch"));
  const leading = { epoch: epoch as number, onFenced: () => {} };
  await compactTails(withSnapshots(space, leading), () => false);
}

/** Types in the person's own line, with one update for each text, until the tail is compacted. */
async function typeAndCompact(person: Talker, texts = Array<string>(510).fill("x")): Promise<void> {
  const { core, notes, tag } = person.space;
  const open = await notes.loaded.carry(note);
  const block = noteContent(open.doc).get(person === ana ? 1 : 2) as Y.XmlElement;
  const line = block.get(0) as Y.XmlText;
  for (const text of texts) {
    line.insert(line.length, text);
    await open.commit?.();
  }
  await open.close();
  await idle(person);
  await runCompaction(person);
  const { snapshot, updates } = await core.device.models.document(tag, note);
  expect(snapshot?.vector.has(core.replica)).toBe(true);
  expect(updates.length).toBeLessThan(500);
}

async function restarted(person: Talker): Promise<Talker> {
  person.tab.close();
  return another(person);
}

/** Ana chats until the relay prunes. Ben, who is offline, then needs a snapshot. */
async function prune(witness = cleo): Promise<void> {
  await idle(ana, witness);
  world.snapshots = eagerSnapshots;
  await chatUntilPruneCommand(world, await restarted(ana), "Filler");
  await world.idle(45);
  world.snapshots = onlyConfirming;
  [ana, ben, cleo] = [await another(ana), await another(ben), await another(cleo)];
}

const retaining = ({ space }: Talker) => notesWithRetainedEdits(space.core.device.kv, space.tag);

/** The distinct first lines that the merge's input passes through. */
async function replayed({ space }: Talker): Promise<string[]> {
  const { snapshot, steps = [] } = (await readMergeInput(space.core, note)) ?? {};
  const document = new YjsDocument();
  const content = new LiveContent(noteContent(document.doc));
  const lines = new Set<string>();
  for (const step of [...(snapshot ? [{ state: snapshot }] : []), ...steps]) {
    if ("state" in step) document.load(step.state);
    else document.apply([step]);
    lines.add(plainText(content.content).split("\n")[0]);
  }
  document.close();
  return [...lines];
}

/** The first line, and how each suggestion would change its line. */
async function outcome(person: Talker): Promise<string[]> {
  const [line] = await linesOf(person, { space: person.space.tag, note });
  return [line, ...(await suggestedLines(person.space, note))];
}

async function expectMerged(): Promise<void> {
  await setOffline(false, ana, ben);
  await idle(ana, ben, cleo);
  const [hers, ...others] = await Promise.all([ana, ben, cleo].map(outcome));
  expect(hers.toSorted()).toEqual([at("10:30"), at("11:00")]);
  expect(others).toEqual([hers, hers]);
}

it.each(["offline", "online", "offline and online"])(
  "merges whole values after a compaction on the %s side",
  async (sides) => {
    await shareNote();
    await setOffline(true, ben);
    await toEleven(ana);
    await toHalfPast(ben);
    if (sides.includes("online")) await typeAndCompact(ana);
    if (sides.includes("offline")) await typeAndCompact(ben);
    await expectMerged();
  },
);

it("merges whole values after two compactions and a restart", async () => {
  await shareNote();
  await setOffline(true, ben);
  await toEleven(ana);
  await toHalfPast(ben);
  await typeAndCompact(ana);
  await typeAndCompact(ben);
  ben = await restarted(ben);
  await typeAndCompact(ben);
  ben = await restarted(ben);
  await expectMerged();
});

it("merges whole values of two devices that are never online together", async () => {
  await shareNote();
  await setOffline(true, ana, ben, cleo);
  await toEleven(ana);
  await toHalfPast(ben);
  await typeAndCompact(ana);
  await typeAndCompact(ben);
  await setOffline(false, ana);
  await idle(ana);
  await runCompaction(ana);
  expect(await retaining(ana)).toEqual([]);
  await setOffline(true, ana);
  await setOffline(false, ben);
  await idle(ben);
  await setOffline(true, ben);
  await setOffline(false, ana, cleo);
  await idle(ana);
  await expectMerged();
});

it("merges whole values if each device was in sync, and compacted, while the other was away", async () => {
  await shareNote();
  await setOffline(true, ana, cleo);
  await toEleven(ana);
  await typeAndCompact(ben);
  await setOffline(true, ben);
  await toHalfPast(ben);
  await setOffline(false, ana);
  await idle(ana);
  await runCompaction(ana);
  expect(await retaining(ana)).toEqual([note]);
  // Until an absent device writes, the merge does not read them.
  expect(await replayed(ana)).toEqual([at("11:00")]);
  await setOffline(false, ben);
  await idle(ana, ben);
  await setOffline(false, cleo);
  await expectMerged();
  await runCompaction(ana);
  expect(await retaining(ana)).toEqual([]);
});

it("suggests nothing for an edit that saw only a part of a loaded snapshot", async () => {
  await shareNote();
  await setOffline(true, ben);
  await append(ben, { space: ben.space.tag, note }, "Away");
  await toEleven(ana);
  await idle(ana, cleo);
  await setOffline(true, cleo);
  await typeIn(cleo.space, note, (typist) => typist.typeOver("11", "12"));
  await append(ana, { space: ana.space.tag, note }, "Later");
  // Another member has to confirm the snapshot.
  const dev = await world.join("Dev", ana.space);
  await prune(dev);
  await setOffline(false, ben);
  await idle(ana, ben);
  await setOffline(false, cleo);
  await idle(ana, ben, cleo);
  expect(await outcome(ben)).toEqual([at("12:00")]);
});

it.each([
  ["in its tail", false],
  ["compacted", true],
])("merges whole values on a device that loads a snapshot, with its edit %s", async (_, isLong) => {
  await shareNote();
  await setOffline(true, ben);
  await toEleven(ana);
  await toHalfPast(ben);
  if (isLong) await typeAndCompact(ben);
  await typeAndCompact(ana);
  // Cleo must not have both sides either.
  await idle(ana, cleo);
  await runCompaction(cleo);
  await prune();
  await expectMerged();
  const heads = await ben.space.core.device.store.heads(ben.space.tag);
  expect(heads.some(({ from }) => from > 500)).toBe(true);
});

it("merges whole values of a group that was in sync with itself, but not with the relay", async () => {
  world.peers = new PeerHub();
  await shareNote();
  await setOffline(true, ana);
  await expect.poll(() => ben.space.sync.get().devicesDirect).toBe(1);
  world.relayAt("http://relay.test")?.stop();
  await toEleven(ana);
  await toHalfPast(ben);
  await typeAndCompact(ana);
  await typeAndCompact(ben);
  await idle(ben, cleo);
  expect(ben.space.core.catchUp.isInSync.get()).toBe(true);
  for (const person of [ben, cleo]) await runCompaction(person);
  expect(await retaining(ben)).toEqual([note]);
  world.relayAt("http://relay.test")?.start();
  for (const { tab } of [ben, cleo]) tab.app.connectNow();
  await expectMerged();
});

it("merges whole values on a restored device, whose edit is signed again after a snapshot", async () => {
  await shareNote();
  await setOffline(true, ben);
  ben.tab.close();
  const restore = await ben.browser.backUp();
  ben = await another(ben);
  await setOffline(false, ben);
  for (const line of ["One", "Two", "Three"])
    await append(ben, { space: ben.space.tag, note }, line);
  await idle(ana, ben, cleo);
  ben.tab.close();
  await toEleven(ana);
  await typeAndCompact(ana);
  await idle(ana, cleo);
  await runCompaction(cleo);
  restore();
  ben = await another(ben);
  await toHalfPast(ben);
  await idle(ben);
  await prune();
  await expectMerged();
  expect(lastRebase(ben.space.core)).toBeDefined();
});

it("retains edits while offline, and deletes them within a minute of being in sync", async () => {
  await shareNote();
  await setOffline(true, ben);
  await toHalfPast(ben);
  await typeAndCompact(ben);
  await runCompaction(ben);
  expect(await replayed(ben)).toEqual([at("10:00"), at("10:30")]);
  await setOffline(false, ben);
  await sleep(61_000);
  expect(await retaining(ben)).toEqual([]);
  expect(await replayed(ben)).toEqual([at("10:30")]);
});

it("retains edits in a space with two relays until every editor's device has them", async () => {
  await shareNote();
  const { record } = ben.space.core;
  const relays = [...record.get().relays, "ws://other.test/sync"];
  await setOffline(true, cleo);
  record.set({ ...record.get(), relays });
  await typeAndCompact(ben);
  await idle(ana, ben);
  await runCompaction(ben);
  expect(await retaining(ben)).toEqual([note]);
  await setOffline(false, cleo);
  await sleep(61_000);
  expect(await retaining(ben)).toEqual([]);
});

it("retains only the newest 8 MiB of edits, on a base that has the older ones", async () => {
  await shareNote();
  await setOffline(true, ben);
  await toHalfPast(ben);
  const open = await ben.space.notes.loaded.carry(note);
  const line = (noteContent(open.doc).get(1) as Y.XmlElement).get(0) as Y.XmlText;
  for (let count = 0; count < 200; count++) {
    line.insert(0, "x".repeat(45_000));
    await open.commit?.();
    line.delete(0, 45_000);
  }
  await open.close();
  await typeAndCompact(ben, ["."]);
  const { steps = [] } = (await readMergeInput(ben.space.core, note)) ?? {};
  const bytes = steps.reduce((sum, step) => sum + ("update" in step ? step.update.length : NaN), 0);
  expect(bytes / 1_048_576).toBeCloseTo(7.95, 1);
  expect(await replayed(ben)).toEqual([at("10:30")]);
});

it("erases retained edits with their note", async () => {
  await shareNote();
  await setOffline(true, ben);
  await typeAndCompact(ben);
  expect(await retaining(ben)).toEqual([note]);
  await setOffline(false, ben);
  await idle(ana, ben, cleo);
  expect(await retaining(ben)).toEqual([note]);
  await ana.space.catalog.trashNote(note, true);
  await ana.space.deletion.request([note]);
  await idle(ana, ben, cleo);
  expect(await retaining(ben)).toEqual([]);
});

it("gives the merge no edit that a demotion has undone, and deletes the retained copy", async () => {
  await shareNote();
  await setOffline(true, ben);
  await toHalfPast(ben);
  await typeAndCompact(ben);
  await ana.space.setRole(ben.space.core.me, "reader");
  await idle(ana, cleo);
  await setOffline(false, ben);
  await sleep(61_000);
  expect((await linesOf(ben, { space: ben.space.tag, note }))[0]).toBe(at("10:00"));
  expect(await replayed(ben)).toEqual([at("10:00")]);
  expect(await retaining(ben)).toEqual([]);
});
