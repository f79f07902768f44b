/**
 * Members who left a conversation are added again.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { WaitingOffers } from "@skein/client/runtime/conversations/waiting-offers.ts";
import { spaceRecords } from "@skein/client/engine/core/space-records.ts";
import { forgetSpace } from "@skein/client/engine/spaces/forget-space.ts";
import { OpenSpaces, type StoredRecords } from "@skein/client/engine/open-spaces.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import {
  another,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  spaceOf,
  textsIn,
  together,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

const open = ({ tab }: Person, tag: SpaceTag): Promise<OpenChannel> =>
  vi.waitFor(() => spaceOf(tab, tag), eventually).then(openGeneral);

async function sees(person: Person, tag: SpaceTag, texts: readonly string[]): Promise<void> {
  const channel = await open(person, tag);
  await expect.poll(() => textsIn(channel), eventually).toEqual(texts);
  await expect.poll(() => spaceOf(person.tab, tag).conversation.get(), eventually).toBeDefined();
  channel.close();
}

const untilGone = ({ tab }: Person, tag: SpaceTag): Promise<void> =>
  expect.poll(() => tab.app.space(tag) === undefined, eventually).toBe(true);

it("a member returns to a private channel twice, with its history on both devices", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others,
  });
  const hers = await open(ana, tag);
  const said = ["First"];
  await hers.post("First");
  for (const device of [ben, phone]) await sees(device, tag, said);
  for (const [round, leaver] of [ben, phone].entries()) {
    await untilIdle(ana.browser, ben.browser, phone.browser);
    await leaver.tab.app.leave(tag);
    for (const device of [ben, phone]) await untilGone(device, tag);
    await untilMembers(spaceOf(ana.tab, tag), 1);
    said.push(`Away ${round}`);
    await hers.post(`Away ${round}`);
    await spaceOf(ana.tab, tag).people.admit(others);
    await sees(leaver, tag, said);
    said.push(`Back ${round}`);
    await (await open(leaver, tag)).post(`Back ${round}`);
    for (const device of [ana, ben, phone]) await sees(device, tag, said);
  }
  const offered = (): unknown =>
    ben.space.core.board.handovers.get(ana.space.core.replica)?.handovers;
  await expect.poll(offered, eventually).toEqual([]);
}, 120_000);

it("a direct conversation reports unsent messages, and resumes after the member rejoins the space", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const direct = { kind: "direct", others: [ben.space.core.me] } as const;
  const tag = await ana.tab.app.conversations.start(ana.space.tag, direct);
  const hers = await open(ana, tag);
  const receipts = (): unknown[] =>
    hers.messages.get().map(({ key }) => {
      const { reason, level } = hers.receipt(key).get();
      return reason?.kind ?? level;
    });
  await hers.post("Hello");
  await expect.poll(receipts, eventually).toEqual(["delivered"]);
  await ana.tab.app.setOffline(true);
  await ben.tab.app.leave(ben.space.tag);
  for (const each of [tag, ben.space.tag]) await untilGone(ben, each);
  await hers.post("Still there?");
  await ana.tab.app.setOffline(false);
  await expect.poll(receipts, eventually).toEqual(["delivered", "no recipient"]);
  await expect.poll(() => ana.space.core.record.get().entered, eventually).toBeGreaterThan(1);
  await untilIdle(ana.browser, ben.browser);

  await joined(ben.tab, await inviteFrom(ana.space));
  await untilMembers(ana.space, 2);
  expect(await ana.tab.app.conversations.start(ana.space.tag, direct)).toBe(tag);
  await hers.post("Welcome back");
  await sees(ben, tag, ["Hello", "Still there?", "Welcome back"]);
  await expect.poll(() => receipts().at(-1), eventually).toBe("delivered");
  expect(ana.space.conversations.rows.get()).toMatchObject([{ name: "Ben", isDeserted: false }]);
}, 120_000);

it("a user who leaves a private channel again is not put back in by the invitation that they already used", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others,
  });
  await sees(ben, tag, []);
  await ben.tab.app.leave(tag);
  await untilGone(ben, tag);
  await untilMembers(spaceOf(ana.tab, tag), 1);
  await untilIdle(ana.browser, ben.browser);
  ben.tab.close();
  await spaceOf(ana.tab, tag).people.admit(others);
  await untilIdle(ana.browser);
  ana.tab.close();

  const back = await another(ben);
  await sees(back, tag, []);
  await back.tab.app.leave(tag);
  await untilGone(back, tag);
  await untilIdle(ben.browser);
  back.tab.close();
  const offered = vi.spyOn(WaitingOffers.prototype, "replace");
  const again = await another(ben);
  await expect
    .poll(() => offered.mock.lastCall?.[1].map((offer) => offer.tag), eventually)
    .toEqual([tag]);
  await untilIdle(ben.browser);
  expect(again.tab.app.space(tag)?.tag).toBeUndefined();
}, 120_000);

async function startChannel(founder: Person, member: Person): Promise<SpaceTag> {
  const channel = { kind: "private", name: "board", others: [member.space.core.me] } as const;
  const tag = await founder.tab.app.conversations.start(founder.space.tag, channel);
  await (await open(founder, tag)).post("First");
  await sees(member, tag, ["First"]);
  return tag;
}

async function leave(leaver: Person, tag: SpaceTag, witness: Person): Promise<void> {
  await leaver.tab.app.leave(tag);
  await untilGone(leaver, tag);
  const { conversation } = spaceOf(witness.tab, tag);
  await expect.poll(() => conversation.get()?.gone, eventually).toEqual([leaver.space.core.me]);
  await untilIdle(leaver.browser, witness.browser);
}

it("a new group conversation does not show a former member what was said without them", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const group = { kind: "direct", others: [ben.space.core.me, cleo.space.core.me] } as const;
  const tag = await ana.tab.app.conversations.start(ana.space.tag, group);
  await (await open(ana, tag)).post("First");
  await sees(cleo, tag, ["First"]);
  await leave(cleo, tag, ana);
  expect(await ana.tab.app.conversations.start(ana.space.tag, group)).not.toBe(tag);
  expect(spaceOf(ana.tab, tag).conversation.get()?.gone).toEqual([cleo.space.core.me]);
}, 120_000);

it.each(["before", "after"])(
  "a private channel stays hidden if the user is re-added by someone they blocked %s leaving it, until they unblock them",
  async (when) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const tag = await startChannel(ana, ben);
    const block = async (isBlocked: boolean): Promise<void> =>
      (await ben.space.moderation()).setBlocked(ana.space.core.me, isBlocked);
    if (when === "before") await block(true);
    await leave(ben, tag, ana);
    if (when === "after") await block(true);
    await spaceOf(ana.tab, tag).people.admit([ben.space.core.me]);
    await open(ben, tag);
    await untilIdle(ana.browser, ben.browser);
    expect(ben.space.conversations.rows.get()).toEqual([]);
    await block(false);
    await expect.poll(() => ben.space.conversations.rows.get(), eventually).toHaveLength(1);
  },
  120_000,
);

it("a delayed cleanup after leaving a private channel deletes no messages if the user has rejoined meanwhile", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tag = await startChannel(ana, ben);
  await leave(ben, tag, ana);
  await spaceOf(ana.tab, tag).people.admit([ben.space.core.me]);
  await sees(ben, tag, ["First"]);
  await ben.tab.app.setOffline(true);
  await (await open(ben, tag)).post("Unsent");
  await untilIdle(ben.browser);
  await forgetSpace(ben.space.core.device, tag);
  expect(textsIn(await open(ben, tag))).toEqual(["First", "Unsent"]);
}, 120_000);

it("a tab that slept while the user left and rejoined a private channel can post there after it wakes", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tag = await startChannel(ana, ben);
  const asleep = await another(ben);
  const old = spaceOf(asleep.tab, tag).core;
  // oxlint-disable-next-line typescript/unbound-method -- called with its receiver
  const { follow } = OpenSpaces.prototype;
  const sleeping = vi.spyOn(OpenSpaces.prototype, "follow").mockImplementation(async function (
    this: OpenSpaces,
    records,
  ) {
    if (this.core(tag) !== old) await follow.call(this, records);
  });
  await ben.tab.app.leave(tag);
  await untilGone(ben, tag);
  await untilMembers(spaceOf(ana.tab, tag), 1);
  await spaceOf(ana.tab, tag).people.admit([ben.space.core.me]);
  await sees(ben, tag, ["First"]);
  sleeping.mockRestore();
  const { device, replica } = spaceOf(ben.tab, tag).core;
  device.tabs.post({ kind: "records" });
  await expect.poll(() => asleep.tab.app.space(tag)?.core.replica, eventually).toBe(replica);
  await (await open(asleep, tag)).post("Awake");
  await sees(ana, tag, ["First", "Awake"]);
}, 120_000);

it("when the user leaves two private channels, a second tab that learns of both at once closes both", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tags = [await startChannel(ana, ben), await startChannel(ana, ben)].sort();
  const { tab } = await another(ben);
  const cores = tags.map((tag) => spaceOf(tab, tag).core);
  await untilIdle(ben.browser);
  const follow = vi.spyOn(OpenSpaces.prototype, "follow").mockResolvedValue();
  const updates: StoredRecords[] = [];
  for (const { tag, device } of cores) {
    await ben.tab.app.leave(tag);
    await untilGone(ben, tag);
    updates.push(await spaceRecords(device.kv).all());
  }
  const spaces = (follow.mock.contexts as OpenSpaces[]).find((each) => each.core(tags[0]!))!;
  follow.mockRestore();
  await Promise.all(updates.map((records) => spaces.follow(records)));
  expect(tags.filter((tag) => tab.app.space(tag) !== undefined)).toEqual([]);
}, 120_000);
