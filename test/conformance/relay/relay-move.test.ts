/**
 * A space moves to another relay: by an owner's notice, a member's choice, a backup or recovery words.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { changeMember } from "@skein/client/engine/keys/key-change.ts";
import {
  isOwner,
  readMoveNotice,
  writeMoveNotice,
} from "@skein/client/engine/relays/move-notice.ts";
import { parseRelayAddress } from "@skein/client/engine/relays/space-relay.ts";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import {
  another,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  spaceOf,
  talking,
  textsIn,
  untilKept,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import {
  confirmMove,
  directMessage,
  recoverAt,
  restart,
  restoreAt,
  token,
  untilAsked,
  untilAt,
  untilHas,
  untilSays,
} from "../../support/hosting.ts";

let world: AppWorld;
let old: RelayHost;
let next: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  [old, next] = [world.relay(), world.relay("https://new.test")];
});
afterEach(() => world.end());

const linkOf = ({ space }: Person) => space.invites.rows.get()[0]?.url ?? "";

async function newcomer(link: string) {
  const tab = await world.browser("Dora", next.origin).tab();
  await tab.app.introduce("Dora");
  return vi.waitFor(() => joined(tab, link), eventually);
}

it("an owner's move to another relay includes offline members, conversations, personal spaces and invites", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("Before");
  const direct = await directMessage(ben, ana, "Hello");
  await untilSays(await untilHas(ana.tab, direct), ["Hello"]);
  ben.tab.close();
  const secondTab = await another(ana);
  expect(await (await secondTab.space.relay()).announce("new.test")).toEqual({
    kind: "moved",
    address: next.origin,
  });
  await untilAt(ana.space, next);
  const back = await another(ben);
  await untilAt(await untilHas(back.tab, direct), next);
  await expect.poll(() => old.connectionCount, eventually).toBe(0);
  old.stop();
  expect(linkOf(ana)).toMatch(/^https:\/\/new\.test\//);
  await untilSays(await newcomer(linkOf(ana)), ["Before"]);
  await untilSays(await untilHas(await recoverAt(world, back.tab, next), direct), ["Hello"]);
});

it("devices stay on the old relay and report it while the new one is unreachable, and the move can be cancelled", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const relay = await ana.space.relay();
  expect(await relay.announce("typo.test")).toMatchObject({ kind: "unreachable" });
  const troubles = () => ben.tab.app.troubles.get();
  await expect
    .poll(troubles, eventually)
    .toMatchObject([{ kind: "relay moved", relay: "https://typo.test" }]);
  await relay.announce(old.origin);
  await expect.poll(troubles, eventually).toEqual([]);
  await untilAt(ben.space, old);
});

it("members can enter a new relay's address by hand when the old relay is gone, even after the owner announced a wrong one", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await (await ana.space.relay()).announce("typo.test");
  await untilKept(ben.space, ana.space);
  old.stop();
  await ben.channel.post("Unsent");
  expect(await (await ben.space.relay()).adopt("nothing.test")).toMatchObject({
    kind: "unreachable",
  });
  for (const { space } of [ana, ben]) await (await space.relay()).adopt(next.origin);
  await untilSays(ana.space, ["Unsent"]);
  expect(ben.tab.app.troubles.get()).toEqual([]);
});

it("recovery words restore a space after the relay's data has moved to a new address", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.channel.post("Before");
  const witness = await recoverAt(world, ana.tab, old);
  await untilSays(await untilHas(witness, ana.space), ["Before"]);
  witness.close();
  old.stop();
  restart(next, { store: old.store });
  const space = await untilHas(await recoverAt(world, ana.tab, next), ana.space);
  await confirmMove(space, old);
  await untilSays(space, ["Before"]);
  expect((await space.relay()).previousAddress()).toBe(old.origin);
});

it("confirming a space's move to a new relay on one device also moves the user's other device that was awaiting confirmation", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.channel.post("Before");
  const witness = await recoverAt(world, ana.tab, old);
  await untilSays(await untilHas(witness, ana.space), ["Before"]);
  witness.close();
  old.stop();
  restart(next, { store: old.store });
  const space = await untilHas(await recoverAt(world, ana.tab, next), ana.space);
  await untilAsked(space, old);
  const other = await world.browser("Ana's tablet", next.origin).tab();
  await other.app.account.link(await ana.tab.app.account.recoveryWords());
  await confirmMove(await untilHas(other, ana.space), old);
  await untilSays(space, ["Before"]);
  expect(space.core.record.get().relays).toEqual([next.origin]);
});

it.each([
  ["recovery words", (from: Person) => recoverAt(world, from.tab, next)],
  ["a backup", async (from: Person) => (await restoreAt(world, from, next)).tab],
])(
  "restoring from %s at a new relay leaves a space that did not move, and its conversations, on the old relay",
  async (_, restore) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const direct = await directMessage(ben, ana, "Hello");
    const anas = await untilHas(ana.tab, direct);
    const moved = spaceOf(ben.tab, await ben.tab.app.createSpace("Orchard"));
    await vi.waitUntil(() => isOwner(moved.core, moved.core.me), eventually);
    await (await moved.relay()).announce(next.origin);
    await untilAt(moved, next);
    // A page at the new address may not connect to the old one, which looks the same as this.
    old.stop();
    const first = await restoreAt(world, ben, next);

    const tab = await restore(first);
    await untilAt(await untilHas(tab, moved), next);
    const stayed = [await untilHas(tab, ben.space), await untilHas(tab, direct)] as const;
    await untilAsked(stayed[0], old);
    for (const space of stayed) {
      await (await openGeneral(space)).post("Still here?");
      expect(space.core.record.get().relays).toEqual([old.origin]);
      expect(await next.store.certificate(space.tag)).toBeUndefined();
    }
    old.start();
    for (const { app } of [tab, ana.tab]) app.connectNow();
    await untilSays(ana.space, ["Still here?"]);
    await expect
      .poll(async () => textsIn(await openGeneral(anas)).toSorted(), eventually)
      .toEqual(["Hello", "Still here?"]);
    await expect.poll(() => tab.app.troubles.get(), eventually).toEqual([]);
  },
);

it("members' backups restore a space on an empty private relay, including unsent messages and the old invite link", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const link = linkOf(ana);
  old.stop();
  restart(next, { token });
  await ben.channel.post("Unsent");
  const direct = await directMessage(ben, ana, "Hello");
  const member = await restoreAt(world, ben, next);
  const { tab, space } = await restoreAt(world, ana, next);
  for (const each of [member.space, space]) await confirmMove(each, old);
  await expect
    .poll(() => tab.app.troubles.get(), eventually)
    .toMatchObject([{ kind: "token needed" }]);
  expect(await tab.app.enterToken(space.tag, token)).toBe("taken");
  await untilSays(space, ["Unsent"]);
  await untilSays(await untilHas(tab, direct), ["Hello"]);
  expect(member.space.core.me).toBe(ben.space.core.me);
  await untilSays(await newcomer(link), ["Unsent"]);
});

it.each([undefined, token])(
  "an empty relay accepts a space with more key rotations than fit in a handshake (token: %s)",
  async (wanted) => {
    const [ana] = await talking(world, "Ana");
    await untilAt(ana.space, old);
    for (let count = 2; count <= 16; count++) {
      await changeMember(ana.space.core, undefined, true);
      await expect
        .poll(() => ana.space.core.record.get().certificates.length, eventually)
        .toBeGreaterThanOrEqual(count);
    }
    await untilNewKeys(ana.space, ana.space.core.record.get().certificates.length);
    old.stop();
    restart(next, { token: wanted });
    const { tab, space } = await restoreAt(world, ana, next);
    await confirmMove(space, old);
    if (wanted !== undefined) {
      await vi.waitUntil(() => tab.app.troubles.get()[0]?.kind === "token needed", eventually);
      await tab.app.enterToken(space.tag, wanted);
    }
    await untilAt(space, next);
  },
);

it("a backup restored at a new relay reconnects to the briefly unavailable original relay, if the new relay lists it as allowed", async () => {
  const [ana] = await talking(world, "Ana");
  next.otherRelays = [old.origin];
  old.stop();
  const asked = vi.spyOn(next, "fetch");
  const { space } = await restoreAt(world, ana, next);
  await expect.poll(() => asked.mock.calls.length, eventually).toBeGreaterThanOrEqual(2);
  old.start();
  await untilAt(space, old);
  expect(await next.store.certificate(space.tag)).toBeUndefined();
});

it("neither an editor's announcement nor an invite link to another relay moves the owner's space to that relay", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const relay = await ben.space.relay();
  expect(await relay.announce(next.origin)).toEqual({ kind: "not an owner" });
  await writeMoveNotice(ben.space.core, next.origin as RelayOrigin);
  await untilKept(ana.space, ben.space);
  expect(await readMoveNotice(ana.space.core)).toBeUndefined();

  // A valid invite to the same space, which Ana has never heard of, served by another relay.
  await relay.adopt(next.origin);
  await untilAt(ben.space, next);
  expect(await ana.tab.app.join(await inviteFrom(ben.space))).toBe(ana.space.tag);
  expect(ana.space.core.record.get().relays).toEqual([old.origin]);
});

it.each([
  [" Skein.Example.org/#/x ", "https://skein.example.org"],
  ["skein.example:8443", "https://skein.example:8443"],
  ["localhost:4000", "http://localhost:4000"],
  ["wss://skein.example/sync", "https://skein.example"],
  ["https://ours.example@theirs.example", undefined],
  ["javascript:alert(1)", undefined],
  ["ftp://skein.example", undefined],
  ["two words", undefined],
  ["", undefined],
])("parses the relay address %j", (typed, origin) => {
  expect(parseRelayAddress(typed)).toBe(origin);
});
