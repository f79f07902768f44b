/**
 * How the remaining members' devices treat a removed member's entries: docs/protocol.md section
 * 4.2.
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memberEventParts } from "@skein/client/views/presence/member-event-text.ts";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  talking,
  textsIn,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

/** The device's own log from that position, as it would be sent to a relay. */
async function written(
  { device, tag, log, encryptor }: SpaceCore,
  first: number,
): Promise<VerifiedBatch> {
  const batch = await device.store.read(tag, log, first, 1_000_000);
  if (batch === undefined) throw new Error("nothing was written");
  const [previous, ...hashes] = await device.store.hashes(tag, log, first - 1, lastSeq(batch));
  if (previous === undefined) throw new Error("no entry before");
  return { ...batch, publicKey: encryptor.publicKey, previous, hashes };
}

it("all devices accept only those entries of a removed member that a remaining member had received", async () => {
  const [ana] = await talking(world, "Ana");
  const link = await inviteFrom(ana.space);
  // One after the other, because concurrent joins can appear in either order in the history.
  const join = async (name: string, members: number) => {
    const person = await arrive(world, name);
    const space = await joined(person.tab, link);
    for (const each of [ana.space, space]) await untilMembers(each, members);
    return { ...person, space, channel: await openGeneral(space) };
  };
  const [ben, cleo] = [await join("Ben", 2), await join("Cleo", 3)];
  await untilMembers(ben.space, 3);
  const removing = { kind: "remove", member: ben.space.core.me, cut: [] } as const;
  await ben.channel.post("before");
  await vi.waitFor(() => expect(textsIn(ana.channel)).toContain("before"), eventually);

  // Ana does not know of this when she removes him; Cleo has it.
  ana.browser.online.set(false);
  await ben.channel.post("meanwhile");
  await vi.waitFor(() => expect(textsIn(cleo.channel)).toContain("meanwhile"), eventually);
  const { core } = ben.space;
  await ana.space.core.appendMembership(removing);
  const names = () => ana.space.members.get().map(({ name }) => name);
  await vi.waitFor(() => expect(names()).toEqual(["Ana", "Cleo"]), eventually);
  ana.browser.online.set(true);
  const shown = ["before", "meanwhile"];
  await vi.waitFor(() => expect(textsIn(ana.channel)).toEqual(shown), eventually);

  // A modified app keeps writing, and a relay accepts the entries.
  await vi.waitFor(() => expect(ben.space.sync.get().network.kind).toBe("refused"), eventually);
  Object.defineProperty(core, "mayWrite", { get: () => true });
  await ben.channel.post("after");
  const { head } = await core.appendMembership({ kind: "name", spaceName: "Ben's" });
  const forged = await written(core, 4);
  relay.stop();
  await relay.store.append(core.tag, [forged]);
  relay.start();
  for (const { space, channel, tab } of [ana, cleo]) {
    const { device, tag } = space.core;
    const held = async () =>
      (await device.store.heads(tag)).find((log) => log.replica === core.log);
    await vi.waitFor(async () => expect((await held())?.to).toBe(head.to), eventually);
    const told = async () =>
      expect(await tab.app.devices.diagnostics()).toMatch(/without effect: 3 entries/);
    await vi.waitFor(told, eventually);
    expect(textsIn(channel)).toEqual(shown);
    expect(space.core.membership.get().spaceName).toBe("Garden");
    const state = () => space.sync.get();
    await vi.waitFor(
      () => expect(state()).toMatchObject({ missing: 0, unknownDevices: 0 }),
      eventually,
    );
  }

  const { events, people } = await cleo.space.people.history();
  expect(events.map((event) => memberEventParts(event).join(""))).toEqual([
    "Ana removed Ben",
    "Cleo joined as an editor with a link that Ana created",
    "Ben joined as an editor with a link that Ana created",
    "Ana created the space",
  ]);
  expect(events.every(({ atMs }) => atMs !== undefined)).toBe(true);
  expect(events[1]?.link?.uses).toBe(2);
  const traces = people.map(({ name, isHere, devices }) => [name, isHere, devices[0]?.ignored]);
  expect(traces).toEqual([
    ["Ana", true, 0],
    ["Cleo", true, 0],
    ["Ben", false, 3],
  ]);

  // The trace does not even list the documents of late entries.
  const { general, catalog } = cleo.space.core.documents;
  expect(await cleo.space.people.deviceTrace(core.replica)).toMatchObject({
    places: [
      { document: general, messages: 2, changes: 0 },
      { document: catalog, messages: 0, changes: 1 },
    ],
    looked: 3,
  });

  const { tab } = await arrive(world, "Dan");
  const dans = await joined(tab, await inviteFrom(cleo.space));
  const channel = await openGeneral(dans);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(shown), eventually);
  const inside = () => dans.members.get().map(({ name }) => name);
  await vi.waitFor(() => expect(inside()).toEqual(["Ana", "Cleo", "Dan"]), eventually);
});
