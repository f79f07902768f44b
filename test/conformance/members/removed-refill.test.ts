/** A relay that has lost its data accepts a removed member's old keys. */
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { expect, it, onTestFinished, vi } from "vitest";
import { eventually, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

it.each(["online", "offline"])(
  "a member who was removed while %s uploads no entries, which may have been erased since",
  async (state) => {
    const world = new AppWorld();
    onTestFinished(() => world.end());
    const relay = world.relay();
    const [ana, ben] = await together(world, "Ana", "Ben");
    await ben.tab.app.setOffline(state === "offline");
    await ana.space.removeMember(ben.space.core.me);
    await ben.tab.app.setOffline(false);
    await vi.waitFor(() => expect(ben.space.isRemoved.get()).toBe(true), eventually);
    // An offline device learns of it only from the answer to its key request, which names nobody.
    expect(ben.space.core.record.get().removed?.by === undefined).toBe(state === "offline");
    await ana.tab.app.setOffline(true);
    await ben.tab.app.setOffline(true);

    relay.stop();
    relay.store = new MemoryRelayStore();
    relay.start();
    await ben.tab.app.setOffline(false);
    await vi.waitFor(() => expect(ben.space.sync.get().network.kind).toBe("connected"), eventually);
    await untilIdle(ben.browser);
    expect(await relay.store.heads(ana.space.tag)).toEqual([]);

    await ana.tab.app.setOffline(false);
    await vi.waitFor(
      async () => expect(await relay.store.heads(ana.space.tag)).toHaveLength(2),
      eventually,
    );
  },
);
