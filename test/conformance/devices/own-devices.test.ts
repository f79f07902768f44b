/**
 * One user on several devices: linking a new one, and keeping all of them consistent.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import { wordsOf } from "@skein/shared/space/linking-secret.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost, type Tab } from "../../support/app-world.ts";
import { linked } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const last = (channel: OpenChannel) => channel.messages.get().at(-1)?.key ?? "";
const receiptOfLast = (channel: OpenChannel) => channel.receipt(last(channel)).get();

it("a linked device gets every space's full history, with correct receipts and read marks on both devices", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  for (const text of ["The plums", "are ripe"]) await ben.channel.post(text);
  await vi.waitFor(() => expect(textsIn(ana.channel)).toHaveLength(2), eventually);
  ana.channel.markRead(ana.channel.messages.get()[1]?.key ?? "");
  await ana.channel.post("I bring a ladder");
  const read = { level: "read", read: 1, of: 1 };
  await vi.waitFor(() => expect(textsIn(ben.channel)).toHaveLength(3), eventually);
  ben.channel.markRead(last(ben.channel));
  await vi.waitFor(() => expect(receiptOfLast(ana.channel)).toMatchObject(read), eventually);

  const second = await linked(ana.tab, world.browser("Ana’s telephone"));
  await vi.waitFor(() => expect(second.app.spaces.get()).toHaveLength(1), eventually);
  expect(second.app.me.get()).toMatchObject({ name: "Ana", member: ana.tab.app.me.get()?.member });
  const space = spaceOf(second, ana.space.tag);
  await vi.waitFor(() => expect(space.chat.channels.get()).toHaveLength(1), eventually);
  const there = await openGeneral(space);
  const all = ["The plums", "are ripe", "I bring a ladder"];
  await vi.waitFor(() => expect(textsIn(there)).toEqual(all), eventually);
  // What she has read on one device is read on the other, and her own message is hers there, too.
  await vi.waitFor(() => expect(space.summary.get().unread).toBe(0), eventually);
  await vi.waitFor(() => expect(receiptOfLast(there)).toMatchObject(read), eventually);

  await ben.channel.post("And a basket?");
  for (const { summary } of [ana.space, space]) {
    await vi.waitFor(() => expect(summary.get().unread).toBe(1), eventually);
  }
  there.markRead(last(there));
  await vi.waitFor(() => expect(ana.space.summary.get().unread).toBe(0), eventually);
  await vi.waitFor(() => expect(receiptOfLast(ben.channel)).toMatchObject(read), eventually);

  await there.post("Two");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toHaveLength(5), eventually);
  for (const channel of [ana.channel, there]) {
    await vi.waitFor(
      () => expect(receiptOfLast(channel)).toMatchObject({ level: "delivered", of: 1 }),
      eventually,
    );
  }
  expect(ana.space.summary.get().unread).toBe(0);
});

it("a newly linked device that closes while syncing shows what is pending, and resumes when reopened", async () => {
  const [ana] = await talking(world, "Ana");
  for (const text of ["The plums", "are ripe"]) await ana.channel.post(text);
  const browser = world.browser("Ana’s telephone");
  const second = await linked(ana.tab, browser);
  const arrival = await second.app.devices.arrival();
  const coming = { kind: "coming", names: ["Garden"] };
  await vi.waitFor(() => expect(arrival.get()).toEqual(coming), eventually);
  second.close();
  const again = await browser.tab();
  const space = await vi.waitFor(() => spaceOf(again, ana.space.tag), eventually);
  await vi.waitFor(() => expect(space.chat.channels.get()).toHaveLength(1), eventually);
  const there = await openGeneral(space);
  await vi.waitFor(() => expect(textsIn(there)).toEqual(["The plums", "are ripe"]), eventually);
});

it("creating, changing and leaving spaces and conversations syncs between a user's devices", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { member = "" } = ben.tab.app.me.get() ?? {};
  const others = [member as MemberId];
  const before = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  await (await openGeneral(spaceOf(ana.tab, before))).post("Are you there?");
  const second = await linked(ana.tab, world.browser("Ana’s telephone"));
  const space = await vi.waitFor(() => spaceOf(second, ana.space.tag), eventually);
  const names = ({ conversations: { rows: conversations } }: Space) =>
    conversations.get().map(({ name }) => name);
  await vi.waitFor(() => expect(names(space)).toEqual(["Ben"]), eventually);

  // Either device can create a space while nobody else is online.
  ben.tab.close();
  const orchard = await second.app.createSpace("Orchard");
  const talk = { kind: "private", name: "Jam", others } as const;
  await ana.tab.app.conversations.start(ana.space.tag, talk);
  await vi.waitFor(() => spaceOf(ana.tab, orchard), eventually);
  await vi.waitFor(() => expect(names(space).toSorted()).toEqual(["Ben", "Jam"]), eventually);
  const list = ({ app }: Tab) => app.spaces.get().map(({ name }) => name);
  await vi.waitFor(() => expect(list(ana.tab)).toEqual(["Garden", "Orchard"]), eventually);

  await second.app.leave(before);
  await vi.waitFor(() => expect(ana.tab.app.space(before)).toBeUndefined(), eventually);
  expect(names(ana.space)).toEqual(["Jam"]);

  await ana.tab.app.rename("Ana Maria");
  await vi.waitFor(() => expect(second.app.me.get()?.name).toBe("Ana Maria"), eventually);
  const devices = await ana.tab.app.devices.own();
  await vi.waitFor(() => expect(devices.get()).toHaveLength(2), eventually);
  expect(devices.get().map(({ isThis }) => isThis)).toEqual([true, false]);
});

it("a user who lost all devices recovers with the recovery words", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("The plums");
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  const { seed = new Uint8Array() } = ana.space.core.identity();
  // Her name and list of spaces have reached the relay once another device can read them.
  const probe = await world.browser("lost as well").tab();
  await probe.app.account.link(wordsOf(seed));
  await vi.waitFor(() => spaceOf(probe, ana.space.tag), eventually);
  await expect.poll(() => probe.app.me.get()?.name, eventually).toBe("Ana");
  probe.close();
  ana.tab.close();

  const found = await world.browser("a new one").tab();
  expect(await found.app.account.link(wordsOf(seed))).toBe("restored");
  const space = await vi.waitFor(() => spaceOf(found, ana.space.tag), eventually);
  await vi.waitFor(() => expect(found.app.me.get()?.name).toBe("Ana"), eventually);
  await vi.waitFor(() => expect(space.chat.channels.get()).toHaveLength(1), eventually);
  const channel = await openGeneral(space);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["The plums"]), eventually);
  await channel.post("I am back");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("I am back"), eventually);
  const { authorName } = ben.channel.messages.get().at(-1) ?? {};
  expect(authorName).toBe("Ana");
  expect(ben.space.members.get()).toHaveLength(2);
});

it("a newly linked device does not report existing devices as new", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const devicesIn = (space: Space) => space.members.get().flatMap(({ devices }) => devices);
  await linked(ben.tab, world.browser("Ben’s telephone"));
  await vi.waitFor(() => expect(devicesIn(ana.space)).toHaveLength(3), eventually);
  const second = await linked(ana.tab, world.browser("Ana’s telephone"));
  const space = await vi.waitFor(() => spaceOf(second, ana.space.tag), eventually);
  await vi.waitFor(() => expect(devicesIn(space)).toHaveLength(4), eventually);
  await vi.waitFor(() => expect(space.core.record.get().knownDevices).toBeDefined(), eventually);
  expect(space.people.furtherDevices.get()).toEqual([]);
});

it("a device added with stolen recovery words is reported, and locked out when the user starts over with new keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const further = ({ space }: { readonly space: Space }) =>
    space.people.furtherDevices.get().map(({ name, isMe }) => (isMe ? "me" : name));
  const stolen = await world.browser("a thief’s").tab();
  const known = () => [ana, ben].map(({ space }) => space.core.record.get().knownDevices?.counts);
  await vi.waitFor(() => expect(known()).toEqual([{}, {}]), eventually);
  expect(await stolen.app.account.link(await ben.tab.app.account.recoveryWords())).toBe("restored");
  const thiefs = await vi.waitFor(() => spaceOf(stolen, ana.space.tag), eventually);
  await vi.waitFor(() => expect([ana, ben].map(further)).toEqual([["Ben"], ["me"]]), eventually);
  await ana.space.people.knowDevices();
  expect([ana, ben, { space: thiefs }].map(further)).toEqual([[], ["me"], []]);

  const own = await ben.tab.app.devices.own();
  await vi.waitFor(() => expect(own.get()).toHaveLength(2), eventually);
  // A user's existing devices follow them into a new space, and are not reported to them as new.
  const orchard = spaceOf(ben.tab, await ben.tab.app.createSpace("Orchard"));
  await vi.waitFor(() => expect(orchard.members.get()[0]?.devices).toHaveLength(2), eventually);
  expect(further({ space: orchard })).toEqual([]);

  expect([ana, ben].map(({ space }) => space.people.removers.get())).toEqual([[], ["Ana"]]);
  await ana.space.removeMember(ben.space.core.me);
  await ben.tab.app.lock.erase();
  ben.tab.close();
  const anew = await ben.browser.tab();
  await anew.app.introduce("Ben");
  expect(anew.app.troubles.get()).toEqual([]);
  await vi.waitFor(() => expect(ana.space.core.record.get().entered).toBe(2), eventually);
  const bens = await joined(anew, await inviteFrom(ana.space));
  await ana.channel.post("Without the thief");
  await vi.waitFor(() => expect(bens.chat.channels.get()).toHaveLength(1), eventually);
  const [there, theirs] = [await openGeneral(bens), await openGeneral(thiefs)];
  await vi.waitFor(() => expect(textsIn(there)).toEqual(["Without the thief"]), eventually);
  await vi.waitFor(() => expect(thiefs.sync.get().network.kind).toBe("refused"), eventually);
  expect(textsIn(theirs)).toEqual([]);
  expect(thiefs.core.keyring.has(bens.core.keyring.current)).toBe(false);
});

it("a device with the operator's token can link another device on a private relay", async () => {
  relay.stop();
  relay.token = "three-cups-of-tea";
  relay.start();
  const { tab } = await arrive(world, "Ana");
  const tag = await tab.app.createSpace("Garden");
  const { network } = spaceOf(tab, tag).sync.get();
  expect(network.kind).not.toBe("connected");
  const enter = () => tab.app.enterToken(tag, "three-cups-of-tea");
  await expect.poll(enter, eventually).toBe("taken");
  const second = await linked(tab, world.browser("Ana’s telephone"));
  await vi.waitFor(() => spaceOf(second, tag), eventually);
});

it("a backup restores everything on a new device, without a relay and while the old device still exists", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  for (const text of ["The plums", "are ripe"]) await ana.channel.post(text);
  await vi.waitFor(() => expect(textsIn(ben.channel)).toHaveLength(2), eventually);
  relay.stop();
  await ana.channel.post("Nobody else has this");
  await vi.waitFor(() => expect(receiptOfLast(ana.channel).level).toBe("waiting"), eventually);
  const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };
  const { file } = await ana.tab.app.backups.backUp(cheap);
  const encrypted = new TextDecoder("latin1").decode(await file.arrayBuffer());
  expect(encrypted).not.toContain("Nobody else");

  const found = await world.browser("a new one").tab();
  const taken = "This device is already in use.";
  await expect(ben.tab.app.backups.restore(file, cheap)).rejects.toThrow(taken);
  // None of his data was replaced by hers.
  const bens = await openGeneral(spaceOf(await ben.browser.tab(), ben.space.tag));
  expect(textsIn(bens)).toEqual(["The plums", "are ripe"]);
  const wrong = { ...cheap, passphrase: "four cups of coffee" };
  await expect(found.app.backups.restore(file, wrong)).rejects.toMatchObject({
    fault: "wrong passphrase",
  });
  await expect(found.app.backups.restore(file.slice(0, -40), cheap)).rejects.toMatchObject({
    fault: "damaged",
  });
  expect(found.app.me.get()).toBeUndefined();
  await found.app.backups.restore(file, cheap);
  expect(found.app.me.get()?.name).toBe("Ana");
  const channel = await openGeneral(spaceOf(found, ana.space.tag));
  const all = ["The plums", "are ripe", "Nobody else has this"];
  expect(textsIn(channel)).toEqual(all);

  // Both continue, and entries that only the lost device had reach the others from this one.
  ana.tab.die();
  relay.start();
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(all), eventually);
  await channel.post("Back again");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("Back again"), eventually);
  const again = await ana.browser.tab();
  const there = await openGeneral(spaceOf(again, ana.space.tag));
  await there.post("Still here");
  for (const each of [ben.channel, channel]) {
    await vi.waitFor(() => expect(textsIn(each)).toContain("Still here"), eventually);
  }
  expect(ben.tab.app.troubles.get()).toEqual([]);
});

it("a device linked after a member's removal changed the keys reads all messages and can post, with no owner online", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ben.channel.post("With her");
  const second = await linked(ben.tab, world.browser("Ben’s telephone"));
  await vi.waitFor(() => spaceOf(second, ana.space.tag), eventually);
  second.close();
  const cleos = cleo.tab.app.me.get()?.member;
  if (cleos === undefined) throw new Error("nobody");
  await ana.space.removeMember(cleos);
  await ana.channel.post("Without her");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("Without her"), eventually);
  const newest = () => ben.space.core.record.get().certificates.length;
  await vi.waitFor(() => expect(newest()).toBeGreaterThan(1), eventually);

  // No owner is online to answer a key request.
  ana.tab.close();
  await ben.channel.post("Between us");
  const later = await linked(ben.tab, world.browser("Ben’s tablet"));
  const there = await vi.waitFor(() => spaceOf(later, ana.space.tag), eventually);
  await vi.waitFor(() => expect(there.chat.channels.get()).toHaveLength(1), eventually);
  const channel = await openGeneral(there);
  const all = ["With her", "Without her", "Between us"];
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(all), eventually);
  await channel.post("On three devices");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("On three devices"), eventually);
});
