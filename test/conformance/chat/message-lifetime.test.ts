/** A message takes the lifetime that its device has applied, even if the catalog's view lags behind. */
import { expect, it, onTestFinished, vi } from "vitest";
import { CatalogEngine } from "@skein/client/runtime/catalog/catalog-engine.ts";
import { another, talking, untilKept } from "../../support/app-people.ts";
import { ArchiveWorld, patiently } from "../../support/archive-world.ts";
import { untilIdle } from "../../support/idle.ts";

vi.setConfig({ testTimeout: 60_000 });

it.each([
  { before: 90, after: 0 },
  { before: 0, after: 90 },
])(
  "when a channel's message lifetime changes from $before to $after days (0 is forever), other tabs apply it to new messages",
  async ({ before, after }) => {
    const world = ArchiveWorld.inMemory();
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await ana.space.catalog.setStays(ana.channel.id, before);
    await untilIdle(ana.browser, ben.browser);
    const load = vi.spyOn(CatalogEngine, "load");
    onTestFinished(() => load.mockRestore());
    const open = await another(ben);
    await open.channel.post("earlier");
    await untilIdle(ana.browser, ben.browser);
    expect(load).not.toHaveBeenCalled();

    // The leading tab no longer stores the view.
    ben.space.catalog.lead(undefined);
    await ana.space.catalog.setStays(ana.channel.id, after);
    await untilKept(ben.space, ana.space);
    await untilIdle(ana.browser, ben.browser);
    for (const { channel, space } of [open, await another(ben)]) {
      await Promise.all([channel.post("first"), channel.post("second")]);
      await vi.waitUntil(() => space.core.pending === 0, patiently);
    }
    await untilIdle(ana.browser, ben.browser);
    expect(
      ana.channel.messages.get().map(({ text, expiresMs }) => [text, expiresMs !== undefined]),
    ).toEqual([
      ["earlier", before > 0],
      ...["first", "second", "first", "second"].map((text) => [text, after > 0]),
    ]);
  },
);
