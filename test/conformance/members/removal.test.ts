/**
 * Key rotation after a removal, for online members, offline members and the removed member.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Trouble } from "@skein/client/engine/api/trouble.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { encryptGrant } from "@skein/shared/crypto/epoch-grant.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { decodeEpoch, encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import {
  encodeMembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  together,
  untilKept,
  untilMembers,
  untilNewKeys,
  withoutRanks,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idOf = ({ tab }: Person) => {
  const me = tab.app.me.get();
  if (me === undefined) throw new Error("nobody");
  return me.member;
};

const network = ({ space }: Person) => space.sync.get().network.kind;
const keysOf = ({ space }: Person) => space.core.record.get().certificates.length;

it("a removed member can read nothing new, while the others keep syncing", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ana.channel.post("Hello all");
  await vi.waitFor(() => expect(textsIn(cleo.channel)).toEqual(["Hello all"]), eventually);

  // Ben displays a message that Cleo sent after her removal. It is not stored yet, and will never
  // be valid.
  const { log, head } = cleo.space.core;
  const post = draftPost("Too late", Date.now());
  if (post.kind === "refused") throw new Error(post.reason);
  ben.space.core.entries.arriving({
    ...{ replica: log, seq: head.get() + 2, hash: new Uint8Array(32), lamport: 50, deps: [] },
    ...{ document: ben.channel.id, operations: [post.operation], nonces: new Map() },
    ...{ openedAt: 1, appliedAtMs: Date.now() },
  });
  expect(textsIn(ben.channel)).toEqual(["Hello all", "Too late"]);
  await ana.space.removeMember(idOf(cleo));
  await ana.channel.post("Without Cleo");
  for (const each of [ana, ben]) {
    await vi.waitFor(() => expect(keysOf(each)).toBe(2), eventually);
    await vi.waitFor(() => expect(network(each)).toBe("connected"), eventually);
  }
  await vi.waitFor(
    () => expect(textsIn(ben.channel)).toEqual(["Hello all", "Without Cleo"]),
    eventually,
  );
  await ben.channel.post("Indeed");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toContain("Indeed"), eventually);
  await vi.waitFor(() => expect(network(cleo)).toBe("refused"), eventually);
  expect(cleo.space.core.record.get().removed).toBeDefined();
  expect(textsIn(cleo.channel)).toEqual(["Hello all"]);

  // All of the relay's data together with Cleo's keys decrypts none of it.
  const { keyring } = cleo.space.core;
  for (const { space } of [ana, ben]) {
    const { log, head } = space.core;
    await vi.waitFor(() => expect(space.core.sent.get().storedTo).toBe(head.get()), eventually);
    const batch = await relay.store.read(space.tag, log, head.get(), 1_000_000);
    const epoch = batch?.entries.at(-1)?.epoch;
    expect(epoch === undefined || keyring.has(epoch)).toBe(false);
  }
});

const untilKeys = (who: Person, count: number) =>
  vi.waitFor(() => {
    expect(keysOf(who)).toBe(count);
    expect(network(who)).toBe("connected");
  }, eventually);

/** The relay has all that they have written. */
const untilStored = ({ space: { core } }: Person) =>
  vi.waitFor(() => {
    expect(core.pending).toBe(0);
    expect(core.sent.get().storedTo).toBe(core.head.get());
  }, eventually);

it("a member who was offline for two key rotations catches up completely", async () => {
  const [ana, ben, cleo, dora] = await talking(world, "Ana", "Ben", "Cleo", "Dora");
  ben.tab.close();
  await ana.space.removeMember(idOf(cleo));
  await ana.channel.post("Without Cleo");
  await untilKeys(dora, 2);
  await ana.space.removeMember(idOf(dora));
  await ana.channel.post("Without Dora");
  await untilKeys(ana, 3);
  await untilStored(ana);
  ana.tab.close();

  const back = await another(ben);
  await untilKeys(back, 3);
  await vi.waitFor(
    () => expect(textsIn(back.channel)).toEqual(["Without Cleo", "Without Dora"]),
    eventually,
  );
});

