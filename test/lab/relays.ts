/** The relays for `pnpm lab`: a single one or a cluster of three. One of them can be killed. */
import { RelayProcess } from "../browser/harness/relay-process.ts";
import { Cluster } from "../support/relay-cluster.ts";

export interface Relays {
  readonly origin: string;
  /** Kills one relay with SIGKILL. Resolves with a function that restarts it. */
  kill(): Promise<() => Promise<void>>;
  remove(): Promise<void>;
}

/** @param appFolder Overrides the default build of the app. */
export async function startRelays(isCluster: boolean, appFolder?: string): Promise<Relays> {
  const settings = appFolder === undefined ? {} : { SKEIN_APP: appFolder };
  return isCluster ? threeRelays(await Cluster.start({ settings })) : oneRelay(settings);
}

async function oneRelay(settings: Readonly<Record<string, string>>): Promise<Relays> {
  const relay = await RelayProcess.start(settings);
  return {
    origin: relay.origin,
    kill: async () => {
      await relay.down();
      return () => relay.up();
    },
    remove: () => relay.remove(),
  };
}

function threeRelays(cluster: Cluster): Relays {
  let turn = 0;
  return {
    origin: cluster.address,
    kill: async () => {
      const relay = cluster.relays[turn++ % cluster.relays.length];
      await relay?.stop("SIGKILL");
      return async () => relay?.start();
    },
    remove: () => cluster.stop(),
  };
}
