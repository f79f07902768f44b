/**
 * A few seeds of presence gossip with 20% message loss, on virtual time. `pnpm bench gossip` runs
 * more and prints the figures.
 */
import { describe, expect, it } from "vitest";
import { comeBack, death, heal, quantile, quiet, spread, stall } from "./gossip/stories.ts";
import { Crowd } from "./gossip/crowd.ts";

const loss = 0.2;
const seeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

describe("a presence change", () => {
  it.each([
    [10, 20, 5],
    [100, 2, 7],
    [1_000, 1, 9],
  ])("reaches all %i devices within the limit on gossip rounds", (count, seedCount, roundsMax) => {
    const all = seeds(seedCount).map((seed) => spread({ seed, count, loss }, 10));
    const rounds = all.flatMap(({ allKnewS }) => allKnewS);
    expect(quantile(rounds, 0.99)).toBeLessThanOrEqual(roundsMax);
    for (const { sentBytes, wronglyGone } of all) {
      expect(sentBytes).toBeLessThan(2_000);
      expect(wronglyGone).toBeLessThan(0.001);
    }
  });
});

it("idle traffic per device is about the same for 10 and 300 devices", () => {
  const [few, many] = [
    quiet({ seed: 1, count: 10, loss: 0 }, 20),
    quiet({ seed: 1, count: 300, loss: 0 }, 20),
  ];
  expect(many).toBeLessThan(1.1 * few);
  expect(many).toBeLessThan(300);
});

it.each([2, 40])(
  "%i active devices exchange under 400 KB an hour while nothing changes",
  (count) => {
    const crowd = new Crowd({ seed: 1, count, loss: 0 });
    crowd.change(crowd.member(0));
    crowd.run(30_000);
    const before = crowd.sent.bytes + crowd.received.bytes;
    crowd.run(120_000);
    expect((30 * (crowd.sent.bytes + crowd.received.bytes - before)) / count).toBeLessThan(400_000);
  },
);

it.each([4, 100])(
  "%i devices whose users are away average under 60 KB an hour each, and notice a crashed device within five minutes",
  (count) => {
    const crowd = new Crowd({ seed: 1, count, loss: 0 });
    for (const { gossiper } of crowd.members)
      gossiper.set({ status: "away", where: undefined, typing: false });
    crowd.run(300_000);
    const before = crowd.sent.bytes + crowd.received.bytes;
    crowd.run(600_000);
    expect((6 * (crowd.sent.bytes + crowd.received.bytes - before)) / count).toBeLessThan(60_000);
    const dead = crowd.member(0);
    dead.isAlive = false;
    crowd.run(300_000);
    expect(
      crowd.alive.filter(({ gossiper }) => gossiper.presence.isHere(dead.replica)),
    ).toHaveLength(0);
  },
);

it.each([1, 4])(
  "after 15 of 40 idle devices restart, online-status traffic soon falls below 60 KB an hour per device (seed %i)",
  (seed) => {
    const crowd = new Crowd({ seed, count: 40, loss: 0 });
    const away = { status: "away", where: undefined, typing: false } as const;
    for (const { gossiper } of crowd.members) gossiper.set(away);
    crowd.run(100_000);
    for (const member of crowd.members.slice(25)) {
      crowd.restart(member);
      member.gossiper.set(away);
      crowd.run(2_500);
    }
    crowd.run(43_000);
    const before = crowd.sent.bytes + crowd.received.bytes;
    crowd.run(132_000);
    const bytes = crowd.sent.bytes + crowd.received.bytes - before;
    expect((bytes / 40 / 132) * 3_600).toBeLessThan(60_000);
  },
);

describe("a device that dies", () => {
  it.each([
    [3, 20],
    [10, 50],
    [100, 10],
  ])("is detected and shown as offline in a group of %i", (count, seedCount) => {
    const deaths = seeds(seedCount).map((seed) => death({ seed, count, loss }));
    const [noticed, all] = [deaths.map(({ noticedS }) => noticedS), deaths.map(({ allS }) => allS)];
    expect(quantile(noticed, 0.99)).toBeLessThanOrEqual(10);
    expect(quantile(all, 0.99)).toBeLessThanOrEqual(20);
  });

  it.each([3, 20])(
    "is noticed within 10 s in a group of %i, and by all devices within 20 s despite packet loss",
    (count) => {
      for (const seed of seeds(15)) {
        expect(death({ seed, count, loss: 0 }, 60, 20_000).noticedS).toBeLessThanOrEqual(10);
        expect(death({ seed, count, loss }, 60, 20_000).allS).toBeLessThanOrEqual(20);
      }
    },
  );

  it.each(seeds(5))("is shown as offline by the only other device, seed %i", (seed) => {
    expect(death({ seed, count: 2, loss }).allS).toBeLessThanOrEqual(25);
  });
});

describe("a relay that stalls for eight seconds", () => {
  it.each(seeds(3))(
    "causes no traffic surge, and almost no device appears offline, seed %i",
    (seed) => {
      const count = 100;
      const { goneMost, ephemeralsAfter, ephemeralsMost } = stall(
        { seed, count, loss: 0, perSecond: 4 * count },
        8,
      );
      expect(goneMost).toBeLessThan(0.01);
      expect(ephemeralsMost).toBeLessThan(8);
      expect(ephemeralsAfter).toBeLessThan(2.5);
    },
  );
});

describe("all devices see each other again", () => {
  it.each(seeds(5))("after a network partition, seed %i", (seed) => {
    expect(heal({ seed, count: 40, loss }, 60)).toBeLessThanOrEqual(30);
    // A partition so short that few devices are marked offline.
    expect(heal({ seed, count: 40, loss }, 3)).toBeLessThanOrEqual(15);
  });

  it.each(seeds(5))("after a device restarts, seed %i", (seed) => {
    expect(comeBack({ seed, count: 40, loss })).toBeLessThanOrEqual(15);
  });

  it("after a device restarts in a group of 300", () => {
    expect(comeBack({ seed: 1, count: 300, loss })).toBeLessThanOrEqual(10);
  });
});
