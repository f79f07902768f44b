import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { newsIn } from "@skein/client/runtime/unread/new-messages.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { eventually, openGeneral, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("the list of unread messages has others' messages as last edited, flags mentions, and omits deleted ones", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const here = await openGeneral(ana.space);
  const there = await openGeneral(ben.space);
  for (const text of ["Plums", "Pears for @ana", "Quinces", "All of @channel"]) {
    await there.post(text);
  }
  await vi.waitFor(() => expect(here.messages.get()).toHaveLength(4), eventually);
  await here.post("@Ana to myself");
  const [plums, , quinces] = there.messages.get();
  await there.edit(plums?.key ?? "", "Plums, @Ana");
  const newsBehind = async (mark: VersionVector) =>
    (await newsIn(ana.space.core, here.id, mark, { countMax: 100 })).messages;
  const news = async () =>
    (await newsBehind(new Map())).map(({ text, namesMe }) => [text, namesMe] as const);
  there.remove(quinces?.key ?? "");
  ben.space.removals.finish();
  there.close();
  const all = [
    ["Plums, @Ana", true],
    ["Pears for @ana", true],
    ["All of @channel", true],
  ];
  await vi.waitFor(async () => expect(await news()).toEqual(all), eventually);

  const [first] = await newsBehind(new Map());
  if (first === undefined) throw new Error("nothing new");
  expect(await here.reach(first.message)).toBe(here.messages.get()[0]?.key);
  const { replica, seq } = first.stored.id;
  const rest = await newsBehind(new Map([[replica, seq]]));
  expect(rest.map(({ text }) => text)).toEqual(["Pears for @ana", "All of @channel"]);
});
