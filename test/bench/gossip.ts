/**
 * Measures presence gossip at 20% message loss in virtual time: the one-second rounds until a
 * change reaches everyone, the cost per device, and the time until all detect a dead device. Uses
 * production code with toy signatures (test/simulation/gossip). Also measures receipts, traffic
 * without a relay (mesh.ts), and a real relay's forwarding load in real time.
 *
 * `gossip:3000` is the size limit of a space (`limits.logsMax`), and `gossip:10000` exceeds it.
 * Both run only when named, because they take minutes and gigabytes. The second needs
 * NODE_OPTIONS=--max-old-space-size=14500.
 */
import type { CrowdOptions } from "../simulation/gossip/crowd.ts";
import { comeBack, death, heal, quantile, quiet, spread } from "../simulation/gossip/stories.ts";
import type { Bench, Figure } from "./figure.ts";
import { meshBench } from "./mesh.ts";
import { receiptTraffic } from "./receipt-traffic.ts";
import { GossipCrowd } from "./relay/gossip-crowd.ts";
import { makingWay, ServerProcess } from "./relay/load.ts";

/** The fraction of gossip messages that are dropped. */
const loss = 0.2;

interface Size {
  readonly count: number;
  /** The most rounds that a change may take to reach everyone. */
  readonly roundsMax: number;
  /** The number of one-minute runs with a change per second, and of device failures. */
  readonly spreads: number;
  readonly deaths: number;
}

const sizes: readonly Size[] = [
  { count: 10, roundsMax: 5, spreads: 100, deaths: 500 },
  { count: 100, roundsMax: 7, spreads: 20, deaths: 200 },
  { count: 1_000, roundsMax: 9, spreads: 4, deaths: 20 },
];

type Say = (words: string) => void;

/** Rounds until all know a change, by number of members. */
const huge: ReadonlyMap<string, number> = new Map([
  ["3000", 11],
  ["10000", 13],
]);

export const gossipBench: Bench = {
  name: "gossip",
  about: "who is here: rounds until all know, bytes, and how soon somebody is missed",
  parts: [...sizes.map(({ count }) => String(count)), ...huge.keys(), "relay", "receipts", "mesh"],
  async run(say, isShort, part) {
    const roundsMax = huge.get(part ?? "");
    if (roundsMax !== undefined) {
      const figures = changes({ count: Number(part), roundsMax, spreads: 1, deaths: 0 }, 10, say);
      const memoryGb = process.resourceUsage().maxRSS / 1e6;
      return [
        ...figures,
        figureOf(Number(part))("memory of this simulation", memoryGb, "GB", null),
      ];
    }
    const figures: Figure[] = [];
    for (const size of sizes) {
      if (part !== undefined && part !== String(size.count)) continue;
      if (isShort && size.count > 100) continue;
      const less = isShort ? { ...size, spreads: 1, deaths: 5 } : size;
      figures.push(...changes(less, isShort ? 10 : 60, say));
      figures.push(...deaths(less, say), ...returns(less, say));
    }
    if (part === undefined || part === "receipts") {
      for (const count of [10, 100, 1_000]) figures.push(...(await receipts(count, say)));
    }
    if (part === undefined || part === "mesh") figures.push(...(await meshBench.run(say, isShort)));
    if (part !== undefined && part !== "relay") return figures;
    for (const count of isShort ? [100] : [100, 500, 1_500]) {
      figures.push(...(await makingWay(say, () => atRelay(count, isShort ? 5 : 20, say))));
    }
    return figures;
  },
};

const optionsOf = (count: number, seed: number): CrowdOptions => ({ seed, count, loss });

const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

