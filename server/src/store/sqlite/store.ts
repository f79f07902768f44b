/**
 * The `RelayStore` for a single relay: one SQLite file, with blob contents in files beside it.
 * SQLite runs in a worker so that disk waits never block the event loop. This class converts
 * arguments and results, `sqlite/batches.ts` groups calls into transactions, and `sqlite/tables.ts`
 * dispatches them to SQL.
 */
import type { Env } from "@skein/shared/env.ts";
import {
  type BlobId,
  bytesOfId,
  registerName,
  type ReplicaId,
  replicaId,
  type SpaceTag,
  spaceTag,
} from "@skein/shared/id/id.ts";
import { ifBranch } from "@skein/shared/log/branch.ts";
import type { Entry, Batch } from "@skein/shared/log/entry.ts";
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
import type { Bucket } from "../../blobs/bucket.ts";
import type { LeasedBlobs, ListedBlob, ReclaimScope } from "../../blobs/leased-blobs.ts";
import type { Job } from "../../base/sweeper.ts";
import { systemEnv } from "../../base/system-env.ts";
import type { PushStore } from "../push-store.ts";
import { sqlitePushStore } from "./push-store.ts";
import { SqliteYjsStore } from "./yjs-store.ts";
import type { YjsStore } from "../yjs-store.ts";
import {
  branchOf,
  branchRowOf,
  headOf,
  packBatch,
  unpackEntries,
  unpackHashes,
} from "../packing.ts";
import type { Registry } from "../registry.ts";
import { checkStore } from "../startup-checks.ts";
import { openBlobs, type SqliteBlobs } from "./leased-blobs.ts";
import { type AppendedRow } from "./logs.ts";
import { type BaseRow } from "./cuts.ts";
import { overQuota, type RegisterRow } from "./tables.ts";
import { StoreThread, type ThreadOptions } from "./thread.ts";
import { type PutBlob } from "../../blobs/blob-bytes.ts";
import { QuotaExceeded } from "../../base/store-errors.ts";
import {
  type DroppedBody,
  type DueCommand,
  type OrderPlace,
  type FoundInvite,
  type Invite,
  type PutInvite,
  type RestoredBody,
  restoredBytes,
  type RelayStore,
  type StoredCertificate,
  type StoredCommand,
  type KeyChange,
  StoreRefused,
  type Usage,
  type Sponsoring,
} from "../store.ts";
import type { InboxFilter } from "@skein/shared/log/addressed.ts";
import type { RetiredGroup } from "@skein/shared/protocol/retirement.ts";

export interface SqliteOptions extends ThreadOptions {
  readonly env?: Env;
  /** Stores the bytes of blobs in S3 instead. */
  readonly bucket?: Bucket | undefined;
  /** Called with the number of missing or corrupted blobs, which devices will upload again. */
  readonly onBlobsLost?: (count: number) => void;
}

export class SqliteStore implements RelayStore {
  /** This store's own background jobs. */
  readonly upkeep: readonly Job[];
  /** None, since the generic call durations are enough. */
  readonly metrics = [];
  /** Generic Yjs rooms, in the same file. */
  readonly yjs: YjsStore;
  readonly push: PushStore;
  readonly registry: Registry;
  readonly #thread: StoreThread;
  readonly #blobs: LeasedBlobs;
  readonly #bytesMax: number;
  #closed: Promise<void> | undefined;

  /** Opens the store in `folder`, or returns the reason why it cannot. */
  static async open(options: SqliteOptions): Promise<SqliteStore | StoreRefused> {
    const { folder, bucket, env = systemEnv, onBlobsLost: onLost } = options;
    const thread = await StoreThread.open(options);
    if (thread instanceof StoreRefused) return thread;
    const opened =
      (await checkStore(registryOf(thread), bucket)) ??
      (await openBlobs(thread, { folder, bucket, env, ...(onLost && { onLost }) }));
    if (!(opened instanceof StoreRefused))
      return new SqliteStore(thread, opened, options.bounds?.bytesMax);
    await thread.close();
    return opened;
  }

