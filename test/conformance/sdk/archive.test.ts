/** A relay on SQLite stores what was sent for years, and reclaims only what nobody needs. */
import { expect, it, onTestFinished, vi } from "vitest";
import { SpaceEntry } from "@skein/client/engine/tab/space-entry.ts";
import { readBacklog } from "@skein/client/runtime/conversations/idle-rows.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import { reclaim } from "@skein/client/runtime/files/reclaim.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { tempFolder } from "../../support/admin.ts";
import { another, openGeneral, spaceOf, talking, untilNewKeys } from "../../support/app-people.ts";
import {
  allTexts,
  archiveSuite,
  chatUntilPruneCommand,
  intactFiles,
} from "../../support/archive-suite.ts";
import {
  ArchiveWorld,
  deleteMessage,
  eagerSnapshots,
  onlyConfirming,
  patiently,
  sendFile,
  untilSpace,
  upload,
} from "../../support/archive-world.ts";
import { untilIdle } from "../../support/idle.ts";

vi.setConfig({ testTimeout: 120_000 });

const newStore = () => ({ SKEIN_DATA: tempFolder() });

archiveSuite(newStore);

it("the recovery words restore all files after 400 days, for a member who was offline during a key rotation", async () => {
  const world = await ArchiveWorld.start(newStore());
  const [ana, ben, cem] = await talking(world, "Ana", "Ben", "Cem");
  const words = await ben.tab.app.account.recoveryWords();
  await sendFile(ben, "before.txt");
  await world.settle(ana.space, ben.space, cem.space);
  ben.tab.close();
  await ana.space.removeMember(cem.space.core.me);
  await untilNewKeys(ana.space, 2);
  await sendFile(ana, "after.txt");
  await world.settle(ana.space);
  await world.idle(400);
  const space = await untilSpace(await world.recover(words), ana.space.tag);
  await world.settle(space);
  expect(await intactFiles(space)).toEqual(["after.txt", "before.txt"]);
});

it("account recovery restores conversations that the member was added to while offline, and nobody else gets them", async () => {
  const world = await ArchiveWorld.start(newStore());
  const [ana, ben, cem] = await talking(world, "Ana", "Ben", "Cem");
  const [words, otherWords] = await Promise.all(
    [ben, cem].map(({ tab }) => tab.app.account.recoveryWords()),
  );
  await world.settle(ana.space, ben.space, cem.space);
  ben.tab.close();
  const { tag, core } = ana.space;
  const others = [ben.space.core.me];
  const direct = spaceOf(
    ana.tab,
    await ana.tab.app.conversations.start(tag, { kind: "direct", others }),
  );
  const plans = spaceOf(
    ana.tab,
    await ana.tab.app.conversations.start(tag, { kind: "private", name: "plans", others: [] }),
  );
  for (const space of [direct, plans])
    await sendFile({ space, channel: await openGeneral(space) }, `${space.tag}.txt`);
  await plans.people.admit(others);
  await world.settle(direct, plans);
  await expect
    .poll(() => cem.space.core.board.handovers.get(core.replica)?.handovers, patiently)
    .toHaveLength(2);
  world.eraseDevices();
  await world.idle(400);

  const outsider = await world.recover(otherWords);
  await world.settle(await untilSpace(outsider, tag));
  const tab = await world.recover(words);
  for (const each of [direct, plans]) {
    const space = await untilSpace(tab, each.tag);
    await world.settle(space);
    expect(await allTexts(space)).toEqual([`${each.tag}.txt`]);
    expect(await intactFiles(space)).toEqual([`${each.tag}.txt`]);
  }
  expect(spaceOf(outsider, tag).conversations.all.get()).toHaveLength(0);

  // Ana's register still offers both.
  await tab.app.leave(plans.tag);
  await expect.poll(() => spaceOf(tab, tag).conversations.all.get().length, patiently).toBe(1);
  await untilIdle({ apps: [tab.app] });
  const offers = vi.spyOn(SpaceEntry.prototype, "takeOffer");
  onTestFinished(() => offers.mockRestore());
  const again = await world.recover(words);
  await vi.waitFor(() => expect(offers).toHaveResolvedTimes(2), patiently);
  const records = await new SpaceRecords(spaceOf(again, tag).core.device.kv).all();
  expect(records.map(({ key }) => key)).not.toContain(plans.tag);
});

it("account recovery still gets old messages whose only copy is a snapshot made by a member who was later removed", async () => {
  const world = await ArchiveWorld.start(newStore());
  world.snapshots = onlyConfirming;
  const [ana] = await talking(world, "Ana");
  const words = await ana.tab.app.account.recoveryWords();
  world.snapshots = eagerSnapshots;
  const ben = await world.join("Ben", ana.space, "owner");
  world.snapshots = onlyConfirming;
  const texts = await chatUntilPruneCommand(world, ben, "Ben");
  await world.settle(ana.space, ben.space);
  await ana.space.removeMember(ben.space.core.me);
  await untilNewKeys(ana.space, 3);
  await world.settle(ana.space);
  await world.idle(45);
  await world.untilReclaimed((await another(ana)).space);
  await world.idle(1);
  const space = await untilSpace(await world.recover(words), ana.space.tag);
  await world.settle(space);
  expect(await allTexts(space)).toEqual(texts);
});

