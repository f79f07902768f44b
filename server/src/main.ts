/**
 * The relay's entry point. It reads the settings, opens the store, listens, prints its address, and
 * shuts down gracefully on a signal.
 *
 *   node server/src/main.ts [--help]
 */
import { existsSync } from "node:fs";
import { recordPolicy } from "./admin/expiry-policy.ts";
import { join } from "node:path";
import type { Metric } from "prom-client";
import { readAppFiles } from "./http/app-files.ts";
import type { Bus } from "./bus/bus.ts";
import { MemoryBusHub } from "./bus/memory.ts";
import { type Config, help, readConfig } from "./base/config.ts";
import { tuneGc } from "./base/gc.ts";
import { relayLimits } from "./limits/limits.ts";
import { type Log, openLog } from "./base/log.ts";
import { splitRedisUrls } from "./base/redis-urls.ts";
import { memoryRate, type NewRate } from "./limits/rate.ts";
import { type RunningRelay, serve } from "./serve.ts";
import type { PostgresStore } from "./store/postgres/store.ts";
import type { Registry } from "./store/registry.ts";
import { SqliteStore } from "./store/sqlite/store.ts";
import { StoreRefused } from "./store/store.ts";
import type { Job } from "./base/sweeper.ts";
import { systemEnv } from "./base/system-env.ts";
import { newToken } from "./base/token.ts";

/** Prints a message for the operator. Standard output is reserved for the address. */
const printError = (message: string): void => void process.stderr.write(`${message}\n`);

const exitFailure = 1;
const exitUsage = 2;

const privateNotice = "This relay is private: creating a space requires its token.";
const publicNotice = "This relay is public: anyone who can reach it can create spaces.";

tuneGc();

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(help());
    return 0;
  }
  if (args.length > 0) {
    printError(
      `Unexpected arguments: ${args.join(" ")}. Use SKEIN_ variables to configure the relay; see --help.`,
    );
    return exitUsage;
  }
  const verdict = readConfig(process.env);
  if (verdict.kind === "refused") {
    for (const problem of verdict.problems) printError(problem);
    return exitUsage;
  }
  const { config, warnings } = verdict;
  for (const warning of warnings) printError(warning);
  if (import.meta.main && existsSync(".env")) {
    printError(
      "This entry point ignores .env, including any token in it. Use `skein serve` to read it.",
    );
  }
  const log = openLog(config.logLevel);
  const exitWithError = (error: unknown): never => {
    log.fatal({ error }, "the relay is exiting");
    process.exit(exitFailure);
  };
  process.on("uncaughtException", exitWithError);

  const app = await readAppFiles(config.appFolder).catch((error: unknown) => messageOf(error));
  if (typeof app === "string") {
    printError(`The app in ${config.appFolder} cannot be read: ${app}`);
    return exitFailure;
  }
  const store = await openStore(config, log, exitWithError);
  if (store instanceof StoreRefused) {
    printError(store.message);
    return exitFailure;
  }
  const spaceToken = await spaceTokenOf(config, store.registry);
  const { bus, newRate, metrics } = await openBus(config, log);
  let running: RunningRelay;
  try {
    const yjs = {
      access: config.yjs,
      store: store.yjs,
      roomBytesMax: config.spaceBytesMax,
      bytesMax: config.yjsBytesMax,
    };
    running = await serve({
      config: { ...config, spaceToken },
      store,
      yjs,
      bus,
      newRate,
      app,
      log,
      metrics: [...store.metrics, ...metrics],
      upkeep: [...store.upkeep, ...(await expiryJobs(config, store.registry, log))],
      push: config.push && { ...config.push, store: store.push },
      registry: store.registry,
    });
  } catch (error) {
    printError(whyNotListening(error, config));
    await bus.close();
    await store.close();
    return exitFailure;
  }
  shutDownOnSignal(running, log);
  process.stdout.write(`Skein is at ${running.address}\n`);
  if (spaceToken !== config.spaceToken) {
    printError(`This relay is private. To create a space, enter its token: ${spaceToken}`);
  } else if (!import.meta.main) {
    printError(config.isPrivate ? privateNotice : publicNotice);
  }
  return 0;
}

/** A generated token is stored in the database, so it lasts and all relays of a cluster share it. */
async function spaceTokenOf(config: Config, registry: Registry): Promise<string | undefined> {
  if (!config.isPrivate) return undefined;
  return config.spaceToken ?? registry.initState("token", newToken());
}

