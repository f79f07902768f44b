/**
 * A channel's calls between whole apps, with mock media. The clock starts on 2 June 2025.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { callProblems } from "@skein/client/views/calls/call-words.ts";
import { another, eventually, textsIn, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { block, connect, expectSoon, phoneOf, type Phones } from "../../support/phones.ts";
import { alsoOn } from "../../support/second-device.ts";

vi.setConfig({ testTimeout: 900_000 });

let world: AppWorld;
let relay: RelayHost;

beforeEach(() => {
  world = new AppWorld();
  world.advertisesCalls = true;
  relay = world.relay();
});
afterEach(() => world.end());

describe("a channel's call", () => {
  const phones = async (...names: string[]) =>
    (await Promise.all(
      (await together(world, ...names)).map((person) => phoneOf(person)),
    )) as Phones;

  it("posts one message if two members start it at once, and never rings", async () => {
    const [ana, ben, cleo] = await phones("Ana", "Ben", "Cleo");
    ana.start();
    ben.start();
    await sleep(5_000);
    expect(textsIn(cleo.channel)).toEqual(["📞 Voice call · Answered"]);
    expect([cleo.listed().sort(), cleo.caller()]).toEqual([["Ana", "Ben"], undefined]);
    for (const { controls } of [ana, ben]) controls.hangUp();
    await expectSoon(() => textsIn(cleo.channel)).toEqual([expect.stringMatching(/ · 0:0[45]$/u)]);
  });

  it("records its whole length although its starter reloads and rejoins", async () => {
    const [ana, ben, cleo] = await phones("Ana", "Ben", "Cleo");
    await connect(ana, ben);
    await sleep(30_000);
    ana.tab.close();
    const again = await phoneOf(await another(ana));
    await expect.poll(again.listed, eventually).toContain("Ben");
    again.answer();
    await sleep(10_500);
    expect(textsIn(cleo.channel)).toEqual(["📞 Voice call · Answered"]);
    ben.tab.die();
    await sleep(30_000);
    again.controls.hangUp();
    await expectSoon(() => textsIn(cleo.channel)).toEqual([expect.stringMatching(/ · 0:4\d$/u)]);
  });

  it("marks its channel in every member's lists until it ends", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    const marked = () => [ana, ben].map(({ tab }) => tab.app.chatsWithCall.get());
    ana.start();
    await expectSoon(marked).toEqual([[ana.place.channel], [ana.place.channel]]);
    ana.controls.hangUp();
    await expectSoon(marked).toEqual([[], []]);
  });

  it("names a member once, although two of their devices take part", async () => {
    const people = await together(world, "Ana", "Ben");
    const laptop = await phoneOf(await alsoOn(world, people[1]));
    const [ana, ben] = [await phoneOf(people[0]), await phoneOf(people[1])];
    await connect(ana, ben, laptop);
    await block(ana, ben);
    await expectSoon(() => callProblems(ana.calls.current.get()!, undefined)).toEqual([
      "You have blocked Ben, so you cannot hear each other.",
    ]);
  });

  it("admits eight participants and four cameras", async () => {
    const all = await phones(..."ABCDEFGHI".split(""));
    const [ninth, ...eight] = all;
    await connect(...eight);
    ninth.answer();
    await expectSoon(() => [ninth.ends, ninth.hardware.isCapturing]).toEqual([["full"], false]);
    let refusals = 0;
    for (const { calls } of eight) calls.onCameraLimit.on(() => refusals++);
    await Promise.all(eight.map(({ controls }) => controls.setVideo("camera")));
    await sleep(5_000);
    const cameras = eight.filter(({ calls }) => calls.capture.get()?.video === "camera");
    expect([cameras.length, refusals]).toEqual([4, 4]);

    // A new page has not heard of the call, and must not displace anybody.
    const late = await phoneOf(await another(ninth));
    late.start();
    await sleep(5_000);
    expect(late.ends).toEqual(["full"]);
    expect(eight.map(({ hardware }) => hardware.partners.length)).toEqual(Array(8).fill(7));
  });

  it("survives a new leader tab, a relay outage and a change of network", async () => {
    const people = await together(world, "Ana", "Ben");
    const [ana, ben] = [await phoneOf(await another(people[0])), await phoneOf(people[1])];
    await connect(ana, ben);
    people[0].tab.close();
    relay.stop();
    await sleep(60_000);
    await ben.controls.setMuted(true);
    await expectSoon(() => ana.calls.current.get()?.participants[0]?.isMuted).toBe(true);
    relay.start();
    for (const { tab } of [ana, ben]) tab.app.connectNow();
    await untilIdle(ana.browser, ben.browser);
    ana.hardware.changeNetwork();
    await expectSoon(ana.links).toEqual(["Ben reconnecting"]);
    await expectSoon(ana.links).toEqual(["Ben connected"]);
    expect([ana.ends, ben.ends]).toEqual([[], []]);
  });

  it("reports an unreachable participant after ten seconds, and keeps trying", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    ben.hardware.isReachable = false;
    ana.start();
    ben.start();
    await sleep(10_500);
    expect(ana.links()).toEqual(["Ben unreachable"]);
    ben.hardware.isReachable = true;
    await sleep(11_000);
    expect(ana.links()).toEqual(["Ben connected"]);
  });

  it("disconnects a member who is blocked during the call", async () => {
    const [ana, ben, cleo] = await phones("Ana", "Ben", "Cleo");
    await connect(ana, ben, cleo);
    await block(ana, ben);
    await expectSoon(() => ana.links()?.sort()).toEqual(["Ben blocked", "Cleo connected"]);
    await sleep(30_000);
    expect(ben.hardware.partners).toEqual([cleo.hardware]);
  });

  it("lets a member without a microphone listen, but not call", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    const problem = { source: "microphone", reason: "refused" } as const;
    ben.hardware.problem = problem;
    ben.start();
    await expectSoon(() => ben.ends).toEqual([problem]);
    await connect(ana, ben);
    expect(ben.calls.capture.get()).toMatchObject({ isMuted: true, problem });
  });

  it("makes no connection under Hide my IP address without TURN", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    await connect(ana, ben);
    await ben.tab.app.setRelayOnly(true);
    await expectSoon(() => [ben.ends, ben.hardware.connections]).toEqual([["needs TURN"], []]);
    ben.answer();
    await expectSoon(() => ben.ends).toEqual(["needs TURN", "needs TURN"]);
    expect([ben.hardware.settings.length, ben.hardware.isCapturing]).toEqual([1, false]);
  });

  it("replaces its connections with relayed ones when the user hides their address", async () => {
    const fetch = relay.fetch.bind(relay);
    const turn = { urls: ["turn:relay.test"], username: "name", credential: "secret" };
    relay.fetch = async (address, init) =>
      address.includes("/turn/")
        ? Response.json({ ...turn, lifetimeMs: 60_000 })
        : fetch(address, init);
    const [ana, ben] = await phones("Ana", "Ben");
    await connect(ana, ben);
    const [open] = ben.hardware.connections;
    await ben.tab.app.setRelayOnly(true);
    await expectSoon(() => ben.hardware.settings.at(-1)).toEqual({
      iceServers: [turn],
      iceTransportPolicy: "relay",
    });
    await expectSoon(ben.links).toEqual(["Ana connected"]);
    expect(ben.hardware.connections).not.toContain(open);
  });

  it("ends with Work offline, and does not start while offline", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    await connect(ana, ben);
    await ben.tab.app.setOffline(true);
    await expectSoon(() => [ben.ends, ana.links(), ben.listed()]).toEqual([["offline"], [], []]);
    ben.start();
    await expectSoon(() => ben.ends).toEqual(["offline", "offline"]);
    expect(ben.hardware.isCapturing).toBe(false);
  });

  it("ends after five minutes alone", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    await connect(ana, ben);
    await sleep(360_000);
    ben.controls.hangUp();
    await sleep(299_000);
    expect(ana.ends).toEqual([]);
    await expectSoon(() => [ana.ends, ana.hardware.isCapturing]).toEqual([["ended"], false]);
  });

  it("ends when no view shows it, but not when one view replaces another", async () => {
    const [ana, ben] = await phones("Ana", "Ben");
    const closeFirst = ana.calls.show();
    await connect(ana, ben);
    closeFirst();
    await sleep(500);
    const closeSecond = ana.calls.show();
    await sleep(5_000);
    expect(ana.hardware.isCapturing).toBe(true);
    closeSecond();
    await expectSoon(() => ana.hardware.isCapturing).toBe(false);
  });

  it("postpones the automatic lock until it ends", async () => {
    const [first, second] = await together(world, "Ana", "Ben");
    let isLocked = false;
    const ana = await phoneOf(
      await another(first, { isUnattended: true, onLocked: () => (isLocked = true) }),
    );
    first.tab.close();
    await ana.tab.app.lock.setPassphrase("correct horse battery", {
      memoryKib: 64,
      passes: 1,
      lanes: 1,
    });
    await ana.tab.app.lock.setIdleMinutes(1);
    await expect.poll(() => ana.space.sync.get().equal, eventually).toBe(true);
    await connect(ana, await phoneOf(second));
    await sleep(120_000);
    expect(isLocked).toBe(false);
    const stored = [...ana.browser.marks].filter(([key]) => key.includes("/call/"));
    expect(stored.map(([, value]) => value)).toEqual([expect.stringMatching(/^sealed:[\da-f]+$/u)]);
    ana.controls.hangUp();
    await expect.poll(() => isLocked, { timeout: 80_000, interval: 1_000 }).toBe(true);
  });
});
