/**
 * Old copies of a device that return after the relay has pruned what a newer copy wrote.
 *
 * @module-tag slow
 */
import { cpSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import * as Y from "yjs";
import { Removals } from "@skein/client/runtime/chat/removals.ts";
import { readReceiptRow } from "@skein/client/engine/core/receipt-rows.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import { openSkein, type FullSpace } from "@skein/client/sdk/index.ts";
import { SnapshotSource } from "@skein/shared/device/snapshot/source.ts";
import { Exchange } from "@skein/shared/sync/exchange.ts";
import { tempFolder } from "../../support/admin.ts";
import {
  another,
  inviteFrom,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import {
  allTexts,
  append,
  chatUntilPruneCommand,
  intactFiles,
  noteText,
} from "../../support/archive-suite.ts";
import {
  ArchiveWorld,
  deleteMessage,
  eagerSnapshots,
  onlyConfirming,
  patiently,
  sendFile,
  untilSpace,
} from "../../support/archive-world.ts";
import { dropConnections } from "../../support/dropped-connections.ts";
import { failNextImport } from "../../support/failed-import.ts";
import { untilIdle } from "../../support/idle.ts";
import { PeerHub } from "../../support/peer-hub.ts";

async function start(peers?: PeerHub, world = ArchiveWorld.inMemory()) {
  world.peers = peers;
  world.snapshots = eagerSnapshots;
  const [ana] = await talking(world, "Ana");
  world.snapshots = onlyConfirming;
  return { world, ana, ben: await world.join("Ben", ana.space) };
}

async function prune(world: ArchiveWorld, ana: Talker, ben: Talker): Promise<string[]> {
  await world.settle(ana.space, ben.space);
  const texts = await chatUntilPruneCommand(world, ana, "Ana");
  await world.settle(ana.space, ben.space);
  await world.idle(45);
  return texts;
}

/** Runs `task` in a new copy of the folder, and returns that copy. */
async function inCopy(
  folder: string,
  task: (space: FullSpace) => Promise<unknown>,
  catchUpMs = 60_000,
): Promise<string> {
  const data = tempFolder();
  cpSync(folder, data, { recursive: true });
  const skein = await openSkein({ data, catchUpMs });
  try {
    await task(skein.space());
  } finally {
    await skein.close();
  }
  return data;
}

const send = (text: string) => async (space: FullSpace) =>
  space.waitFor(await space.send("general", text), "sent");

/** A folder whose log a copy has continued, before the relay pruned it. */
async function outdatedFolder() {
  const world = await ArchiveWorld.start({ SKEIN_DATA: tempFolder() });
  const { ana, ben } = await start(undefined, world);
  const cached = tempFolder();
  const first = await openSkein({ data: cached, name: "CI", relayOnly: true });
  await send("first")(await first.join(await inviteFrom(ana.space)));
  await first.close();
  await inCopy(cached, send("second"));
  const before = ["first", "second", ...(await prune(world, ana, ben))];
  // The SDK uses the real clock.
  await world.idle(-45);
  const network = { isDown: false };
  dropConnections(() => network.isDown);
  const arrived = async (): Promise<string[]> => {
    const { space } = await another(ana);
    await world.settle(space);
    return (await allTexts(space)).slice(before.length).sort();
  };
  return { world, ana, ben, cached, network, arrived };
}

it(
  "stale copies of a device's data folder deliver their messages, whether they write before or after catching up",
  { tags: "real-time", timeout: 120_000 },
  async () => {
    const { cached, network, arrived } = await outdatedFolder();
    const sendOffline = (text: string): Promise<string> => {
      network.isDown = true;
      return inCopy(
        cached,
        async (space) => {
          const message = await space.send("general", text);
          network.isDown = false;
          await space.waitFor(message, "sent");
        },
        0,
      );
    };
    await sendOffline("a");
    await inCopy(cached, send("b"));
    // The relay's log now goes beyond the snapshot, so this one becomes a branch.
    await sendOffline("c");
    await inCopy(cached, send("d"));
    expect(await arrived()).toEqual(["a", "b", "c", "d"]);
  },
);

it(
  "copies of a data folder send its unsent message only once, and fail with 'too old to merge' after the relay prunes its logs",
  { tags: "real-time", timeout: 120_000 },
  async () => {
    const { world, ana, ben, cached, network, arrived } = await outdatedFolder();
    network.isDown = true;
    const unsent = await inCopy(cached, (space) => space.send("general", "a"), 0);
    network.isDown = false;
    for (const text of "bc") await inCopy(unsent, send(text));
    expect(await arrived()).toEqual(["a", "b", "c"]);

    ana.browser.closeAll();
    const witness = await another(ben);
    world.snapshots = eagerSnapshots;
    await prune(world, await another(ana), witness);
    await world.idle(-45);
    await inCopy(
      unsent,
      async (space) => {
        await expect(space.sync()).rejects.toMatchObject({ code: "refused" });
        await expect(send("d")(space)).rejects.toThrow("too old to merge");
        expect((await space.messages("general")).map(({ text }) => text)).toEqual([
          "first",
          "a",
          "d",
        ]);
      },
      0,
    );
  },
);

/** The restored profile starts offline. */
async function backUp({ tab, browser, space: { core } }: Talker): Promise<() => void> {
  // Acknowledgements are saved after a delay.
  await vi.waitUntil(async () => {
    const row = await readReceiptRow(core.device.kv, core.tag);
    return core.isIntroduced && row?.storedTo === core.head.get();
  }, patiently);
  await tab.app.setOffline(true);
  const restore = await browser.backUp();
  await tab.app.setOffline(false);
  return restore;
}

async function talkerIn(who: Talker, { space: { tag } }: Talker): Promise<Talker> {
  const space = await untilSpace(who.tab, tag);
  return { ...who, space, channel: await openGeneral(space) };
}

/** Backs Ben up, lets him write, prunes that, and restores him. Resolves to the pruned texts. */
async function restoreAfterPruning(
  world: ArchiveWorld,
  ana: Talker,
  ben: Talker,
): Promise<string[]> {
  await world.settle(ana.space, ben.space);
  const restore = await backUp(ben);
  for (const text of "abc") await ben.channel.post(text);
  await prune(world, ana, ben);
  restore();
  return allTexts((await talkerIn(await another(ana), ana)).space);
}

/** Checks the warning and the ticks, then does what the warning advises. */
async function expectRecovery(
  world: ArchiveWorld,
  { tab, space, channel }: Talker,
  before: readonly string[],
  unsent: readonly string[],
): Promise<void> {
  const { app } = tab;
  await expect
    .poll(() => app.troubles.get(), patiently)
    .toMatchObject([{ kind: "fork", space: space.tag, isStranded: true }]);
  const messages = channel.messages.get().filter(({ text }) => unsent.includes(text));
  expect(messages.map(({ key }) => channel.receipt(key).get().level)).toEqual(
    unsent.map(() => "waiting"),
  );
  let exported = "";
  await space.exportTo(
    {
      write(_path, content) {
        if (typeof content === "string") exported += content;
        return Promise.resolve();
      },
    },
    {},
  );
  for (const text of unsent) expect(exported).toContain(text);

  space.outbox.giveUp();
  await app.putAway(space.tag);
  await vi.waitUntil(() => app.space(space.tag) !== space, patiently);
  // A conversation returns by itself.
  if (space.within === undefined) await app.joining.bringBack(space.tag);
  const reopened = await untilSpace(tab, space.tag);
  await expect.poll(() => allTexts(reopened), patiently).toEqual(before);
  const general = await openGeneral(reopened);
  for (const text of unsent) await general.post(text);
  await world.settle(reopened);
  expect(await allTexts(reopened)).toEqual([...before, ...unsent]);
  expect(app.troubles.get()).toEqual([]);
  expect(world.bugs).toEqual([]);
}

/** Checks that the messages reach the relay and Ana once, and that the device can go on writing. */
async function expectRebase(
  world: ArchiveWorld,
  ana: Talker,
  restored: Talker,
  before: readonly string[],
  unsent: readonly string[],
): Promise<Talker> {
  const { tab, space, channel } = restored;
  const warned = vi.fn<() => void>();
  tab.app.troubles.subscribe(warned);
  const levels = (): string[] =>
    channel.messages
      .get()
      .filter(({ text }) => unsent.includes(text))
      .map(({ key }) => channel.receipt(key).get().level);
  // Ana is offline, but her receipts cover the messages' old positions.
  ana.browser.closeAll();
  await tab.app.setOffline(false);
  await expect.poll(levels, patiently).toEqual(unsent.map(() => "sent"));
  await commit(restored, "afterwards");
  await world.settle(space);
  const hers = await another(ana);
  await world.settle(hers.space);
  const all = [...before, ...unsent, "afterwards"];
  expect([await allTexts(hers.space), textsIn(channel).filter(Boolean)]).toEqual([all, all]);
  expect(warned).not.toHaveBeenCalled();
  expect(world.bugs).toEqual([]);
  return hers;
}

async function commit({ space, channel }: Talker, text: string): Promise<void> {
  await channel.post(text);
  await vi.waitUntil(() => space.core.pending === 0, patiently);
}

async function write(who: Talker, count: number): Promise<string[]> {
  const texts = Array.from({ length: count }, (_, at) => `unsent ${at}`);
  for (const text of texts) await commit(who, text);
  return texts;
}

it("a restored device that wrote nothing catches up without a warning", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const { tab, space } = await another(ben);
  const warned = vi.fn<() => void>();
  tab.app.troubles.subscribe(warned);
  await tab.app.setOffline(false);
  await expect.poll(() => allTexts(space), patiently).toEqual(before);
  await (await openGeneral(space)).post("back");
  await world.settle(space);
  expect(warned).not.toHaveBeenCalled();
}, 120_000);

it.each([1, 3, 8])(
  "a restored device sends its %i unsent messages automatically",
  async (count) => {
    const { world, ana, ben } = await start();
    const before = await restoreAfterPruning(world, ana, ben);
    const restored = await another(ben);
    await expectRebase(world, ana, restored, before, await write(restored, count));
  },
  120_000,
);

it("a restored device sends its unsent message although the code for rebasing fails to load once", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const restored = await another(ben);
  const hasFailed = failNextImport("./rebase.ts");
  await expectRebase(world, ana, restored, before, await write(restored, 1));
  expect(hasFailed()).toBe(true);
}, 120_000);

