/** A relay keeps a file for as long as somebody of its space comes by. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { LeaderFiles } from "@skein/client/runtime/files/leader-files.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { another, eventually, talking, type Talker } from "../support/app-people.ts";
import { AppWorld, type RelayHost } from "../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

/** For half a minute at most, until the relay is asked to keep something. */
async function visit({ space }: Talker): Promise<void> {
  const asked = vi.spyOn(relay.store, "keepBlobs");
  await vi.waitFor(() => expect(space.sync.get().network.kind).toBe("connected"), eventually);
  const untilMs = world.aheadMs + 30_000;
  await vi.waitFor(() => {
    world.aheadMs = Math.min(untilMs, world.aheadMs + 1_000);
    space.syncNow();
    expect(asked).toHaveResolved();
  }, eventually);
  asked.mockRestore();
}

it("each day's first visit counts, also a short one", async () => {
  const [ana] = await talking(world, "Ana");
  const files = await ana.space.files();
  const object = await files.keep(new Blob(["Dear Ben"]), () => {}, new AbortController().signal);
  const file = { name: "letter.txt", object, preview: undefined };
  await files.say([file]);
  await ana.channel.post("A letter", undefined, [file]);
  await vi.waitFor(async () => expect(await files.free([object])).toHaveLength(1), eventually);
  await visit(ana);
  ana.tab.close();
  world.aheadMs += 2 * dayMs;
  await visit(await another(ana));
  const nowMs = world.env.clock.now();
  expect(await relay.store.sweepBlobs(nowMs + 29 * dayMs, 100)).toBe(0);
  expect(await relay.store.sweepBlobs(nowMs + 31 * dayMs, 100)).toBe(1);
});

it("a device that stays connected looks again by itself", async () => {
  const [ana] = await talking(world, "Ana");
  const files = new LeaderFiles({ core: ana.space.core, sessions: () => [], onChanged: () => {} });
  onTestFinished(() => files.close());
  files.connected();
  world.aheadMs += 60_000;
  files.tick();
  const inMs = files.wakeAtMs() - world.env.clock.now();
  expect(inMs).toBeGreaterThan(0);
  expect(inMs).toBeLessThan(dayMs);
});