  private constructor(thread: StoreThread, { blobs, upkeep }: SqliteBlobs, bytesMax = Infinity) {
    this.#bytesMax = bytesMax;
    this.#thread = thread;
    this.#blobs = blobs;
    this.registry = registryOf(thread);
    this.upkeep = upkeep;
    this.push = sqlitePushStore(thread);
    this.yjs = new SqliteYjsStore(thread);
  }

  async heads(space: SpaceTag): Promise<readonly LogHead[]> {
    const rows = await this.#thread.call("heads", [bytesOfId(space)]);
    return rows.map(headOf);
  }

  async append(space: SpaceTag, batches: readonly VerifiedBatch[]): Promise<readonly Appended[]> {
    const rows = batches.map(packBatch);
    let bytes = 0;
    for (const row of rows) bytes += row.items.length + row.hashes.length;
    const [log, ...others] = new Set(batches.map(({ replica }) => replica));
    const only = others.length === 0 ? log : undefined;
    const outcomes = await this.#thread.call("append", [bytesOfId(space), rows], bytes, only);
    if (outcomes === overQuota) throw new QuotaExceeded();
    return outcomes.map(appendedOf);
  }

  async begin(space: SpaceTag, bases: readonly LogBase[]): Promise<readonly Begun[]> {
    const outcomes = await this.#thread.call("begin", [bytesOfId(space), bases.map(baseRowOf)]);
    return outcomes.map((row) => ({ ...row, head: headOf(row.head) }));
  }

  async split(space: SpaceTag, { replica, branch, into, proof }: Split): Promise<SplitOff> {
    const row = {
      replica: bytesOfId(replica),
      branch: branchRowOf(branch),
      into: bytesOfId(into),
      proof: proof && packBatch(proof),
    };
    const bytes = row.proof === undefined ? 0 : row.proof.items.length + row.proof.hashes.length;
    const outcome = await this.#thread.call("split", [bytesOfId(space), row], bytes);
    if (outcome.kind === "moved") return outcome;
    const { rest, proven } = outcome;
    const off = {
      kind: "split",
      rest: rest && headOf(rest),
      branch: headOf(outcome.branch),
    } as const;
    return proven === undefined ? off : { ...off, proven: headOf(proven) };
  }

