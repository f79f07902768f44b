/** A headless peer's status output when some of its components are slow. */
import { afterEach, expect, it, vi } from "vitest";
import { watchSpaces } from "@skein/client/headless/watch.ts";
import { CatalogEngine } from "@skein/client/runtime/catalog/catalog-engine.ts";
import { arrive, eventually, inviteFrom, joined, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const world = new AppWorld();
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

it("a command-line client prints its note count once the note list loads, even if that is long after syncing", async () => {
  world.relay();
  const [ana] = await together(world, "Ana");
  await ana.space.catalog.createNote("Plums");
  await ana.space.core.untilSent(ana.space.core.head.get());
  const link = await inviteFrom(ana.space);
  const load = CatalogEngine.load.bind(CatalogEngine);
  vi.spyOn(CatalogEngine, "load").mockImplementation(async (...given) => {
    // Longer than the peer's delay before it prints a status.
    await new Promise((done) => setTimeout(done, 4_000));
    return load(...given);
  });
  const { tab } = await arrive(world, "Shed");
  const said: string[] = [];
  const stop = watchSpaces(tab.app, (line) => said.push(line));
  await joined(tab, link);
  await vi.waitFor(() => expect(said).not.toEqual([]), eventually);
  stop();
  expect(said).toEqual(["“Garden” is here in whole: 1 note, 1 channel"]);
});
