/**
 * The relay's entry point. It reads the settings, opens the store, listens, prints its address, and
 * shuts down gracefully on a signal.
 *
 *   node server/src/main.ts [--help]
 */
import { existsSync } from "node:fs";
import { recordPolicy } from "./admin/expiry-policy.ts";
import { describeLink, setupLink } from "./admin/setup-link.ts";
import { backUpBeforeMigration } from "./backups/before-migration.ts";
import { join } from "node:path";
import type { Metric } from "prom-client";
import { BackupSchedule } from "./backups/schedule.ts";
import { explainPort } from "./https/advice.ts";
import { AutomaticCertificate } from "./https/automatic-certificate.ts";
import { reloadCertificate } from "./https/supplied-certificate.ts";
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
import { openBucket } from "./blobs/open-bucket.ts";

/** Prints a message for the operator. Standard output is reserved for the address. */
const printError = (message: string): void => void process.stderr.write(`${message}\n`);

const exitFailure = 1;
const exitUsage = 2;

const privateNotice = "This relay is private. To create a space, run `skein admin link`.";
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
  const store = (await backUpOldSchema(config)) ?? (await openStore(config, log, exitWithError));
  if (store instanceof StoreRefused) {
    printError(store.message);
    return exitFailure;
  }
  const { registry } = store;
  const spaceToken = await spaceTokenOf(config, registry);
  const isGenerated = spaceToken !== config.spaceToken;
  const now = (): number => systemEnv.clock.now();
  const backups =
    config.backups &&
    new BackupSchedule({ backups: config.backups, store: config, registry, now, log });
  const { bus, newRate, metrics } = await openBus(config, log);
  let running: RunningRelay;
  const { tls, tlsPaths: paths } = config;
  const reloading =
    tls && paths
      ? [
          reloadCertificate({
            tls,
            paths,
            log,
            onCertificate: (next) => running.setCertificate(next),
          }),
        ]
      : [];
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
      upkeep: [...store.upkeep, ...reloading, ...(await expiryJobs(config, registry, log))],
      push: config.push && { ...config.push, store: store.push },
      registry,
      currentToken: isGenerated ? () => registry.state("token") : undefined,
      backupStatus: backups && (() => backups.status()),
    });
  } catch (error) {
    printError(whyNotListening(error, config));
    await bus.close();
    await store.close();
    return exitFailure;
  }
  shutDownOnSignal(running, log);
  // A folder that cannot be read is reported by the schedule.
  const abandoned = await backups?.abandonedBackup().catch(() => undefined);
  if (abandoned !== undefined) {
    printError(
      `The backups are of another database. If this relay lost its data, stop it and run ` +
        `\`skein admin restore ${abandoned}\`.`,
    );
  }
  void backups?.run();
  if (config.isPrivate) await registry.setState("address", running.address);
  await obtainCertificate(config, running);
  process.stdout.write(`Skein is at ${running.address}\n`);
  if (isGenerated || !import.meta.main) printError(config.isPrivate ? privateNotice : publicNotice);
  if (isGenerated) await printSetupLink(running.address, registry);
  return 0;
}

/** Resolves once a relay with a domain has a certificate, and keeps renewing it. */
async function obtainCertificate(config: Config, running: RunningRelay): Promise<void> {
  const { domain, dataFolder, host } = config;
  if (domain === undefined) return;
  const obtained = Promise.withResolvers<void>();
  void new AutomaticCertificate({
    domain,
    dataFolder,
    host,
    origin: running.address,
    now: Date.now,
    report: printError,
    onCertificate(tls) {
      running.setCertificate(tls);
      obtained.resolve();
    },
  }).run();
  await obtained.promise;
}

/** The link is a secret, so it is printed at one start only, and never into systemd's journal. */
async function printSetupLink(address: string, registry: Registry): Promise<void> {
  const { isTTY } = process.stderr;
  const isJournal = process.env["JOURNAL_STREAM"] !== undefined && !isTTY;
  const token = await registry.state("token");
  if (token === undefined || isJournal || (await registry.state("link-shown"))) return;
  await registry.setState("link-shown", new Date().toISOString());
  printError(describeLink(setupLink(address, token), isTTY));
}

/** A migration cannot be undone, so the relay does not start if the backup before it fails. */
async function backUpOldSchema(config: Config): Promise<StoreRefused | undefined> {
  const { backups, dataFolder, databaseUrl } = config;
  if (!backups || databaseUrl || !existsSync(join(dataFolder, "skein.db"))) return undefined;
  try {
    const path = await backUpBeforeMigration(dataFolder, backups.folder, Date.now());
    if (path !== undefined) printError(`Backed up to ${path} before migrating the database.`);
    return undefined;
  } catch (error) {
    if (error instanceof StoreRefused) return error;
    return new StoreRefused(
      `The database needs a migration, but the backup to ${backups.folder} failed: ` +
        `${messageOf(error)}. Nothing was changed. SKEIN_BACKUPS=off migrates without a backup.`,
    );
  }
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
  const bucket = await openBucket(s3, (text) => log.warn(text));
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
  const bucket = await openBucket(s3);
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
  const advice = config.domain && !isAdmin ? explainPort(error, port) : undefined;
  if (advice !== undefined) return advice;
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