it("a member who was offline for twenty key rotations catches up completely", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  ben.tab.close();
  const { membership } = ana.space.core;
  for (let round = 0; round < 10; round++) {
    // Excluding a holder of owner keys takes two rotations.
    for (const role of ["owner", "reader"] as const) {
      await ana.space.setRole(idOf(cleo), role);
      const known = () => membership.get().members.get(idOf(cleo))?.role;
      await vi.waitFor(() => expect(known()).toBe(role), eventually);
    }
    await ana.channel.post(`Round ${round}`);
  }
  const count = keysOf(ana);
  expect(count).toBeGreaterThan(20);
  await untilKeys(ana, count);
  await untilStored(ana);
  ana.tab.close();

  const back = await another(ben);
  await untilKeys(back, count);
  const written = Array.from({ length: 10 }, (_, round) => `Round ${round}`);
  await vi.waitFor(() => expect(textsIn(back.channel)).toEqual(written), eventually);
});

it("a device that crashes during a key rotation uses the new keys after a restart", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const { core } = ana.space;
  const entries = core.head.get();
  // The log has the new keys, but the device has not saved them yet.
  vi.spyOn(core, "changeRecord").mockReturnValue(new Promise(() => {}));
  void ana.space.removeMember(idOf(cleo));
  await vi.waitFor(() => expect(core.head.get()).toBeGreaterThan(entries), eventually);
  ana.tab.close();

  const back = await another(ana);
  await untilKeys(back, 2);
  await back.channel.post("Without Cleo");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Without Cleo"]), eventually);
  await vi.waitFor(() => expect(network(cleo)).toBe("refused"), eventually);
  expect(textsIn(cleo.channel)).toEqual([]);
});

it("a member removed while offline is notified on reconnecting, and keeps their local data", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("Hello");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Hello"]), eventually);
  await untilKept(ben.space, ana.space);
  ben.tab.close();
  await ana.space.removeMember(idOf(ben));
  await untilKeys(ana, 2);
  const back = await another(ben);
  await vi.waitFor(() => expect(back.space.core.record.get().removed).toBeDefined(), eventually);
  await vi.waitFor(() => expect(network(back)).toBe("refused"), eventually);
  expect(textsIn(back.channel)).toEqual(["Hello"]);
});

it("an owner's offline membership changes take effect on reconnecting", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  ana.browser.online.set(false);
  relay.stop();
  await ana.space.removeMember(idOf(cleo));
  await ana.channel.post("Without Cleo");
  relay.start();
  await ben.channel.post("With Cleo");
  await vi.waitFor(() => expect(textsIn(cleo.channel)).toEqual(["With Cleo"]), eventually);
  ana.browser.online.set(true);
  for (const each of [ana, ben]) {
    await untilKeys(each, 2);
    await vi.waitFor(() => expect(textsIn(each.channel)).toHaveLength(2), eventually);
  }
  await vi.waitFor(() => expect(network(cleo)).toBe("refused"), eventually);
  expect(textsIn(cleo.channel)).toEqual(["With Cleo"]);
});

it("two owners who concurrently remove different members converge on the same keys", async () => {
  const [ana, ben, cleo, dora] = await talking(world, "Ana", "Ben", "Cleo", "Dora");
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  relay.stop();
  await ana.space.removeMember(idOf(cleo));
  await ben.space.removeMember(idOf(dora));
  await ana.channel.post("Without Cleo");
  await ben.channel.post("Without Dora");
  relay.start();
  for (const each of [ana, ben]) {
    await vi.waitFor(() => expect(textsIn(each.channel)).toHaveLength(2), eventually);
  }
  const newest = ({ space }: Person) => space.core.record.get().certificates.at(-1);
  await vi.waitFor(() => {
    expect(newest(ana)).toEqual(newest(ben));
    for (const each of [ana, ben]) expect(network(each)).toBe("connected");
    for (const each of [cleo, dora]) expect(network(each)).toBe("refused");
    expect(ana.space.core.keyring.current).toBe(ben.space.core.keyring.current);
  }, eventually);
  await ana.channel.post("Here we are");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("Here we are"), eventually);
  // Each was still a member for the owner who did not remove them.
  expect(["Without Dora", []]).toContainEqual(textsIn(cleo.channel)[0] ?? []);
  expect(["Without Cleo", []]).toContainEqual(textsIn(dora.channel)[0] ?? []);
});