it.each([1, 0])(
  "keeps the attachment of a 90-day disappearing message until it expires, even if the channel's expiry changes to %i days",
  async (laterDays) => {
    const world = await ArchiveWorld.start(newStore());
    world.snapshots = eagerSnapshots;
    const [ana] = await talking(world, "Ana");
    world.snapshots = onlyConfirming;
    await world.join("Ben", ana.space);
    await ana.space.catalog.setStays(ana.channel.id, 90);
    const { chunks } = (await sendFile(ana, "brief.txt")).object;
    await ana.space.catalog.setStays(ana.channel.id, laterDays);
    await chatUntilPruneCommand(world, ana, "Ana");
    const cem = await world.join("Cem", ana.space);
    expect(await allTexts(cem.space)).toContain("brief.txt");
    for (const [days, gone] of [
      [45, []],
      [80, chunks],
    ] as const) {
      await world.idle(days);
      await world.untilReclaimed((await another(cem)).space);
      expect(await world.lacking(ana.space.tag, chunks)).toEqual(gone);
    }
  },
);

it("a device does not garbage-collect the relay's files while out of sync, and keeps the files of messages that it has not applied", async () => {
  const world = await ArchiveWorld.start(newStore());
  const [ana, away] = await talking(world, "Ana", "Ben");
  await away.tab.app.setOffline(true);
  const { chunks } = (await sendFile(ana, "unseen.txt")).object;
  await world.settle(ana.space);
  await world.idle(45);
  const ben = await another(away);
  const { core, tag } = ben.space;
  // After a long sleep, a dead socket still looks open and in sync.
  const session = { mode: "write", isClosed: false } as Session;
  const withoutFiles = () => reclaim(core, session, async () => []);
  expect(await withoutFiles()).toBe(false);

  const applied = await core.device.store.applied(tag);
  await ben.tab.app.setOffline(false);
  await world.settle(ben.space);
  await ben.tab.app.setOffline(true);
  vi.spyOn(core.device.store, "applied").mockResolvedValue(applied);
  const unreadable = vi.spyOn(core.device.store, "read").mockResolvedValue(undefined);
  expect(await withoutFiles()).toBe(false);
  unreadable.mockRestore();
  expect(await withoutFiles()).toBe(true);
  expect(await world.lacking(tag, chunks)).toEqual([]);
});

it("uploads an attachment again if the relay deleted it as unused before its message was sent", async () => {
  const world = await ArchiveWorld.start(newStore());
  const [first, ben] = await talking(world, "Ana", "Ben");
  const file = await upload(first.space, "late.txt");
  const lacking = () => world.lacking(ben.space.tag, file.object.chunks);
  await world.settle(first.space);
  await first.tab.app.setOffline(true);
  await first.channel.post("Late", undefined, [file]);
  await vi.waitUntil(() => first.space.core.pending === 0, patiently);
  await world.idle(45);
  await world.untilReclaimed((await another(ben)).space);
  expect(await lacking()).toEqual(file.object.chunks);
  await (await another(first)).tab.app.setOffline(false);
  await expect.poll(lacking, patiently).toEqual([]);
});

it("a deleted attachment is eventually removed from the relay, even if the space has no other files", async () => {
  const world = await ArchiveWorld.start(newStore());
  const [ana] = await talking(world, "Ana");
  const { tag, core } = ana.space;
  const { chunks } = (await sendFile(ana, "only.txt")).object;
  await world.settle(ana.space);
  await deleteMessage(ana.space, "only.txt");
  await expect
    .poll(() => core.device.queries.filesBefore(tag, ana.channel.id, undefined, 1), patiently)
    .toEqual([]);
  await world.settle(ana.space);
  await world.idle(31);
  const { space } = await another(ana);
  expect(await readBacklog(space.core.device.kv, tag)).toMatchObject({ hasLeases: true });
  await world.untilReclaimed(space);
  expect(await world.lacking(tag, chunks)).toEqual(chunks);
});

it("deletes the files of a space that was deleted for everyone", async () => {
  const world = await ArchiveWorld.start(newStore());
  const [ana] = await talking(world, "Ana");
  const { tag } = ana.space;
  const { chunks } = (await sendFile(ana, "ended.txt")).object;
  await ana.space.setEnding(true);
  await world.settle(ana.space);
  await world.idle(8);
  await ana.browser.tab();
  await vi.waitUntil(() => world.store.command(tag), patiently);
  expect(await world.lacking(tag, chunks)).toEqual([]);
  await world.idle(31);
  await expect.poll(() => world.lacking(tag, chunks), patiently).toEqual(chunks);
});
