/** Invite links that require approval: docs/protocol.md section 10.4. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memberEventParts } from "@skein/client/views/presence/member-event-text.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  arrive,
  eventually,
  openGeneral,
  spaceOf,
  textsIn,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type Tab } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function askingLink(space: Space): Promise<string> {
  await vi.waitFor(() => expect(space.sync.get().network.kind).toBe("connected"), eventually);
  const options = { role: "editor", expiresMs: undefined, uses: 1, asks: true } as const;
  const made = await space.createInvite(options);
  if (made.kind !== "link") throw new Error(made.detail);
  return made.url;
}

const states = ({ app }: Tab) => app.asked.get().map(({ state }) => state);
const names = (space: Space) => space.invites.askers.get().map(({ name }) => name);

it("a join request is approved although requester and owner are never online together", async () => {
  const [ana] = await together(world, "Ana");
  const link = await askingLink(ana.space);
  ana.tab.close();

  const { browser, tab: ben } = await arrive(world, "Ben");
  expect(await ben.app.readInvite(link)).toMatchObject({ asks: true, space: "Garden" });
  // The link alone grants no access.
  expect(await ben.app.join(link)).toMatchObject({ kind: "refusal" });
  expect(await ben.app.joining.ask(link)).toBe("asked");
  await vi.waitFor(() => expect(states(ben)).toEqual(["waiting"]), eventually);
  ben.close();

  const back = await ana.browser.tab();
  const garden = spaceOf(back, ana.space.tag);
  await vi.waitFor(() => expect(names(garden)).toEqual(["Ben"]), eventually);
  const [asker] = garden.invites.askers.get();
  expect(asker).toMatchObject({ role: "editor", wasHere: undefined });
  expect(await garden.invites.answer(asker?.id ?? ("" as never), true)).toBe(true);
  await vi.waitFor(() => expect(names(garden)).toEqual([]), eventually);
  await (await openGeneral(garden)).post("Welcome, Ben");

  const again = await browser.tab();
  await vi.waitFor(() => expect(again.app.spaces.get()).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(again.app.asked.get()).toEqual([]), eventually);
  const his = spaceOf(again, ana.space.tag);
  await vi.waitFor(() => expect(his.chat.channels.get()).toHaveLength(1), eventually);
  const channel = await openGeneral(his);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Welcome, Ben"]), eventually);
  await channel.post("Hello");
  await vi.waitFor(
    () => expect(garden.members.get().map(({ name }) => name)).toEqual(["Ana", "Ben"]),
    eventually,
  );
  const [last] = (await garden.people.history()).events;
  expect(last && memberEventParts(last).join("")).toBe("Ana added Ben as an editor");
});

it("all owners see when a join request is declined, cancelled or ended with its link", async () => {
  const [ana, cleo] = await together(world, "Ana", "Cleo");
  const link = await askingLink(ana.space);
  const { tab: ben } = await arrive(world, "Ben");
  const { tab: dan } = await arrive(world, "Dan");
  for (const { app } of [ben, dan]) await app.joining.ask(link);
  await vi.waitFor(() => expect(names(ana.space)).toHaveLength(2), eventually);
  // An editor sees no requests until promoted to owner.
  expect(names(cleo.space)).toEqual([]);
  await ana.space.setRole(cleo.space.core.me, "owner");
  await vi.waitFor(() => expect(names(cleo.space).toSorted()).toEqual(["Ben", "Dan"]), eventually);
  const idOf = (name: string) =>
    cleo.space.invites.askers.get().find((each) => each.name === name)?.id;

  await cleo.space.invites.answer(idOf("Ben") ?? ("" as never), false);
  await vi.waitFor(() => expect(states(ben)).toEqual(["declined"]), eventually);
  for (const { space } of [ana, cleo]) {
    await vi.waitFor(() => expect(names(space)).toEqual(["Dan"]), eventually);
  }
  await dan.app.joining.forgetAsked(dan.app.asked.get()[0]?.id ?? "");
  await vi.waitFor(() => expect(names(ana.space)).toEqual([]), eventually);

  // A declined user may ask again with the same link, even after a key rotation has moved the
  // lobby.
  await ana.space.removeMember(cleo.space.core.me);
  // Removing Cleo revokes the link that she joined with.
  const renewed = () => ana.space.core.record.get().links.find(({ url }) => url === link);
  await vi.waitFor(() => expect(renewed()?.underKeys).toBeGreaterThan(1), eventually);
  await ben.app.joining.ask(link);
  await vi.waitFor(() => expect(names(ana.space)).toEqual(["Ben"]), eventually);
  expect(names(cleo.space)).toEqual([]);

  const asking = ana.space.invites.rows.get().find(({ asks }) => asks);
  await ana.space.invites.revoke(asking?.id ?? "");
  await vi.waitFor(() => expect(names(ana.space)).toEqual([]), eventually);
  expect(await dan.app.joining.ask(link)).toMatchObject({ reason: "unknown or revoked" });
  world.aheadMs += 2 * 3_600_000;
  ben.app.connectNow();
  await vi.waitFor(() => expect(states(ben)).toEqual(["closed"]), eventually);
});

it.each([
  ["the link was revoked since", 2],
  ["a month has passed", 31 * 24],
])("a user who was approved while offline joins although %s", async (_, hours) => {
  const [ana] = await together(world, "Ana");
  const link = await askingLink(ana.space);
  const { browser, tab: ben } = await arrive(world, "Ben");
  await ben.app.joining.ask(link);
  await vi.waitFor(() => expect(states(ben)).toEqual(["waiting"]), eventually);
  ben.close();
  const asker = await vi.waitUntil(() => ana.space.invites.askers.get()[0], eventually);
  expect(await ana.space.invites.answer(asker.id, true)).toBe(true);
  if (hours === 2) await ana.space.invites.revoke(ana.space.invites.rows.get()[0]?.id ?? "");
  world.aheadMs += hours * 3_600_000;
  const { app } = await browser.tab();
  await vi.waitFor(() => expect(app.spaces.get()).toHaveLength(1), eventually);
});

it("an approved request still works after the requester's open page was offline for a month", async () => {
  const [ana] = await together(world, "Ana");
  const link = await askingLink(ana.space);
  const { browser, tab: ben } = await arrive(world, "Ben");
  await ben.app.joining.ask(link);
  await vi.waitFor(() => expect(states(ben)).toEqual(["waiting"]), eventually);
  browser.online.set(false);
  const asker = await vi.waitUntil(() => ana.space.invites.askers.get()[0], eventually);
  expect(await ana.space.invites.answer(asker.id, true)).toBe(true);
  world.aheadMs += 31 * 24 * 3_600_000;
  // Changing any setting makes the device check its requests.
  await ben.app.setSetting("theme", "dark");
  await new Promise((done) => setTimeout(done, 500));
  expect(states(ben)).toEqual(["waiting"]);
  browser.online.set(true);
  await vi.waitFor(() => expect(ben.app.spaces.get()).toHaveLength(1), eventually);
});
