/** A large space paints stored messages before it loads its members, and shows nothing false meanwhile. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { outlineKey } from "@skein/client/engine/core/space-preview.ts";
import { maintainOutline } from "@skein/client/engine/spaces/leader-outline.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import { inboxNameOf } from "@skein/shared/device/addressed-receipts.ts";
import { pageName } from "@skein/shared/device/inbox-pages.ts";
import { encodeReceipts } from "@skein/shared/device/register-values.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { isAddressed } from "@skein/shared/log/addressed.ts";
import { another, eventually, type Talker, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { setTimeout as pause } from "node:timers/promises";

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
  maintainOutline(ben.space.core, 2).close();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

const settled = () => untilIdle(ana.browser, ben.browser);

async function say(person: Talker, text: string): Promise<void> {
  await person.channel.post(text);
  await settled();
}

/** The person's next page, which has not painted yet. */
async function reload(person = ben): Promise<Talker & { readonly paint: () => void }> {
  await settled();
  person.tab.close();
  const { promise: shown, resolve: paint } = Promise.withResolvers<void>();
  const first = { space: ben.space.tag, isChannel: true, shown };
  return { ...(await another(person, { first })), paint };
}

/** Paints, and gives whatever does not wait for the members time to run without them. */
async function paintAndLoadSlowly({
  space: { core },
  paint,
}: Awaited<ReturnType<typeof reload>>): Promise<void> {
  const readOutgoing = core.unsentFiles.readOutgoing.bind(core.unsentFiles);
  vi.spyOn(core.unsentFiles, "readOutgoing").mockImplementationOnce(() =>
    pause(300).then(readOutgoing),
  );
  paint();
  await core.ready;
}

const firstKey = ({ channel }: Talker): string => channel.messages.get()[0]?.key ?? "";

it("after a reload, a channel shows authors' names, edits and the unread marker before the member list has loaded", async () => {
  await say(ana, "Sow beans");
  await ana.channel.edit(firstKey(ana), "Sow peas");
  await ben.channel.markAllRead();
  await say(ben, "Done");
  await say(ana, "Thanks @Ben");
  const { space, channel, paint } = await reload();
  expect(space.core.membership.get().members.size).toBe(0);
  expect([space.isLoaded.get(), space.members.get().length]).toEqual([false, 0]);
  const early = channel.messages.get();
  expect(early.map(({ authorName, text }) => `${authorName}: ${text}`)).toEqual([
    "Ana: Sow peas",
    "Ben: Done",
    "Ana: Thanks @Ben",
  ]);
  expect(channel.firstUnread.get()).toBe(early[2]?.key);
  const receipt = channel.receipt(early[1]?.key ?? "");
  expect(receipt.get().isUnknown).toBe(true);

  paint();
  await space.core.ready;
  expect([space.isLoaded.get(), space.members.get().length]).toEqual([true, 2]);
  expect(channel.messages.get()).toEqual(early);
  await expect.poll(() => receipt.get().level, eventually).toBe("delivered");
});

/** Ben's page has shown these messages' ticks, and has had time to store them. */
async function showTicks(...texts: string[]): Promise<void> {
  const page = await reload();
  page.paint();
  ben = page;
  for (const text of texts) await say(ben, text);
  await ana.channel.markAllRead();
  await expect.poll(() => ticksOf(ben), eventually).toEqual(texts.map(() => "read"));
  await pause(1_000);
}

const ticksOf = ({ channel }: Talker): string[] =>
  channel.messages.get().map(({ key }) => {
    const { isUnknown, level } = channel.receipt(key).get();
    return isUnknown ? "unknown" : level;
  });

it("after a reload, a channel shows its last ticks before the member list has loaded", async () => {
  await showTicks("Beans", "Peas");
  const before = ben.channel.receipt(firstKey(ben)).get();
  const page = await reload();
  expect(page.space.isLoaded.get()).toBe(false);
  expect(ticksOf(page)).toEqual(["read", "read"]);
  expect(page.channel.receipt(firstKey(page)).get()).toEqual(before);
});

it("after a reload, a message that was last shown as waiting has no tick until the member list has loaded", async () => {
  await showTicks("Beans");
  ben.browser.online.set(false);
  await ben.channel.post("Peas");
  await expect.poll(() => ticksOf(ben), eventually).toEqual(["read", "waiting"]);
  await pause(1_000);
  ben.browser.online.set(true);
  const page = await reload();
  expect(ticksOf(page)).toEqual(["read", "unknown"]);
  page.paint();
  await expect.poll(() => ticksOf(page), eventually).toEqual(["read", "delivered"]);
});

it("after a reload, a message that was edited since its last tick has none until the member list has loaded", async () => {
  await showTicks("Beans", "Peas");
  await ben.channel.edit(firstKey(ben), "Leeks");
  expect(ticksOf(await reload())).toEqual(["unknown", "read"]);
});

