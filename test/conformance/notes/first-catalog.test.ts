/** Spaces of versions up to 0.5 replace their catalog, whose history holds deleted notes' titles. */
import { expect, it, vi } from "vitest";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { Catalog, type CatalogEdit } from "@skein/shared/catalog/catalog.ts";
import { mayHaveLifetime } from "@skein/client/runtime/catalog/may-have-lifetime.ts";
import type { WritingActor } from "@skein/shared/crdt/engine/automerge-document.ts";
import { automergeActor, peerSeed, writePeer } from "@skein/shared/crdt/engine/peer.ts";
import { changeKind } from "@skein/shared/device/placement.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { authoredChanges } from "@skein/shared/read-models/authored-updates.ts";
import { appendStep } from "@skein/client/runtime/erasure/owner-steps.ts";
import {
  another,
  compared,
  eventually,
  type Talker,
  talking,
  untilAlone,
} from "../../support/app-people.ts";
import { chatUntilPruneCommand } from "../../support/archive-suite.ts";
import { ArchiveWorld, eagerSnapshots, onlyConfirming } from "../../support/archive-world.ts";
import { idle, newcomer } from "../../support/chatting.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";

const [folder, plan, dismissal, audit, minutes] = ["a1", "b2", "c3", "d4", "e5"].map(
  (byte) => byte.repeat(8) as DocumentId,
) as [DocumentId, DocumentId, DocumentId, DocumentId, DocumentId];
let actors = 0;

/** Changes the catalog as version 0.5 did. */
async function writeAsBefore(
  { space: { core } }: Talker,
  edits: (catalog: Catalog) => (CatalogEdit<WritingActor> | undefined)[],
): Promise<void> {
  const { device, documents, tag } = core;
  const { firstCatalog, general } = documents;
  await device.platform.loadAutomerge();
  const { updates } = await device.models.document(tag, firstCatalog);
  const tail = authoredChanges(device.suite, firstCatalog, updates);
  const catalog = new Catalog({ general, tail });
  const counter = actors++;
  const seed = peerSeed(device.suite, core.replica, firstCatalog, core.nonce, counter);
  catalog.write(() => ({ actor: automergeActor(seed), seq: 0 }));
  for (const edit of edits(catalog)) {
    await core.append(firstCatalog, ({ seq, openedAt }) => {
      const peer = writePeer(new Writer(), { distance: seq - openedAt, counter });
      return [{ kind: changeKind, payload: peer.raw(edit!.change).finish() }];
    });
  }
  catalog.close();
  await core.untilApplied(core.head.get());
}

async function goOffline(person: Talker): Promise<void> {
  await person.tab.app.setOffline(true);
  await untilAlone(person);
}

/** Ana and Ben are owners, and are offline with the whole first catalog. Cleo is offline too. */
async function beforeUpgrade(world: ArchiveWorld): Promise<[Talker, Talker, Talker]> {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ana.space.setRole(ben.space.core.me, "owner");
  await idle(ana, ben, cleo);
  const held = [ana, ben].map(({ space }) =>
    vi.spyOn(space.core.rules.deletions, "mayDelete", "get").mockReturnValue(false),
  );
  const createdBy = cleo.space.core.me;
  await writeAsBefore(cleo, (catalog) => [
    catalog.createNotes(
      [
        { id: folder, title: "Garden", kind: "folder", createdBy },
        { id: plan, title: "Plan", tags: ["beans"], createdBy },
        { id: dismissal, title: "Dismissal", tags: ["misconduct"], trashed: true, createdBy },
        { id: audit, title: "Suspicion", createdBy },
      ],
      0,
    ),
    catalog.renameNote(audit, "Audit", 0),
    catalog.removeNotes([dismissal], 0),
    catalog.describeChannel(cleo.space.core.documents.general, { topic: "Allotments" }, 0),
  ]);
  await appendStep(ana.space.core, "erase", [dismissal]);
  await idle(ana, ben, cleo);
  for (const person of [ana, ben, cleo]) await goOffline(person);
  for (const spy of held) spy.mockRestore();
  await writeAsBefore(cleo, (catalog) => [
    catalog.renameNote(plan, "Sowing", 0),
    catalog.moveNote(plan, folder, "last", 0),
    catalog.createNote({ id: minutes, title: "Minutes", createdBy }, 0),
    catalog.renameNote(audit, "Late audit", 0),
  ]);
  return [ana, ben, cleo];
}

async function upgrade(owner: Talker): Promise<Talker> {
  owner.browser.closeAll();
  const upgraded = await another(owner);
  await upgraded.tab.app.setOffline(false);
  return upgraded;
}

