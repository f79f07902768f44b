/**
 * Leaving a space on all of a user's devices, or removing it from one device.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { encodePruneCommand } from "@skein/shared/log/prune-command.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
  untilMembers,
  untilNewKeys,
  withoutRanks,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost, type Tab } from "../../support/app-world.ts";
import { ObjectSocket } from "../../support/object-socket.ts";
import { alsoOn, linked } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

/** Longer than a device waits for further writes before it deletes a space. */
const pause = () => new Promise((done) => setTimeout(done, 1_500));

const spaces = ({ app }: Tab) => app.spaces.get().map(({ name }) => name);

it("a member who left sees no removal notice, even on a device that was offline", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await alsoOn(world, ben);
  second.browser.online.set(false);
  await ben.tab.app.leave(ben.space.tag);
  await vi.waitFor(() => expect(ana.space.members.get()).toHaveLength(1), eventually);
  await pause();
  second.browser.online.set(true);
  for (const { app } of [ben.tab, second.tab]) {
    await vi.waitFor(() => expect(app.space(ana.space.tag)).toBeUndefined(), eventually);
    expect(app.troubles.get()).toEqual([]);
  }
});

it("leaving a space applies to all of the member's devices, and allows rejoining", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await linked(ben.tab, world.browser("Ben’s second"));
  await vi.waitFor(() => expect(spaces(second)).toEqual(["Garden"]), eventually);
  await ben.channel.post("Farewell");
  await ben.tab.app.leave(ben.space.tag);
  expect(spaces(ben.tab)).toEqual([]);
  await vi.waitFor(() => expect(spaces(second)).toEqual([]), eventually);
  const names = () => ana.space.members.get().map(({ name }) => name);
  await vi.waitFor(() => expect(names()).toEqual(["Ana"]), eventually);
  expect(textsIn(ana.channel)).toEqual(["Farewell"]);
  for (const { app } of [ben.tab, second]) {
    await vi.waitFor(() => expect(app.space(ana.space.tag)).toBeUndefined(), eventually);
  }

  // A departure rotates the keys, which restarts the sessions.
  const keys = () => {
    const { certificates, undelivered, ahead } = ana.space.core.record.get();
    return { count: certificates.length, undelivered, ahead };
  };
  const settled = { count: 2, undelivered: undefined, ahead: undefined };
  await vi.waitFor(() => expect(keys()).toEqual(settled), eventually);
  const again = await joined(ben.tab, await inviteFrom(ana.space));
  await vi.waitFor(() => expect(names()).toEqual(["Ana", "Ben"]), eventually);
  await vi.waitFor(() => expect(again.chat.channels.get()).toHaveLength(1), eventually);
  await (await openGeneral(again)).post("Back");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toEqual(["Farewell", "Back"]), eventually);
  await vi.waitFor(() => expect(spaces(second)).toEqual(["Garden"]), eventually);
});

it("a space removed from one device can be restored with all its content", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await linked(ben.tab, world.browser("Ben’s second"));
  await vi.waitFor(() => expect(spaces(second)).toEqual(["Garden"]), eventually);
  ben.browser.online.set(false);
  await ben.channel.post("Written on the train");
  await ben.tab.app.putAway(ben.space.tag);
  await ben.channel.post("And this one a little later");
  // Nobody else has it yet.
  expect(spaces(ben.tab)).toEqual(["Garden"]);
  expect(ben.tab.app.away.get()).toEqual([]);
  ben.browser.online.set(true);
  const away = [{ tag: ana.space.tag, name: "Garden" }];
  await vi.waitFor(() => expect(ben.tab.app.away.get()).toEqual(away), eventually);
  expect(spaces(ben.tab)).toEqual([]);
  const texts = ["Written on the train", "And this one a little later"];
  await vi.waitFor(() => expect(textsIn(ana.channel)).toEqual(texts), eventually);
  expect(spaces(second)).toEqual(["Garden"]);
  expect(ana.space.members.get()).toHaveLength(2);

  expect(await ben.tab.app.joining.bringBack(ana.space.tag)).toBe(true);
  expect(ben.tab.app.away.get()).toEqual([]);
  const back = spaceOf(ben.tab, ana.space.tag);
  await vi.waitFor(() => expect(back.chat.channels.get()).toHaveLength(1), eventually);
  const channel = await openGeneral(back);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(texts), eventually);
  const logs = () => back.core.membership.get().members.get(back.core.me)?.replicas;
  await vi.waitFor(() => expect(logs()).toHaveLength(3), eventually);
  const devices = () => back.members.get().find(({ isMe }) => isMe)?.devices;
  await vi.waitFor(() => expect(devices()).toHaveLength(2), eventually);
});

