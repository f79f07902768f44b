import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { bucketCount, type Gossip, type Mention } from "../gossip/gossip.ts";
import {
  type PresenceUpdate,
  type PresenceUpdateContent,
  presenceUpdateCountMax,
} from "../gossip/presence-update.ts";
import { encodeEphemeralContent } from "../gossip/ephemeral-content.ts";
import type { ReplicaId } from "../id/id.ts";
import { Gossiper, type Outgoing } from "./gossiper.ts";

const replica = (number: number) => number.toString(16).padStart(2, "0").repeat(16) as ReplicaId;

const sign = (content: PresenceUpdateContent): PresenceUpdate => ({
  ...content,
  signature: new Uint8Array(64).fill(Number.parseInt(content.replica.slice(0, 2), 16)),
});
const presenceUpdate = (of: number, more: Partial<PresenceUpdateContent> = {}): PresenceUpdate =>
  sign({
    replica: replica(of),
    incarnation: 1,
    version: 1,
    status: "online",
    where: undefined,
    typing: false,
    ...more,
  });
const dice = (seed: number) => {
  let state = seed;
  return {
    bytes: (length: number) => new Uint8Array(length),
    fraction: () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647,
  };
};
const gossip = (more: Partial<Gossip> = {}): Gossip => ({
  prints: [0],
  whole: [],
  mentions: [],
  presenceUpdates: [],
  ...more,
});

/** A device that has announced its presence and knows the given peers. */
function device(of: number, knows: readonly number[] = []): Gossiper {
  const gossiper = new Gossiper({
    self: replica(of),
    incarnation: 1,
    replicasMax: 3_000,
    random: dice(of + 1),
  });
  const said = gossiper.due(0);
  if (said !== undefined) gossiper.said(sign(said));
  const presenceUpdates = knows.map((other) => presenceUpdate(other));
  gossiper.hear(replica(250), { kind: "presence", presenceUpdates }, presenceUpdates, true, 0);
  gossiper.take();
  return gossiper;
}

/** Delivers all messages immediately, until none are left. */
function talk(gossipers: readonly Gossiper[], now: number): number {
  let ephemerals = 0;
  for (let isQuiet = false; !isQuiet;) {
    isQuiet = true;
    for (const from of gossipers) {
      const self = from.presence.devices(now)[0]?.replica ?? replica(0);
      for (const { to, content } of from.take()) {
        isQuiet = false;
        if (++ephemerals > 10_000) throw new Error("they never stop");
        for (const other of gossipers) {
          const id = other.presence.devices(now)[0]?.replica;
          if (other === from || (to !== undefined && to !== id)) continue;
          other.hear(self, content, other.toCheck(self, content), to === undefined, now);
        }
      }
    }
  }
  return ephemerals;
}
const known = ({ presence }: Gossiper) => [...presence.here()].sort();

describe("a newly connected device", () => {
  it("exchanges presence with the online devices in one round trip", () => {
    const [ana, ben] = [device(1, [2, 3, 4]), device(2, [1, 3, 4])];
    const eve = device(9);
    eve.meet([replica(1)], 1_000);
    eve.tick(1_000);
    talk([ana, ben, eve], 1_000);
    expect(known(eve)).toEqual([1, 2, 3, 4].map(replica));
    expect(known(ana)).toEqual([2, 3, 4, 9].map(replica));
    expect(known(ben)).toEqual([1, 3, 4, 9].map(replica));
  });

  it("learns when offline devices were last seen", () => {
    const ana = device(1, [2, 3]);
    const left = [presenceUpdate(3, { version: 2, status: "left" })];
    ana.hear(replica(3), { kind: "presence", presenceUpdates: left }, left, true, 1_000);
    const eve = device(9);
    eve.meet([replica(1)], 61_000);
    eve.tick(61_000);
    talk([ana, eve], 61_000);
    expect(eve.presence.devices(61_000).find((each) => each.replica === replica(3))).toMatchObject({
      ...{ presence: "offline", heardAtMs: 1_000, via: replica(1) },
    });
  });

  it("keeps pinging a device that the relay says is connected but that never answers", () => {
    const eve = device(9);
    eve.meet([replica(1)], 0);
    let probes = 0;
    for (let now = 0; now < 60_000; now += 50) {
      eve.tick(now);
      probes += eve.take().filter(({ content }) => content.kind === "probe").length;
    }
    expect(probes).toBeGreaterThan(10);
  });

  it("sends nothing if it is alone", () => {
    const eve = device(9);
    eve.meet([], 0);
    eve.tick(0);
    eve.take();
    for (let now = 50; now < 60_000; now += 50) eve.tick(now);
    expect(eve.take()).toEqual([]);
  });
});

