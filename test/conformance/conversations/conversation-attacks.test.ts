/**
 * Attacks through conversations by a malicious member of the same space.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import {
  another,
  eventually,
  type Person,
  spaceOf,
  together,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

function idOf({ tab }: Person): MemberId {
  const me = tab.app.me.get();
  if (me === undefined) throw new Error("nobody");
  return me.member;
}

const inside = ({ tab }: Person, tag: SpaceTag) => spaceOf(tab, tag);

const names = ({ space }: Person) => space.conversations.rows.get().map(({ name }) => name);

const begin = (person: Person, name: string, ...others: readonly Person[]) =>
  person.tab.app.conversations.start(person.space.tag, {
    kind: "private",
    name,
    others: others.map(idOf),
  });

it("ignores an invitation to a conversation that comes with an invalid write key", async () => {
  const [ben, mallory] = await together(world, "Ben", "Mallory");
  const trap = await begin(mallory, "trap", ben);
  await inside(mallory, trap).core.changeRecord((record) => {
    if (record.seeds.role !== "owner") throw new Error("no owner");
    return { ...record, seeds: { ...record.seeds, write: new Uint8Array(32).fill(7) } };
  });
  // Once Ben sees the second, he has processed everything that arrived with the first.
  for (const name of ["first", "second"]) {
    await begin(mallory, name, ben);
    await vi.waitFor(() => expect(names(ben)).toContain(name), eventually);
  }
  expect(ben.tab.app.space(trap)).toBeUndefined();
});

it("a direct conversation's name lists everyone who still has its keys", async () => {
  const [ben, ana, mallory] = await together(world, "Ben", "Ana", "Mallory");
  const trap = await mallory.tab.app.conversations.start(mallory.space.tag, {
    ...{ kind: "direct", others: [idOf(ben), idOf(ana)] },
  });
  const { core } = inside(mallory, trap);
  const channel = await inside(mallory, trap).chat.open(core.documents.general);
  await channel.post("Hello");
  await vi.waitFor(() => expect(names(ben)).toEqual(["Mallory, Ana"]), eventually);
  // A modified app announces her departure, and keeps the keys.
  await core.appendMembership({ kind: "remove", member: core.me, cut: [] });
  await vi.waitFor(() => expect(names(ben)).toEqual(["Ana, Mallory (left)"]), eventually);
  const own = await ben.tab.app.conversations.start(ben.space.tag, {
    kind: "direct",
    others: [idOf(ana)],
  });
  expect(own).not.toBe(trap);
});

it("a user who receives a conversation's keys without being added is not a participant", async () => {
  const [ben, mallory] = await together(world, "Ben", "Mallory");
  const tag = await begin(mallory, "trap");
  const { membership } = inside(mallory, tag).core;
  const known = inside(ben, ben.space.tag).core.membership.get().members.get(idOf(ben));
  if (known === undefined) throw new Error("no member");
  await vi.waitFor(() => expect(membership.get().founding).toBeDefined(), eventually);
  // Only her device has this membership.
  const members = new Map([...membership.get().members, [known.id, { ...known, replicas: [] }]]);
  membership.set({ ...membership.get(), members });
  Object.assign(membership, { set: () => {} });
  await vi.waitFor(() => inside(ben, tag), eventually);
  const { core } = inside(ben, tag);
  await vi.waitFor(() => expect(core.membership.get().founding).toBeDefined(), eventually);
  expect(names(ben)).toEqual([]);
});

it("conversations show members' names from the space, ignoring names claimed in the conversation", async () => {
  const [ben, mallory] = await together(world, "Ben", "Mallory");
  const tag = await begin(mallory, "party", ben);
  const { core } = inside(mallory, tag);
  const lie = { ...core.identity(), name: "Ana" };
  Object.assign(core, { identity: () => lie });
  await (await inside(mallory, tag).chat.open(core.documents.general)).post("Hello");
  await vi.waitFor(() => expect(names(ben)).toEqual(["party"]), eventually);
  const there = inside(ben, tag);
  // The name has arrived, and is ignored.
  await vi.waitFor(
    () => expect(there.core.board.profile(core.replica)?.name).toBe("Ana"),
    eventually,
  );
  expect(there.members.get().map(({ name }) => name)).toEqual(["Mallory", "Ben"]);
});

it("flags a member who copies another's name, even in a conversation without that other member", async () => {
  const [ana, , mallory] = await together(world, "Ana", "Ben", "Mallory");
  await mallory.tab.app.rename("Ben");
  const others = [idOf(ana)];
  const tag = await mallory.tab.app.conversations.start(mallory.space.tag, {
    kind: "direct",
    others,
  });
  const hers = inside(mallory, tag);
  await (await hers.chat.open(hers.core.documents.general)).post("What was the password?");
  await vi.waitFor(() => expect(names(ana)).toEqual(["another Ben"]), eventually);
  expect(inside(ana, tag).members.get()).toMatchObject([{ namesake: "here" }, { isMe: true }]);
});

it("a member who leaves only the space also loses access to its private channels", async () => {
  const [ana, mallory] = await together(world, "Ana", "Mallory");
  const tag = await begin(ana, "plans", mallory);
  const here = inside(ana, tag);
  const devices = () => here.members.get().flatMap((member) => member.devices);
  await vi.waitFor(() => expect(devices()).toHaveLength(2), eventually);
  const { core } = mallory.space;
  await core.appendMembership({ kind: "remove", member: core.me, cut: [] });
  await untilMembers(ana.space, 1);
  // An honest app may still be sending a file there.
  await new Promise((done) => setTimeout(done, 200));
  expect(devices()).toHaveLength(2);
  world.aheadMs += 11 * 60_000;
  ana.tab.app.connectNow();
  await untilMembers(here, 1);
  await vi.waitFor(
    () => expect(here.core.record.get().certificates.length).toBeGreaterThan(1),
    eventually,
  );
});

it("a member who has started 64 conversations with a user cannot add another, while other members still can", async () => {
  const [ben, ana, mallory] = await together(world, "Ben", "Ana", "Mallory");
  const { core } = inside(ben, ben.space.tag);
  const records = new SpaceRecords(core.device.kv);
  for (let count = 0; count < 64; count++) {
    const tag = toHex(core.device.env.random.bytes(16)) as SpaceTag;
    await records.add(tag, {
      ...core.record.get(),
      ...{ kind: "direct", admission: { kind: "named" } },
      ...{ within: core.tag, handedBy: idOf(mallory) },
    });
  }
  await begin(mallory, "one more", ben);
  await vi.waitFor(() => expect(core.board.handovers.size).toBe(1), eventually);
  for (const name of ["first", "second"]) {
    await begin(ana, name, ben);
    await vi.waitFor(() => expect(names(ben)).toContain(name), eventually);
  }
  expect(names(ben)).toEqual(["first", "second"]);
});

it("a conversation whose keys no longer work can be left, with no changes left pending", async () => {
  const [ben, mallory] = await together(world, "Ben", "Mallory");
  const tag = await begin(mallory, "party", ben);
  await vi.waitFor(() => expect(names(ben)).toEqual(["party"]), eventually);
  // As if she had rotated the keys.
  await inside(ben, tag).core.changeRecord((record) => {
    if (record.seeds.role !== "owner") throw new Error("no owner");
    return { ...record, seeds: { ...record.seeds, write: new Uint8Array(32).fill(7) } };
  });
  ben.tab.close();
  const back = await another(ben);
  expect(names(back)).toEqual(["party"]);
  await back.tab.app.leave(tag);
  await vi.waitFor(() => expect(back.tab.app.space(tag)).toBeUndefined(), eventually);
  await vi.waitFor(() => expect(back.space.sync.get().waiting).toBe(0), eventually);
});