it("removing a space from the device in two tabs at once does not end the membership", async () => {
  const [ana] = await talking(world, "Ana");
  const { tag } = ana.space;
  ana.browser.online.set(false);
  await ana.channel.post("Written on the train");
  await ana.tab.app.putAway(tag);
  const other = await ana.browser.tab();
  // Each tab learns that everything is sent before it learns of the other tab's removal.
  ana.browser.slowMs = 30;
  ana.browser.online.set(true);
  const held = () => [ana.tab, other].map(({ app }) => app.space(tag));
  await vi.waitFor(() => expect(held()).toEqual([undefined, undefined]), eventually);
  await pause();
  ana.browser.slowMs = 0;
  expect((await ana.browser.tab()).app.away.get()).toEqual([{ tag, name: "Garden" }]);
});

it("a space and its conversations can be left while it is being removed from the device", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { app } = ben.tab;
  const others = [ana.space.core.me];
  await app.conversations.start(ben.space.tag, { kind: "private", name: "plums", others });
  const inPlums = () => ana.space.conversations.rows.get()[0]?.others.map(({ name }) => name);
  await vi.waitFor(() => expect(inPlums()).toEqual(["Ben"]), eventually);
  await vi.waitFor(() => expect(ben.space.sync.get().waiting).toBe(0), eventually);
  ben.browser.online.set(false);
  await ben.channel.post("Written on the train");
  await app.putAway(ben.space.tag);
  await pause();
  await app.leave(ben.space.tag);
  ben.browser.online.set(true);
  await vi.waitFor(() => expect(ana.space.members.get()).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(app.space(ana.space.tag)).toBeUndefined(), eventually);
  expect([textsIn(ana.channel), app.away.get()]).toEqual([["Written on the train"], []]);
  await vi.waitFor(() => expect(inPlums()).toEqual([]), eventually);
});

it("a device that removed its copy of a space gets none of its new private channels, and can rejoin after the user leaves", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { tag } = ana.space;
  const second = await linked(ben.tab, world.browser("Ben’s second"));
  await vi.waitFor(() => expect(spaces(second)).toEqual(["Garden"]), eventually);
  await second.app.putAway(tag);
  await vi.waitFor(() => expect(second.app.space(tag)).toBeUndefined(), eventually);
  const heard = async (name: string) => {
    await ben.tab.app.createSpace(name);
    await vi.waitFor(() => expect(spaces(second)).toContain(name), eventually);
  };
  const plums = await ben.tab.app.conversations.start(tag, {
    kind: "private",
    name: "plums",
    others: [],
  });
  await heard("Orchard");
  await heard("Meadow");
  expect(second.app.space(plums)).toBeUndefined();

  await ben.tab.app.leave(tag);
  await vi.waitFor(() => expect(ben.tab.app.space(tag)).toBeUndefined(), eventually);
  await heard("Field");
  await untilNewKeys(ana.space, 2);
  await joined(second, await inviteFrom(ana.space));
  await vi.waitFor(() => expect(spaces(ben.tab)).toContain("Garden"), eventually);
  expect(second.app.away.get()).toEqual([]);
});

it("a space removed from the device right after its creation keeps its keys", async () => {
  const [ana] = await talking(world, "Ana");
  const { app } = ana.tab;
  // The list of this person's spaces is not written meanwhile.
  const listing = Promise.withResolvers<void>();
  const slow = vi.spyOn(PersonalSettings.prototype, "set");
  slow.mockImplementation(async function (this: PersonalSettings, ...setting) {
    await listing.promise;
    slow.mockRestore();
    return this.set(...setting);
  });
  onTestFinished(() => slow.mockRestore());
  const [first, tag] = [await app.createSpace("Meadow"), await app.createSpace("Orchard")];
  await vi.waitFor(() => expect(slow).toHaveBeenCalled(), eventually);
  await app.putAway(tag);
  await pause();
  listing.resolve();
  await vi.waitFor(() => expect(app.away.get()).toEqual([{ tag, name: "Orchard" }]), eventually);
  await vi.waitFor(async () => expect(await app.joining.bringBack(tag)).toBe(true), eventually);
  expect(app.spaces.get().map((each) => each.tag)).toEqual([ana.space.tag, first, tag]);
});

