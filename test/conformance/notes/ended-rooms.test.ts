import { expect, it, onTestFinished, vi } from "vitest";
import { EndedRooms } from "@skein/client/runtime/notes/ended-rooms.ts";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { idle } from "../../support/merging/devices.ts";

it("stops looking for notes to unpublish when it is closed while it waits for the catalog", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { core } = ana.space;
  await ana.space.removeMember(ben.space.core.me);
  await idle(ana);

  const waits = Promise.withResolvers<void>();
  const closedCatalog = {
    untilCurrent() {
      waits.resolve();
      return new Promise(() => {});
    },
  };
  const unfinished = { ...core.record.get(), endingsUnpublished: 0 };
  vi.spyOn(core.record, "get").mockReturnValueOnce(unfinished);
  const rooms = new EndedRooms(core, closedCatalog);
  rooms.check();
  await waits.promise;
  const pending = () => ana.tab.app.workReport().pending;
  expect(pending()).toContain("unpublishing");
  rooms.close();
  await expect.poll(pending).not.toContain("unpublishing");
});