const expectNotes = (people: readonly Talker[], notes: readonly object[]): Promise<void> =>
  vi.waitFor(() => {
    for (const { space } of people)
      expect(
        space.catalog.tree.get().notes.toSorted((a, b) => (a.id < b.id ? -1 : 1)),
      ).toMatchObject(notes);
  }, eventually);

const expectErased = (
  world: ArchiveWorld,
  people: readonly Talker[],
  words: RegExp,
): Promise<void> =>
  vi.waitFor(async () => {
    const stores = await Promise.all([
      ...people.map(({ space }) => recoverableOnDevice(space.core)),
      recoverableAtRelay(people[0]!.space.core, world.store),
    ]);
    const found = stores.map((all) => [all.includes("Garden"), words.exec(all)?.[0]]);
    expect(found).toEqual(stores.map(() => [true, undefined]));
  }, eventually);

it("a message keeps the first catalog's lifetime, before and after that is carried over", async () => {
  const world = ArchiveWorld.inMemory();
  const [ana] = await talking(world, "Ana");
  const { core } = ana.space;
  const { general, firstCatalog } = core.documents;
  expect(await mayHaveLifetime(core, general)).toBe(false);
  await goOffline(ana);
  await writeAsBefore(ana, (catalog) => [
    catalog.setStays(general, { days: 7, setBy: core.me, setMs: 0 }),
  ]);
  expect(await mayHaveLifetime(core, general)).toBe(true);

  await ana.tab.app.setOffline(false);
  await vi.waitFor(async () => {
    expect((await core.device.models.document(core.tag, firstCatalog)).updates).toEqual([]);
  }, eventually);
  expect(await mayHaveLifetime(core, general)).toBe(true);
  expect(await mayHaveLifetime(core, plan)).toBe(false);
});

it("two owners replace the catalog at once, which erases deleted titles and loses no offline change", async () => {
  const world = ArchiveWorld.inMemory();
  const [oldAna, oldBen, cleo] = await beforeUpgrade(world);
  expect(await recoverableAtRelay(cleo.space.core, world.store)).toContain("Dismissal");
  await oldAna.space.catalog.tagNote(plan, { add: ["leeks"], remove: ["beans"] });
  await oldBen.space.catalog.setNoteIcon(plan, "🌱");
  const [ana, ben] = await Promise.all([upgrade(oldAna), upgrade(oldBen)]);
  await expectErased(world, [ana, ben], /Dismissal|misconduct/u);
  await ana.space.catalog.trashNote(audit, true);
  await ana.space.deletion.request([audit]);
  await expectErased(world, [ana, ben], /Suspicion|Audit/u);

  await cleo.tab.app.setOffline(false);
  await expectErased(world, [ana, ben, cleo], /Dismissal|misconduct|Suspicion|[Aa]udit/u);
  const dan = await newcomer(world, "Dan", ana);
  await expectNotes(
    [ana, ben, cleo, dan],
    [
      { title: "Garden", kind: "folder" },
      { title: "Sowing", parent: folder, tags: ["leeks"], icon: "🌱" },
      { title: "Minutes" },
    ],
  );
  expect(dan.space.catalog.channels.get()).toMatchObject([{ topic: "Allotments" }]);
  await expectErased(world, [dan], /Dismissal|misconduct|Suspicion|[Aa]udit/u);
  await idle(ana, ben, cleo, dan);
  const { devices } = await compared(dan.space);
  expect(devices.map(({ verdict }) => verdict)).toEqual(["same", "same", "same"]);
});

it("a device that returns after the logs were pruned loses none of its changes to the first catalog", async () => {
  const world = ArchiveWorld.inMemory();
  const [oldAna, oldBen, oldCleo] = await beforeUpgrade(world);
  world.snapshots = onlyConfirming;
  const ben = await upgrade(oldBen);
  await expectErased(world, [ben], /Dismissal/u);
  world.snapshots = eagerSnapshots;
  const ana = await upgrade(oldAna);
  await chatUntilPruneCommand(world, ana, "Filler");
  await world.idle(45);

  world.snapshots = onlyConfirming;
  const cleo = await upgrade(oldCleo);
  await expectNotes(
    [await another(ana), cleo],
    [
      { title: "Garden" },
      { title: "Sowing", parent: folder },
      { title: "Late audit" },
      { title: "Minutes" },
    ],
  );
  const heads = await cleo.space.core.device.store.heads(cleo.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  await expectErased(world, [cleo], /Dismissal|misconduct/u);
});
