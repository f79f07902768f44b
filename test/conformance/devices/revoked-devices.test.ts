/**
 * What revoking a device does in spaces and conversations. The device ignores it throughout.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { deviceKey, deviceValue } from "@skein/client/model/settings/notify-settings.ts";
import { pushKey } from "@skein/client/model/settings/push-preferences.ts";
import type { PushPort } from "@skein/client/platform/push-port.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { readSummaries } from "@skein/client/runtime/conversations/idle-rows.ts";
import { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { newReplica } from "@skein/client/engine/core/space-records.ts";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import { LackingKeys } from "@skein/client/engine/keys/lacking-keys.ts";
import { answerKeyRequest } from "@skein/client/engine/keys/key-replies.ts";
import { RevocationDelivery } from "@skein/client/engine/keys/revocation-delivery.ts";
import { RevocationWatch } from "@skein/client/engine/keys/revocation-state.ts";
import { knownCertificate } from "@skein/client/engine/core/key-record.ts";
import { recipientsIn } from "@skein/client/runtime/push/recipients.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { decryptHandover } from "@skein/shared/space/handover.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  spaceOf,
  talking,
  textsIn,
  untilKept,
  untilMembers,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost, type Tab } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { PeerHub } from "../../support/peer-hub.ts";
import { recoverableAtRelay } from "../../support/recoverable.ts";
import { deviceOf, ignoreRevocations, revoke, untilProgress } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";
import { rotate } from "../../support/turnover.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

const idle = (...people: readonly Pick<Person, "browser">[]) =>
  untilIdle(...people.map(({ browser }) => browser));
const entered = (tab: Tab, tag: SpaceTag) => vi.waitFor(() => spaceOf(tab, tag), eventually);
const certificatesOf = ({ core }: Space) => core.record.get().certificates.length;

async function say(from: Space, to: Space, text: string): Promise<void> {
  const [here, there] = await Promise.all([openGeneral(from), openGeneral(to)]);
  await here.post(text);
  await vi.waitFor(() => expect(textsIn(there)).toContain(text), eventually);
  await from.core.untilSent(from.core.head.get());
}

async function converse(from: Person, to: Person): Promise<SpaceTag> {
  const tag = await from.tab.app.conversations.start(from.space.tag, {
    kind: "direct",
    others: [to.space.core.me],
  });
  await say(spaceOf(from.tab, tag), await entered(to.tab, tag), "Before");
  return tag;
}

/** Even with all that the relay stores, the thief reads the past and nothing else. */
async function expectSecret(from: Space, to: Space, thief: Space): Promise<void> {
  await expect.poll(() => RevocationWatch.of(from.core).ofAll()?.state, eventually).toBe("done");
  await say(from, to, "Secret");
  const readable = await recoverableAtRelay(thief.core, relay.store);
  expect(["Before", "Secret"].filter((text) => readable.includes(text))).toEqual(["Before"]);
}

/** How many of the published hand-overs the taker's device key opens. */
async function handedOver(giver: Person, taker: Person): Promise<number> {
  const { device, board, replica: from, tag: space } = giver.space.core;
  const { agreement } = taker.space.core.identity().device;
  const offers = board.handovers.get(from)?.handovers ?? [];
  const opened = await Promise.all(
    offers.map((each) => decryptHandover(device.suite, { space, from }, agreement, each)),
  );
  return opened.filter((each) => each !== undefined).length;
}

/** Whether the owner answers a key request from this device. */
async function answers({ space: { core } }: Person, asking: SpaceCore): Promise<boolean> {
  const first = knownCertificate(core.device.suite, core.record.get().certificates[0]);
  const keyRequest = {
    kind: "keyRequest",
    certificates: [first.hash],
    operations: await asking.admission(),
  } as const;
  const registerStore = { core, parent: undefined, request: vi.fn<() => Promise<never>>() };
  return answerKeyRequest(registerStore, await readEpochs(core), asking.replica, keyRequest);
}

/** Whether the member supplies the key of the first rotation, after a second one. */
async function supplies({ space: { core } }: Person, asking: Person): Promise<boolean> {
  const sendEphemeral = vi.fn<() => void>();
  const keys = new LackingKeys({
    core,
    sendEphemeral,
    locked: () => new Map(),
    isLevel: () => true,
    othersHere: () => 1,
  });
  const epoch = epochIdOf(core.device.suite, core.record.get().contentKeys[1] ?? new Uint8Array());
  const epochs = await readEpochs(core);
  const lack = { kind: "lack", attempt: 1, logs: [{ replica: core.replica, epoch }] } as const;
  await keys.answer(asking.space.core.replica, lack, epochs, epochs.all);
  return sendEphemeral.mock.calls.length > 0;
}

