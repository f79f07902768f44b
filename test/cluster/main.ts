/**
 * `pnpm cluster` runs a local cluster on loopback: HAProxy, three relays with the built app,
 * PostgreSQL and Redis. It prints the address, and stops everything on Ctrl+C. Like a service
 * manager, it restarts any relay that is killed.
 *
 *   pnpm cluster [--port 8787] [--by-space] [--shards 3]
 */
import { parseArgs } from "node:util";
import { Cluster } from "../support/relay-cluster.ts";
import { isFree } from "../support/free-port.ts";
import { findProgram } from "../support/local-server.ts";

/** The required programs and their package names. */
const programs = [
  { name: "PostgreSQL", program: "postgres", apt: "postgresql", brew: "postgresql@17" },
  { name: "Redis", program: "redis-server", apt: "redis-server", brew: "redis" },
  { name: "HAProxy", program: "haproxy", apt: "haproxy", brew: "haproxy" },
] as const;

const say = (words: string): void => void process.stdout.write(`${words}\n`);
const complain = (words: string): void => void process.stderr.write(`${words}\n`);

process.exitCode = await main();

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      port: { type: "string", default: "8787" },
      shards: { type: "string", default: "1" },
      "by-space": { type: "boolean", default: false },
    },
  });
  const port = Number(values.port);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    complain(`--port ${values.port} is no port. For example --port 9000`);
    return 2;
  }
  const shards = Number(values.shards);
  if (!Number.isInteger(shards) || shards < 1 || shards > 16) {
    complain(`--shards ${values.shards} is not a number from 1 to 16. For example --shards 3`);
    return 2;
  }
  if (!(await isFree(port))) {
    complain(
      `Port ${port} is in use, or not for this user. For example --port ${port === 9_000 ? 9_001 : 9_000}`,
    );
    return 1;
  }
  const missing = programs.filter(({ program }) => findProgram(program) === undefined);
  if (missing.length > 0) {
    const all = (of: "name" | "apt" | "brew", by: string) =>
      missing.map((each) => each[of]).join(by);
    complain(`A cluster needs ${all("name", " and ")}, which this machine does not have.`);
    complain(`On Debian and Ubuntu:  sudo apt install ${all("apt", " ")}`);
    complain(`On macOS:              brew install ${all("brew", " ")}`);
    return 1;
  }
  const told = signalled();
  const cluster = await Cluster.start({ port, shards, bySpace: values["by-space"] }).catch(asError);
  if (cluster instanceof Error) {
    if (await Promise.race([told, pause(0)])) return 0;
    complain(`The cluster did not start: ${cluster.message}`);
    return 1;
  }
  try {
    say(`Skein's cluster is at ${cluster.address}`);
    say(`HAProxy tells how it is at ${cluster.haproxy.address}`);
    const pids = (): string => cluster.relays.map(({ pid }) => pid).join(", ");
    say(`Its relays are the processes ${pids()}: kill -9 one of them, and nobody should notice.`);
    const shardPids = (): string => cluster.shards.map(({ pid }) => pid).join(", ");
    if (shards > 1)
      say(`Its Redis shards are the processes ${shardPids()}, at ${cluster.redis.url}`);
    say("Ctrl+C ends all of it; what was written here is gone then.");
    while (!(await Promise.race([told, pause(500)]))) {
      for (const relay of cluster.relays) {
        if (!relay.hasEnded) continue;
        await relay.start();
        say(`A relay had ended and was started again; they are ${pids()} now.`);
      }
      for (const shard of cluster.shards) {
        if (!shard.hasEnded) continue;
        await shard.start();
        say(`Redis had ended and was started again as process ${shard.pid}.`);
      }
    }
  } finally {
    await cluster.stop();
  }
  return 0;
}

/** Resolves to true on Ctrl+C or a similar signal. Repeated signals are ignored. */
function signalled(): Promise<true> {
  return new Promise((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
      process.on(signal, () => resolve(true));
    }
  });
}

// These are hoisted declarations, because `main` runs before the end of this file.

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}

function pause(ms: number): Promise<false> {
  return new Promise((resolve) => setTimeout(resolve, ms, false));
}
