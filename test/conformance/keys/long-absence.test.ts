/**
 * A member returns after the relay has deleted the rotations that they missed.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { pillState } from "@skein/client/views/sync/pill-state.ts";
import { withKeysAhead, withKeysOfRelay } from "@skein/client/engine/core/key-record.ts";
import { handBack } from "@skein/client/engine/keys/hand-back.ts";
import { changeMember } from "@skein/client/engine/keys/key-change.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { noBounds } from "@skein/server/store/store.ts";
import { takeRotation } from "@skein/server/sync/rotations.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import {
  another,
  arrive,
  inviteFrom,
  joined,
  type Person,
  type Talker,
  talking,
  textsIn,
  untilMembers,
} from "../../support/app-people.ts";
import { encryptShortcutRequest } from "@skein/client/engine/keys/key-requests.ts";
import { hashOf } from "@skein/client/engine/core/key-record.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { RotationShortcut } from "@skein/client/engine/keys/rotation-shortcut.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { recoverAt, restart, untilAt, untilHas, untilSays, wipe } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { rotate } from "../../support/turnover.ts";

/** Key requests back off to a minute. */
const patiently = { timeout: 80_000, interval: 100 };
vi.setConfig({ testTimeout: 400_000 });

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = restart(world.relay(), { store: new MemoryRelayStore(noBounds, 14_000) });
});
afterEach(() => world.end());

/** Ben goes away with an unsent message, once the chain no longer fits in a hello. */
async function benGoesAway() {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await rotate(ana.space, 15);
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  await ben.channel.post("Unsent");
  await untilIdle(ben.browser);
  return { ana, ben };
}

async function expectReturn(ben: Talker, owner: Person): Promise<void> {
  await ben.tab.app.setOffline(false);
  await expect.poll(() => ben.space.sync.get().network.kind, patiently).toBe("connected");
  await ben.channel.post("Back");
  await untilSays(owner.space, ["Unsent", "Back"]);
  await expect.poll(() => ben.space.core.device.troubles.all.get()).toEqual([]);
}

/** Replaces Ana with an owner whose invite omits most of the chain. */
async function succeed(ana: Talker): Promise<Person> {
  const cleo = await arrive(world, "Cleo");
  const space = await joined(cleo.tab, await inviteFrom(ana.space, "owner"));
  await untilIdle(ana.browser, cleo.browser);
  ana.tab.close();
  return { ...cleo, space };
}

it("a device that missed many key rotations shows that it is waiting for an owner, and syncs once one is online", async () => {
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 8);
  await ana.channel.post("Meanwhile");
  await rotate(ana.space, 8);
  await untilIdle(ana.browser);
  ana.tab.close();
  await ben.tab.app.setOffline(false);
  const { all } = ben.space.core.device.troubles;
  await expect.poll(() => all.get(), patiently).toMatchObject([{ why: "new keys" }]);
  expect(pillState(ben.space.sync.get(), all.get(), true)).toEqual({
    kind: "trouble",
    what: "waiting for an owner",
  });
  for (const { channel } of [await another(ana), ben]) {
    await expect
      .poll(() => textsIn(channel).toSorted(), patiently)
      .toEqual(["Meanwhile", "Unsent"]);
  }
});

it("a returning member syncs again even if an outdated relay kept no trace of the key rotations they missed", async () => {
  const earlier = vi.spyOn(relay.store, "putMarkers").mockResolvedValue();
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 16);
  earlier.mockRestore();
  await expectReturn(ben, await succeed(ana));
});

it("a device restored from the recovery words can read a space after missing many key rotations", async () => {
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 16);
  await ana.channel.post("Meanwhile");
  const recovered = await untilHas(await recoverAt(world, ben.tab, relay), ana.space);
  await untilSays(recovered, ["Meanwhile"]);
  expect(recovered.core.me).toBe(ben.space.core.me);
});

it("a member removed during a long absence learns of the removal, and gets no new keys", async () => {
  const { ana, ben } = await benGoesAway();
  const { record, me } = ben.space.core;
  const { contentKeys } = record.get();
  await ana.space.removeMember(me);
  await rotate(ana.space, 24);
  await ben.tab.app.setOffline(false);
  await expect.poll(() => record.get().removed, patiently).toBeDefined();
  expect(record.get().contentKeys).toEqual(contentKeys);
});

it("after 520 key rotations, a new owner can refill a wiped relay and let a long-absent member sync again", async () => {
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 520, 40);
  const cleo = await succeed(ana);
  wipe(relay);
  await expectReturn(ben, cleo);
});

it("updates the keys of a relay restored from a backup that is many rotations old", async () => {
  const { ana, ben } = await benGoesAway();
  const backup = new MemoryRelayStore();
  const old = await relay.store.certificate(ana.space.tag);
  if (old !== undefined) await backup.putCertificate(ana.space.tag, old);
  await rotate(ana.space, 16);
  restart(relay, { store: backup });
  await expect.poll(() => backup.certificate(ana.space.tag), patiently).toMatchObject({ n: 31 });
  await expectReturn(ben, ana);
});

