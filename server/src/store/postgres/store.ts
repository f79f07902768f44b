/**
 * The `RelayStore` for a PostgreSQL database that many relays share. Any relay may write to any log
 * at any time, so the database is the only source of truth.
 *
 * Frequent writes (batches and registers) are batched by `group-commit.ts`. Other writes get their own
 * transaction, and are ordered with the batched writes of the same space. Everything runs on the
 * event loop, since encoding costs no more than posting to a worker would.
 */
import type { Metric } from "prom-client";
import type { Random } from "@skein/shared/env.ts";
import type { BlobId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { bodyBytes, type Batch } from "@skein/shared/log/entry.ts";
import type {
  Appended,
  Begun,
  LogBase,
  LogHead,
  Split,
  SplitOff,
  StoredRegister,
  VerifiedBatch,
} from "@skein/shared/log/store.ts";
import { type Bucket, withBucket } from "../../blobs/bucket.ts";
import { LeasedBlobs, type ListedBlob, type ReclaimScope } from "../../blobs/leased-blobs.ts";
import { relaySuite } from "../../base/suite.ts";
import type { Job } from "../../base/sweeper.ts";
import { systemEnv } from "../../base/system-env.ts";
import { postgresPushStore } from "./push-store.ts";
import type { PushStore } from "../push-store.ts";
import { PostgresYjsStore } from "./yjs-store.ts";
import type { YjsStore } from "../yjs-store.ts";
import { GroupCommit } from "../group-commit.ts";
import { KeyedQueue } from "../keyed-queue.ts";
import { postgresBlobBytes } from "./blob-bytes.ts";
import { blobTable } from "./blobs.ts";
import { putCertificate, readCertificate } from "./certificates.ts";
import { begin, dropBodies, split } from "./cuts.ts";
import { Database, type DatabaseOptions, isOutage } from "./database.ts";
import { peekInvite, putInvite, revokeInvite, useInvite } from "./invites.ts";
import { hashes, heads, read } from "./logs.ts";
import { deleteExpiry, dueExpiries, putExpiries } from "./expiries.ts";
import { dueCommands, commandDone, putCommand, readCommand } from "./commands.ts";
import { putMarkers, putRotation, rotationsAfter } from "./rotations.ts";
import { dropRegisters, registers } from "./registers.ts";
import { postgresRegistry } from "./registry.ts";
import type { Registry } from "../registry.ts";
import { checkStore } from "../startup-checks.ts";
import { prepareDatabase } from "./schema.ts";
import { KnownUsages, Quotas, readUsage } from "./usage.ts";
import { type Write, writeAll, type Written } from "./writes.ts";
import { type PutBlob } from "../../blobs/blob-bytes.ts";
import { QuotaExceeded, StoreUnavailable } from "../../base/store-errors.ts";
import {
  type BodyChange,
  type DueCommand,
  type FoundInvite,
  type DroppedBody,
  type Invite,
  noBounds,
  type OrderPlace,
  type PutInvite,
  type RestoredBody,
  restoredBytes,
  type RelayStore,
  type SpaceBounds,
  type StoredCertificate,
  type StoredCommand,
  type KeyChange,
  StoreRefused,
  type Usage,
  type Sponsoring,
} from "../store.ts";
import { Heartbeat } from "./heartbeat.ts";
import { clearSponsor, sponsorSpace } from "./sponsors.ts";
import type { InboxFilter } from "@skein/shared/log/addressed.ts";
import type { RetiredGroup } from "@skein/shared/protocol/retirement.ts";

export interface PostgresOptions extends DatabaseOptions {
  readonly random?: Random;
  /** Stores the bytes of blobs in S3 instead. */
  readonly bucket?: Bucket | undefined;
  readonly bounds?: SpaceBounds;
  /** Called with the number of missing or corrupted blobs, which devices will upload again. */
  readonly onBlobsLost?: (count: number) => void;
  /** Limits on pending calls and their bytes. Above them, calls reject as "busy". */
  readonly waitingCallsMax?: number;
  readonly waitingBytesMax?: number;
  /** How long to wait for a database that is still starting, as after a reboot. */
  readonly startingWithinMs?: number;
}

const defaultStartingWithinMs = 30_000;

/** About the backlog of a one-second database stall under full load. */
const defaultWaitingCallsMax = 16_384;
const defaultWaitingBytesMax = 33_554_432;

/** Each transaction has a fixed cost, so they are limited to a few hundred per second. */
const paceMs = 3;
/** Below that rate on average, a write waits for no timer. */
const commitBurst = 32;
const commitCallsMax = 1_000;

export class PostgresStore implements RelayStore {
  /** Generic Yjs rooms, in the same database. */
  readonly yjs: YjsStore;
  readonly push: PushStore;
  /** Background jobs for the relay's sweeper. */
  readonly upkeep: readonly Job[];
  readonly registry: Registry;
  readonly #database: Database;
  readonly #heartbeat: Heartbeat;
  readonly #blobs: LeasedBlobs;
  readonly #bounds: SpaceBounds;
  readonly #usages: KnownUsages;
  readonly #callsMax: number;
  readonly #bytesMax: number;
  readonly #commits: GroupCommit<Write, Written>;
  readonly #unbatched = new KeyedQueue<string>();
  #waitingCalls = 0;
  #waitingBytes = 0;
  /** True after a failed write. `ping` then attempts a write. */
  #isFailing = false;
  #closed: Promise<void> | undefined;
  #onIdle = (): void => {};

  /** Opens the store at `url`, or returns the reason why it cannot. */
  static async open(options: PostgresOptions): Promise<PostgresStore | StoreRefused> {
    try {
      await prepareDatabase(options.url, options.startingWithinMs ?? defaultStartingWithinMs);
      const store = new PostgresStore(options);
      await store.#heartbeat.start();
      const refused = await checkStore(store.registry, options.bucket);
      if (refused !== undefined) await store.close();
      return refused ?? store;
    } catch (error) {
      if (error instanceof StoreRefused) return error;
      throw error;
    }
  }

  private constructor(options: PostgresOptions) {
    const { clock, random = systemEnv.random, bounds = noBounds, onBlobsLost: onLost } = options;
    this.#database = new Database(options);
    this.#heartbeat = new Heartbeat(this.#database);
    this.push = postgresPushStore(this.#database);
    this.yjs = new PostgresYjsStore(this.#database);
    this.registry = postgresRegistry(this.#database);
    const { bytes, upkeep } = withBucket(postgresBlobBytes(this.#database), options.bucket);
    this.#blobs = new LeasedBlobs({
      table: blobTable(this.#database, bounds),
      bytes,
      env: { clock, random },
      suite: relaySuite(),
      ...(onLost && { onLost }),
    });
    this.upkeep = [this.#blobs.stocktaking, ...upkeep];
    this.#bounds = bounds;
    this.#usages = new KnownUsages(clock);
    this.#callsMax = options.waitingCallsMax ?? defaultWaitingCallsMax;
    this.#bytesMax = options.waitingBytesMax ?? defaultWaitingBytesMax;
    this.#commits = new GroupCommit<Write, Written>({
      commit: (writes) => this.#commit(writes),
      isCallAtFault: (error) => !isOutage(error),
      paceMs,
      burst: commitBurst,
      callsMax: commitCallsMax,
    });
  }

  get metrics(): readonly Metric[] {
    return this.#database.metrics;
  }

  // Logs and registers

  heads(space: SpaceTag): Promise<readonly LogHead[]> {
    return this.#admit(0, () => heads(this.#database, space));
  }

  append(space: SpaceTag, batches: readonly VerifiedBatch[]): Promise<readonly Appended[]> {
    let bytes = 0;
    for (const batch of batches) bytes += bodyBytes(batch);
    return this.#write({ kind: "runs", space, batches }, bytes) as Promise<readonly Appended[]>;
  }

  begin(space: SpaceTag, bases: readonly LogBase[]): Promise<readonly Begun[]> {
    return this.#cut(space, 0, async () => {
      const outcomes: Begun[] = [];
      for (const base of bases) outcomes.push(await begin(this.#database, space, base));
      return outcomes;
    });
  }

  split(space: SpaceTag, wanted: Split): Promise<SplitOff> {
    const bytes = wanted.proof === undefined ? 0 : bodyBytes(wanted.proof);
    return this.#cut(space, bytes, () =>
      this.#database.transact((session) => {
        // A split invalidates the cached usage, so use a throwaway cache.
        const quotas = new Quotas(this.#bounds, new KnownUsages({ now: () => 0 }));
        return split(session, space, wanted, quotas);
      }),
    );
  }

  async restoreBodies(
    space: SpaceTag,
    log: ReplicaId,
    bodies: readonly RestoredBody[],
  ): Promise<void> {
    const { bytes } = await this.usage(space);
    if (bytes + restoredBytes(bodies) > this.#bounds.bytesMax) throw new QuotaExceeded();
    await this.dropBodies(space, log, bodies);
  }

  dropBodies(space: SpaceTag, log: ReplicaId, bodies: readonly BodyChange[]): Promise<void> {
    return this.#cut(space, 0, () =>
      this.#database.transact((session) => dropBodies(session, space, log, bodies)),
    );
  }

  read(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    bytesMax: number,
  ): Promise<Batch | undefined> {
    return this.#admit(0, () => read(this.#database, space, replica, first, bytesMax));
  }

  hashes(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<readonly Uint8Array[]> {
    return this.#admit(0, () => hashes(this.#database, space, replica, first, last));
  }

  registers(space: SpaceTag): Promise<readonly StoredRegister[]> {
    return this.#admit(0, () => registers(this.#database, space));
  }

  dropRegisters(space: SpaceTag, groups: readonly RetiredGroup[]): Promise<void> {
    return this.#inOrder(space, 0, () => dropRegisters(this.#database, space, groups));
  }

  addressedRegisters(space: SpaceTag, filter: InboxFilter): Promise<readonly StoredRegister[]> {
    return this.#admit(0, () => registers(this.#database, space, filter));
  }

  putRegisters(space: SpaceTag, given: readonly StoredRegister[]): Promise<readonly boolean[]> {
    let bytes = 0;
    for (const register of given) bytes += register.bytes.length;
    const write = { kind: "registers", space, registers: given } as const;
    return this.#write(write, bytes) as Promise<readonly boolean[]>;
  }

  // Certificates and quotas

  certificate(space: SpaceTag): Promise<StoredCertificate | undefined> {
    return this.#admit(0, () => readCertificate(this.#database, space));
  }

  putCertificate(
    space: SpaceTag,
    certificate: StoredCertificate,
    before?: Uint8Array,
  ): Promise<StoredCertificate> {
    return this.#inOrder(space, certificate.bytes.length, () =>
      putCertificate(this.#database, space, certificate, before),
    );
  }

  sponsorSpace(
    space: SpaceTag,
    sponsor: SpaceTag,
    countMax: number,
    activeSinceMs = 0,
  ): Promise<Sponsoring> {
    return this.#inOrder(sponsor, 0, () =>
      this.#database.transact((session) =>
        sponsorSpace(session, space, sponsor, countMax, activeSinceMs),
      ),
    );
  }

  clearSponsor(space: SpaceTag): Promise<void> {
    return this.#inOrder(space, 0, () => clearSponsor(this.#database, space));
  }

  putRotation(space: SpaceTag, change: KeyChange): Promise<boolean> {
    return this.#inOrder(space, change.bytes.length, () =>
      this.#database.transact((session) => putRotation(session, space, change)),
    );
  }

  rotations(space: SpaceTag, previous: Uint8Array): Promise<readonly Uint8Array[]> {
    return this.#admit(0, () => rotationsAfter(this.#database, space, previous));
  }

  putMarkers(space: SpaceTag, keys: readonly Uint8Array[]): Promise<void> {
    return this.#inOrder(space, 0, () => putMarkers(this.#database, space, keys));
  }

  usage(space: SpaceTag): Promise<Usage> {
    return this.#admit(0, () => readUsage(this.#database, space));
  }

  // Blobs

  keepBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]> {
    return this.#admit(0, () => this.#blobs.keep(space, ids, untilMs));
  }

  putBlob(space: SpaceTag, id: BlobId, bytes: Uint8Array, untilMs: number): Promise<PutBlob> {
    return this.#admit(bytes.length, () => this.#blobs.put(space, id, bytes, untilMs));
  }

  blob(space: SpaceTag, id: BlobId): Promise<Uint8Array | undefined> {
    return this.#admit(0, () => this.#blobs.get(space, id));
  }

  dropBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<number> {
    return this.#admit(0, () => this.#blobs.drop(space, ids, untilMs));
  }

  listBlobs(space: SpaceTag, countMax: number): Promise<readonly ListedBlob[]> {
    return this.#admit(0, () => this.#blobs.list(space, countMax));
  }

  reclaimBlobs(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<number> {
    return this.#admit(0, () => this.#blobs.reclaim(scope, endedByMs, countMax));
  }

  sweepBlobs(nowMs: number, countMax: number): Promise<number> {
    return this.#admit(0, () => this.#blobs.sweep(nowMs, countMax));
  }

  // Orders (signed commands to prune logs)

  putExpiries(
    space: SpaceTag,
    log: ReplicaId,
    bodies: readonly DroppedBody[],
    dueMs: number,
  ): Promise<void> {
    return this.#inOrder(space, 0, () => putExpiries(this.#database, space, log, bodies, dueMs));
  }

  async eraseExpired(nowMs: number, countMax: number): Promise<number> {
    const due = await this.#admit(0, () => dueExpiries(this.#database, nowMs, countMax));
    for (const expiry of due) {
      await this.dropBodies(expiry.space, expiry.log, [expiry.body]);
      await this.#admit(0, () => deleteExpiry(this.#database, expiry));
    }
    return due.length;
  }

  putCommand(space: SpaceTag, command: StoredCommand): Promise<StoredCommand> {
    return this.#inOrder(space, command.bytes.length, () =>
      putCommand(this.#database, space, command),
    );
  }

  command(space: SpaceTag): Promise<StoredCommand | undefined> {
    return this.#admit(0, () => readCommand(this.#database, space));
  }

  dueCommands(nowMs: number, countMax: number, after?: OrderPlace): Promise<readonly DueCommand[]> {
    return this.#admit(0, () => dueCommands(this.#database, nowMs, countMax, after));
  }

  commandDone(space: SpaceTag, number: number): Promise<void> {
    return this.#inOrder(space, 0, () => commandDone(this.#database, space, number));
  }

  // Invites

  putInvite(space: SpaceTag, invite: Invite, nowMs: number): Promise<PutInvite> {
    return this.#inOrder(space, invite.preview.length + invite.keys.length, () =>
      this.#database.transact((session) => putInvite(session, space, invite, nowMs)),
    );
  }

  revokeInvite(space: SpaceTag, codeHash: Uint8Array): Promise<boolean> {
    return this.#inOrder(space, 0, () => revokeInvite(this.#database, space, codeHash));
  }

  peekInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite> {
    return this.#admit(0, () => peekInvite(this.#database, codeHash, nowMs));
  }

  useInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite> {
    return this.#admit(0, () => useInvite(this.#database, codeHash, nowMs));
  }

  // Health and lifecycle

  ping(): Promise<void> {
    return this.#admit(0, async () => {
      await this.#database.ping(this.#isFailing);
      this.#isFailing = false;
    });
  }

  /** Waits for pending calls. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#onIdle = resolve;
    if (this.#waitingCalls > 0) await promise;
    await this.#heartbeat.stop();
    await this.#database.close();
  }

  /** Every call passes through here. Rejects if the store is closed or too many are pending. */
  #admit<T>(bytes: number, work: () => Promise<T>): Promise<T> {
    if (this.#closed !== undefined) {
      return Promise.reject(new StoreUnavailable("closed", "the store is closed"));
    }
    if (this.#waitingCalls >= this.#callsMax || this.#waitingBytes + bytes > this.#bytesMax) {
      const message = `${this.#waitingCalls} calls are waiting for the database`;
      return Promise.reject(new StoreUnavailable("busy", message));
    }
    this.#waitingCalls++;
    this.#waitingBytes += bytes;
    const leave = (): void => {
      this.#waitingCalls--;
      this.#waitingBytes -= bytes;
      if (this.#waitingCalls === 0) this.#onIdle();
    };
    return work().then(
      (answer) => {
        leave();
        return answer;
      },
      (error: unknown) => {
        leave();
        throw asRejection(error);
      },
    );
  }

  #inOrder<T>(key: string, bytes: number, work: () => Promise<T>): Promise<T> {
    return this.#admit(bytes, () => this.#unbatched.run(key, work));
  }

  /** Runs a log change other than an append, after the space's pending appends. */
  #cut<T>(space: SpaceTag, bytes: number, work: () => Promise<T>): Promise<T> {
    const before = this.#commits.settled((write) => write.space === space);
    return this.#inOrder(space, bytes, async () => {
      await before;
      try {
        return await work();
      } finally {
        this.#usages.forget(space);
      }
    });
  }

  #write(write: Write, bytes: number): Promise<Written> {
    return this.#admit(bytes, () => {
      const before = this.#unbatched.settled(write.space);
      return before === undefined
        ? this.#commits.add(write)
        : before.then(() => this.#commits.add(write));
    });
  }

  async #commit(writes: readonly Write[]): Promise<readonly (Written | QuotaExceeded)[]> {
    try {
      const newQuotas = () => new Quotas(this.#bounds, this.#usages);
      const written = await writeAll(this.#database, writes, newQuotas);
      this.#isFailing = false;
      void this.#usages.renew(this.#database);
      return written;
    } catch (error) {
      this.#isFailing ||= isOutage(error);
      throw error;
    }
  }
}

function asRejection(error: unknown): Error {
  if (error instanceof StoreUnavailable || error instanceof QuotaExceeded) return error;
  const message = error instanceof Error ? error.message : String(error);
  return new StoreUnavailable("failed", message, { cause: error });
}
