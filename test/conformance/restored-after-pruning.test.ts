/** Old copies of a device that return after the relay has pruned what a newer copy wrote. */
import { cpSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { readReceiptRow } from "@skein/client/runtime/core/receipt-rows.ts";
import { openSkein } from "@skein/client/sdk/index.ts";
import { tempFolder } from "../support/admin.ts";
import {
  another,
  inviteFrom,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
} from "../support/app-people.ts";
import { allTexts, chatUntilPruneOrder } from "../support/archive-suite.ts";
import {
  ArchiveWorld,
  eagerSnapshots,
  onlyConfirming,
  patiently,
  untilSpace,
} from "../support/archive-world.ts";

async function start(): Promise<{ world: ArchiveWorld; ana: Talker; ben: Talker }> {
  const world = await ArchiveWorld.start({ SKEIN_DATA: tempFolder() });
  world.snapshots = eagerSnapshots;
  const [ana] = await talking(world, "Ana");
  world.snapshots = onlyConfirming;
  return { world, ana, ben: await world.join("Ben", ana.space) };
}

async function prune(world: ArchiveWorld, ana: Talker, ben: Talker): Promise<string[]> {
  await world.settle(ana.space, ben.space);
  const texts = await chatUntilPruneOrder(world, ana, "Ana");
  await world.settle(ana.space, ben.space);
  await world.idle(45);
  return texts;
}

it("uploads what a copy of a cached folder writes after installing a snapshot", async () => {
  const { world, ana, ben } = await start();
  const cached = tempFolder();
  const first = await openSkein({ data: cached, name: "CI", relayOnly: true });
  const joined = await first.join(await inviteFrom(ana.space));
  await joined.waitFor(await joined.send("general", "first"), "sent");
  await first.close();
  const sendFromCopy = async (text: string): Promise<void> => {
    const data = tempFolder();
    cpSync(cached, data, { recursive: true });
    const skein = await openSkein({ data });
    try {
      for (const space of skein.spaces()) {
        const message = await space.send("general", text);
        await space.waitFor(message, "sent", { signal: AbortSignal.timeout(15_000) });
      }
    } finally {
      await skein.close();
    }
  };
  await sendFromCopy("second");
  const texts = await prune(world, ana, ben);
  // The SDK uses the real clock.
  await world.idle(-45);

  await sendFromCopy("third");

  const { space } = await another(ana);
  await expect
    .poll(() => allTexts(space), patiently)
    .toEqual(["first", "second", ...texts, "third"]);
}, 120_000);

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

  space.giveUpUnsent();
  await app.putAway(space.tag);
  await vi.waitUntil(() => app.space(space.tag) !== space, patiently);
  // A conversation returns by itself.
  if (space.within === undefined) await app.bringBack(space.tag);
  const reopened = await untilSpace(tab, space.tag);
  await expect.poll(() => allTexts(reopened), patiently).toEqual(before);
  const general = await openGeneral(reopened);
  for (const text of unsent) await general.post(text);
  await world.settle(reopened);
  expect(await allTexts(reopened)).toEqual([...before, ...unsent]);
  expect(app.troubles.get()).toEqual([]);
  expect(world.bugs).toEqual([]);
}

async function commit({ space, channel }: Talker, text: string): Promise<void> {
  await channel.post(text);
  await vi.waitUntil(() => space.core.pending === 0, patiently);
}

async function writeAndConnect(who: Talker, count: number): Promise<string[]> {
  const texts = Array.from({ length: count }, (_, at) => `unsent ${at}`);
  for (const text of texts) await commit(who, text);
  await who.tab.app.setOffline(false);
  return texts;
}

it("catches up without a warning if the restored device wrote nothing", async () => {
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

it.each([1, 8])(
  "warns and recovers with %i unsent messages",
  async (count) => {
    const { world, ana, ben } = await start();
    const before = await restoreAfterPruning(world, ana, ben);
    const restored = await another(ben);
    const unsent = await writeAndConnect(restored, count);
    await expectRecovery(world, restored, before, unsent);
    const { space } = await another(ana);
    await expect.poll(() => allTexts(space), patiently).toEqual([...before, ...unsent]);
  },
  120_000,
);

it("warns and recovers in a direct conversation", async () => {
  const { world, ana, ben } = await start();
  const others = [ben.space.core.me];
  const space = spaceOf(
    ana.tab,
    await ana.tab.app.converse(ana.space.tag, { kind: "direct", others }),
  );
  const hers = { ...ana, space, channel: await openGeneral(space) };
  await hers.channel.post("hello");
  const before = await restoreAfterPruning(world, hers, await talkerIn(ben, hers));
  const restored = await talkerIn(await another(ben), hers);
  await expectRecovery(world, restored, before, await writeAndConnect(restored, 1));
}, 120_000);

it("keeps a message written while the snapshot downloads", async () => {
  const { world, ana, ben } = await start();
  const before = await restoreAfterPruning(world, ana, ben);
  const restored = await another(ben);
  const { store } = restored.space.core.device;
  const install = store.install.bind(store);
  vi.spyOn(store, "install").mockImplementationOnce(async (...parameters) => {
    await commit(restored, "just in time");
    return install(...parameters);
  });
  await restored.tab.app.setOffline(false);
  await expectRecovery(world, restored, before, ["just in time"]);
}, 120_000);

it("keeps unsent messages of a device that already writes to a branch", async () => {
  const { world, ana, ben } = await start();
  let copy = ben;
  // The hashes decide which copy moves to a branch.
  while (copy.space.core.log === copy.space.core.replica) {
    const restore = await backUp(copy);
    await copy.channel.post("original");
    await world.settle(copy.space);
    copy.browser.closeAll();
    restore();
    copy = await another(ben);
    await commit(copy, "copy");
    await copy.tab.app.setOffline(false);
    const spaces = [ana.space, copy.space];
    // Healing takes several comparisons, which are seconds apart.
    const hurry = setInterval(() => {
      world.aheadMs += 2_000;
      for (const space of spaces) space.syncNow();
    }, 200);
    await world.settle(...spaces).finally(() => clearInterval(hurry));
  }
  const before = await restoreAfterPruning(world, ana, copy);
  const restored = await another(ben);
  await expectRecovery(world, restored, before, await writeAndConnect(restored, 1));
}, 120_000);