it("when an owner who was already demoted removes a member and then leaves, the removal is ignored but the departure counts", async () => {
  const [ana, ben, eve] = await together(withoutRanks(world), "Ana", "Ben", "Eve");
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  relay.stop();
  for (const { browser } of [ana, eve]) browser.online.set(false);
  await ana.space.setRole(idOf(ben), "reader");
  await ben.space.removeMember(idOf(eve));
  await ben.space.core.appendMembership({ kind: "remove", member: idOf(ben), cut: [] });
  // Ben's entries reach the relay, but his keys do not.
  const putting = vi.spyOn(relay.store, "putRotation").mockRejectedValue(new Error("disk failure"));
  relay.start();
  await untilStored(ben);
  ben.tab.close();
  putting.mockRestore();

  const names = ({ space }: Person) => space.members.get().map(({ name }) => name);
  ana.browser.online.set(true);
  await vi.waitFor(() => expect(names(ana)).toEqual(["Ana", "Eve"]), eventually);
  // Eve reads the demotion first, so nobody applies the removal.
  const read = relay.store.read.bind(relay.store);
  const isDemoted = () =>
    eve.space.core.membership.get().members.get(ben.space.core.me)?.role === "reader";
  vi.spyOn(relay.store, "read").mockImplementation((space, log, ...range) =>
    log === ben.space.core.log && !isDemoted()
      ? Promise.reject(new Error("disk failure"))
      : read(space, log, ...range),
  );
  eve.browser.online.set(true);
  await vi.waitFor(() => expect(names(eve)).toEqual(["Ana", "Eve"]), eventually);
}, 90_000);

/** Ana is the founder and Ben is another owner. They remove each other concurrently. */
async function removeEachOther(ana: Talker, ben: Talker): Promise<void> {
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  relay.stop();
  for (const { browser } of [ana, ben]) browser.online.set(false);
  await ana.space.removeMember(idOf(ben));
  await ben.space.removeMember(idOf(ana));
  await ana.channel.post("Without Ben");
  relay.start();
}

/** Whether somebody was ever told that they were removed. */
function tellings({ tab }: Person): () => readonly unknown[] {
  const told: unknown[] = [];
  const { troubles } = tab.app;
  troubles.subscribe(() => {
    const isRemoval = (each: Trouble) => each.kind === "access ended" && each.why === "removed";
    told.push(...troubles.get().filter(isRemoval));
  });
  return () => told;
}

it("when two owners remove each other, the senior one stays even if the other reached the relay first", async () => {
  const [ana, ben, cleo] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  const told = tellings(ana);
  // Members who joined concurrently can be listed in either order.
  const namesAt = ({ space }: Person) => space.members.get().map(({ name }) => name);
  const untilInside = (person: Person, names: readonly string[]) =>
    vi.waitFor(() => expect(namesAt(person).toSorted()).toEqual(names), eventually);
  await removeEachOther(ana, ben);
  ben.browser.online.set(true);
  await untilKeys(ben, 3);
  await untilKeys(cleo, 3);
  await untilInside(cleo, ["Ben", "Cleo"]);

  // If Ben were locked out before reading the removal, he would not learn who removed him.
  const put = relay.store.putRotation.bind(relay.store);
  vi.spyOn(relay.store, "putRotation").mockImplementation(async (...change) => {
    const isAnas = network(ana) === "connected" && ana.space.core.record.get().undelivered;
    if (isAnas) await vi.waitUntil(() => ben.space.core.hasLeft, eventually);
    return put(...change);
  });
  ana.browser.online.set(true);
  await vi.waitFor(() => expect(textsIn(cleo.channel)).toEqual(["Without Ben"]), eventually);
  await cleo.channel.post("Here is Ana");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toContain("Here is Ana"), eventually);
  for (const each of [ana, cleo]) await untilInside(each, ["Ana", "Cleo"]);
  await vi.waitFor(() => expect(network(ben)).toBe("refused"), eventually);
  await vi.waitFor(
    () => expect(ben.space.core.record.get().removed).toEqual({ by: idOf(ana) }),
    eventually,
  );
  expect(textsIn(ben.channel)).toEqual([]);
  expect(told()).toEqual([]);
});

