/** A conversation's keys reach its members even if its founder gives it up before they arrive. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { recoverAt, untilHas } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { untilReads, written } from "../../support/note-places.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

it.each(["the conversation", "the whole space"])(
  "a member who replaces their only device gets a conversation whose founder has left %s offline",
  async (left) => {
    const [ben, ana] = await together(world, "Ben", "Ana");
    await untilIdle(ana.browser, ben.browser);
    await ana.tab.app.setOffline(true);
    const others = [ben.space.core.me];
    const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
    const plan = await written(ana, spaceOf(ana.tab, tag), "Plan", "Dig");
    await ana.tab.app.leave(left === "the conversation" ? tag : ana.space.tag);

    const tab = await recoverAt(world, ben.tab, relay);
    ben.tab.close();
    const space = await untilHas(tab, ben.space);
    // Until then the recovery words would open the first offer.
    await expect.poll(() => space.core.identity().seed, eventually).toBeUndefined();
    await ana.tab.app.setOffline(false);
    await expect.poll(() => tab.app.space(tag) !== undefined, eventually).toBe(true);
    await untilReads({ tab }, plan, "Dig");
  },
);
