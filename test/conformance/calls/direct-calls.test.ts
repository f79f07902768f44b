/**
 * Direct calls between whole apps, with mock media. The clock starts on 2 June 2025.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { callProblems } from "@skein/client/views/calls/call-words.ts";
import {
  levelKey,
  levelValue,
  quietKey,
  quietValue,
} from "@skein/client/model/settings/notify-settings.ts";
import { openTimeline, partsOf } from "@skein/client/runtime/conversations/api.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  spaceOf,
  textsIn,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import {
  block,
  connect,
  expectSoon,
  idOf,
  type Phone,
  phoneOf,
  type Phones,
} from "../../support/phones.ts";
import { revoke } from "../../support/revoking.ts";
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

/** The first person's direct conversation with the others. */
async function direct(...people: Person[]): Promise<Phones> {
  const [first] = people;
  const others = [...new Set(people.map(idOf))].slice(1);
  const tag = await first!.tab.app.conversations.start(first!.space.tag, {
    kind: "direct",
    others,
  });
  const phones = await Promise.all(people.map((person) => phoneOf(person, tag)));
  await untilIdle(...people.map(({ browser }) => browser));
  return phones as Phones;
}

/** The outcomes of each member's call lines. */
const outcomes = (...phones: Phone[]) =>
  phones.map(({ channel }) => textsIn(channel).map((text) => text.split(" · ")[1]));