it("an owner being removed is locked out of the relay before they can read the entry that removes them", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  await untilStored(ana);
  // Long enough for Ben to submit his own rotation.
  const put = relay.store.putRotation.bind(relay.store);
  vi.spyOn(relay.store, "putRotation").mockImplementation(async (...change) => {
    await new Promise((done) => setTimeout(done, 500));
    return put(...change);
  });
  await ana.space.removeMember(idOf(ben));
  await vi.waitFor(() => expect(network(ben)).toBe("refused"), eventually);
  expect(ben.space.core.membership.get().members.get(idOf(ben))?.hasLeft).toBe(false);
  await untilStored(ana);
});

it("an owner being removed is locked out before they can read that entry, even if the remover's connection drops", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  await untilStored(ana);
  const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));
  const put = relay.store.putRotation.bind(relay.store);
  const putting = vi
    .spyOn(relay.store, "putRotation")
    .mockImplementationOnce(() => {
      ana.browser.online.set(false);
      return new Promise(() => {});
    })
    .mockImplementation((...change) => pause(500).then(() => put(...change)));
  await ana.space.removeMember(idOf(ben));
  await vi.waitFor(() => expect(putting).toHaveBeenCalled(), eventually);
  // Longer than entries wait for the relay.
  await pause(3_500);
  ana.browser.online.set(true);
  await vi.waitFor(() => expect(network(ben)).toBe("refused"), eventually);
  expect(ben.space.core.membership.get().members.get(idOf(ben))?.hasLeft).toBe(false);
  await untilStored(ana);
}, 30_000);

it("an owner removed by a senior owner cannot regain access by removing that owner", async () => {
  const [ana, ben, cleo] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  await removeEachOther(ana, ben);
  ana.browser.online.set(true);
  await untilKeys(ana, 3);
  await untilKeys(cleo, 3);
  ben.browser.online.set(true);
  // Ana's device receives his removal of her, and responds.
  await vi.waitFor(() => expect(ben.space.core.record.get().removed).toBeDefined(), eventually);
  expect(network(ben)).not.toBe("connected");
  expect(keysOf(ana)).toBe(3);
  expect(ana.space.members.get().map(({ name }) => name)).toEqual(["Ana", "Cleo"]);
  expect(textsIn(ben.channel)).toEqual([]);
});

it("a removed member cannot regain access with a backdated removal", async () => {
  const [ana, ben, cleo] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  for (const text of ["One", "Two"]) await ben.channel.post(text);
  await vi.waitFor(() => expect(textsIn(ana.channel)).toContain("Two"), eventually);
  const { core } = ben.space;
  // A modified app claims that he removed her, at a log position where she saw a message of his.
  const remove = encodeMembershipOperation({ kind: "remove", member: idOf(ana), cut: [] });
  const id = { replica: core.log, seq: core.head.get() - 1, index: 0 };
  const lamport = core.membership.get().spokenAt + 1;
  const operations = core.device.models.operations.bind(core.device.models);
  vi.spyOn(core.device.models, "operations").mockImplementation(async (...asked) => [
    ...(await operations(...asked)),
    { ...remove, id, lamport, deps: [], hash: new Uint8Array(32), appliedAtMs: 0, timeMs: 0 },
  ]);
  vi.spyOn(core.sent, "get").mockReturnValue({ sentTo: 0, storedTo: 0 });
  const keyRequests = vi.spyOn(core, "admission");
  await ana.space.removeMember(idOf(ben));
  // He asks again: the first time did not help.
  await vi.waitFor(() => expect(keyRequests).toHaveBeenCalledTimes(2), eventually);
  for (const { space } of [ana, cleo]) {
    expect(space.members.get().map(({ name }) => name)).toEqual(["Ana", "Cleo"]);
  }
});

