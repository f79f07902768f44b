/**
 * Assembles a relay from its store, bus, rooms, WebSockets and HTTP routes. `main.ts` calls it with
 * real components. Tests pass an in-memory store, small limits and a fake clock.
 */
import { setTimeout as delay } from "node:timers/promises";
import { Server as TlsServer } from "node:tls";
import type { Metric } from "prom-client";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { Env } from "@skein/shared/env.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { Admin } from "./admin/admin.ts";
import type { AppFiles } from "./http/app-files.ts";
import { BlobRoutes } from "./http/blob-routes.ts";
import type { Bus } from "./bus/bus.ts";
import type { Config } from "./base/config.ts";
import { limitConnectionsPerAddress } from "./net/connection-limit.ts";
import { drain, drainLongestMs } from "./http/drain.ts";
import { ClusterBalancer, stepsPerRound } from "./http/cluster-balancer.ts";
import { SignatureCheckQueue } from "./limits/signature-check-queue.ts";
import {
  brokenRequestHandler,
  createServer,
  requestHandler,
  secureContextOf,
} from "./http/http.ts";
import { listen } from "./net/listen.ts";
import { type RelayLimits, relayLimits, withoutRates } from "./limits/limits.ts";
import type { Log } from "./base/log.ts";
import { Meter } from "./base/meter.ts";
import { Metrics } from "./admin/metrics.ts";
import { NewSpaces } from "./http/new-spaces.ts";
import { Origins } from "./net/origins.ts";
import { pacedStore, SpaceTooFast } from "./store/paced-store.ts";
import { memoryRate, type NewRate } from "./limits/rate.ts";
import { type PushOptions, PushRoutes } from "./http/push-routes.ts";
import { type BackupStatus, Readiness } from "./http/readiness.ts";
import { Relay, type RelayOptions } from "./sync/relay.ts";
import { Sockets } from "./http/socket.ts";
import { SpaceStorage } from "./http/space-storage.ts";
import { QuotaExceeded, StoreUnavailable } from "./base/store-errors.ts";
import { type RelayStore } from "./store/store.ts";
import { blockedMessage, isBlockedError, type Registry } from "./store/registry.ts";
import { SpaceWatch } from "./sync/space-watch.ts";
import { newStoreTimes, timedStore } from "./store/timed.ts";
import { relaySuite } from "./base/suite.ts";
import { type Job, Sweeper, type Wake } from "./base/sweeper.ts";
import { systemEnv } from "./base/system-env.ts";
import type { Tls } from "./base/tls-files.ts";
import { TokenBucket } from "./limits/token-bucket.ts";
import { TurnRoutes } from "./http/turn-routes.ts";
import { visitors } from "./net/visitor.ts";
import { YjsRooms, type YjsRoomsOptions } from "./yjs/rooms.ts";

export interface ServeOptions {
  readonly config: Pick<
    Config,
    "host" | "port" | "origins" | "otherRelays" | "tls" | "sessionsMax"
  > &
    Partial<
      Pick<
        Config,
        | "admin"
        | "appOrigins"
        | "drainNoticeMs"
        | "isUnlimited"
        | "proxies"
        | "retentionMs"
        | "idleSpaceDays"
        | "spaceBytesMax"
        | "spaceFileBytesMax"
        | "spaceToken"
        | "memberSpacesMax"
        | "stunServers"
        | "turn"
      >
    >;
  /** Without it, generic Yjs rooms are off. */
  readonly yjs?: Pick<YjsRoomsOptions, "access" | "store" | "roomBytesMax" | "bytesMax">;
  /** Without it Web Push is off. */
  readonly push?: PushOptions | undefined;
  /** The store and the bus are closed with the relay. */
  readonly store: RelayStore;
  readonly bus: Bus;
  readonly app: AppFiles | undefined;
  readonly log: Log;
  readonly limits?: RelayLimits;
  readonly env?: Env;
  /** Creates rate limits. A cluster passes shared ones. */
  readonly newRate?: NewRate;
  /** Metrics of optional components. */
  readonly metrics?: readonly Metric[];
  /** The store's own background jobs. */
  readonly upkeep?: readonly Job[];
  /** Given for a store that `skein admin` can manage. */
  readonly registry?: Registry;
  /** Given if `config.spaceToken` is generated, and so can be replaced while the relay runs. */
  readonly currentToken?: (() => Promise<string | undefined>) | undefined;
  /** Given if automatic backups are on. */
  readonly backupStatus?: (() => BackupStatus) | undefined;
}