  async read(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    bytesMax: number,
  ): Promise<Batch | undefined> {
    const found = await this.#thread.call("read", [
      bytesOfId(space),
      bytesOfId(replica),
      first,
      bytesMax,
    ]);
    if (found === undefined) return undefined;
    const entries: Entry[] = [];
    for (const piece of found.pieces) {
      for (const entry of unpackEntries(piece.first, piece.items)) entries.push(entry);
    }
    const { signature, branch } = found;
    return { replica, first, entries, signature, ...ifBranch(branch && branchOf(branch)) };
  }

  async hashes(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<readonly Uint8Array[]> {
    const args = [bytesOfId(space), bytesOfId(replica), first, last] as const;
    return unpackHashes(await this.#thread.call("hashes", [...args]));
  }

  registers(space: SpaceTag): Promise<readonly StoredRegister[]> {
    return this.#registers(space);
  }

  async dropRegisters(space: SpaceTag, groups: readonly RetiredGroup[]): Promise<void> {
    return this.#thread.call("dropRegisters", [bytesOfId(space), groups]);
  }

  addressedRegisters(space: SpaceTag, filter: InboxFilter): Promise<readonly StoredRegister[]> {
    return this.#registers(space, filter);
  }

  async #registers(space: SpaceTag, filter?: InboxFilter): Promise<readonly StoredRegister[]> {
    const rows = await this.#thread.call("registers", [bytesOfId(space), filter]);
    return rows.map((row) => ({
      ...row,
      replica: replicaId(row.replica),
      name: registerName(row.name),
    }));
  }

  async putRegisters(
    space: SpaceTag,
    registers: readonly StoredRegister[],
  ): Promise<readonly boolean[]> {
    const rows = registers.map(registerRowOf);
    let bytes = 0;
    for (const row of rows) bytes += row.bytes.length;
    const outcomes = await this.#thread.call("putRegisters", [bytesOfId(space), rows], bytes);
    if (outcomes === overQuota) throw new QuotaExceeded();
    return outcomes;
  }

  async certificate(space: SpaceTag): Promise<StoredCertificate | undefined> {
    return this.#thread.call("certificate", [bytesOfId(space)]);
  }

  async putCertificate(
    space: SpaceTag,
    { n, bytes, hash }: StoredCertificate,
    before?: Uint8Array,
  ): Promise<StoredCertificate> {
    const own = { n, bytes: bytes.slice(), hash: hash.slice() };
    const args = [bytesOfId(space), own, before?.slice()] as const;
    return this.#thread.call("putCertificate", [...args], bytes.length);
  }

  async usage(space: SpaceTag): Promise<Usage> {
    return this.#thread.call("usage", [bytesOfId(space)]);
  }

  keepBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]> {
    return this.#blobs.keep(space, ids, untilMs);
  }

  putBlob(space: SpaceTag, id: BlobId, bytes: Uint8Array, untilMs: number): Promise<PutBlob> {
    return this.#blobs.put(space, id, bytes, untilMs);
  }

  blob(space: SpaceTag, id: BlobId): Promise<Uint8Array | undefined> {
    return this.#blobs.get(space, id);
  }

  dropBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<number> {
    return this.#blobs.drop(space, ids, untilMs);
  }

  listBlobs(space: SpaceTag, countMax: number): Promise<readonly ListedBlob[]> {
    return this.#blobs.list(space, countMax);
  }

  reclaimBlobs(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<number> {
    return this.#blobs.reclaim(scope, endedByMs, countMax);
  }

  sweepBlobs(nowMs: number, countMax: number): Promise<number> {
    return this.#blobs.sweep(nowMs, countMax);
  }

  async restoreBodies(
    space: SpaceTag,
    log: ReplicaId,
    bodies: readonly RestoredBody[],
  ): Promise<void> {
    const { bytes } = await this.usage(space);
    if (bytes + restoredBytes(bodies) > this.#bytesMax) throw new QuotaExceeded();
    const rows = bodies.map(({ seq, hash, encrypted }) => ({
      seq,
      hash: hash.slice(),
      encrypted: encrypted.slice(),
    }));
    await this.#thread.call("dropBodies", [bytesOfId(space), bytesOfId(log), rows]);
  }

  async dropBodies(space: SpaceTag, log: ReplicaId, bodies: readonly DroppedBody[]): Promise<void> {
    await this.#thread.call("dropBodies", [bytesOfId(space), bytesOfId(log), bodies.map(copyOf)]);
  }

  putExpiries(
    space: SpaceTag,
    log: ReplicaId,
    bodies: readonly DroppedBody[],
    dueMs: number,
  ): Promise<void> {
    const rows = bodies.map(copyOf);
    return this.#thread.call("putExpiries", [bytesOfId(space), bytesOfId(log), rows, dueMs]);
  }

  eraseExpired(nowMs: number, countMax: number): Promise<number> {
    return this.#thread.call("eraseExpired", [nowMs, countMax]);
  }

  async sponsorSpace(
    space: SpaceTag,
    sponsor: SpaceTag,
    countMax: number,
    activeSinceMs = 0,
  ): Promise<Sponsoring> {
    return this.#thread.call("sponsorSpace", [
      bytesOfId(space),
      bytesOfId(sponsor),
      countMax,
      activeSinceMs,
    ]);
  }

  async clearSponsor(space: SpaceTag): Promise<void> {
    return this.#thread.call("clearSponsor", [bytesOfId(space)]);
  }

  async putRotation(space: SpaceTag, change: KeyChange): Promise<boolean> {
    const { n, bytes, hash } = change.certificate;
    const own = {
      previous: change.previous.slice(),
      next: change.next.slice(),
      bytes: change.bytes.slice(),
      before: change.before.slice(),
      certificate: { n, bytes: bytes.slice(), hash: hash.slice() },
    };
    return this.#thread.call("putRotation", [bytesOfId(space), own], own.bytes.length);
  }

  async rotations(space: SpaceTag, previous: Uint8Array): Promise<readonly Uint8Array[]> {
    return this.#thread.call("rotations", [bytesOfId(space), previous.slice()]);
  }

  async putMarkers(space: SpaceTag, keys: readonly Uint8Array[]): Promise<void> {
    return this.#thread.call("putMarkers", [bytesOfId(space), keys.map((key) => key.slice())]);
  }

  async putCommand(
    space: SpaceTag,
    { number, bytes, dueMs }: StoredCommand,
  ): Promise<StoredCommand> {
    const own = { number, bytes: bytes.slice(), dueMs };
    return this.#thread.call("putCommand", [bytesOfId(space), own], bytes.length);
  }

  async command(space: SpaceTag): Promise<StoredCommand | undefined> {
    return this.#thread.call("command", [bytesOfId(space)]);
  }

  async dueCommands(
    nowMs: number,
    countMax: number,
    after?: OrderPlace,
  ): Promise<readonly DueCommand[]> {
    const place = after && { ...after, space: bytesOfId(after.space) };
    const rows = await this.#thread.call("dueCommands", [nowMs, countMax, place]);
    return rows.map(({ space, command }) => ({ space: spaceTag(space), command }));
  }

  async commandDone(space: SpaceTag, number: number): Promise<void> {
    return this.#thread.call("commandDone", [bytesOfId(space), number]);
  }

  async putInvite(space: SpaceTag, invite: Invite, nowMs: number): Promise<PutInvite> {
    const { codeHash, expiresMs, uses, preview, keys } = invite;
    const own = {
      codeHash: codeHash.slice(),
      expiresMs,
      uses,
      preview: preview.slice(),
      keys: keys.slice(),
    };
    return this.#thread.call(
      "putInvite",
      [bytesOfId(space), own, nowMs],
      preview.length + keys.length,
    );
  }

  async revokeInvite(space: SpaceTag, codeHash: Uint8Array): Promise<boolean> {
    return this.#thread.call("revokeInvite", [bytesOfId(space), codeHash.slice()]);
  }

  async peekInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite> {
    return this.#thread.call("peekInvite", [codeHash.slice(), nowMs]);
  }

  async useInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite> {
    return this.#thread.call("useInvite", [codeHash.slice(), nowMs]);
  }

  ping(): Promise<void> {
    return this.#thread.ping();
  }

  /** Waits for pending calls, checkpoints the WAL and releases the lock. */
  close(): Promise<void> {
    this.#closed ??= this.#blobs.close().then(() => this.#thread.close());
    return this.#closed;
  }
}

