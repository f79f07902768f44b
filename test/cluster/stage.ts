/** The environment for trials: a cluster and many devices, some behind a fault injection proxy. */
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { FaultProxy } from "../support/fault-proxy.ts";
import { Cluster } from "../support/relay-cluster.ts";
import { freePort } from "../support/free-port.ts";
import { Crowd, type CrowdOptions } from "./crowd.ts";

export interface Stage {
  readonly cluster: Cluster;
  readonly crowd: Crowd;
  /** One device in four connects through this proxy. */
  readonly proxy: FaultProxy;
  /** Decides what happens when. */
  readonly prng: Prng;
  /** Stops everything and deletes its data. */
  close(): Promise<void>;
}

export async function openStage(
  options: Omit<CrowdOptions, "addresses">,
  shards = 1,
): Promise<Stage> {
  const proxyPort = await freePort();
  const cluster = await Cluster.start({
    shards,
    alsoAt: [proxyPort],
    settings: { SKEIN_YJS: "open" },
  });
  const proxy = await FaultProxy.open(cluster.port, proxyPort);
  const [direct, spoilt] = [cluster.port, proxyPort].map((port) => `http://127.0.0.1:${port}`);
  if (direct === undefined || spoilt === undefined) throw new Error("two ports");
  const crowd = new Crowd({ ...options, addresses: [spoilt, direct, direct, direct] });
  const close = async (): Promise<void> => {
    await crowd.end();
    await proxy.close();
    await cluster.stop();
  };
  try {
    await crowd.gather();
    return { cluster, crowd, proxy, prng: options.prng, close };
  } catch (error) {
    await close();
    throw error;
  }
}
