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

it("@everyone mentions a reader only if an owner wrote it, and the reader has not blocked that owner", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [owner, editor] = [await openGeneral(ana.space), await openGeneral(ben.space)];
  const newsOf = async ({ space }: typeof ana) =>
    (await newsIn(space.core, owner.id, new Map(), { countMax: 100 })).messages.map(
      ({ text, namesMe }) => [text, namesMe],
    );
  await editor.post("@everyone as an editor");
  await vi.waitFor(() => expect(owner.messages.get()).toHaveLength(1), eventually);
  for (const text of ["@Everyone, plums", "`@everyone` and @everyone-else"]) await owner.post(text);
  const fromOwner = [
    ["@Everyone, plums", true],
    ["`@everyone` and @everyone-else", false],
  ];
  await vi.waitFor(async () => expect(await newsOf(ben)).toEqual(fromOwner), eventually);

  await ana.space.setRole(ben.space.core.me, "owner");
  await vi.waitFor(() => expect(ben.space.myRole.get()).toBe("owner"), eventually);
  await editor.post("@everyone as an owner");
  const fromBen = [
    ["@everyone as an editor", false],
    ["@everyone as an owner", true],
  ];
  await vi.waitFor(async () => expect(await newsOf(ana)).toEqual(fromBen), eventually);
  const shown = owner.messages.get().filter(({ isMine }) => !isMine);
  expect(shown.map(({ mayMentionEveryone }) => mayMentionEveryone)).toEqual([undefined, true]);

  await (await ben.space.moderation()).setBlocked(ana.space.core.me, true);
  await vi.waitFor(async () => expect(await newsOf(ben)).toEqual([]), eventually);
});