it("a restored device sends the notes, files, replies and edits made in a second tab, whose open note keeps syncing", async () => {
  const { world, ana, ben } = await start();
  const old = await ana.space.catalog.createNote("Old");
  await append(ana.space, old, "Ana. ");
  const before = await restoreAfterPruning(world, ana, ben);
  const [leader, restored] = [await another(ben), await another(ben)];
  const { space, channel } = restored;
  const note = await space.notes.open(old);
  const type = (text: string): void =>
    note.doc.getXmlFragment(note.fragment).push([new Y.XmlText(text)]);
  await commit(restored, "typo");
  const key = channel.messages.get().at(-1)?.key ?? "";
  type("Offline. ");
  await append(leader.space, await leader.space.catalog.createNote("New"), "Text");
  await channel.edit(key, "parent");
  await channel.react(key, "👍", true);
  await channel.react(key, "👍", false);
  await channel.post("reply", channel.nameOf(key));
  await sendFile(restored, "file.txt");
  await untilIdle(ben.browser);

  const hers = await expectRebase(world, ana, restored, before, ["parent", "reply", "file.txt"]);
  type("Online.");
  await expect.poll(() => noteText(hers.space, old), patiently).toBe("Ana. Offline. Online.");
  await space.catalog.createNote("Later");
  const titles = (): string[] =>
    hers.space.catalog.notes
      .get()
      .map(({ title }) => title)
      .sort();
  await expect.poll(titles, patiently).toEqual(["Later", "New", "Old"]);
  const [parent, reply] = hers.channel.messages.get().slice(before.length);
  expect(parent?.reactions).toEqual([]);
  expect(reply?.answers?.message).toBe(hers.channel.nameOf(parent?.key ?? ""));
  expect(await intactFiles(hers.space)).toEqual(["file.txt"]);
}, 120_000);