export interface RunningRelay {
  readonly port: number;
  /** The URL to open in a browser. */
  readonly address: string;
  readonly relay: Relay;
  readonly sockets: Sockets;
  /** The metrics port, if metrics are served. */
  readonly adminPort: number | undefined;
  /** New connections get this certificate. Open ones are not affected. */
  readonly setCertificate: (tls: Tls) => void;
  /** Tells clients to reconnect, finishes pending writes and releases all resources. Idempotent. */
  close(): Promise<void>;
  /** If `close` takes longer than this, it has hung. */
  readonly closesWithinMs: number;
}

/** Resolves once the relay is listening, or rejects with the system error. */
export async function serve(options: ServeOptions): Promise<RunningRelay> {
  const { config, bus, app, log, env = systemEnv, newRate = memoryRate } = options;
  const { isUnlimited = false, drainNoticeMs: noticeMs = 0 } = config;
  const limited = options.limits ?? relayLimits;
  const limits = isUnlimited ? withoutRates(limited) : limited;
  const storeTimes = config.admin && newStoreTimes();
  const store = storeTimes ? timedStore(options.store, storeTimes) : options.store;
  const server = createServer(config.tls, limits);
  server.maxConnections = config.sessionsMax + limits.httpConnectionsMax;
  const port = await listen(server, config.port, config.host);
  const admin =
    config.admin &&
    (await Admin.open(config.admin, log).catch((error: unknown) => {
      server.close();
      throw error;
    }));

  const encrypted = config.tls !== undefined;
  const origins = new Origins({
    listed: config.origins,
    apps: config.appOrigins,
    host: config.host,
    port,
    encrypted,
  });
  const visitorOf = visitors({ proxies: config.proxies, log });
  const meter = new Meter();
  const onBug = (error: unknown): void => log.error({ error }, "internal error");
  let closing: Promise<void> | undefined;
  const isDraining = (): boolean => closing !== undefined;
  const suite = relaySuite();
  const now = (): number => env.clock.now();
  /** Options shared by all components that handle client requests. */
  const common = { limits, newRate, visitorOf, origins, meter, log, now };
  const watch = options.registry && new SpaceWatch(options.registry, env.clock);
  const paced = pacedStore(
    store,
    newRate("space-bytes", limits.spaceBytesPerMinute),
    watch?.onWrite,
  );
  const explained = (error: unknown) => explain(error, log);
  const storage = new SpaceStorage({ store, config, limits, now });
  const signatureChecks = new SignatureCheckQueue(env.clock, limits);
  const relay: Relay = new Relay({
    env,
    suite,
    store: paced,
    bus,
    explain: explained,
    turnToCheck: () => signatureChecks.next(),
    maySendEphemeral: ephemeralRateLimit(limits, env, meter),
    helloSignatures: {
      perSecond: limits.helloSignaturesPerSecond,
      burst: limits.helloSignaturesBurst,
    },
    ...(config.retentionMs !== undefined && { retentionMs: config.retentionMs }),
    leaseMs: limits.leaseMs,
    ...(watch && { onVisit: watch.onWrite }),
    takesNewSpaces: config.spaceToken === undefined,
    onEnded: (connection, end) => sockets.ended(connection, end),
    onBug,
  });
  const yjs =
    options.yjs === undefined || options.yjs.access.mode === "off"
      ? undefined
      : new YjsRooms({ ...options.yjs, bus, env, limits, meter, log, isDraining });
  const sockets = new Sockets({
    ...common,
    env,
    sessionsMax: config.sessionsMax,
    isDraining,
    connect: (wire, origin) => relay.connect(wire, origin),
    yjs,
    onBug,
  });
  const push =
    options.push &&
    new PushRoutes({ ...common, suite, store, bus, explain: explained, push: options.push });
  server.on(
    "request",
    requestHandler({
      ...common,
      app,
      store,
      readiness: new Readiness({
        store,
        bus,
        limits,
        isUnlimited,
        isDraining,
        clock: env.clock,
      }),
      backupStatus: options.backupStatus,
      newSpaces: new NewSpaces({
        ...common,
        suite,
        store,
        token: config.spaceToken,
        currentToken: options.currentToken,
        memberSpacesMax: config.memberSpacesMax,
      }),
      blobs: new BlobRoutes({ ...common, suite, store: paced, storage, explain: explained }),
      push,
      turn: new TurnRoutes({ ...common, suite, store, explain: explained, turn: config.turn }),
      otherRelays: config.otherRelays,
      stunServers: config.stunServers ?? [],
      yjsMode: yjs?.mode ?? "off",
    }),
  );
  server.on("upgrade", (request, socket, head) => sockets.upgrade(request, socket, head));
  server.on("error", (error) => log.error({ error }, "the server failed"));
  const onCut = (): void => void meter.dropped++;
  server.on("drop", onCut);
  limitConnectionsPerAddress(server, {
    countMax: limits.connectionsPerAddressMax + limits.httpConnectionsPerAddressMax,
    proxies: config.proxies,
    onCut,
  });
  server.on("clientError", brokenRequestHandler(meter));

  const balancer = new ClusterBalancer({ bus, sockets, env, limits });
  const clusterStepMs = limits.clusterRoundMs / stepsPerRound;
  const evict = (space: SpaceTag): void => relay.evict(space, blockedMessage);
  const sweeper = new Sweeper({
    jobs: [
      {
        name: "expired blobs",
        everyMs: limits.sweepEveryMs,
        countMax: limits.sweepBlobsMax,
        slice: (countMax) => storage.sweep(countMax),
      },
      {
        name: "entries due for pruning",
        everyMs: limits.sweepEveryMs,
        countMax: limits.sweepCommandsMax,
        slice: (countMax) => relay.carryOutCommands(countMax),
      },
      {
        name: "expired messages",
        everyMs: limits.sweepEveryMs,
        countMax: limits.sweepBlobsMax,
        slice: (countMax) => store.eraseExpired(now(), countMax),
      },
      {
        name: "changes from other relays",
        everyMs: limits.lookRoundMs,
        firstMs: limits.lookRoundMs,
        countMax: limits.looksPerSliceMax,
        slice: async (countMax) => relay.lookAround(countMax),
      },
      {
        name: "cluster balancing",
        everyMs: clusterStepMs,
        firstMs: clusterStepMs,
        countMax: Number.POSITIVE_INFINITY,
        slice: async () => balancer.step(),
      },
      {
        name: "activity of connected spaces",
        everyMs: limits.sweepEveryMs,
        countMax: 1,
        slice: async () => {
          for (const space of relay.openSpaces) watch?.onWrite(space);
          return 0;
        },
      },
      ...(watch ? [watch.job(limits.sweepBlockedEveryMs, evict)] : []),
      {
        name: "push subscriptions whose lease has ended",
        everyMs: limits.sweepEveryMs,
        countMax: limits.sweepBlobsMax,
        slice: async (countMax) => options.push?.store.sweep(now(), countMax) ?? 0,
      },
      ...(options.upkeep ?? []),
    ],
    wake,
    firstMs: limits.sweepFirstMs,
    pauseMs: limits.sweepPauseMs,
    onFailed: ({ name }, error) => {
      const isExpected = error instanceof StoreUnavailable;
      log[isExpected ? "warn" : "error"]({ error, job: name }, "a sweep failed");
    },
  });

  if (admin && storeTimes) {
    admin.show(
      new Metrics({
        meter,
        relay,
        sockets,
        bus,
        cluster: balancer,
        yjs,
        storeTimes,
        isDraining,
        sessionsMax: config.sessionsMax,
        backupStatus: options.backupStatus,
        others: options.metrics ?? [],
      }),
    );
  }

  async function close(): Promise<void> {
    balancer.leave();
    const swept = sweeper.close();
    const scheduledSent = push?.scheduledSender.close();
    signatureChecks.close();
    await drain({ sockets, limits, noticeMs, random: env.random, wait: delay });
    await until(() => sockets.size === 0, limits.closeMs);
    sockets.close();
    await push?.held.flush();
    // Wait for verified data to be stored. A room closes once its writes have finished.
    const roomCount = (): number => relay.roomCount + (yjs?.roomCount ?? 0);
    await until(() => roomCount() === 0 && push?.queue.isIdle !== false, limits.closeMs / 3);
    push?.queue.close();
    relay.close();
    await yjs?.close();
    const closed = new Promise((resolve) => server.close(resolve));
    server.closeAllConnections();
    await closed;
    await swept;
    await scheduledSent;
    await watch?.flush().catch(explained);
    await bus.close();
    await store.close();
    admin?.close();
  }

  return {
    port,
    address: origins.shown(env.clock.now()),
    closesWithinMs: drainLongestMs(limits, noticeMs),
    adminPort: admin?.port,
    relay,
    sockets,
    setCertificate(tls) {
      if (server instanceof TlsServer) server.setSecureContext(secureContextOf(tls));
    },
    close: () => (closing ??= close()),
  };
}

