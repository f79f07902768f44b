/** Conversations of some members, where no relay is: their space's connections bring them together. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { LeaderPresence } from "@skein/client/runtime/leader-presence.ts";
import {
  another,
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  textsIn,
  together,
} from "../support/app-people.ts";
import { AppWorld, type RelayHost } from "../support/app-world.ts";
import { byHand } from "../support/by-hand.ts";
import { PeerHub } from "../support/peer-hub.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  world.peers = new PeerHub();
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

const channelOf = ({ tab }: Person, tag: SpaceTag) =>
  vi.waitFor(() => openGeneral(spaceOf(tab, tag)), eventually);

it("one begins while the relay is down, goes on after a reload by the space's code, and tells nobody else", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  for (const { space } of [ana, ben, cleo]) {
    await vi.waitFor(() => expect(space.sync.get().devicesDirect).toBe(2), eventually);
  }
  relay.stop();
  const carrying = vi.spyOn(LeaderPresence.prototype, "carry");
  const tag = await ana.tab.app.converse(ana.space.tag, {
    kind: "direct",
    others: [ben.space.core.me],
  });
  const anas = await channelOf(ana, tag);
  await anas.post("Plums?");
  const bens = await channelOf(ben, tag);
  await vi.waitFor(() => expect(textsIn(bens)).toEqual(["Plums?"]), eventually);
  await bens.post("Yes");
  await vi.waitFor(() => expect(textsIn(anas)).toEqual(["Plums?", "Yes"]), eventually);

  ben.tab.close();
  const back = await another(ben);
  await (await channelOf(back, tag)).post("And pears");
  await byHand(ana.space, back.space);
  await vi.waitFor(() => expect(textsIn(anas)).toContain("And pears"), eventually);
  const carriers = new Set(carrying.mock.calls.map(([to]) => to));
  expect(carriers).toEqual(new Set([ana, ben].map(({ space }) => space.core.replica)));
});