it.each([0, 1])(
  "a restored device does not resend a message that was sent after its backup was made (%i new messages)",
  async (count) => {
    const { world, ana, ben } = await start();
    await ben.tab.app.setOffline(true);
    await commit(ben, "in both");
    const restore = await ben.browser.backUp();
    await ben.tab.app.setOffline(false);
    await commit(ben, "original");
    const before = ["in both", "original", ...(await prune(world, ana, ben))];
    restore();
    const restored = await another(ben);
    const unsent = await write(restored, count);
    await restored.tab.app.setOffline(false);
    await world.settle(restored.space);
    expect(await allTexts(restored.space)).toEqual([...before, ...unsent]);
  },
  120_000,
);

it("deleting an unsent message on a restored device does not delete a message sent after its backup", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const restored = await another(ben);
  await commit(restored, "cancelled");
  await deleteMessage(restored.space, "cancelled");
  await untilIdle(ben.browser);
  await expectRebase(world, ana, restored, before, await write(restored, 1));
}, 120_000);

it("a restored device sends its message only once, even if a directly connected member still has the pruned entries", async () => {
  const { world, ana, ben } = await start(new PeerHub());
  const before = await restoreAfterPruning(world, ana, ben);
  const [hers, restored] = [await another(ana), await another(ben)];
  const unsent = await write(restored, 1);
  // oxlint-disable-next-line typescript/unbound-method -- called with its `this` below
  const fetching = SnapshotSource.prototype.manifest;
  const forks = vi.spyOn(Exchange.prototype, "onFork");
  // The download lasts until the two devices have compared their logs.
  vi.spyOn(SnapshotSource.prototype, "manifest").mockImplementation(async function (
    this: SnapshotSource,
    offer,
  ) {
    await vi.waitUntil(() => new Set(forks.mock.contexts).size >= 2, patiently);
    // Time for a search for the fork, which must have no effect and may get no answer.
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    return fetching.call(this, offer);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  await restored.tab.app.setOffline(false);
  await world.settle(restored.space, hers.space);
  expect(await allTexts(hers.space)).toEqual([...before, ...unsent]);
  expect((await world.store.heads(hers.space.tag)).filter(({ branch }) => branch)).toEqual([]);
}, 120_000);

it("sends a restored device's settings without overwriting newer values", async () => {
  const world = ArchiveWorld.inMemory();
  world.snapshots = eagerSnapshots;
  const [ana] = await talking(world, "Ana");
  world.snapshots = onlyConfirming;
  // Only a confirmed snapshot leads to pruning.
  await untilSpace(await world.recover(await ana.tab.app.account.recoveryWords()), ana.space.tag);
  const records = await new SpaceRecords(ana.space.core.device.kv).all();
  const personal = records.find(({ value }) => value.kind === "personal")?.key ?? ana.space.tag;
  const restore = await backUp(ana);
  for (let at = 0; at < 25; at++) await ana.tab.app.setSetting("both", "original");
  await vi.waitUntil(() => world.store.command(personal), patiently);
  await untilIdle(ana.browser);
  const restoreOriginal = await ana.browser.backUp();
  await world.idle(45);

  restore();
  const copy = (await another(ana)).tab.app;
  for (const key of ["both", "new"]) await copy.setSetting(key, "copy");
  await copy.setOffline(false);
  await expect.poll(() => copy.setting("both").get(), patiently).toBe("original");
  await untilIdle(ana.browser);
  ana.browser.closeAll();

  restoreOriginal();
  const { app } = (await another(ana)).tab;
  await expect.poll(() => app.setting("new").get(), patiently).toBe("copy");
  expect(app.setting("both").get()).toBe("original");
}, 120_000);

it.each([1, 8])(
  "a restored device with an unsent space rename and %i unsent messages warns the user, and can recover the messages",
  async (count) => {
    const { world, ana, ben } = await start();
    const before = await restoreAfterPruning(world, ana, ben);
    const restored = await another(ben);
    const unsent = await write(restored, count);
    await restored.space.core.appendMembership({ kind: "name", spaceName: "Renamed" });
    await restored.tab.app.setOffline(false);
    await expectRecovery(world, restored, before, unsent);
    const { space } = await another(ana);
    await expect.poll(() => allTexts(space), patiently).toEqual([...before, ...unsent]);
  },
  120_000,
);

it("a restored device that cannot merge its changes to a direct conversation warns the user, and can recover its message", async () => {
  const { world, ana, ben } = await start();
  const others = [ben.space.core.me];
  const space = spaceOf(
    ana.tab,
    await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others }),
  );
  const hers = { ...ana, space, channel: await openGeneral(space) };
  await hers.channel.post("hello");
  const before = await restoreAfterPruning(world, hers, await talkerIn(ben, hers));
  const restored = await talkerIn(await another(ben), hers);
  const unsent = await write(restored, 1);
  await restored.space.core.appendMembership({ kind: "name", spaceName: "Renamed" });
  await restored.tab.app.setOffline(false);
  await expectRecovery(world, restored, before, unsent);
}, 120_000);