it("a revoked device cannot read new data, write, or get keys by any other route", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await say(phone.space, ana.space, "Before");
  const used = ana.space.core.record.get().links[0]?.url ?? "";
  const known = [used, await inviteFrom(ben.space), await inviteFrom(phone.space)];
  const anas = await inviteFrom(ana.space);
  await idle(ana, ben, phone);
  ignoreRevocations(phone);

  await revoke(ben.tab, phone);
  await untilProgress(ben.tab, phone, { Garden: "done" });
  await expectSecret(ana.space, ben.space, phone.space);
  const { core } = phone.space;
  const before = core.head.get();
  await phone.channel.post("From the thief");
  await expect.poll(() => phone.space.sync.get().network.kind, eventually).toBe("refused");
  expect((await relay.store.heads(core.tag)).find(({ replica }) => replica === core.log)?.to).toBe(
    before,
  );
  expect(ben.space.core.ownReplicas()).toContain(core.replica);

  const replica = await newReplica(core.device.suite, core.identity(), core.tag);
  const again = await SpaceCore.open(
    core.device,
    core.tag,
    { ...core.record.get(), replica },
    core.identity,
  );
  await again.ready;
  again.close();
  const asking = [ben.space.core, core, again];
  expect(await Promise.all(asking.map((each) => answers(ana, each)))).toEqual([true, false, false]);

  const later = await inviteFrom(ben.space);
  const closed = () => ana.space.core.membership.get().invites.filter((each) => each.closed);
  await expect.poll(closed, eventually).toHaveLength(4);
  await idle(ana, ben);
  const { tab } = await arrive(world, "Cleo");
  for (const link of [...known, anas])
    expect(await tab.app.readInvite(link)).toMatchObject({ reason: "unknown or revoked" });
  expect(await tab.app.readInvite(later)).toMatchObject({ space: "Garden" });
  expect(certificatesOf(ana.space)).toBe(3);
});

it("a revoked device loses direct connections, presence and pushes before the keys rotate", async () => {
  world.peers = new PeerHub();
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  ana.tab.close();
  const phone = await alsoOn(world, ben);
  const push: PushPort = {
    subscribe: async () => "refused",
    read: async () => undefined,
    write: async () => {},
    forget: async () => {},
  };
  Object.assign(phone.browser.tray, { push });
  await phone.tab.app.setSetting(deviceKey(deviceOf(phone)), deviceValue("text"));
  await phone.tab.app.setSetting(pushKey(deviceOf(phone)), "1");
  const { me } = ben.space.core;
  const reached = () => ({
    direct: cleo.space.sync.get().devicesDirect,
    pushed: recipientsIn(cleo.space.core).length,
    shown: cleo.space.members.get().find(({ id }) => id === me)?.devices.length,
  });
  await expect.poll(reached, eventually).toEqual({ direct: 2, pushed: 1, shown: 2 });
  ignoreRevocations(phone);

  await revoke(ben.tab, phone);
  await untilProgress(ben.tab, phone, { Garden: "owner Ana" });
  await expect.poll(reached, eventually).toEqual({ direct: 1, pushed: 0, shown: 1 });

  // The relay still accepts what it writes.
  await phone.channel.post("From the thief");
  const tag = await phone.tab.app.conversations.start(phone.space.tag, {
    kind: "private",
    name: "trap",
    others: [cleo.space.core.me],
  });
  const offers = () => cleo.space.core.board.handovers.get(phone.space.core.replica)?.handovers;
  await expect.poll(offers, eventually).toHaveLength(1);
  await say(ben.space, cleo.space, "From Ben");
  await idle(cleo);
  expect(textsIn(cleo.channel)).toEqual(["From Ben"]);
  expect(cleo.tab.app.space(tag)).toBeUndefined();
});