/** Opens PostgreSQL or SQLite. Optional backends are imported on demand, for a faster start. */
async function openStore(
  { databaseUrl, dataFolder: folder, s3, spaceBytesMax, spaceFileBytesMax }: Config,
  log: Log,
  onDied: (error: unknown) => void,
): Promise<PostgresStore | SqliteStore | StoreRefused> {
  const bounds = {
    bytesMax: spaceBytesMax,
    registerBytesMax: relayLimits.spaceRegisterBytesMax,
    blobBytesMax: spaceFileBytesMax,
  };
  const onBlobsLost = (count: number): void =>
    log.warn({ count }, "blobs are missing from the store; devices will upload them again");
  const bucket =
    s3 && new (await import("./blobs/s3-bucket.ts")).S3Bucket(s3, (text) => log.warn(text));
  if (databaseUrl !== undefined) {
    const { PostgresStore: Store } = await import("./store/postgres/store.ts");
    const { clock } = systemEnv;
    const store = await Store.open({ url: databaseUrl, bucket, bounds, clock, onBlobsLost });
    if (store instanceof Store && existsSync(join(folder, "skein.db"))) {
      const { migrationHint } = await import("./admin/transfers.ts");
      const hint = await migrationHint({ dataFolder: folder, databaseUrl, bucket }).catch(
        messageOf,
      );
      if (hint !== undefined) printError(hint);
    }
    return store;
  }
  return SqliteStore.open({
    folder,
    bucket,
    bounds,
    paceMs: relayLimits.commitEveryMs,
    onDied,
    onBlobsLost,
  });
}

async function expiryJobs(config: Config, registry: Registry, log: Log): Promise<readonly Job[]> {
  const { idleSpaceDays: days, dataFolder, databaseUrl, s3 } = config;
  if (days === undefined) {
    await recordPolicy(registry, 0, systemEnv.clock.now()).catch((error: unknown) => {
      log.warn({ error }, "could not record that idle spaces do not expire");
    });
    return [];
  }
  const { idleExpiry } = await import("./admin/idle-expiry.ts");
  const bucket = s3 && new (await import("./blobs/s3-bucket.ts")).S3Bucket(s3);
  const address = { dataFolder, databaseUrl, bucket };
  return [idleExpiry({ days, address, registry, clock: systemEnv.clock, log })];
}

/** Opens the bus and rate limits, on Redis if configured, without waiting for it to connect. */
async function openBus(
  { redisUrl, isRedisCluster }: Config,
  log: Log,
): Promise<{ bus: Bus; newRate: NewRate; metrics: readonly Metric[] }> {
  const [url, ...otherUrls] = redisUrl === undefined ? [] : splitRedisUrls(redisUrl);
  if (url === undefined) {
    return { bus: new MemoryBusHub().connect(), newRate: memoryRate, metrics: [] };
  }
  const [{ RedisBus }, { clusterRates }] = await Promise.all([
    import("./bus/redis.ts"),
    import("./limits/cluster-rates.ts"),
  ]);
  const cluster = isRedisCluster ? { otherUrls } : undefined;
  const bus = new RedisBus({ url, cluster, limits: relayLimits, log });
  const newRate = clusterRates(bus.scripts, () => systemEnv.clock.now());
  return { bus, newRate, metrics: bus.metrics };
}

/** One Ctrl+C can arrive twice: from the terminal, and forwarded by the parent process. */
const sameSignalMs = 300;

/** The first signal starts a graceful shutdown. A second signal or a timeout exits immediately. */
function shutDownOnSignal(running: RunningRelay, log: Log): void {
  let signalledAtMs: number | undefined;
  const leave = (): void => {
    const now = performance.now();
    if (signalledAtMs !== undefined) {
      if (now - signalledAtMs > sameSignalMs) process.exit(exitFailure);
      return;
    }
    signalledAtMs = now;
    log.info("draining");
    setTimeout(() => {
      log.error("shutdown timed out");
      process.exit(exitFailure);
    }, running.closesWithinMs).unref();
    running.close().then(
      () => process.exit(0),
      (error: unknown) => {
        log.error({ error }, "shutdown failed");
        process.exit(exitFailure);
      },
    );
  };
  process.on("SIGTERM", leave);
  process.on("SIGINT", leave);
}

function whyNotListening(error: unknown, config: Config): string {
  const isAdmin = config.admin !== undefined && isAbout(error, config.admin);
  const { port, host } = (isAdmin && config.admin) || config;
  const name = isAdmin ? "SKEIN_ADMIN" : "SKEIN";
  switch (error instanceof Error && "code" in error ? error.code : undefined) {
    case "EADDRINUSE":
      return (
        `Port ${port} is in use, perhaps by another Skein. Stop that program, or choose another ` +
        `port: ${name}_PORT=${port === 65_535 ? 8787 : port + 1}`
      );
    case "EACCES":
      return (
        `This user may not listen on port ${port} (ports below 1024 are privileged). ` +
        `Choose another: ${name}_PORT=8787`
      );
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `${host} is not an address of this machine. Choose another: ${name}_HOST=127.0.0.1`;
    default:
      return `Skein cannot listen on ${host}, port ${port}: ${messageOf(error)}`;
  }
}

/**
 * Whether a listen error concerns this address. It names either the port or the unresolved host.
 */
function isAbout(error: unknown, { port, host }: { port: number; host: string }): boolean {
  if (!(error instanceof Error)) return false;
  if ("port" in error) return error.port === port;
  return "hostname" in error && error.hostname === host;
}

// A hoisted declaration, because `main` runs before the end of this file is evaluated.
function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
