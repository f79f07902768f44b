/**
 * Faults that a cluster must survive without users noticing. Each trial injects a fault while all
 * devices write, reverts it, and returns when the cluster is healthy. If devices lost service while
 * their sockets stayed open, it returns the time at which that began.
 */
import type { Cluster } from "../support/relay-cluster.ts";
import type { Outage } from "./crowd-device.ts";
import type { Stage } from "./stage.ts";

type Trial = (stage: Stage) => Promise<number | void>;

const trials = {
  "a relay is killed": async (stage) => {
    const { cluster } = stage;
    const relay = await busiest(stage);
    await relay.stop("SIGKILL");
    // The systemd unit's restart delay. Without it, all devices would still appear connected.
    await pause(1_000);
    await everybodyBack(stage);
    await relay.start();
    await cluster.allUp();
  },

  // An idle device notices the freeze later, but misses nothing.
  "a relay freezes": async (stage) => {
    await pause(1_000);
    return freeze(await busiest(stage), stage);
  },

  // About six times the usual write rate, which leaves little of two cores for reconnecting.
  "a relay freezes under heavy load": async (stage) => {
    const { crowd, prng } = stage;
    const relay = await busiest(stage);
    // Limit by time instead of count: 100 sequential writes can take minutes on a busy machine.
    const talksUntilMs = performance.now() + 1_000;
    while (performance.now() < talksUntilMs) {
      await prng.pick(crowd.devices).write();
      await pause(4);
    }
    return freeze(relay, stage);
  },

  "all relays restart, one after the other": async ({ cluster }) => cluster.restartRelays(),

  "Redis is killed": async ({ cluster, prng }) => {
    const redis = prng.pick(cluster.shards);
    await redis.kill();
    await pause(prng.between(500, 2_000));
    await redis.start();
  },

  "Redis freezes": async ({ cluster, prng }) => {
    const redis = prng.pick(cluster.shards);
    redis.freeze();
    await pause(prng.between(500, 3_000));
    redis.thaw();
  },

  "PostgreSQL freezes": async ({ cluster, prng }) => {
    cluster.postgres.freeze();
    await pause(prng.between(500, 3_000));
    cluster.postgres.thaw();
    await cluster.allUp();
  },

  "PostgreSQL is killed": async ({ cluster, prng }) => {
    await cluster.postgres.kill();
    await pause(prng.between(500, 2_000));
    await cluster.postgres.resume();
    await cluster.allUp();
  },

  "PostgreSQL is restored from an older backup": async ({ cluster, crowd, prng }) => {
    const backupAtMs = performance.now();
    const backup = await cluster.postgres.backup();
    await pause(prng.between(500, 1_500));
    await cluster.postgres.restore(backup);
    crowd.forgetBequestsSince(backupAtMs);
    await cluster.allUp();
    // Relays detect the restore within minutes, or immediately when a device writes.
    await Promise.all(crowd.devices.map((device) => device.write()));
  },

  "some devices have a slow connection": async ({ proxy, prng }) => {
    proxy.set({ latencyMs: prng.between(50, 300), bytesPerSecond: 20_000 });
    await pause(1_500);
    proxy.set({});
  },

  "some devices stop reading for a while": async ({ proxy }) => {
    proxy.set({ stallsReader: true });
    await pause(1_500);
    proxy.set({});
  },

  "some connections drop silently": async ({ proxy, crowd }) => {
    const deadAtMs = performance.now();
    proxy.halfOpen();
    // As when a phone changes networks. Messages written now must still be delivered.
    await Promise.all(crowd.devices.map((device) => device.write()));
    return deadAtMs;
  },

  "some connections are cut in mid-frame": async (stage) => {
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
  /** Descriptions of the failures found after the trial. */
  readonly complaints: readonly string[];
  /** The periods in which a device had no relay. */
  readonly outages: readonly Outage[];
}

/** Runs one trial. All devices write from shortly before it until it ends. */
export async function hold(name: TrialName, stage: Stage): Promise<Held> {
  const { crowd, prng } = stage;
  const startMs = performance.now();
  crowd.talk();
  await pause(prng.between(300, 1_000));
  // Stop the writers even on failure, or every later trial would wait for them forever.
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

/** Freezes the relay until all devices have left it. Returns the time of the freeze. */
async function freeze(relay: Cluster["relays"][number], stage: Stage): Promise<number> {
  const { cluster, crowd } = stage;
  const frozenAtMs = performance.now();
  relay.signal("SIGSTOP");
  // HAProxy needs longer than this, and polling it would slow the reconnecting devices' thread.
  await pause(700);
  await crowd.until("HAProxy gives it up", async () => {
    const states = await cluster.haproxy.relays();
    return states.some(({ status }) => status.startsWith("DOWN"));
  });
  await everybodyBack(stage);
  relay.signal("SIGCONT");
  await cluster.allUp();
  return frozenAtMs;
}

/** Picks the busiest relay, because a recently restarted one has few clients to affect. */
async function busiest({ cluster }: Stage): Promise<Cluster["relays"][number]> {
  const counts = (await cluster.haproxy.relays()).map(({ connections }) => connections);
  const relay = cluster.relays[counts.indexOf(Math.max(...counts))];
  if (relay === undefined) throw new Error("HAProxy knows of no relay");
  return relay;
}

const everybodyBack = ({ crowd }: Stage): Promise<void> =>
  crowd.until("everybody is connected", () =>
    crowd.devices.every(({ isConnected }) => isConnected),
  );

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