describe("a device that slept", () => {
  it("does not report devices as online until it hears of them again", () => {
    const ana = device(1, [2, 3, 4]);
    ana.tick(1_000);
    ana.take();
    const morning = 8 * 3_600_000;
    ana.tick(morning);
    expect(ana.presence.devices(morning).filter(({ presence }) => presence !== "offline")).toEqual([
      expect.objectContaining({ replica: replica(1) }),
    ]);
    ana.take();
    // A new device that knows no others, and one that was online throughout.
    const [ben, eve] = [device(2, [1]), device(9, [1])];
    ana.hear(replica(9), { kind: "probe", number: 1, gossip: gossip() }, [], false, morning);
    talk([ana, ben, eve], morning);
    expect(known(eve)).not.toContain(replica(3));
    expect(known(ana)).not.toContain(replica(3));
  });

  it("still knows the online devices after its page was hidden for a minute", () => {
    const ana = device(1, [2, 3]);
    ana.tick(1_000);
    ana.tick(61_000);
    ana.hear(replica(2), { kind: "probe", number: 1, gossip: gossip() }, [], false, 61_001);
    expect(known(ana)).toEqual([2, 3].map(replica));
  });
});

describe("presence updates", () => {
  const crowd = Array.from({ length: 40 }, (_, index) => index + 10);

  it("are broadcast in a small group, and sent to a few peers in a large one", () => {
    const own = (gossiper: Gossiper) => {
      gossiper.set({ status: "online", where: undefined, typing: true });
      const said = gossiper.due(100);
      if (said !== undefined) gossiper.said(sign(said));
      return gossiper.take().map(({ to }) => to);
    };
    expect(own(device(1, [2, 3]))).toEqual([undefined]);
    const told = own(device(1, crowd));
    expect(told).toHaveLength(4);
    expect(new Set(told).size).toBe(4);
  });

  it("are forwarded once, unless they were broadcast", () => {
    const gossiper = device(1, crowd);
    const hear = (version: number, isForAll: boolean) => {
      const presenceUpdates = [presenceUpdate(10, { version })];
      gossiper.hear(
        replica(11),
        { kind: "presence", presenceUpdates },
        presenceUpdates,
        isForAll,
        1_000 * version,
      );
      gossiper.tick(1_000 * version);
      const passedOn = (each: Outgoing) => each.content.kind === "presence";
      return gossiper.take().filter(passedOn).length;
    };
    expect(hear(2, false)).toBe(2);
    expect(hear(2, false)).toBe(0);
    expect(hear(3, true)).toBe(0);
  });
});