function changes({ count, roundsMax, spreads }: Size, seconds: number, say: Say): Figure[] {
  say(`${count} members, a change a second, seeds 1 to ${spreads}`);
  const all = seeds(spreads).map((seed) => spread(optionsOf(count, seed), seconds));
  const rounds = all.flatMap(({ allKnewS }) => allKnewS);
  const mean = (valueOf: (each: (typeof all)[number]) => number): number =>
    all.reduce((sum, each) => sum + valueOf(each), 0) / all.length;
  const figure = figureOf(count);
  return [
    figure("all know a change, median", quantile(rounds, 0.5), "rounds", null),
    figure("all know a change, 99 %", quantile(rounds, 0.99), "rounds", `<= ${roundsMax}`),
    figure(
      "sent by each, a change a second",
      mean(({ sentBytes }) => sentBytes),
      "B/s",
      // The cost goal does not apply to the largest sizes.
      count > 1_000 ? null : "<= 2000",
    ),
    figure(
      "received by each",
      mean(({ receivedBytes }) => receivedBytes),
      "B/s",
      null,
    ),
    figure("here, and shown as gone", 100 * mean(({ wronglyGone }) => wronglyGone), "%", "<= 0.1"),
  ];
}

function deaths({ count, deaths: seedCount }: Size, say: Say): Figure[] {
  say(`${count} members, of whom one dies, seeds 1 to ${seedCount}`);
  const all = seeds(seedCount).map((seed) => death(optionsOf(count, seed)));
  const [noticed, gone] = [all.map(({ noticedS }) => noticedS), all.map(({ allS }) => allS)];
  const figure = figureOf(count);
  return [
    figure("a death, noticed by somebody, 99 %", quantile(noticed, 0.99), "s", "<= 10"),
    figure("a death, shown to all, 99 %", quantile(gone, 0.99), "s", "<= 20"),
  ];
}

function returns({ count }: Size, say: Say): Figure[] {
  say(`${count} members, quiet, cut in two for a minute, and one anew`);
  const figure = figureOf(count);
  const few = seeds(count > 100 ? 1 : 10);
  const healed = few.map((seed) => heal(optionsOf(count, seed), 60));
  const back = few.map((seed) => comeBack(optionsOf(count, seed)));
  return [
    figure("sent by each, nothing happens", quiet(optionsOf(count, 1), 30), "B/s", null),
    figure("all together after a cut, longest", Math.max(...healed), "s", "<= 30"),
    figure("one started anew, longest", Math.max(...back), "s", "<= 30"),
  ];
}

/** What a relay forwards for one space, in which something changes once a second. */
async function atRelay(count: number, seconds: number, say: Say): Promise<Figure[]> {
  say(`${count} members at a relay`);
  const server = await ServerProcess.start("skein");
  try {
    const crowd = await GossipCrowd.gather(server.port, count);
    await crowd.live(5, 1);
    const before = await server.usage();
    const { received, sentBytes, receivedBytes } = await crowd.live(seconds, 1);
    const after = await server.usage();
    crowd.close();
    const figure = figureOf(count);
    // The baseline: each device sends a heartbeat to all others every 15 seconds.
    const reference = (count * (count - 1)) / 15;
    const cpu = (after.cpuMs - before.cpuMs) / seconds / 10;
    return [
      {
        ...figure("a relay forwards, ephemeral messages", received / seconds, "/s", "<= 1 ×"),
        reference,
      },
      figure("a relay receives", sentBytes / seconds / 1_000, "KB/s", null),
      figure("a relay sends", receivedBytes / seconds / 1_000, "KB/s", null),
      figure("undelivered", crowd.traffic.sent - crowd.traffic.received, "messages", "<= 0"),
      figure("processor of the relay", cpu, "%", null),
    ];
  } finally {
    await server.stop();
  }
}

const figureOf =
  (count: number) =>
  (what: string, value: number, unit: string, goal: string | null): Figure => ({
    ...{ figure: `${count}: ${what}`, value, unit, goal },
    reference: null,
  });

/** What receipts cost; the reference is a space in which each publishes whole clocks. */
async function receipts(count: number, say: Say): Promise<Figure[]> {
  say(`${count} members, a message a minute`);
  const { now, wholeClocks } = await receiptTraffic(count);
  const figure = figureOf(count);
  return [
    {
      ...figure("receipts of a message, each sends", now.sent / 1_000, "KB", "<= 1 ×"),
      reference: wholeClocks.sent / 1_000,
    },
    {
      ...figure("receipts of a message, a relay sends", now.forwarded / 1e6, "MB", "<= 1 ×"),
      reference: wholeClocks.forwarded / 1e6,
    },
  ];
}
