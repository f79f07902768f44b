/** Owner ranks and restricted inviting between whole apps. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memberOf } from "@skein/client/engine/devices/custody.ts";
import { changeMember } from "@skein/client/engine/keys/key-change.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { putOperation, operationsOf } from "@skein/shared/device/operation-rows.ts";
import { idBytes, replicaId } from "@skein/shared/id/id.ts";
import { charterFor, signCharter } from "@skein/shared/space/membership-charter.ts";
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
  type Person,
  talking,
  textsIn,
  together,
  untilMembers,
  untilNewKeys,
  withoutRanks,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idOf = ({ space }: Person) => space.core.me;

async function promote(by: Person, whom: Person): Promise<void> {
  await by.space.setRole(idOf(whom), "owner");
  await vi.waitUntil(() => whom.space.myRole.get() === "owner", eventually);
}

const untilPrimary = (primary: Person, ...people: Person[]) =>
  vi.waitFor(() => {
    for (const { space } of [primary, ...people])
      expect(space.ownership.get().primary).toBe(idOf(primary));
  }, eventually);

it("only the primary owner can add or remove owners, and their invite link for owners works while they are offline", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await promote(ana, ben);
  await expect(ben.space.removeMember(idOf(ana))).rejects.toThrow("Only the primary owner");
  await expect(ben.space.setRole(idOf(cleo), "owner")).rejects.toThrow("Only the primary owner");
  await expect(ben.space.people.namePrimary(idOf(ben))).rejects.toThrow("Only the primary owner");
  await expect(ana.space.people.namePrimary(idOf(cleo))).rejects.toThrow("Only an owner");
  const links = {
    owner: await inviteFrom(ana.space, "owner"),
    editor: await inviteFrom(ben.space, "owner"),
  };
  await untilIdle(ana.browser, ben.browser);
  ana.browser.online.set(false);
  for (const [role, link] of Object.entries(links)) {
    const { core } = await joined((await arrive(world, role)).tab, link);
    expect(core.record.get().seeds.role).toBe(role);
    await vi.waitFor(
      () => expect(ben.space.members.get().find(({ id }) => id === core.me)?.role).toBe(role),
      eventually,
    );
  }
});

it("transferring ownership from a second tab revokes the owner invite links", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await promote(ana, ben);
  const { space } = await another(ana);
  await inviteFrom(space, "owner");
  await space.people.namePrimary(idOf(ben));
  await untilPrimary(ben, ana);
  expect(ben.space.core.membership.get().invites.at(-1)).toMatchObject({
    role: "owner",
    closed: true,
  });
  expect(ben.space.people.reversible.get()).toContain(idOf(ana));
});

it("after ownership is transferred, both open and new tabs reject a backdated transfer to someone else", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await promote(ana, ben);
  const { core } = ana.space;
  const rival = await signCharter(
    core.device.suite,
    await memberOf(core.device, core.identity()),
    core.tag,
    charterFor(core.membership.get(), idOf(cleo), core.vector.get()),
  );
  await ana.space.people.namePrimary(idOf(ben));
  await vi.waitFor(() => expect(ben.space.core.record.get().terms).toHaveLength(2), eventually);
  const operations = await core.device.models.operations(core.tag, core.documents.membership);
  // A second version of an early entry, as after a fork.
  const branch = replicaId(new Uint8Array(idBytes.replica));
  const forged = operations.slice(0, 1).map((first) => ({
    ...first,
    ...encodeMembershipOperation(rival),
    id: { replica: branch, seq: 2, index: 0 },
  }));
  for (const { space } of [ben, await another(ben)]) {
    space.core.gate.know(branch, core.replica);
    await space.core.gate.restore(forged);
    expect(space.ownership.get()).toMatchObject({ primary: idOf(ben), isContested: true });
  }
});

it("a device that has missed a hand-over cannot hand the role over again, not even by leaving", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  for (const person of [ben, cleo]) await promote(ana, person);
  const phone = await alsoOn(world, ana);
  await untilIdle(ana.browser, phone.browser);
  await ana.tab.app.setOffline(true);
  await untilIdle(ana.browser);
  await phone.space.people.namePrimary(idOf(cleo), await ana.tab.app.account.recoveryWords());
  await untilPrimary(cleo, ben);
  await expect(ana.space.people.namePrimary(idOf(ben))).rejects.toThrow("Connect before");
  await expect(ana.tab.app.leave(ana.space.tag)).rejects.toThrow("Connect before");

  await ana.tab.app.setOffline(false);
  await expect(ana.space.people.namePrimary(idOf(ben))).rejects.toThrow("Only the primary owner");
  await untilIdle(ana.browser, ben.browser, cleo.browser);
  for (const { space } of [ana, ben, cleo])
    expect(space.ownership.get()).toMatchObject({ primary: idOf(cleo), isContested: false });
});

it("a primary owner who leaves transfers ownership to the longest-standing member", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await ana.tab.app.leave(ana.space.tag);
  await untilPrimary(ben);
  await untilMembers(ben.space, 1);
  await vi.waitFor(() => expect(ben.space.ownership.get().managesOwners).toBe(true), eventually);
});

it("owners agree on a primary owner, who then removes the founder", async () => {
  const [ana, ben] = await together(withoutRanks(world), "Ana", "Ben");
  await promote(ana, ben);
  await expect(ana.space.people.namePrimary(idOf(ben))).rejects.toThrow("has to ask");
  await ben.space.people.namePrimary(idOf(ben));
  const waiting = {
    primary: undefined,
    proposals: [{ primary: idOf(ben), awaited: [idOf(ana)] }],
  };
  await vi.waitFor(() => expect(ana.space.ownership.get()).toMatchObject(waiting), eventually);
  await ana.space.people.namePrimary(idOf(ben));
  await untilPrimary(ben, ana);
  await ben.space.removeMember(idOf(ana));
  await vi.waitFor(() => expect(ana.space.isRemoved.get()).toBe(true), eventually);
});

it("an owner whom an ordinary owner tries to demote keeps the role and regains its keys, without a new ruling", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await promote(ana, ben);
  await promote(ana, cleo);
  await untilIdle(ana.browser, ben.browser, cleo.browser);
  await changeMember(ben.space.core, { kind: "role", member: idOf(cleo), role: "reader" });
  await untilNewKeys(cleo.space, 3);
  await expect.poll(() => cleo.space.core.record.get().seeds.role, eventually).toBe("owner");
  await untilIdle(ana.browser, ben.browser, cleo.browser);
  const { events } = cleo.space.core.membership.get();
  const rulings = events.filter(
    ({ kind, member }) => kind === "given role" && member === idOf(cleo),
  );
  expect(rulings).toMatchObject([{ role: "owner" }]);
  expect(cleo.space.myRole.get()).toBe("owner");
  await cleo.channel.post("Still here");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toEqual(["Still here"]), eventually);
});

it("an invite restriction made offline locks out users whom an editor admits meanwhile", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await expect(ben.space.people.restrictInvites(true)).rejects.toThrow("Only an owner");
  ana.browser.online.set(false);
  await ana.space.people.restrictInvites(true);
  const cleo = await joined((await arrive(world, "Cleo")).tab, await inviteFrom(ben.space));
  await untilMembers(ben.space, 3);
  ana.browser.online.set(true);
  await untilMembers(ben.space, 2);
  await vi.waitFor(() => expect(cleo.isRemoved.get()).toBe(true), eventually);
  expect(await ben.space.createInvite({ role: "reader", expiresMs: undefined, uses: 1 })).toEqual({
    kind: "failed",
    detail: "only owners can invite to this space",
  });
});

it("the primary owner is recognised after an upgrade from an app version that stored that setting as an unknown operation", async () => {
  const [ana] = await together(world, "Ana");
  const { device, tag, documents } = ana.space.core;
  await device.kv.write(["operations", "parked"], "strict", async (tx) => {
    const ranked = (await operationsOf(tx, tag, documents.membership)).find(
      ({ kind }) => kind === membershipKinds.ranked,
    );
    if (ranked === undefined) throw new Error("the space is not ranked");
    tx.delete("operations", [tag, documents.membership, orderKey(ranked)]);
    putOperation(tx, "parked", tag, documents.membership, ranked);
  });
  expect((await another(ana)).space.ownership.get().primary).toBe(idOf(ana));
});