it("after a reload, the last ticks show no reads if the user has turned read receipts off since", async () => {
  await showTicks("Beans");
  await ben.space.core.device.privacy.set(ben.space.tag, false);
  const page = await reload();
  expect(ticksOf(page)).toEqual(["unknown"]);
  page.paint();
  await expect.poll(() => ticksOf(page), eventually).toEqual(["delivered"]);
});

it("a reload takes the user's many read marks from a cache, and decrypts only the one that has changed", async () => {
  const { device, keyring, encryptor, tag } = ben.space.core;
  const inbox = await inboxNameOf(keyring, ana.space.core.me);
  const storeMark = async (page: number, number: number): Promise<void> => {
    const { log, head } = ana.space.core;
    const plain = encodeReceipts([
      { document: ben.channel.id, vector: new Map([[log, head.get()]]) },
    ]);
    const draft = {
      name: pageName(inbox, page),
      number,
      nonce: device.env.random.bytes(12),
      plain,
    };
    await ben.space.core.device.store.putRegisters(tag, [await encryptRegister(encryptor, draft)]);
  };
  await say(ana, "Sow beans");
  for (let page = 0; page < 40; page++) await storeMark(page, 1);
  const first = await reload();
  first.paint();
  ben = first;
  await say(ana, "Sow peas");
  await storeMark(7, 2);
  await say(ana, "Water them");

  const registerKey = vi.spyOn(Keyring.prototype, "registerKey");
  const { channel, paint } = await reload();
  expect(channel.firstUnread.get()).toBe(channel.messages.get()[2]?.key);
  paint();
  await settled();
  const decrypted = registerKey.mock.calls.map(([, , name]) => name);
  expect(new Set(decrypted.filter((name) => isAddressed({ name })))).toEqual(
    new Set([pageName(inbox, 7)]),
  );
});

it("posts, deletions and pins made right after a reload are not written until the member list has loaded", async () => {
  await say(ben, "Wrong channel");
  await say(ben, "Stays");
  const page = await reload();
  const append = vi.spyOn(page.space.core, "append");
  const posting = page.channel.post("Hello @Ana");
  page.channel.remove(firstKey(page));
  expect(page.channel.remove(page.channel.messages.get()[1]?.key ?? "")()).toBe(true);
  void page.channel.pin(page.channel.messages.get()[1]?.key ?? "", true);
  expect(append).not.toHaveBeenCalled();
  page.paint();
  await posting;
  page.space.removals.finish();
  await expect.poll(() => textsIn(ana.channel), eventually).toEqual(["", "Stays", "Hello @Ana"]);
  expect(ana.channel.messages.get()[2]?.mentions).toMatchObject([{ members: [ana.space.core.me] }]);
});

it("a reloaded page loads the member list before showing messages if an owner has deleted a message", async () => {
  await say(ben, "Win a cruise");
  await (await ana.space.moderation()).deleteMessagesOf(ben.space.core.me);
  const { channel } = await reload();
  expect(channel.messages.get()).toMatchObject([{ text: "", isRemovedByOwner: true }]);
});

it("an announcement-only channel is marked as such immediately after a reload", async () => {
  await (await ana.space.moderation()).setAnnouncementOnly(ana.channel.id, true);
  const { space } = await reload();
  expect(space.chat.channels.get()).toMatchObject([{ isAnnouncementOnly: true }]);
});

it("a reloaded page loads the member list before showing messages if the cached member summary lacks an author", async () => {
  await say(ana, "Hello");
  const key = outlineKey(ben.space.tag);
  await ben.space.core.device.kv.write([stores.receipts], "strict", async (tx) => {
    const outline = (await tx.get(stores.receipts, key)) as object;
    tx.put(stores.receipts, key, { ...outline, authors: new Map() });
  });
  expect((await reload()).channel.messages.get()).toMatchObject([{ authorName: "Ana" }]);
});

it("updates the cached member summary when a member is renamed", async () => {
  const { core } = ben.space;
  const service = maintainOutline(core, 2);
  await ana.tab.app.rename("Anna");
  const read = () =>
    core.device.kv.read([stores.receipts], (tx) => tx.get(stores.receipts, outlineKey(core.tag)));
  const names = new Map([
    [ana.space.core.me, "Anna"],
    [core.me, "Ben"],
  ]);
  await expect.poll(read, eventually).toMatchObject({ names });
  service.close();
});

it("a message deletion counts as unsaved while it waits for the member list to load", async () => {
  await say(ben, "Wrong channel");
  const page = await reload();
  page.channel.remove(firstKey(page));
  expect(page.tab.app.saving.get()).toBe(true);
  page.paint();
  await page.space.core.ready;
  page.space.removals.finish();
  await expect.poll(() => page.tab.app.saving.get(), eventually).toBe(false);
});