it("a returning member syncs again although the log has a key rotation with an invalid signature", async () => {
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 16);
  const { core } = ana.space;
  const copy = Uint8Array.from(core.record.get().certificates[17] ?? []).fill(1, 150);
  const operation = { kind: membershipKinds.epoch, payload: encodeEpoch(copy, []) };
  await core.append(core.documents.membership, () => [operation]);
  await expectReturn(ben, await succeed(ana));
});

it("a returning member syncs again although one of the missed key rotations was sent only to the relay", async () => {
  const { ana, ben } = await benGoesAway();
  await handBack(ana.space.core, async (request) => {
    const context = { store: relay.store, suite: relaySuite() };
    if (request.type === "command") await takeRotation(context, ana.space.tag, request.command);
    return { kind: "done" };
  });
  restart(relay);
  await expect.poll(() => ana.space.core.record.get().certificates.length, patiently).toBe(18);
  await untilAt(ana.space, relay);
  await rotate(ana.space, 16);
  ana.tab.close();
  await expectReturn(ben, await succeed(await another(ana)));
});

it("a returning owner syncs again after rotating the keys offline while another owner rotated them many times", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.setRole(ben.space.core.me, "owner");
  await rotate(ana.space, 13);
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  expect(await changeMember(ben.space.core, undefined, true)).toBe(true);
  await ben.channel.post("Unsent");
  await rotate(ana.space, 16);
  await expectReturn(ben, ana);
});

it.each([
  [8, "still has"],
  [24, "has deleted"],
])(
  "a returning device syncs again after getting %i newer keys from a peer, whose rotations the relay %s",
  async (count) => {
    const { ana, ben } = await benGoesAway();
    await rotate(ana.space, count);
    const { certificates, seeds, contentKeys } = ana.space.core.record.get();
    const fromPeer = {
      certificates: certificates.slice(-count),
      seeds: seedsForRole(seeds, "editor"),
      contentKeys,
    };
    await ben.space.core.changeRecord((record) => ({
      ...withKeysAhead(record, fromPeer, false),
      entered: 2,
    }));
    await expectReturn(ben, ana);
  },
);

it("a member who missed too many key rotations reconnects through a new invite while nobody else is online", async () => {
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 24);
  const link = await inviteFrom(ana.space);
  await untilIdle(ana.browser);
  ana.tab.close();
  await ben.tab.app.setOffline(false);
  await expect.poll(() => ben.space.sync.get().network.kind, patiently).toBe("refused");
  await untilAt(await joined(ben.tab, link), relay);
  await expectReturn(ben, await another(ana));
});

it("others can decrypt a message that a long-offline device wrote with the newest keys before catching up", async () => {
  const { ana, ben } = await benGoesAway();
  const eves = await joined((await arrive(world, "Eve")).tab, await inviteFrom(ana.space));
  await ben.tab.app.setOffline(false);
  await untilMembers(ana.space, 3);
  await ana.space.removeMember(eves.core.me);
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  await rotate(ana.space, 13);
  const { certificates, seeds, contentKeys } = ana.space.core.record.get();
  ana.tab.close();
  const newest = {
    certificates: certificates.slice(1),
    seeds: seedsForRole(seeds, "editor"),
    contentKeys,
  };
  await ben.space.core.changeRecord((record) => withKeysOfRelay(record, 0, newest));
  await untilIdle(ben.browser);
  // Ben combines the newest key with the last one that he knows to exclude Eve.
  expect(contentKeys).not.toContainEqual(ben.space.core.record.get().contentKeys.at(-1));
  await ben.channel.post("Back");
  await ben.tab.app.setOffline(false);
  await untilAt(ben.space, relay);
  await untilIdle(ben.browser);
  ben.tab.close();
  await untilSays((await another(ana)).space, ["Unsent", "Back"]);
});

it("a returning member syncs again although their request for only the newest keys is never answered", async () => {
  const { ana, ben } = await benGoesAway();
  await rotate(ana.space, 16);
  const request = await encryptShortcutRequest(ben.space.core);
  // The relay loses the replies that are addressed to a device.
  const { device, record } = ana.space.core;
  const hashes = record.get().certificates.map((each) => hashOf(device.suite, each));
  const put = relay.store.putRotation.bind(relay.store);
  relay.store.putRotation = async (tag, change) =>
    hashes.includes(toHex(change.previous)) && put(tag, change);
  const asking = new Set<RotationShortcut>();
  const end = Reflect.get(RotationShortcut.prototype, "tick");
  using tick = vi.spyOn(RotationShortcut.prototype, "tick");
  tick.mockImplementation(function (this: RotationShortcut, nowMs) {
    if (!asking.has(this)) this.request = request;
    asking.add(this);
    end.call(this, nowMs);
  });
  await expectReturn(ben, ana);
});