it("leaving a space also applies to devices that have removed or are removing their copy", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { tag } = ana.space;
  const [second, third] = [await alsoOn(world, ben), await alsoOn(world, ben, "third")];
  await second.tab.app.putAway(tag);
  await vi.waitFor(() => expect(second.tab.app.away.get()).toHaveLength(1), eventually);
  third.browser.online.set(false);
  await third.channel.post("Written on the train");
  await third.tab.app.putAway(tag);
  await ben.tab.app.leave(tag);
  await untilNewKeys(ana.space, 2);
  await vi.waitFor(() => expect(second.tab.app.away.get()).toEqual([]), eventually);
  third.browser.online.set(true);
  await vi.waitFor(() => expect(third.space.isLeftElsewhere.get()).toBe(true), eventually);
  await third.tab.app.leave(tag);
  await vi.waitFor(() => expect(third.tab.app.space(tag)).toBeUndefined(), eventually);
  expect(third.tab.app.away.get()).toEqual([]);
});

it.each(["leave", "putAway"] as const)(
  "a message written offline is sent before %s() removes the space from the device, even if the keys changed meanwhile",
  async (part) => {
    const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
    const { tag } = ana.space;
    ben.browser.online.set(false);
    await ben.channel.post("Written on the train");
    await ben.tab.app[part](tag);
    await ana.space.removeMember(cleo.space.core.me);
    await untilNewKeys(ana.space, 2);
    ben.browser.online.set(true);
    await vi.waitFor(() => expect(ben.tab.app.space(tag)).toBeUndefined(), eventually);
    await vi.waitFor(
      () => expect(textsIn(ana.channel)).toEqual(["Written on the train"]),
      eventually,
    );
    await untilMembers(ana.space, part === "leave" ? 1 : 2);
  },
);

it("restoring a space to a device works after a key rotation, or reports the member's removal", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const { tag } = ana.space;
  for (const { tab } of [ben, cleo]) await tab.app.putAway(tag);
  for (const { tab } of [ben, cleo]) {
    await vi.waitFor(() => expect(tab.app.space(tag)).toBeUndefined(), eventually);
  }
  await ana.space.removeMember(cleo.space.core.me);
  await untilNewKeys(ana.space, 2);
  await ana.channel.post("Under new keys");
  for (const { tab } of [ben, cleo]) expect(await tab.app.joining.bringBack(tag)).toBe(true);
  const [his, hers] = [spaceOf(ben.tab, tag), spaceOf(cleo.tab, tag)];
  await vi.waitFor(() => expect(his.chat.channels.get()).toHaveLength(1), eventually);
  const channel = await openGeneral(his);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Under new keys"]), eventually);
  await channel.post("Back");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toContain("Back"), eventually);
  await vi.waitFor(() => expect(hers.core.record.get().removed).toBeDefined(), eventually);
});

it("a space that was left can be rejoined on a new device, and left again on all devices", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { tag } = ana.space;
  await ben.tab.app.leave(tag);
  await untilNewKeys(ana.space, 2);
  await ben.tab.app.createSpace("Orchard");
  const second = await linked(ben.tab, world.browser("Ben’s second"));
  const both = (names: readonly string[]) =>
    vi.waitFor(
      () => expect([ben.tab, second].map((tab) => spaces(tab).toSorted())).toEqual([names, names]),
      eventually,
    );
  await both(["Orchard"]);
  await joined(second, await inviteFrom(ana.space));
  await both(["Garden", "Orchard"]);
  await second.app.leave(tag);
  await both(["Orchard"]);
});

it("does not join a conversation that starts while its space is being left", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  ben.browser.online.set(false);
  await ben.tab.app.leave(ben.space.tag);
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  await pause();
  ben.browser.online.set(true);
  await vi.waitFor(() => expect(ben.tab.app.space(ana.space.tag)).toBeUndefined(), eventually);
  expect(ben.tab.app.space(tag)).toBeUndefined();
});

it("the longest-standing member gets all owner rights when the only owner leaves", async () => {
  const [ana, ben, cleo] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  await ana.tab.app.leave(ana.space.tag);
  await vi.waitFor(() => expect(ana.tab.app.space(ana.space.tag)).toBeUndefined(), eventually);
  const { core } = ben.space;
  await vi.waitFor(() => expect(core.record.get().seeds.role).toBe("owner"), eventually);
  // Ana had the keys until now.
  const keys = () => core.record.get();
  const isNew = { undelivered: undefined, ahead: undefined };
  await vi.waitFor(() => {
    expect(keys()).toMatchObject(isNew);
    expect(keys().certificates.length).toBeGreaterThan(1);
  }, eventually);
  await ben.channel.post("Among us");
  await vi.waitFor(() => expect(textsIn(cleo.channel)).toEqual(["Among us"]), eventually);
  const { members } = core.membership.get();
  const other = [...members.values()].find(({ name }) => name === "Cleo");
  await ben.space.removeMember(other?.id ?? cleo.space.core.me);
  await vi.waitFor(() => expect(cleo.space.sync.get().network.kind).toBe("refused"), eventually);
});

