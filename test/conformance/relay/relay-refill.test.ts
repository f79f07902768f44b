/** Members put files and invites back on a relay that was wiped or restored from an older backup. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  type Talker,
  talking,
  untilMembers,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { restart, untilAt, wipe } from "../../support/hosting.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

/** Shorter than the ten seconds after which a first daily renewal would find the loss. */
const promptly = { timeout: 8_000, interval: 10 };

async function sendFile({ space, channel }: Talker) {
  const files = await space.files();
  const bytes = new Blob([new Uint8Array(1_000_000)]);
  const object = await files.keep(bytes, () => {}, new AbortController().signal);
  const file = { name: "plan.bin", object, preview: undefined };
  await files.say([file]);
  await channel.post("The plan", undefined, [file]);
  const lacking = () => relay.store.keepBlobs(space.tag, object.chunks, 0);
  await expect.poll(() => space.core.outgoing.get().size, eventually).toBe(0);
  return lacking;
}

async function invite({ space }: Person, options: { uses?: number; asks?: boolean }) {
  await untilAt(space, relay);
  const made = await space.createInvite({
    role: "editor",
    expiresMs: undefined,
    uses: undefined,
    ...options,
  });
  if (made.kind !== "link") throw new Error(made.detail);
  return made;
}

it("a file that the relay lost shows as unsent until the device has uploaded it again", async () => {
  const [ana] = await talking(world, "Ana");
  const lacking = await sendFile(ana);
  const { store } = wipe(relay);
  const slow = Promise.withResolvers<void>();
  const put = store.putBlob.bind(store);
  vi.spyOn(store, "putBlob").mockImplementation((...all) => slow.promise.then(() => put(...all)));
  await expect.poll(() => ana.space.core.outgoing.get().size, promptly).toBe(1);
  slow.resolve();
  await expect.poll(lacking, eventually).toEqual([]);
  await expect.poll(() => ana.space.core.outgoing.get().size, eventually).toBe(0);
});

it("another member re-uploads a file that the relay lost while its author is offline, without waiting for the next daily check", async () => {
  world.keepsFiles = true;
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const lacking = await sendFile(ana);
  await expect.poll(() => ben.channel.messages.get(), eventually).toHaveLength(1);
  ana.tab.close();
  const { device, tag } = ben.space.core;
  await vi.waitUntil(
    () => {
      world.aheadMs += 1_000;
      ben.space.network.syncNow();
      return device.kv.read(["meta"], (tx) => tx.get("meta", `files/${tag}`));
    },
    { ...eventually, interval: 100 },
  );
  await expect.poll(async () => (await ben.space.files()).missing(), eventually).toEqual([]);
  wipe(relay);
  await expect.poll(lacking, promptly).toEqual([]);
});

it("invites that the relay lost show as missing until their creator restores them with their remaining uses", async () => {
  const [ana] = await talking(world, "Ana");
  const [twice, asks] = [await invite(ana, { uses: 2 }), await invite(ana, { asks: true })];
  const bens = await joined((await arrive(world, "Ben")).tab, twice.url);
  for (const space of [ana.space, bens]) await untilMembers(space, 2);
  await ana.tab.app.setOffline(true);
  wipe(relay);
  const missing = async () => (await bens.relay()).missingInvites();
  await expect.poll(missing, eventually).toEqual([twice.id, asks.id]);
  await ana.tab.app.setOffline(false);
  await expect.poll(missing, eventually).toEqual([]);
  await joined((await arrive(world, "Cem")).tab, twice.url);
  const { app } = (await arrive(world, "Dora")).tab;
  expect(await app.join(twice.url)).toMatchObject({ reason: "expired or used up" });
  expect(await app.joining.ask(asks.url)).toBe("asked");
  await expect
    .poll(() => ana.space.invites.askers.get(), eventually)
    .toMatchObject([{ name: "Dora" }]);
});

it("after a relay is restored from an old backup, revoked and used invites are closed again, and valid invites get current keys", async () => {
  const [ana] = await talking(world, "Ana");
  const puts = vi.spyOn(relay.store, "putInvite");
  const [revoked, used] = [await invite(ana, {}), await invite(ana, { uses: 1 })];
  const [leaked, open] = [await inviteFrom(ana.space), await inviteFrom(ana.space)];
  const backup = new MemoryRelayStore();
  for (const call of puts.mock.calls) await backup.putInvite(...call);

  await ana.space.invites.revoke(revoked.id);
  await joined((await arrive(world, "Ben")).tab, used.url);
  const eves = await joined((await arrive(world, "Eve")).tab, leaked);
  await untilMembers(ana.space, 3);
  await ana.space.removeMember(eves.core.me, { endInvites: false });
  await untilNewKeys(ana.space, 2);
  await expect.poll(() => ana.space.core.record.get().links.at(-1)?.underKeys, eventually).toBe(2);

  const renewed = vi.spyOn(backup, "putInvite");
  restart(relay, { store: backup });
  const { tab } = await arrive(world, "Dora");
  for (const link of [revoked.url, used.url, leaked]) {
    await expect
      .poll(() => tab.app.readInvite(link), eventually)
      .toMatchObject({ reason: "unknown or revoked" });
  }
  await vi.waitFor(() => expect(renewed).toHaveResolved(), eventually);
  expect((await joined(tab, open)).core.record.get().certificates).toHaveLength(2);
});
