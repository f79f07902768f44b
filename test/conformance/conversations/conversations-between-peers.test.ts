/** Without a relay, conversations connect through their parent space's direct connections. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { attemptBytes } from "@skein/shared/protocol/signal.ts";
import { decodeHandCode } from "@skein/shared/sync/hand-code.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { encryptCode } from "@skein/client/engine/peers/hand-codes.ts";
import { CarriedSignals } from "@skein/client/engine/peers/carried-signals.ts";
import { LeaderPresence } from "@skein/client/engine/peers/leader-presence.ts";
import {
  another,
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  textsIn,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { byHand } from "../../support/by-hand.ts";
import { PeerHub } from "../../support/peer-hub.ts";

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

it("a conversation starts without a relay, resumes after a reload with the space's connection code, and stays private", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  for (const { space } of [ana, ben, cleo]) {
    await vi.waitFor(() => expect(space.sync.get().devicesDirect).toBe(2), eventually);
  }
  relay.stop();
  const carrying = vi.spyOn(LeaderPresence.prototype, "carry");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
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

it("the answer to a forwarded peer-to-peer connection request is sent to the requesting device, not to those that forwarded it", async () => {
  const [ana, ben, cleo, dan] = await together(world, "Ana", "Ben", "Cleo", "Dan");
  const others = [ben, cleo].map(({ space }) => space.core.me);
  const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  await channelOf(ben, tag);
  const [anas, bens] = [spaceOf(ana.tab, tag).core, spaceOf(ben.tab, tag).core];
  await vi.waitFor(() => expect(bens.memberOf(anas.replica)).toBeDefined(), eventually);
  const carriers = [dan, cleo, ana].map(({ space }) => space.core.replica);
  const sessions = carriers.map((each) => ({ withRelay: false, proven: new Set([each]) }));
  const [carry, onSignal] = [vi.fn<() => void>(), vi.fn<() => void>()];
  const outer = { core: ben.space.core, sessions: () => sessions as unknown as Session[], carry };
  const carried = new CarriedSignals({
    core: bens,
    sessions: () => [],
    outer: () => outer,
    onSignal,
  });
  const call = { kind: "call", attempt: new Uint8Array(attemptBytes) } as const;
  const code = decodeHandCode(await encryptCode(anas, undefined, call));
  if (typeof code === "string") throw new Error(code);
  for (const carrier of carriers) carried.hear(carrier, code);
  await vi.waitFor(() => expect(carried.reachable()).toContain(anas.replica), eventually);
  carried.send(anas.replica, call);
  await vi.waitFor(() => expect(carry).toHaveBeenCalled(), eventually);
  expect(carry.mock.calls).toEqual([[ana.space.core.replica, expect.anything()]]);
  expect(onSignal).toHaveBeenCalledOnce();
});