it("a read-only member can leave", async () => {
  const [ana] = await talking(world, "Ana");
  const { tab } = await arrive(world, "Cleo");
  const space = await joined(tab, await inviteFrom(ana.space, "reader"));
  const count = (members: number) =>
    vi.waitFor(() => expect(ana.space.members.get()).toHaveLength(members), eventually);
  await count(2);
  await tab.app.leave(space.tag);
  await count(1);
  await vi.waitFor(() => expect(tab.app.space(space.tag)).toBeUndefined(), eventually);
});

it("an owner's deletion of a space warns the members first, and then deletes it from the relay", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("The plums are mine");
  const ending = ({ space }: typeof ana) => space.ending.get();
  // Only an owner can schedule the deletion.
  await ben.space.setEnding(true);
  await ana.space.setEnding(true);
  await vi.waitFor(() => expect(ending(ben)?.by).toBe("Ana"), eventually);
  await ana.space.setEnding(false);
  await vi.waitFor(() => expect(ending(ben)).toBeUndefined(), eventually);
  world.aheadMs += 8 * dayMs;
  ben.tab.app.connectNow();
  await ana.channel.post("Still here");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toHaveLength(2), eventually);
  expect([spaces(ana.tab), spaces(ben.tab)]).toEqual([["Garden"], ["Garden"]]);

  await ana.space.setEnding(true);
  await vi.waitFor(() => expect(ending(ben)).toBeDefined(), eventually);
  world.aheadMs += 8 * dayMs;
  for (const { tab } of [ana, ben]) tab.app.connectNow();
  for (const { tab, space } of [ana, ben]) {
    await vi.waitFor(() => expect(spaces(tab)).toEqual([]), eventually);
    await vi.waitFor(() => expect(tab.app.space(space.tag)).toBeUndefined(), eventually);
  }
  const commands = await relay.store.dueCommands(Date.now() + world.aheadMs + 365 * dayMs, 10);
  expect(commands.some(({ space }) => space === ana.space.tag)).toBe(true);
});

it("a device keeps a space whose deletion was cancelled while the device was offline", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.setEnding(true);
  await vi.waitFor(() => expect(ben.space.ending.get()).toBeDefined(), eventually);
  ben.tab.close();
  await ana.space.setEnding(false);
  await ana.channel.post("We stay");
  await vi.waitFor(() => expect(ana.space.core.pending).toBe(0), eventually);
  await ana.space.core.untilSent(ana.space.core.head.get());
  ana.tab.close();
  world.aheadMs += 8 * dayMs;
  // For a moment the device is connected but does not know which entries it lacks.
  const deliver = Reflect.get(ObjectSocket.prototype, "deliver");
  const far = vi.spyOn(ObjectSocket.prototype, "deliver").mockImplementation(function (
    this: ObjectSocket,
    frame,
  ) {
    setTimeout(() => deliver.call(this, frame), 80);
  });
  onTestFinished(() => far.mockRestore());
  const back = await another(ben);
  await vi.waitFor(() => expect(textsIn(back.channel)).toEqual(["We stay"]), eventually);
  await pause();
  expect(spaces(back.tab)).toEqual(["Garden"]);
});

it("deleting a space supersedes a pending command to prune its history at the relay", async () => {
  const [ana] = await talking(world, "Ana");
  const { tag } = ana.space;
  await ana.space.setEnding(true);
  await ana.space.core.untilSent(ana.space.core.head.get());
  const statement = { suite: ana.space.core.device.suite.id, space: tag, number: 1, rows: [] };
  const bytes = encodePruneCommand({
    ...statement,
    snapshot: new Uint8Array(32).fill(7),
    signature: new Uint8Array(64),
  });
  await relay.store.putCommand(tag, { number: 1, bytes, dueMs: Date.now() + 30 * dayMs });
  world.aheadMs += 8 * dayMs;
  ana.tab.app.connectNow();
  await vi.waitFor(() => expect(spaces(ana.tab)).toEqual([]), eventually);
  const [due] = await relay.store.dueCommands(world.env.clock.now() + 365 * dayMs, 10);
  expect(due?.command.number).toBeGreaterThan(1);
});