it("a restored device sends messages written while it downloads and installs the snapshot", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const restored = await another(ben);
  const { store } = restored.space.core.device;
  const install = store.install.bind(store);
  const unsent = ["during the download", "during the rebase"];
  for (const text of unsent) {
    vi.spyOn(store, "install").mockImplementationOnce(async (...parameters) => {
      await commit(restored, text);
      return install(...parameters);
    });
  }
  await expectRebase(world, ana, restored, before, unsent);
}, 120_000);

it("a restored device sends its unsent message even if an earlier restore had already forked its log", async () => {
  const { world, ana, ben } = await start();
  const restore = await backUp(ben);
  await commit(ben, "original");
  await world.settle(ben.space);
  const restoreOriginal = await backUp(ben);
  const heal = async (restoreProfile: () => void, text?: string): Promise<Talker> => {
    ben.browser.closeAll();
    restoreProfile();
    const device = await another(ben);
    if (text !== undefined) await commit(device, text);
    await device.tab.app.setOffline(false);
    const spaces = [ana.space, device.space];
    // Healing takes several comparisons, which are seconds apart.
    const hurry = setInterval(() => {
      world.aheadMs += 2_000;
      for (const space of spaces) space.network.syncNow();
    }, 200);
    await world.settle(...spaces).finally(() => clearInterval(hurry));
    return device;
  };
  // The hashes decide which of the two moves to a branch. Forking again until it is the copy can add
  // enough entries for an early prune command, and the relay ignores others while that is pending.
  let copy = await heal(restore, "copy");
  if (copy.space.core.log === copy.space.core.replica) copy = await heal(restoreOriginal);
  expect(copy.space.core.log).not.toBe(copy.space.core.replica);
  const before = await restoreAfterPruning(world, ana, copy);
  const restored = await another(ben);
  await expectRebase(world, ana, restored, before, await write(restored, 1));
}, 120_000);

