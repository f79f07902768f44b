/**
 * A cluster on loopback, using locally installed programs: PostgreSQL, Redis, and three relays with
 * the built app behind HAProxy. Used by `pnpm cluster` and by fault injection tests.
 */
import { programPath } from "../../scripts/test/programs.ts";
import { freePort } from "./free-port.ts";
import { Haproxy, type RelayPorts } from "./haproxy.ts";
import { LocalServer } from "./local-server.ts";
import { PostgresServer } from "./postgres.ts";
import { RedisServer } from "./redis.ts";
import { RedisCluster } from "./redis-cluster.ts";

const relayProgram = programPath("relay");

export interface ClusterOptions {
  /** The public port. Defaults to a free one. */
  readonly port?: number;
  /** Other ports of 127.0.0.1 through which clients connect, such as a proxy's. */
  readonly alsoAt?: readonly number[];
  readonly bySpace?: boolean;
  /** More than one starts a Redis Cluster. */
  readonly shards?: number;
  /** Further settings of the relays. */
  readonly settings?: Readonly<Record<string, string>>;
}

export class Cluster {
  readonly port: number;
  readonly postgres: PostgresServer;
  readonly redis: RedisServer | RedisCluster;
  readonly relays: readonly LocalServer[];
  readonly relayPorts: RelayPorts;
  readonly haproxy: Haproxy;

  /** Resolves when the cluster is ready. If a server fails to start, stops the others. */
  static async start(options: ClusterOptions = {}): Promise<Cluster> {
    const port = options.port ?? (await freePort());
    const closing: (() => Promise<void>)[] = [];
    try {
      const postgres = await PostgresServer.start();
      closing.push(() => postgres.dispose());
      const { shards = 1 } = options;
      const redis = shards > 1 ? await RedisCluster.start(shards) : await RedisServer.start();
      closing.push(() => redis.dispose());
      const ports: RelayPorts = [await freePort(), await freePort(), await freePort()];
      const settings = {
        SKEIN_ORIGIN: [port, ...(options.alsoAt ?? [])].flatMap(originsAt).join(","),
        SKEIN_DATABASE_URL: postgres.url,
        SKEIN_REDIS_URL: redis.url,
        SKEIN_REDIS_CLUSTER: shards > 1 ? "on" : "off",
        SKEIN_PROXIES: "127.0.0.1",
        SKEIN_DRAIN_SECONDS: "1",
        ...options.settings,
      };
      const relays = ports.map((each) => relayAt(each, settings));
      closing.push(async () => void (await Promise.all(relays.map((relay) => relay.stop()))));
      await Promise.all(relays.map((relay) => relay.start()));
      const haproxy = await Haproxy.start({
        port,
        relays: ports,
        bySpace: options.bySpace ?? false,
      });
      closing.push(() => haproxy.stop());
      return new Cluster({ port, postgres, redis, relays, relayPorts: ports, haproxy }, closing);
    } catch (error) {
      await closeAll(closing);
      throw error;
    }
  }

  readonly #closing: (() => Promise<void>)[];

  private constructor(
    parts: Pick<Cluster, "port" | "postgres" | "redis" | "relays" | "relayPorts" | "haproxy">,
    closing: (() => Promise<void>)[],
  ) {
    this.port = parts.port;
    this.postgres = parts.postgres;
    this.redis = parts.redis;
    this.relays = parts.relays;
    this.relayPorts = parts.relayPorts;
    this.haproxy = parts.haproxy;
    this.#closing = closing;
  }

  /** The primaries of a Redis Cluster, or the single Redis. */
  get shards(): readonly RedisServer[] {
    return this.redis instanceof RedisCluster ? this.redis.shards : [this.redis];
  }

  /** The URL to open in a browser. */
  get address(): string {
    return `http://localhost:${this.port}`;
  }

  /** Restarts the relays gracefully, one at a time, as in a rolling upgrade. */
  async restartRelays(): Promise<void> {
    for (const relay of this.relays) {
      await relay.stop();
      await relay.start();
      await this.allUp();
    }
  }

  /** Waits until HAProxy routes to every relay. */
  async allUp(): Promise<void> {
    const deadlineMs = performance.now() + 30_000;
    for (;;) {
      const states = await this.haproxy.relays();
      if (states.every(({ status }) => status === "UP")) return;
      if (performance.now() > deadlineMs) {
        throw new Error(`relays are ${states.map(({ status }) => status).join(", ")}`);
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }

  /** Stops all servers and deletes their data. Idempotent. */
  async stop(): Promise<void> {
    await closeAll(this.#closing);
  }
}

/** Browsers treat both host names as secure contexts, which WebCrypto requires. */
const originsAt = (port: number): readonly string[] => [
  `http://localhost:${port}`,
  `http://127.0.0.1:${port}`,
];

function relayAt(port: number, settings: Readonly<Record<string, string>>): LocalServer {
  return new LocalServer({
    command: process.execPath,
    args: [relayProgram],
    env: { ...settings, SKEIN_PORT: String(port) },
    isReady: async () => (await fetch(`http://127.0.0.1:${port}/readyz`)).ok,
    readyWithinMs: 60_000,
  });
}

/** Closes in reverse order. */
async function closeAll(closing: (() => Promise<void>)[]): Promise<void> {
  for (let close = closing.pop(); close !== undefined; close = closing.pop()) await close();
}