it("a member rejects keys that differ from everyone else's, and gets the real ones from another owner", async () => {
  const [ana, ben, cleo, dora] = await talking(world, "Ana", "Ben", "Cleo", "Dora");
  await ana.space.setRole(idOf(cleo), "owner");
  await vi.waitFor(() => expect(cleo.space.core.record.get().seeds.role).toBe("owner"), eventually);
  const { core } = ana.space;
  const bens = core.membership.get().members.get(idOf(ben))?.replicas[0];
  if (bens === undefined) throw new Error("no device of Ben's");
  const contentKey = new Uint8Array(32).fill(7);
  const other = { contentKey, seeds: seedsForRole(core.record.get().seeds, "editor") };
  const { agreement } = bens.deviceKeys;
  const encrypted = await encryptGrant(core.device.suite, core.tag, agreement, other);
  const forged = (operation: RawOperation): RawOperation => {
    const epoch = decodeEpoch(operation.payload);
    if (operation.kind !== membershipKinds.epoch || isMalformed(epoch)) return operation;
    const grants = epoch.grants.map((grant) =>
      grant.recipient === bens.device ? { ...grant, ...encrypted } : grant,
    );
    return { ...operation, payload: encodeEpoch(epoch.certificate, grants) };
  };
  const append = core.appendMembership.bind(core);
  vi.spyOn(core, "appendMembership").mockImplementation((operation, more = []) =>
    append(operation, more.map(forged)),
  );
  // Ben's key request includes his admission. An owner who heard it now would give him the real keys.
  const ownersGone = Promise.withResolvers<void>();
  const admission = ben.space.core.admission.bind(ben.space.core);
  vi.spyOn(ben.space.core, "admission").mockImplementation(() =>
    ownersGone.promise.then(admission),
  );
  await ana.space.removeMember(idOf(dora));
  await untilNewKeys(ana.space, 2);
  await untilKeys(cleo, 2);
  await cleo.channel.post("Without Dora");
  await untilStored(cleo);
  cleo.browser.online.set(false);
  ana.tab.close();
  await vi.waitFor(() => expect(network(cleo)).not.toBe("connected"), eventually);
  ownersGone.resolve();

  // No other owner is online.
  await vi.waitFor(() => expect(network(ben)).not.toBe("connected"), eventually);
  world.aheadMs += 60_000;
  ben.tab.app.connectNow();
  const told = { kind: "access ended", why: "new keys" };
  await vi.waitFor(() => expect(ben.tab.app.troubles.get()).toMatchObject([told]), eventually);
  expect(textsIn(ben.channel)).toEqual([]);
  expect(ben.space.core.record.get().contentKeys).toHaveLength(1);
  cleo.browser.online.set(true);
  await untilKeys(cleo, 2);
  ben.tab.app.connectNow();
  await untilKeys(ben, 2);
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Without Dora"]), eventually);
  expect(ben.space.core.record.get().contentKeys).not.toContainEqual(contentKey);
});

it("a removed member loses access to private channels, but keeps direct conversations", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const begin = (kind: "private" | "direct", who: Person, ...others: Person[]) =>
    who.tab.app.conversations.start(who.space.tag, {
      kind,
      name: "Plans",
      others: others.map(idOf),
    });
  // Ana, who removes Cleo, is not in it.
  const plans = await begin("private", ben, cleo);
  const talk = await begin("direct", ben, cleo);
  for (const tag of [plans, talk]) {
    await vi.waitFor(() => expect(cleo.tab.app.space(tag)).toBeDefined(), eventually);
    await untilMembers(spaceOf(cleo.tab, tag), 2);
  }
  await vi.waitFor(() => {
    for (const { members } of [spaceOf(ben.tab, plans), spaceOf(ben.tab, talk)]) {
      expect(members.get().every(({ devices }) => devices.length === 1)).toBe(true);
    }
  }, eventually);
  await ana.space.removeMember(idOf(cleo));
  await untilMembers(spaceOf(ben.tab, plans), 1);
  const networkOf = (tag: SpaceTag) => spaceOf(cleo.tab, tag).sync.get().network.kind;
  await vi.waitFor(() => expect(networkOf(plans)).toBe("refused"), eventually);
  expect(networkOf(talk)).toBe("connected");
  // Their local copy remains.
  expect(cleo.space.conversations.rows.get().map(({ space }) => space)).toContain(plans);
  await untilMembers(spaceOf(ben.tab, talk), 2);
});

