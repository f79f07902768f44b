/**
 * A removal or demotion is void if its author has concurrently lost the owner role.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { arrive, eventually, joined, type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { append, linesOf, sharingOf, untilReads, written } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));

/** Ana is the primary owner and Ben another. Gus is Cleo's guest. */
async function hosting() {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await ana.space.setRole(ben.space.core.me, "owner");
  const plan = await written(cleo, cleo.space, "Plan", "Dig");
  const link = await (await sharingOf(cleo, plan)).createLink("editor");
  const visitor = await arrive(world, "Gus");
  const gus = { ...visitor, space: await joined(visitor.tab, link) };
  const copy = { space: gus.space.tag, note: guestNoteId(gus.space.tag) };
  await untilReads(gus, copy, "Dig");
  await idle(ana, ben, cleo, gus);
  // An unused device asks for keys least often.
  cleo.tab.active.set(false);
  return { ana, ben, cleo, gus, plan, copy, link };
}

const rulings: Record<string, (owner: Person, target: Person) => Promise<void>> = {
  demotion: ({ space }, target) => space.setRole(target.space.core.me, "reader"),
  removal: ({ space }, target) => space.removeMember(target.space.core.me, { endInvites: false }),
};

it.each(Object.entries(rulings))(
  "a guest link outlasts its host's %s that turns out to be void",
  { timeout: 180_000 },
  async (_, rule) => {
    const { ana, ben, cleo, gus, plan, copy, link } = await hosting();
    await ana.tab.app.setOffline(true);
    await ana.space.setRole(ben.space.core.me, "editor");
    await rule(ben, cleo);
    await expect.poll(() => cleo.space.core.mayWrite, eventually).toBe(false);
    await append(gus, copy, "Sow");
    await sleep(10_000);
    await ana.tab.app.setOffline(false);
    await sleep(70_000);
    await untilReads(ana, plan, "Dig", "Sow");
    await append(ana, plan, "Reap");
    await untilReads(gus, copy, "Dig", "Sow", "Reap");
    const hal = await arrive(world, "Hal");
    await joined(hal.tab, link);
    await untilReads(hal, copy, "Dig", "Sow", "Reap");
  },
);

it.each(Object.entries(rulings))(
  "a guest link pauses at once and closes after a minute if its host's %s stands",
  async (_, rule) => {
    const { ana, ben, cleo, gus, plan, copy, link } = await hosting();
    await rule(ben, cleo);
    await expect.poll(() => cleo.space.core.mayWrite, eventually).toBe(false);
    await append(ana, plan, "Secret");
    await append(gus, copy, "Sow");
    await sleep(70_000);
    expect(gus.space.isRemoved.get()).toBe(true);
    expect(await ana.tab.app.join(link)).toMatchObject({ reason: "unknown or revoked" });
    expect(await linesOf(ana, plan)).toEqual(["Dig", "Secret"]);
    expect(await linesOf(gus, copy)).toEqual(["Dig", "Sow"]);
  },
);
