/**
 * What a fleet must live through without anybody noticing. Each trial does its worst while everybody
 * writes, puts everything back in its place, and returns when the fleet is whole again: nothing, or since
 * when people were without a relay though their sockets stood.
 */
import type { Fleet } from "../support/fleet.ts";
import type { Outage } from "./crowd-device.ts";
import type { Stage } from "./stage.ts";

type Trial = (stage: Stage) => Promise<number | void>;

const trials = {
  "a relay is killed": async (stage) => {
    const { fleet } = stage;
    const relay = await busiest(stage);
    await relay.stop("SIGKILL");
    // As long as the unit for systemd waits. Right away everybody would still seem to be connected.
    await pause(1_000);
    await everybodyBack(stage);
    await relay.start();
    await fleet.allUp();
  },

  // Who neither hears nor says anything just then notices later, and misses nothing.
  "a relay freezes": async (stage) => {
    await pause(1_000);
    return freeze(await busiest(stage), stage);
  },

  // Some six times as much is written as usual: of two cores little is left for those who move.
  "a relay freezes in a rush": async (stage) => {
    const { crowd, prng } = stage;
    const relay = await busiest(stage);
    // So long, and not so many messages: on a busy machine a hundred, one after the other, take minutes.
    const talksUntilMs = performance.now() + 1_000;
    while (performance.now() < talksUntilMs) {
      await prng.pick(crowd.devices).write();
      await pause(4);
    }
    return freeze(relay, stage);
  },

  "all relays restart, one after the other": async ({ fleet }) => fleet.restartRelays(),

  "Redis is killed": async ({ fleet, prng }) => {
    const redis = prng.pick(fleet.shards);
    await redis.kill();
    await pause(prng.between(500, 2_000));
    await redis.start();
  },

  "Redis freezes": async ({ fleet, prng }) => {
    const redis = prng.pick(fleet.shards);
    redis.freeze();
    await pause(prng.between(500, 3_000));
    redis.thaw();
  },

  "PostgreSQL freezes": async ({ fleet, prng }) => {
    fleet.postgres.freeze();
    await pause(prng.between(500, 3_000));
    fleet.postgres.thaw();
    await fleet.allUp();
  },

  "PostgreSQL is killed": async ({ fleet, prng }) => {
    await fleet.postgres.kill();
    await pause(prng.between(500, 2_000));
    await fleet.postgres.resume();
    await fleet.allUp();
  },

  "PostgreSQL is put back to an older backup": async ({ fleet, crowd, prng }) => {
    const backupAtMs = performance.now();
    const backup = await fleet.postgres.backup();
    await pause(prng.between(500, 1_500));
    await fleet.postgres.restore(backup);
    crowd.forgetBequestsSince(backupAtMs);
    await fleet.allUp();
    // Relays notice by themselves within minutes, and at once where somebody goes on.
    await Promise.all(crowd.devices.map((device) => device.write()));
  },

  "some have a slow line": async ({ proxy, prng }) => {
    proxy.set({ latencyMs: prng.between(50, 300), bytesPerSecond: 20_000 });
    await pause(1_500);
    proxy.set({});
  },

  "some stop reading for a while": async ({ proxy }) => {
    proxy.set({ stallsReader: true });
    await pause(1_500);
    proxy.set({});
  },

  "some connections die without a word": async ({ proxy, crowd }) => {
    const deadAtMs = performance.now();
    proxy.halfOpen();
    // A phone has changed its network: who writes then is heard all the same.
    await Promise.all(crowd.devices.map((device) => device.write()));
    return deadAtMs;
  },

  "some are cut off in the middle of a frame": async (stage) => {
    stage.proxy.cutAfter(stage.prng.between(1, 400));
    await pause(1_000);
    await everybodyBack(stage);
  },
} satisfies Record<string, Trial>;

export type TrialName = keyof typeof trials;

export const trialNames = Object.keys(trials).filter(isTrial);

export function isTrial(name: string): name is TrialName {
  return Object.hasOwn(trials, name);
}

export interface Held {
  /** What is wrong afterwards, in words. */
  readonly complaints: readonly string[];
  /** Each time that somebody had no relay. */
  readonly outages: readonly Outage[];
}

/** Holds one, with everybody writing from a moment before it until it is over. */
export async function hold(name: TrialName, stage: Stage): Promise<Held> {
  const { crowd, prng } = stage;
  const startMs = performance.now();
  crowd.talk();
  await pause(prng.between(300, 1_000));
  // Also when it fails: who went on writing would be waited for in every later trial, for ever.
  let sinceMs: number | undefined;
  try {
    sinceMs = (await trials[name](stage)) ?? undefined;
  } finally {
    await crowd.hush();
  }
  const complaints = await crowd.reckon();
  const outages = crowd
    .outagesSince(startMs)
    .map((outage) => ({ ...outage, fromMs: sinceMs ?? outage.fromMs }));
  return { complaints, outages };
}

/** Until everybody has left it. Answers with when it began. */
async function freeze(relay: Fleet["relays"][number], stage: Stage): Promise<number> {
  const { fleet, crowd } = stage;
  const frozenAtMs = performance.now();
  relay.signal("SIGSTOP");
  // HAProxy takes longer than this, and asking it takes time from the thread that the devices move on.
  await pause(700);
  await crowd.until("HAProxy gives it up", async () => {
    const states = await fleet.haproxy.relays();
    return states.some(({ status }) => status.startsWith("DOWN"));
  });
  await everybodyBack(stage);
  relay.signal("SIGCONT");
  await fleet.allUp();
  return frozenAtMs;
}

/** One that was away a moment ago has hardly anybody who could notice. */
async function busiest({ fleet }: Stage): Promise<Fleet["relays"][number]> {
  const counts = (await fleet.haproxy.relays()).map(({ connections }) => connections);
  const relay = fleet.relays[counts.indexOf(Math.max(...counts))];
  if (relay === undefined) throw new Error("HAProxy knows of no relay");
  return relay;
}

const everybodyBack = ({ crowd }: Stage): Promise<void> =>
  crowd.until("everybody is connected", () =>
    crowd.devices.every(({ isConnected }) => isConnected),
  );

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