it("invite links survive a key rotation, except those of the removed member", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const [anas, bens, cleos] = await Promise.all(
    [ana, ben, cleo].map(({ space }) => inviteFrom(space)),
  );
  // She can revoke only a link that she knows of.
  await untilKept(ana.space, cleo.space);
  await ana.space.removeMember(idOf(cleo), { endInvites: false });
  const underKeys = ({ space }: Person) => space.core.record.get().links.at(-1)?.underKeys;
  for (const each of [ana, ben]) {
    await vi.waitFor(() => expect(underKeys(each)).toBe(2), eventually);
  }
  for (const [name, link] of [
    ["Dora", anas],
    ["Emil", bens],
  ] as const) {
    const { browser, tab } = await arrive(world, name);
    const space = await joined(tab, link ?? "");
    await untilKeys({ browser, tab, space }, 2);
  }
  await untilMembers(ana.space, 4);
  const { tab } = await arrive(world, "Finn");
  expect(await tab.app.readInvite(cleos ?? "")).toMatchObject({ reason: "unknown or revoked" });
});

it("a removed member cannot rejoin through their original invite link", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const link = await inviteFrom(ana.space);
  const { tab } = await arrive(world, "Cleo");
  const cleos = await joined(tab, link);
  await untilMembers(ana.space, 3);
  await ana.space.removeMember(cleos.core.me, { endInvites: false });
  for (const each of [ana, ben]) await untilKeys(each, 2);
  // The link is permanently closed, even to a modified app that claims to have joined long ago.
  const last = () => ben.space.core.membership.get().invites.at(-1);
  await vi.waitFor(() => expect(last()?.closed).toBe(true), eventually);
  const again = await arrive(world, "Cleo again");
  const read = () => again.tab.app.readInvite(link);
  await vi.waitFor(
    async () => expect(await read()).toMatchObject({ reason: "unknown or revoked" }),
    eventually,
  );
});

it("readmits a removed member by a new invite after the device has deleted the space", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [{ app }, { tag }] = [ben.tab, ben.space];
  await ana.space.removeMember(idOf(ben));
  await untilKeys(ana, 2);
  await vi.waitUntil(() => ben.space.isRemoved.get(), eventually);
  const link = await inviteFrom(ana.space);
  await app.putAway(tag);
  await vi.waitUntil(() => app.space(tag) === undefined, eventually);
  expect(await app.join(link)).toBe(tag);
  await untilMembers(ana.space, 2);
  await expect.poll(() => app.space(tag)?.sync.get().equal, eventually).toBe(true);
  await expect.poll(() => app.space(tag)?.myRole.get(), eventually).toBe("editor");
});

/** A long history and a slow disk let Ben read of his removal before he writes his join. */
async function removedAndLeft(role: "editor" | "reader") {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [{ app }, { tag }] = [ben.tab, ben.space];
  const earlierLink = await inviteFrom(ana.space, role);
  await ana.space.removeMember(idOf(ben), { endInvites: false });
  await untilKeys(ana, 2);
  await vi.waitUntil(() => ben.space.isRemoved.get(), eventually);
  await app.leave(tag);
  await vi.waitUntil(() => app.space(tag) === undefined, eventually);
  for (let count = 0; count < 300; count++) await ana.channel.post("History ".repeat(500));
  await untilIdle(ana.browser, ben.browser);
  ben.browser.slowMs = 100;
  return { ana, ben, earlierLink };
}

it.each(["editor", "reader"] as const)(
  "a removed member who rejoins through a new invite link gets the link's role: %s",
  async (role) => {
    const { ana, ben } = await removedAndLeft(role);
    const again = await joined(ben.tab, await inviteFrom(ana.space, role));
    await untilMembers(ana.space, 2);
    await untilIdle(ana.browser, ben.browser);
    expect([again.myRole.get(), again.isRemoved.get(), keysOf(ana)]).toEqual([role, false, 2]);
  },
);

