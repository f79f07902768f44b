/**
 * What happens past the limits on received conversations and on spaces per connection.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import {
  another,
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  together,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { blockKey, blockValue } from "@skein/client/engine/api/blocking.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { spaceFacade } from "@skein/client/sdk/space.ts";
import { untilIdle } from "../../support/idle.ts";
import { revoke } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function start({ tab, space }: Person, name: string, other: Person): Promise<void> {
  const others = [other.space.core.me];
  const tag = await tab.app.conversations.start(space.tag, { kind: "private", name, others });
  await (await openGeneral(spaceOf(tab, tag))).post("Hello");
}

async function receive(
  { space: { core } }: Person,
  count: number,
  handedBy: MemberId,
): Promise<void> {
  for (let index = 1; index <= count; index++) {
    await new SpaceRecords(core.device.kv).add(`${index}`.padStart(32, "0") as SpaceTag, {
      ...core.record.get(),
      kind: "direct",
      left: "away",
      within: core.tag,
      handedBy,
    });
  }
}

const unread = ({ space }: Person): string[] =>
  space.conversations.rows.get().map((row) => `${row.name} ${row.unread}`);

it.each([
  [64, "the sender"],
  [256, "others"],
])(
  "after %i conversations started by %s, the user must accept each new one before joining it",
  async (count, from) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const { core, requests } = ben.space;
    const sender = ana.space.core.me;
    await receive(ben, count - 1, from === "others" ? core.me : sender);
    await start(ana, "a", ben);
    const joined = ["a 1"];
    await expect.poll(() => unread(ben), eventually).toEqual(joined);
    const sdk = spaceFacade(ben.tab.app, ben.space, new Lifetime());
    for (const name of ["b", "c"]) {
      await start(ana, name, ben);
      await expect.poll(() => requests.senders.get(), eventually).toEqual([sender]);
      expect(unread(ben)).toEqual(joined);
      expect(await sdk.requests()).toEqual([sender]);
      await sdk.acceptRequests(sender);
      joined.push(`${name} 1`);
      await expect.poll(() => unread(ben), eventually).toEqual(joined);
      await expect.poll(() => requests.senders.get(), eventually).toEqual([]);
    }
    await start(ana, "d", ben);
    await expect.poll(() => requests.senders.get(), eventually).toEqual([sender]);
    await ben.tab.app.setSetting(blockKey(sender), blockValue([]));
    await expect.poll(() => requests.senders.get(), eventually).toEqual([]);
  },
);

it("conversations that do not fit on one connection sync over further ones", async () => {
  const { spacesMax } = limits;
  Object.assign(limits, { spacesMax: 3 });
  onTestFinished(() => void Object.assign(limits, { spacesMax }));
  const [ana, ben] = await together(world, "Ana", "Ben");
  const names = ["a", "b", "c", "d", "e"];
  for (const name of names) await start(ana, name, ben);
  await expect.poll(() => unread(ben), eventually).toEqual(names.map((name) => `${name} 1`));
  const states = (): string[] =>
    ben.space.conversations.all.get().map(({ sync }) => sync.get().network.kind);
  await expect.poll(states, eventually).toEqual(names.map(() => "connected"));

  // A new page only watches its idle conversations, and watches count towards the limit too.
  await untilIdle(ana.browser, ben.browser);
  for (const { tab } of [ana, ben]) tab.close();
  const reloaded = await another(ben, {
    first: { space: ben.space.tag, shown: Promise.resolve() },
  });
  await untilIdle(ben.browser);
  for (const each of (await another(ana)).space.conversations.all.get())
    await (await openGeneral(each)).post("Again");
  await expect.poll(() => unread(reloaded), eventually).toEqual(names.map((name) => `${name} 2`));
});

it("revoking a device withdraws its invitations to conversations that are not accepted yet", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const lost = await alsoOn(world, ana);
  const { senders } = ben.space.requests;
  for (const person of [ana, ben]) await receive(person, 64, ana.space.core.me);
  await untilIdle(ana.browser, lost.browser);
  // Ana's other device must not join by her list either, or it would offer the keys too.
  const listing = vi.spyOn(PersonalSettings.prototype, "set").mockResolvedValue();
  onTestFinished(() => listing.mockRestore());
  await start(lost, "a", ben);
  await expect.poll(() => senders.get(), eventually).toEqual([ana.space.core.me]);
  await untilIdle(lost.browser);
  lost.tab.close();
  listing.mockRestore();
  await revoke(ana.tab, lost);
  await expect.poll(() => senders.get(), eventually).toEqual([]);
});