it("a read-only member's revocation of their device survives an offline restart, and an owner completes it later", async () => {
  const [ana] = await talking(world, "Ana");
  const arrived = await arrive(world, "Ben");
  const ben = {
    ...arrived,
    space: await joined(arrived.tab, await inviteFrom(ana.space, "reader")),
  };
  const phone = await alsoOn(world, ben);
  await say(ana.space, phone.space, "Before");
  await idle(ana, ben, phone);
  ana.tab.close();
  ignoreRevocations(phone);

  const interrupted = vi.spyOn(RevocationDelivery.prototype, "tick").mockReturnValue();
  await revoke(ben.tab, phone);
  ben.tab.die();
  interrupted.mockRestore();
  relay.stop();
  const restarted = await another(ben);
  await untilProgress(restarted.tab, phone, { Garden: "sending" });
  relay.start();
  await untilProgress(restarted.tab, phone, { Garden: "owner Ana" });
  await idle(restarted);
  restarted.tab.close();

  const owner = await another(ana);
  await untilNewKeys(owner.space, 3);
  await expect
    .poll(() => owner.space.core.membership.get().revoked, eventually)
    .toMatchObject([{ isLogged: true }]);
  const back = await another(ben);
  await untilProgress(back.tab, phone, { Garden: "done" });
  await expectSecret(owner.space, back.space, phone.space);
});

it("a device that never finishes syncing still announces another device's revocation after ten minutes online", async () => {
  const [ana] = await talking(world, "Ana");
  const phone = await alsoOn(world, ana);
  await idle(ana, phone);
  phone.tab.close();
  const ticks = vi.spyOn(RevocationDelivery.prototype, "tick").mockReturnValue();
  await revoke(ana.tab, phone);
  const delivery = await vi.waitUntil(
    () => (ticks.mock.contexts as RevocationDelivery[]).find((each) => each.wakeAtMs() < Infinity),
    eventually,
  );
  ticks.mockRestore();
  const tick = delivery.tick.bind(delivery);
  delivery.tick = () => {};
  // Nothing else sees the clock move, so the connection stays open.
  const tickAtHours = (...hours: readonly number[]): void => {
    for (const hour of hours) {
      world.aheadMs = hour * 3_600_000;
      tick(() => false);
    }
    world.aheadMs = 0;
  };
  // Each pause counts as one minute.
  tickAtHours(1, 2, 3, 4, 5, 6, 7, 8, 9);
  await idle(ana);
  expect(ana.space.core.membership.get().revoked ?? []).toEqual([]);
  tickAtHours(10);
  await untilProgress(ana.tab, phone, { Garden: "done" });
});

it("a revocation rotates the keys of idle conversations, but not of later conversations and spaces", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ana);
  const tag = await converse(ana, ben);
  const stolen = await entered(phone.tab, tag);
  await idle(ana, ben, phone);
  ignoreRevocations(phone, stolen.core);
  await phone.tab.app.setOffline(true);
  ben.tab.close();
  const reload = async () => {
    ana.browser.closeAll();
    const page = await another(ana, { first: { space: undefined, shown: Promise.resolve() } });
    await expect.poll(() => page.tab.app.isWhole.get(), eventually).toBe(true);
    await idle(page);
    return page;
  };
  const { kv } = (await reload()).space.core.device;
  await expect.poll(async () => (await readSummaries(kv)).has(tag), eventually).toBe(true);
  const page = await reload();
  expect(page.space.conversations.all.get()).toHaveLength(0);

  await revoke(page.tab, phone);
  await untilProgress(page.tab, phone, { Garden: "done", "Conversation with Ben": "done" });
  await phone.tab.app.setOffline(false);
  const back = await another(ben);
  await expectSecret(spaceOf(page.tab, tag), await entered(back.tab, tag), stolen);

  const others = [ben.space.core.me];
  const channel = await page.tab.app.conversations.start(page.space.tag, {
    kind: "private",
    name: "later",
    others,
  });
  const orchard = spaceOf(back.tab, await back.tab.app.createSpace("Orchard"));
  await joined(page.tab, await inviteFrom(orchard));
  await untilMembers(orchard, 2);
  const later = await entered(back.tab, channel);
  await expect.poll(() => later.people.hasRevokedDevices.get(), eventually).toBe(true);
  await untilProgress(page.tab, phone, { Garden: "done", "Conversation with Ben": "done" });
  await idle(page, back);
  expect([later, orchard].map(certificatesOf)).toEqual([1, 1]);
});

it("a revoked device is not sent a direct chat's new keys while its revocation in the workspace is still pending", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const tag = await converse(ana, ben);
  await entered(phone.tab, tag);
  await idle(ana, ben, phone);
  vi.spyOn(ben.space.core, "appendMembership").mockReturnValue(new Promise(() => {}));

  await revoke(ben.tab, phone);
  await untilProgress(ben.tab, phone, { Garden: "sending", "Conversation with Ana": "done" });
  await idle(ana);
  expect(await handedOver(ana, phone)).toBe(0);
});