it.each(["editor", "reader"] as const)(
  "locks out a removed member who opens an earlier %s link",
  async (role) => {
    const { ana, ben, earlierLink } = await removedAndLeft(role);
    const again = await joined(ben.tab, earlierLink);
    await untilKeys(ana, 3);
    await expect
      .poll(() => ben.tab.app.readInvite(earlierLink), eventually)
      .toMatchObject({ reason: "unknown or revoked" });
    await ana.channel.post("Without Ben");
    const channel = await openGeneral(again);
    await untilIdle(ana.browser, ben.browser);
    expect(textsIn(channel)).not.toContain("Without Ben");
    expect([again.isRemoved.get(), keysOf(ana)]).toEqual([true, 3]);
  },
);

it("a new member who was still unknown during a key rotation gets the new keys", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ana.channel.post("Hello");
  const { browser, tab } = await arrive(world, "Dora");
  const link = await inviteFrom(ana.space);
  // The keys are fetched, and then the relay is unreachable for a while.
  const dora = { browser, tab, space: await joined(tab, link) };
  browser.online.set(false);
  expect(dora.space.core.isIntroduced).toBe(false);
  await ana.space.removeMember(idOf(cleo), { endInvites: false });
  await ana.channel.post("Without Cleo");
  await untilKeys(ben, 2);
  browser.online.set(true);
  await untilKeys(dora, 2);
  const channel = await openGeneral(dora.space);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Hello", "Without Cleo"]), eventually);
  await channel.post("Here I am");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("Here I am"), eventually);
});

it("a promotion grants the role's keys, and a demotion invalidates them", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const role = () => ben.space.core.record.get().seeds.role;
  await ana.space.setRole(idOf(ben), "owner");
  await vi.waitFor(() => expect(role()).toBe("owner"), eventually);
  expect(keysOf(ana)).toBe(1);
  await ana.space.setRole(idOf(ben), "reader");
  // An owner's keys could sign a competing rotation.
  await untilKeys(ben, 3);
  expect(role()).toBe("reader");
  expect(ben.space.myRole.get()).toBe("reader");
  await ana.channel.post("Read this");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toEqual(["Read this"]), eventually);
});

it("a member stays when their inviter is made read-only and leaves", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const cleo = await arrive(world, "Cleo");
  await joined(cleo.tab, await inviteFrom(ben.space));
  await untilMembers(ana.space, 3);
  const { membership } = ana.space.core;
  const times = () => [...membership.get().members.values()].map(({ id, since }) => [id, since]);
  const before = times();
  await ana.space.setRole(idOf(ben), "reader");
  await untilKeys(ben, 2);
  // As a read-only member he records his departure in a register, which has no log position.
  await ben.tab.app.leave(ben.space.tag);
  const names = () => ana.space.members.get().map(({ name }) => name);
  await vi.waitFor(() => expect(names()).not.toContain("Ben"), eventually);
  expect([names(), times()]).toEqual([["Ana", "Cleo"], before]);
  const told = membership.get().events.map(({ kind }) => kind);
  expect(told).toEqual(["founded", "joined", "joined", "given role", "left"]);
});

it("a removed member who is given a role again receives the message written meanwhile, and can post", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.removeMember(idOf(ben));
  await ana.channel.post("Where is Ben?");
  await vi.waitFor(() => expect(ben.space.myRole.get()).toBe("reader"), eventually);
  expect(ana.space.people.removed.get()).toEqual([{ id: idOf(ben), name: "Ben", by: "Ana" }]);
  await untilKeys(ana, 2);

  await ana.space.setRole(idOf(ben), "editor");
  await vi.waitFor(() => expect(ana.space.people.removed.get()).toEqual([]), eventually);
  ben.tab.close();
  const back = await another(ben);
  await untilKeys(back, 2);
  await vi.waitFor(() => expect(textsIn(back.channel)).toEqual(["Where is Ben?"]), eventually);
  await vi.waitFor(() => expect(back.space.myRole.get()).toBe("editor"), eventually);
  await back.channel.post("Here");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toContain("Here"), eventually);
});