describe("hostile gossip", () => {
  it("never crashes a device, and gets at most a few kilobytes in reply", async () => {
    const numbers = fc.constantFrom(0, 1, 2, presenceUpdateCountMax);
    const ids = fc.nat(20).map(replica);
    const mentions: fc.Arbitrary<Mention> = fc.record({
      replica: ids,
      incarnation: numbers,
      version: numbers,
      silentS: fc.constantFrom(undefined, 0, 1, 2 ** 32 - 2),
    });
    const presenceUpdates = fc
      .tuple(fc.nat(20), numbers, numbers)
      .map(([of, incarnation, version]) => presenceUpdate(of, { incarnation, version }));
    const content: fc.Arbitrary<Outgoing["content"]> = fc
      .record({
        kind: fc.constantFrom("probe", "answer", "errand", "gossip"),
        number: fc.nat(5),
        replica: ids,
        gossip: fc.record({
          prints: fc.constantFrom(
            [7],
            Array.from({ length: bucketCount }, () => 7),
          ),
          whole: fc.uniqueArray(fc.nat(bucketCount - 1)),
          mentions: fc.array(mentions),
          presenceUpdates: fc.array(presenceUpdates),
        }),
      })
      .map((all) => all as Outgoing["content"]);
    await fc.assert(
      fc.property(fc.array(fc.tuple(ids, content), { maxLength: 30 }), (ephemerals) => {
        const gossiper = device(1, [2, 3, 4, 5]);
        for (const [at, [from, said]] of ephemerals.entries()) {
          const now = at * 100;
          // Unsigned presence updates are not trusted.
          gossiper.hear(from, said, [], false, now);
          gossiper.tick(now);
          for (const out of gossiper.take()) {
            expect(encodeEphemeralContent(out.content).length).toBeLessThan(16_000);
          }
        }
        expect(gossiper.presence.presenceUpdateOf(replica(2))).toEqual(presenceUpdate(2));
      }),
    );
  });

  it("is limited to a few messages per second", () => {
    const gossiper = device(1, [2, 3]);
    const flood = (now: number) => {
      let answers = 0;
      for (let number = 0; number < 1_000; number++) {
        const probe = { kind: "probe", number, gossip: gossip() } as const;
        gossiper.hear(replica(2), probe, [], false, now);
        answers += gossiper.take().length;
      }
      return answers;
    };
    expect(flood(5_000)).toBe(64);
    // Other senders are unaffected.
    gossiper.hear(replica(3), { kind: "probe", number: 1, gossip: gossip() }, [], false, 5_000);
    expect(gossiper.take()).toHaveLength(1);
    expect(flood(6_000)).toBe(64);
  });

  it("is ignored if it broadcasts queries or probe requests", () => {
    const gossiper = device(1, [2, 3]);
    const more = { number: 1, replica: replica(3), gossip: gossip() };
    for (const kind of ["probe", "answer", "errand", "gossip"] as const) {
      gossiper.hear(replica(2), { kind, ...more }, [], true, 1_000);
      expect(gossiper.take()).toEqual([]);
    }
    gossiper.hear(replica(2), { kind: "errand", ...more }, [], false, 1_000);
    expect(gossiper.take().map(({ to }) => to)).toEqual([replica(3)]);
  });

  it("that declares all devices unreachable is refuted by each of them", () => {
    const all = [1, 2, 3, 4, 5];
    const gossipers = all.map((of) =>
      device(
        of,
        all.filter((other) => other !== of),
      ),
    );
    const mentions = all.map((of) => ({
      replica: replica(of),
      incarnation: 1,
      version: 1,
      silentS: 1,
    }));
    const accusation = { kind: "gossip", gossip: gossip({ mentions }) } as const;
    gossipers[0]?.hear(replica(99), accusation, [], false, 1_000);
    for (let now = 1_000; now < 3_900; now += 50) {
      for (const gossiper of gossipers) {
        const said = gossiper.due(now);
        if (said !== undefined) gossiper.said(sign(said));
        gossiper.tick(now);
      }
      talk(gossipers, now);
      for (const { presence } of gossipers) {
        const gone = presence.devices(now).filter((each) => each.presence === "offline");
        expect(gone).toEqual([]);
      }
    }
    for (const [index, gossiper] of gossipers.entries()) {
      expect(known(gossiper)).toEqual(all.filter((of) => of !== index + 1).map(replica));
    }
  });

  it("cannot change a device's presence without its signature", () => {
    const gossiper = device(1, [2]);
    const forged = presenceUpdate(2, {
      incarnation: presenceUpdateCountMax,
      version: presenceUpdateCountMax,
    });
    const content = { kind: "gossip", gossip: gossip({ presenceUpdates: [forged] }) } as const;
    expect(gossiper.toCheck(replica(9), content)).toEqual([forged]);
    gossiper.hear(replica(9), content, [], false, 1_000);
    expect(gossiper.presence.presenceUpdateOf(replica(2))).toEqual(presenceUpdate(2));
    const changed = presenceUpdate(2, { version: 2 });
    const own = { kind: "presence", presenceUpdates: [changed] } as const;
    gossiper.hear(replica(2), own, gossiper.toCheck(replica(2), own), true, 2_000);
    expect(gossiper.presence.presenceUpdateOf(replica(2))).toEqual(changed);
  });
});