it("a clone of a running device warns the user if its unsent message conflicts with history that the relay has since deleted", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const restored = await another(ben);
  const { core } = restored.space;
  const { store } = core.device;
  // A clone opens no session, and this one writes before the original does.
  const sessions = await store.sessionNonces(core.tag, core.log);
  vi.spyOn(store, "sessionNonces").mockResolvedValue(sessions);
  const { aheadMs } = world;
  world.aheadMs = -3_600_000;
  const unsent = await write(restored, 1);
  world.aheadMs = aheadMs;
  await restored.tab.app.setOffline(false);
  await expectRecovery(world, restored, before, unsent);
}, 120_000);

it("a restored device's stale edit and pin do not override the edits and unpin made after its backup", async () => {
  const { world, ana, ben } = await start();
  const keyIn = ({ channel }: Talker): string => channel.messages.get()[0]?.key ?? "";
  await commit(ben, "first");
  const restore = await backUp(ben);
  for (const text of "abcde") await ben.channel.edit(keyIn(ben), text);
  await ben.channel.pin(keyIn(ben), false);
  await prune(world, ana, ben);
  restore();
  const restored = await another(ben);
  await restored.channel.edit(keyIn(restored), "stale");
  await restored.channel.pin(keyIn(restored), true);
  await restored.tab.app.setOffline(false);
  await world.settle(restored.space);
  const hers = await another(ana);
  await world.settle(hers.space);
  expect([(await allTexts(hers.space))[0], hers.channel.pinned.get()]).toEqual(["e", []]);
}, 120_000);

it("deleting an unsent message on a restored device still takes effect if the device catches up during the undo period", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const restored = await another(ben);
  const { tab, space, channel } = restored;
  await commit(restored, "regretted");
  await untilIdle(ben.browser);
  const begin = vi.spyOn(Removals.prototype, "begin").mockReturnValue(() => false);
  onTestFinished(() => begin.mockRestore());
  channel.remove(channel.messages.get().at(-1)?.key ?? "");
  await tab.app.setOffline(false);
  await expect.poll(() => allTexts(space), patiently).toEqual([...before, "regretted"]);
  await begin.mock.calls[0]?.[1]();
  await world.settle(space);
  expect((await allTexts(space)).filter(Boolean)).toEqual(before);
}, 120_000);