describe("a direct call", () => {
  it("rings on every device and tab until one answers, and records its length", async () => {
    const people = await together(world, "Ana", "Ben");
    const further = [await alsoOn(world, people[1]), await another(people[1])];
    const [ana, ...bens] = await direct(...people, ...further);
    ana.start();
    await expectSoon(() => bens.map((each) => each.caller())).toEqual(["Ana", "Ana", "Ana"]);
    await expectSoon(ana.phase).toBe("ringing");
    expect(bens.map(({ hardware }) => hardware.media)).toEqual([[], [], []]);
    expect(world.callNetwork.connections.size).toBe(0);

    bens[2].answer();
    await expectSoon(ana.links).toEqual(["Ben connected"]);
    await expectSoon(() => bens.map((each) => each.caller())).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    bens[0].answer();
    await expectSoon(() => bens[0].ends).toEqual(["in another tab"]);
    await sleep(65_000);
    bens[2].controls.hangUp();
    await expectSoon(() => ana.ends).toEqual(["ended"]);
    await expectSoon(() => textsIn(bens[1].channel)).toEqual(["📞 Voice call · 1:05"]);
    expect(bens.map((each) => each.unread())).toEqual([0, 0, 0]);
    expect([ana, ...bens].filter(({ hardware }) => hardware.isCapturing)).toEqual([]);
  });

  it("is offered to the caller's other device only once it is answered", async () => {
    const people = await together(world, "Ana", "Ben");
    const [ana, ben, laptop] = await direct(...people, await alsoOn(world, people[0]));
    ana.start();
    await expectSoon(ben.caller).toBe("Ana");
    await sleep(5_000);
    expect(laptop.listed()).toEqual([]);
    ben.answer();
    await expectSoon(() => laptop.listed().toSorted()).toEqual(["Ana", "Ben"]);
  });

  it("stops ringing everywhere when one device declines", async () => {
    const people = await together(world, "Ana", "Ben");
    const [ana, ben, laptop] = await direct(...people, await alsoOn(world, people[1]));
    ana.start(true);
    await expectSoon(() => [ben.caller(), laptop.caller()]).toEqual(["Ana", "Ana"]);
    ben.controls.decline(ben.place);
    await expectSoon(() => ana.ends).toEqual(["declined"]);
    await expectSoon(laptop.caller).toBeUndefined();
    await expectSoon(() => textsIn(ben.channel)).toEqual(["📞 Video call · Declined"]);
    await expectSoon(ben.unread).toBe(0);
  });

  it("is missed after 45 seconds, and cannot be answered afterwards", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    ana.start();
    await sleep(44_000);
    expect([ana.phase(), ben.caller()]).toEqual(["ringing", "Ana"]);
    await expectSoon(() => [ana.ends, ben.caller()]).toEqual([["no answer"], undefined]);
    ben.answer();
    await expectSoon(() => ben.ends).toEqual(["ended"]);
    await expectSoon(() => outcomes(ana, ben)).toEqual([["No answer"], ["Missed"]]);
    expect(ben.unread()).toBe(1);

    await connect(ana, ben);
    await sleep(5_000);
    // The missed call stays unread, and the answered one after it does not count.
    expect(ben.unread()).toBe(1);
  });

  it("stops ringing when the caller's tab crashes, and is missed before the next page cancels it", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    ana.start();
    await sleep(2_000);
    const stored = new Map([...ana.browser.marks].filter(([key]) => key.includes("/call/")));
    expect([...stored.values()]).toEqual([
      expect.stringMatching(/^2 \d+@[\da-f]{32}:\d+:0 0400$/u),
    ]);
    ana.browser.online.set(false);
    await sleep(7_000);
    expect(ben.caller()).toBeUndefined();
    ana.browser.full = true;
    ana.tab.die();
    await sleep(2_000);
    ana.browser.full = false;
    ana.browser.online.set(true);
    expect(outcomes(ben)).toEqual([["Missed"]]);
    const again = await phoneOf(await another(ana), ana.place.space);
    await expect.poll(() => outcomes(again), eventually).toEqual([["Cancelled"]]);
    await expectSoon(() => [...stored.keys()].filter((key) => ana.browser.marks.has(key))).toEqual(
      [],
    );
  });

  it("is missed on a device that did not ring, although the caller never returns", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await ben.tab.app.setSetting(quietKey, quietValue({ from: "00:00", to: "00:00" }));
    const list = await ben.tab.app.conversations.openList(ben.space.tag, "space");
    const preview = () =>
      list.page.get()?.rows.find(({ conversation }) => conversation)?.last?.text;
    const shown: unknown[] = [];
    ben.channel.messages.subscribe(() => shown.push(...textsIn(ben.channel)));
    ana.start();
    await sleep(2_000);
    expect(preview()).toBe("📞 Voice call");
    ana.browser.online.set(false);
    ana.browser.full = true;
    ana.tab.die();
    await sleep(49_000);
    expect([shown.at(-1), preview()]).toEqual(Array(2).fill("📞 Voice call · Missed"));
  });

  it.each([-3_600_000, 3_600_000])(
    "is not missed while it rings, if the caller's clock is off by %i ms",
    async (offsetMs) => {
      const [first, second] = await together(world, "Ana", "Ben");
      first.tab.close();
      first.browser.env = { ...world.env, clock: { now: () => world.env.clock.now() + offsetMs } };
      const [ana, ben] = await direct(await another(first), second);
      ana.start();
      await expectSoon(ben.caller).toBe("Ana");
      await sleep(40_000);
      expect(outcomes(ana, ben)).toEqual([[undefined], [undefined]]);
      await sleep(10_000);
      expect(outcomes(ana, ben)).toEqual([["No answer"], ["Missed"]]);
    },
  );

  it("shows its length although the caller's tab crashes for good", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await connect(ana, ben);
    await sleep(60_000);
    ana.browser.online.set(false);
    ana.browser.full = true;
    ana.hardware.isReachable = false;
    ana.hardware.changeNetwork();
    ana.tab.die();
    await expect
      .poll(() => outcomes(ben), eventually)
      .toEqual([[expect.stringMatching(/^(0:5[5-9]|1:00)$/u)]]);
  });

  it("shows each member their own side of a cancelled and a partly answered call", async () => {
    const [ana, ben, cleo] = await direct(...(await together(world, "Ana", "Ben", "Cleo")));
    ana.start();
    await expectSoon(ben.caller).toBe("Ana");
    ana.controls.hangUp();
    await sleep(1_000);
    await connect(ana, ben);
    await sleep(10_000);
    ben.controls.hangUp();
    await expectSoon(() => outcomes(ana, ben, cleo)).toEqual([
      ["Cancelled", "0:10"],
      ["Missed", "0:10"],
      ["Missed", "Missed"],
    ]);
  });

  it("rings in a conversation that the page has not opened", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await ana.channel.post("Hello");
    await untilIdle(ana.browser, ben.browser);
    ana.tab.close();
    let page: Person = ben;
    // The first reload stores the conversation's summary, and the second lists it from there.
    for (let reloads = 0; reloads < 2; reloads++) {
      page.tab.close();
      page = await another(page, { first: { space: undefined, shown: Promise.resolve() } });
      await sleep(30_000);
    }
    const { live } = await page.tab.app.calls();
    expect(page.space.conversations.all.get()).toEqual([]);
    const again = await phoneOf(await another(ana), ana.place.space);
    await expect.poll(() => again.space.sync.get().equal, eventually).toBe(true);
    again.start();
    await expectSoon(() => live.get()[0]?.caller?.name).toBe("Ana");
  });

  it("connects two members who call each other at once", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    ana.start();
    ben.start();
    await expectSoon(() => [ana.links(), ben.links()]).toEqual([
      ["Ben connected"],
      ["Ana connected"],
    ]);
    await sleep(5_000);
    expect(outcomes(ana, ben)).toEqual([["Answered"], ["Answered"]]);
    expect([ana.unread(), ben.unread()]).toEqual([0, 0]);
  });

  it("connects two members who each start their first conversation, and call at once", async () => {
    const people = await together(world, "Ana", "Ben");
    relay.stop();
    const [ana, ben] = (await Promise.all(
      people.map(async (person, at) => {
        const wanted = { kind: "direct", others: [idOf(people[1 - at]!)] } as const;
        return phoneOf(person, await person.tab.app.conversations.start(person.space.tag, wanted));
      }),
    )) as Phones;
    expect(ana.place.space).not.toBe(ben.place.space);
    relay.start();
    for (const { tab } of people) tab.app.connectNow();
    await untilIdle(ana.browser, ben.browser);
    const rings: unknown[] = [];
    for (const { calls, caller } of [ana, ben]) calls.live.subscribe(() => rings.push(caller()));
    ana.start();
    ben.start();
    await expectSoon(() => [ana.links(), ben.links()]).toEqual([
      ["Ben connected"],
      ["Ana connected"],
    ]);
    await sleep(10_000);
    expect([ana.ends, ben.ends, rings.filter(Boolean)]).toEqual([[], [], []]);
    for (const { tab, place, unread } of [ana, ben]) {
      const parts = partsOf(tab.app, tab.app.space(place.space)!, place.channel);
      expect([textsIn(await openTimeline(parts)), unread()]).toEqual([
        ["📞 Voice call · Answered"],
        0,
      ]);
    }
  });

  it("tells both members if Hide my IP address prevents an answer", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await ben.tab.app.setRelayOnly(true);
    ana.start();
    await expectSoon(ben.caller).toBe("Ana");
    ben.answer();
    await expectSoon(() => [ana.ends, ben.ends, ben.caller()]).toEqual([
      ["unable"],
      ["needs TURN"],
      undefined,
    ]);
    await expectSoon(() => outcomes(ana, ben).flat()).toEqual(Array(2).fill("Could not connect"));
  });

  it("is read by the member who answered, however short it is", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await connect(ana, ben);
    const { reads } = spaceOf(ben.tab, ben.place.space);
    const marked = () => reads.mark(ben.place.channel).size;
    expect([ben.unread(), marked()]).toEqual([0, 0]);
    ana.controls.hangUp();
    await expectSoon(() => [ben.unread(), marked()]).toEqual([0, 1]);
  });

  it("keeps ringing for a third member, and goes on without its starter", async () => {
    const people = await together(world, "Ana", "Ben", "Cleo");
    const [ana, ben, cleo, laptop] = await direct(...people, await alsoOn(world, people[2]));
    await connect(ana, ben);
    await sleep(10_000);
    expect(cleo.caller()).toBe("Ana");
    cleo.controls.decline(cleo.place);
    await sleep(2_000);
    expect([cleo.caller(), laptop.caller()]).toEqual([undefined, undefined]);
    expect(ana.links()).toEqual(["Ben connected"]);

    // The length covers the whole call, although its starter leaves early.
    cleo.answer();
    await sleep(8_000);
    ana.controls.hangUp();
    await sleep(40_000);
    expect(outcomes(ana, ben)).toEqual([["0:20"], ["Answered"]]);
    ben.controls.hangUp();
    await expectSoon(() => textsIn(ben.channel)).toEqual(["📞 Voice call · 1:00"]);
  });

  it.each([
    [
      "is muted",
      (ben: Phone) =>
        ben.tab.app.setSetting(levelKey(ben.place.space, ben.place.channel), levelValue("none")),
      ["Ana"],
    ],
    [
      "is in quiet hours",
      (ben: Phone) => ben.tab.app.setSetting(quietKey, quietValue({ from: "00:00", to: "00:00" })),
      ["Ana"],
    ],
    ["is blocked", (ben: Phone, ana: Phone) => block(ben, ana), []],
  ])("does not ring, or claim to, if it %s", async (_, prepare, listed) => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await prepare(ben, ana);
    ana.start();
    await sleep(5_000);
    expect([ana.phase(), ben.caller(), ben.listed()]).toEqual(["calling", undefined, listed]);
  });

  it("says after five seconds for whom it is not ringing, until it rings", async () => {
    const [ana, ben, cleo] = await direct(...(await together(world, "Ana", "Ben", "Cleo")));
    const explanation = () => callProblems(ana.calls.current.get()!, undefined);
    cleo.browser.online.set(false);
    ana.start();
    await sleep(4_000);
    expect([ben.caller(), explanation()]).toEqual(["Ana", []]);
    await expectSoon(explanation).toEqual([
      "This call is not ringing for Cleo. Skein may be closed, offline or muted on their devices.",
    ]);
    cleo.browser.online.set(true);
    await expect.poll(cleo.caller, eventually).toBe("Ana");
    await expectSoon(explanation).toEqual([]);
  });

  it("blames the relay, not the other member, if it went down before anything rang", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    ben.browser.online.set(false);
    ana.start();
    await expectSoon(ana.phase).toBe("calling");
    relay.stop();
    await sleep(6_000);
    expect(callProblems(ana.calls.current.get()!, undefined)).toEqual([
      "This call is not ringing for Ben, because there is no connection to the relay.",
    ]);
  });

  it("leaves the silence out of the length of a call that was lost", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await connect(ana, ben);
    await sleep(60_000);
    ben.browser.online.set(false);
    ben.hardware.isReachable = false;
    ben.hardware.changeNetwork();
    await expect.poll(() => ana.ends, eventually).toEqual(["lost"]);
    await expectSoon(() => textsIn(ana.channel)).toEqual([
      expect.stringMatching(/ · (0:5[5-9]|1:00)$/u),
    ]);
  });

  it("names a member whose app does not support calls", async () => {
    const people = await together(world, "Ana", "Ben");
    world.advertisesCalls = false;
    const cleo = await arrive(world, "Cleo");
    const space = await joined(cleo.tab, await inviteFrom(people[0].space));
    await untilIdle(cleo.browser, ...people.map(({ browser }) => browser));
    const others = [idOf(people[1]), space.core.me];
    const tag = await people[0].tab.app.conversations.start(space.tag, { kind: "direct", others });
    const ana = await phoneOf(people[0], tag);
    ana.start();
    await expectSoon(() => ana.calls.current.get()?.unsupported).toEqual(["Cleo"]);
  });

  it("ends when the user blocks the other member", async () => {
    const [ana, ben] = await direct(...(await together(world, "Ana", "Ben")));
    await connect(ana, ben);
    await block(ben, ana);
    await expectSoon(() => [ana.ends, ben.ends]).toEqual([["ended"], ["ended"]]);
  });

  it("ends when the other device is revoked", async () => {
    const people = await together(world, "Ana", "Ben");
    const [ana, ben, stolen] = await direct(...people, await alsoOn(world, people[1]));
    await connect(ana, stolen);
    stolen.browser.online.set(false);
    await revoke(ben.tab, stolen);
    await expectSoon(() => [ana.ends, stolen.hardware.partners]).toEqual([["ended"], []]);
  });

  it("ends when the other member is removed from the space", async () => {
    const people = await together(world, "Ana", "Ben", "Cleo");
    const [ben, cleo] = await direct(people[1], people[2]);
    await connect(ben, cleo);
    cleo.browser.online.set(false);
    await people[0].space.removeMember(idOf(cleo));
    await expectSoon(() => [ben.ends, cleo.hardware.partners]).toEqual([["ended"], []]);
  });
});
