/** What roles mean between devices that reach each other directly, where no relay looks at anybody's keys. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Role } from "@skein/client/runtime/api/members.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Talker,
  talking,
  textsIn,
  untilKept,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { byHand } from "../../support/by-hand.ts";
import { PeerHub } from "../../support/peer-hub.ts";

let world: AppWorld;
let relay: RelayHost;
let hub: PeerHub;
beforeEach(() => {
  world = new AppWorld();
  world.peers = hub = new PeerHub();
  relay = world.relay();
});
afterEach(() => world.end());

/** Ana, the owner, and Ben: connected with each other, and with no relay any more. */
async function direct(role: Role): Promise<readonly [Talker, Talker]> {
  const [ana] = await talking(world, "Ana");
  const { browser, tab } = await arrive(world, "Ben");
  const space = await joined(tab, await inviteFrom(ana.space, role));
  for (const each of [ana.space, space]) {
    await untilMembers(each, 2);
    await vi.waitFor(
      () => expect(each.sync.get()).toMatchObject({ devicesDirect: 1, waiting: 0 }),
      eventually,
    );
  }
  await untilKept(space, ana.space);
  relay.stop();
  return [ana, { browser, tab, space, channel: await openGeneral(space) }];
}

const shows = ({ channel }: Talker, ...texts: readonly string[]) =>
  vi.waitFor(() => expect(textsIn(channel)).toEqual(texts), eventually);

const becomes = ({ space }: Talker, role: Role) =>
  vi.waitFor(() => expect(space.myRole.get()).toBe(role), eventually);

it("who is made an editor writes by the connection that they had as a reader", async () => {
  const [ana, ben] = await direct("reader");
  await ana.space.setRole(ben.space.core.me, "editor");
  await becomes(ben, "editor");
  await ben.channel.post("Now I may");
  await shows(ana, "Now I may");
  expect(ana.space.sync.get().devicesDirect).toBe(1);
});

it("who is made an editor is heard by somebody who has missed that", async () => {
  const [ana, cleo] = await talking(world, "Ana", "Cleo");
  const { tab } = await arrive(world, "Ben");
  const bens = await joined(tab, await inviteFrom(ana.space, "reader"));
  for (const each of [ana.space, cleo.space, bens]) await untilMembers(each, 3);
  await cleo.tab.app.setOffline(true);
  await ana.space.setRole(bens.core.me, "editor");
  await vi.waitFor(() => expect(bens.myRole.get()).toBe("editor"), eventually);
  await (await openGeneral(bens)).post("Now I may");
  await shows(ana, "Now I may");
  ana.tab.close();
  relay.stop();
  await cleo.tab.app.setOffline(false);
  await byHand(bens, cleo.space);
  await shows(cleo, "Now I may");
});

it("nothing is taken from who was made a reader and still has the keys of before, until they may write again", async () => {
  const [ana, ben] = await direct("editor");
  const { me, log, head } = ben.space.core;
  const before = head.get();
  hub.hold(true);
  const posted = await ben.channel.post("Written meanwhile");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  await ana.space.setRole(me, "reader");
  await untilKept(ana.space, ana.space);
  hub.hold(false);
  await becomes(ben, "reader");
  await ana.channel.post("Do you read me?");
  await shows(ben, "Written meanwhile", "Do you read me?");
  const heads = await ana.space.core.device.store.heads(ana.space.tag);
  expect(heads.find(({ replica }) => replica === log)?.to).toBe(before);
  const failed = { level: "failed", reason: { kind: "read only" } };
  expect(ben.channel.receipt(posted.message).get()).toMatchObject(failed);
  // The status follows a moment behind, and may be from when her own message was still to be applied.
  await vi.waitFor(() => expect(ana.space.sync.get().missing).toBe(0), eventually);

  await ana.space.setRole(me, "editor");
  await shows(ana, "Written meanwhile", "Do you read me?");
});

it("what only a reader has stays in the outbox: no relay would ever get it from there", async () => {
  const [ana, ben] = await direct("reader");
  const posted = await ana.channel.post("Plums");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  const receipt = ana.channel.receipt(posted.message);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  await shows(ben, "Plums");
  expect(ana.space.sync.get().waiting).toBe(1);

  // Nor does it count after a reload, when the ticks come from the disk.
  ana.tab.close();
  const { core, sync } = (await another(ana)).space;
  const isSent = vi.fn<() => void>();
  void core.untilSent(core.head.get()).then(isSent);
  await vi.waitFor(
    () => expect(sync.get()).toMatchObject({ waiting: 1, network: { kind: "waiting" } }),
    eventually,
  );
  expect(isSent).not.toHaveBeenCalled();
  relay.start();
  await vi.waitFor(() => expect(isSent).toHaveBeenCalled(), eventually);
});
