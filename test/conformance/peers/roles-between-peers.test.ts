/** Roles on direct connections, where no relay checks keys. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Role } from "@skein/client/engine/api/members.ts";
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

/** Ana, the owner, and Ben are connected directly, and no longer have a relay. */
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

it("a reader promoted to editor can write over their existing direct connection", async () => {
  const [ana, ben] = await direct("reader");
  await ana.space.setRole(ben.space.core.me, "editor");
  await becomes(ben, "editor");
  await ben.channel.post("Now I may");
  await shows(ana, "Now I may");
  expect(ana.space.sync.get().devicesDirect).toBe(1);
});

it("a new editor's entries reach a peer that missed the promotion", async () => {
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

it("peers reject entries from a demoted member with old keys until write access is restored", async () => {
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
  // The status lags briefly, and may date from before her own message was applied.
  await vi.waitFor(() => expect(ana.space.sync.get().missing).toBe(0), eventually);

  await ana.space.setRole(me, "editor");
  await shows(ana, "Written meanwhile", "Do you read me?");
});

it("a message that only a read-only peer received stays in the outbox, because that peer cannot upload it", async () => {
  const [ana, ben] = await direct("reader");
  const posted = await ana.channel.post("Plums");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  const receipt = ana.channel.receipt(posted.message);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  await shows(ben, "Plums");
  expect(ana.space.sync.get().waiting).toBe(1);

  // It is also unsent after a reload, when the delivery status comes from the disk.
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