const wake: Wake = (afterMs, run) => {
  const timer = setTimeout(run, afterMs).unref();
  return () => clearTimeout(timer);
};

/** Converts a store error to the code, retry delay and message for the client. */
function explain(error: unknown, log: Log): ReturnType<RelayOptions["explain"]> {
  if (isBlockedError(error)) {
    return { code: codes.forbidden, retryAfterMs: 0, detail: blockedMessage };
  }
  if (error instanceof QuotaExceeded) {
    return { code: codes.quota, retryAfterMs: 0, detail: error.message };
  }
  if (error instanceof SpaceTooFast) {
    return { code: codes.tooFast, retryAfterMs: error.retryAfterMs, detail: error.message };
  }
  const isExpected = error instanceof StoreUnavailable;
  if (isExpected) log.warn({ error }, "the store is unreachable");
  else log.error({ error }, "internal error in the store");
  // A database restart is brief. Clients back off by themselves if the failure repeats.
  const retryAfterMs = isExpected ? 1_000 : 5_000;
  return { code: codes.unavailable, retryAfterMs, detail: "the relay's store is unavailable" };
}

/** The number of spaces with a limiter for ephemeral messages. Evicting an idle one is free. */
const ephemeralBucketsMax = 10_000;

function ephemeralRateLimit(
  limits: RelayLimits,
  env: Env,
  meter: Meter,
): NonNullable<RelayOptions["maySendEphemeral"]> {
  const rate = { perSecond: limits.ephemeralsPerSecond, burst: limits.ephemeralsBurst };
  const buckets = new RecentMap<SpaceTag, TokenBucket>(ephemeralBucketsMax);
  return (space, copies) => {
    const now = env.clock.now();
    const bucket = buckets.get(space) ?? new TokenBucket(rate, now);
    buckets.set(space, bucket);
    const may = bucket.tryTake(copies, now);
    if (!may) meter.ephemeralsLost.add("space_too_fast");
    return may;
  };
}

/** Polls until the condition holds or the time is up. */
async function until(condition: () => boolean, withinMs: number): Promise<void> {
  const stepMs = 10;
  for (let passedMs = 0; passedMs < withinMs && !condition(); passedMs += stepMs) {
    await new Promise((resolve) => setTimeout(resolve, stepMs));
  }
}
