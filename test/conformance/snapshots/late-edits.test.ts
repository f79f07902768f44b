/** Offline edits of content that is erased, on a device that has to catch up from a snapshot. */
import { expect, it } from "vitest";
import * as Y from "yjs";
import { readThreads } from "@skein/client/runtime/export/comments.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { another, spaceOf, type Talker, talking } from "../../support/app-people.ts";
import { chatUntilPruneCommand } from "../../support/archive-suite.ts";
import { ArchiveWorld, eagerSnapshots, onlyConfirming } from "../../support/archive-world.ts";
import { idle } from "../../support/chatting.ts";
import { append, linesOf, sharingOf, written } from "../../support/note-places.ts";
import { planText } from "../../support/program-documents.ts";

const documentsOf = ({ space: { core, link, peers: notePeers } }: Talker) =>
  documentsFacade({ core, link, peers: notePeers }, new Lifetime());

it("late edits of a deleted document, a moved note and a deleted note survive a snapshot without them", async () => {
  const world = ArchiveWorld.inMemory();
  world.snapshots = onlyConfirming;
  const [first, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const moved = await written(first, first.space, "Moved", "Agenda");
  const deleted = await written(first, first.space, "Deleted", "Agenda");
  await planText(first.space, "Hall");
  await idle(first, ben, cleo);
  await ben.tab.app.setOffline(true);
  await planText(ben.space, "way");
  for (const place of [moved, deleted]) {
    await append(ben, place, "Quinces");
    const comments = await ben.space.comments.open(place.note);
    await comments.add("Medlars", undefined);
    comments.close();
  }
  await idle(ben);
  await (await sharingOf(first, moved)).move(await first.tab.app.conversations.onlyMe(moved.space));
  await first.space.catalog.trashNote(deleted.note, true);
  await first.space.deletion.request([deleted.note]);
  await documentsOf(first).deleteDocument("plan");
  await idle(first, cleo);
  first.tab.close();
  world.snapshots = eagerSnapshots;
  await chatUntilPruneCommand(world, await another(first), "Filler");
  await world.idle(45);

  world.snapshots = onlyConfirming;
  const back = await another(ben);
  await back.tab.app.setOffline(false);
  await idle(back);
  const heads = await back.space.core.device.store.heads(back.space.tag);
  expect(heads.some(({ from }) => from > 25)).toBe(true);
  const kept: string[][] = [];
  const {
    tag: space,
    core,
    catalog: { notes },
  } = spaceOf(back.tab, await back.tab.app.conversations.onlyMe(moved.space));
  for (const { id: note } of notes.get()) {
    const comments = [...(await readThreads(core, note)).values()].flat().map(({ text }) => text);
    kept.push([...(await linesOf(back, { space, note })), ...comments]);
  }
  for (const { name = "", updates } of await documentsOf(back).lateEdits()) {
    const recovered = new Y.Doc();
    for (const update of updates) Y.applyUpdate(recovered, update);
    kept.push([name, recovered.getText().toJSON()]);
  }
  expect(kept).toHaveLength(3);
  expect(kept).toContainEqual(["plan", "Hallway"]);
  expect(kept).toContainEqual(["Agenda", "Quinces", expect.stringContaining("moved)\nMedlars")]);
  expect(kept).toContainEqual(expect.arrayContaining(["Quinces", "Medlars"]));
});