it("the recovery words alone can revoke the only device, and recover every key afterwards", async () => {
  const [lost, ben] = await talking(world, "Ana", "Ben");
  const words = await lost.tab.app.account.recoveryWords();
  await say(lost.space, ben.space, "Before");
  const tag = await converse(lost, ben);
  const tags = [lost.space.tag, tag];
  await idle(lost, ben);
  await lost.tab.app.setOffline(true);
  const recover = async (name: string) => {
    const browser = world.browser(name);
    const tab = await browser.tab();
    expect(await tab.app.account.link(words)).toBe("restored");
    return { browser, tab };
  };

  const first = await recover("first");
  await revoke(first.tab, lost, words);
  await untilProgress(first.tab, lost, { Garden: "done", "Conversation with Ben": "done" });
  await idle(first, ben);
  for (const each of tags) {
    await expectSecret(spaceOf(ben.tab, each), spaceOf(first.tab, each), spaceOf(lost.tab, each));
  }
  expect(ben.space.members.get().map(({ role }) => role)).toEqual(["owner", "editor"]);
  await idle(first, ben);
  first.tab.close();
  ben.tab.close();

  const second = await recover("second");
  for (const each of tags) {
    const channel = await openGeneral(await entered(second.tab, each));
    await expect.poll(() => textsIn(channel), eventually).toEqual(["Before", "Secret"]);
  }
});

it("if only a user's revoked device had joined a conversation, the other participant rotates its keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await idle(ana, ben, phone);
  const open = SpaceCore.open.bind(SpaceCore);
  const unopened = vi
    .spyOn(SpaceCore, "open")
    .mockImplementation((device, ...rest) =>
      device === ben.space.core.device ? new Promise(() => {}) : open(device, ...rest),
    );
  const tag = await converse(phone, ana);
  const [anas, stolen] = [spaceOf(ana.tab, tag), spaceOf(phone.tab, tag)];
  ignoreRevocations(phone, stolen.core);
  await idle(ana, phone);

  await revoke(ben.tab, phone);
  await untilNewKeys(anas, 3);
  await expectSecret(anas, anas, stolen);
  ana.tab.close();
  ben.tab.close();
  unopened.mockRestore();
  // With nobody online, only the grant to Ben's member key lets him in.
  const channel = await openGeneral(await entered((await another(ben)).tab, tag));
  await expect.poll(() => textsIn(channel), eventually).toEqual(["Before", "Secret"]);
});

it("revoking a device lists the invites and role changes that it made, and undoes those that the user chooses", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ana);
  await phone.space.setRole(ben.space.core.me, "reader");
  await untilNewKeys(phone.space, 2);
  await idle(ana, ben, phone);
  const mallory = await arrive(world, "Mallory");
  const accomplice = await joined(mallory.tab, await inviteFrom(phone.space));
  await untilMembers(ana.space, 3);
  await say(ana.space, accomplice, "Before");
  await untilKept(ana.space, phone.space);
  const revocations = await ana.tab.app.devices.revocations();
  const acts = await revocations.review(deviceOf(phone));
  expect(acts).toMatchObject([
    { where: "Garden", kind: "invited", role: "editor", names: ["Mallory"], isUndone: false },
    { where: "Garden", kind: "given role", role: "reader", names: ["Ben"], isUndone: false },
  ]);

  await revocations.setUndone(acts[0]?.id ?? "", true);
  // The thief's own choice does not count.
  await idle(ana, phone);
  const thiefs = await phone.tab.app.devices.revocations();
  await thiefs.setUndone(acts[0]?.id ?? "", false);
  await thiefs.setUndone(acts[1]?.id ?? "", true);
  await idle(ana, phone);
  expect(await revocations.review(deviceOf(phone))).toMatchObject([
    { isUndone: true },
    { isUndone: false },
  ]);
  await revoke(ana.tab, phone);
  await untilProgress(ana.tab, phone, { Garden: "done" });
  await expectSecret(ana.space, ben.space, accomplice);
  expect(ben.space.members.get().map(({ name, role }) => `${name} ${role}`)).toEqual([
    "Ana owner",
    "Ben reader",
  ]);
});

it("a member supplies a superseded key to another member's device, but not to a revoked one", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await idle(ana, ben, phone);
  await revoke(ben.tab, phone);
  await untilProgress(ben.tab, phone, { Garden: "done" });
  await rotate(ana.space, 1);
  await idle(ana, ben);
  expect([await supplies(ana, ben), await supplies(ana, phone)]).toEqual([true, false]);
});