const registryOf = (thread: StoreThread): Registry => ({
  blockedSpaces: async () => (await thread.call("blockedSpaces", [])).map(spaceTag),
  recordActivity: (spaces, nowMs) => thread.call("recordActivity", [spaces.map(bytesOfId), nowMs]),
  state: (name) => thread.call("state", [name]),
  initState: (name, value) => thread.call("initState", [name, value]),
  setState: (name, value) => thread.call("setState", [name, value]),
});

/** Copies the fields out of the received frame, for the same reason as `packBatch`. */
const registerRowOf = (register: StoredRegister): RegisterRow => ({
  replica: bytesOfId(register.replica),
  publicKey: register.publicKey.slice(),
  name: bytesOfId(register.name),
  number: register.number,
  bodyHash: register.bodyHash.slice(),
  bytes: register.bytes.slice(),
});

const baseRowOf = ({ replica, publicKey, seq, hash, branch }: LogBase): BaseRow => ({
  replica: bytesOfId(replica),
  publicKey: publicKey.slice(),
  seq,
  hash: hash.slice(),
  branch: branch && branchRowOf(branch),
});

const appendedOf = (row: AppendedRow): Appended =>
  row.kind === "gap" ? row : { ...row, head: headOf(row.head) };

const copyOf = ({ seq, hash, bodyHash }: DroppedBody): DroppedBody => ({
  seq,
  hash: hash.slice(),
  bodyHash: bodyHash.slice(),
});