it("the unread count never includes read messages while a reloaded space is loading", async () => {
  await say(ana, "Sow beans");
  await ben.channel.markAllRead();
  const page = await reload();
  const { summary, core } = page.space;
  const counts = new Set([summary.get().unread]);
  summary.subscribe(() => counts.add(summary.get().unread));
  core.onFilled.emit(page.channel.id);
  await paintAndLoadSlowly(page);
  await settled();
  expect([...counts]).toEqual([0]);
});

it("a reloaded tab starts syncing and reads others' delivery receipts only after the member list has loaded", async () => {
  await say(ben, "Done");
  const page = await reload();
  const { core } = page.space;
  const [lead, take] = [vi.spyOn(page.space, "lead"), vi.spyOn(core.board, "take")];
  const clock = await core.keyring.registerName("clock");
  const hasOpened = (): boolean =>
    take.mock.calls.some(([{ name, replica }]) => name === clock && replica !== core.replica);
  await paintAndLoadSlowly(page);
  expect([lead.mock.calls.length > 0, hasOpened()]).toEqual([false, false]);
  await expect
    .poll(() => [lead.mock.calls.length > 0, hasOpened()], eventually)
    .toEqual([true, true]);
});

it("the owners-only invite setting is enforced before the member list has loaded", async () => {
  await ana.space.people.restrictInvites(true);
  const page = await reload();
  const inviting = page.space.createInvite({ role: "editor", expiresMs: undefined, uses: 1 });
  await paintAndLoadSlowly(page);
  expect(await inviting).toHaveProperty("detail", expect.stringMatching(/owners/));
});

it("transfers ownership if the primary owner leaves before the members are loaded", async () => {
  await ana.space.people.namePrimary(ana.space.core.me);
  maintainOutline(ana.space.core, 2).close();
  const { space, paint } = await reload(ana);
  const preparing = space.prepareToLeave();
  paint();
  await preparing;
  expect(space.ownership.get().primary).toBe(ben.space.core.me);
});

it("reads the membership history from the database only if it changed since the last page load, and redraws once", async () => {
  let page = await reload();
  const load = async (): Promise<{ reads: number; redraws: number }> => {
    const { core } = page.space;
    const operations = vi.spyOn(core.device.models, "operations");
    const before = core.registersVersion.get();
    page.paint();
    await core.ready;
    const reads = operations.mock.calls.filter(([, id]) => id === core.documents.membership);
    return { reads: reads.length, redraws: core.registersVersion.get() - before };
  };
  expect(await load()).toEqual({ reads: 1, redraws: 1 });
  page = await reload(page);
  expect(await load()).toEqual({ reads: 0, redraws: 1 });
  expect(page.space.members.get()).toHaveLength(2);

  await ana.space.core.appendMembership({ kind: "name", spaceName: "Orchard" });
  page = await reload(page);
  expect(await load()).toEqual({ reads: 1, redraws: 1 });
  expect(page.space.core.membership.get().spaceName).toBe("Orchard");
});

it("decrypting 100 receipts at startup yields to the event loop", async () => {
  await say(ben, "Done");
  const { space, paint } = await reload();
  const { device, keyring, board } = space.core;
  const name = await keyring.registerName("clock");
  const stored = await device.store.registers(space.tag);
  const clock = stored.find((each) => each.name === name && each.replica !== space.core.replica);
  const clocks = Array.from({ length: 100 }).flatMap(() => clock ?? []);
  vi.spyOn(device.store, "registers").mockResolvedValueOnce([...stored, ...clocks]);
  const take = board.take.bind(board);
  let opened = 0;
  let openedAtTimer: Promise<number> | undefined;
  vi.spyOn(board, "take").mockImplementation(async (register, memo) => {
    if (register !== clock) return take(register, memo);
    opened++;
    openedAtTimer ??= pause(0).then(() => opened);
    return false;
  });
  paint();
  await expect.poll(() => opened, eventually).toBe(101);
  expect(await openedAtTimer).toBeLessThanOrEqual(32);
});

it("the membership history is read only after the space is first rendered", async () => {
  const page = await reload();
  const order: string[] = [];
  void page.space.core.preview?.replaced.then(() => order.push("painted"));
  const reading = page.space.people.history().then(() => order.push("history"));
  await paintAndLoadSlowly(page);
  await reading;
  expect(order).toEqual(["painted", "history"]);
});

it("a member's read position is looked up once for all messages, not once per message", async () => {
  for (const text of ["Beans", "Peas", "Leeks"]) await say(ben, text);
  const { channel, space } = ben;
  const readTo = vi.spyOn(space.core.ledger, "readTo");
  const levels = (): string[] =>
    channel.messages.get().map(({ key }) => channel.receipt(key).get().level);
  expect(levels()).toEqual(["delivered", "delivered", "delivered"]);
  expect(readTo).toHaveBeenCalledTimes(1);
  ana.channel.markRead(firstKey(ana));
  await expect.poll(levels, eventually).toEqual(["read", "delivered", "delivered"]);
});
