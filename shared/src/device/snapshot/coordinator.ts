/**
 * Coordinates one space's snapshots in the leader tab. It connects catching up (bootstrap.ts) and
 * idle maintenance (maintenance.ts) to the database, the network and the membership record. Devices
 * offer, confirm and request snapshots in signed values called notices.
 */
import type { VersionVector } from "../../clock/version-vector.ts";
import type { OpId } from "../../crdt/crdt.ts";
import type { Keyring } from "../../crypto/keyring.ts";
import type { EntryEncryptor } from "../../crypto/entry-cipher.ts";
import type { ObjectRef } from "../../crypto/encrypted-object.ts";
import type { Env } from "../../env.ts";
import type { BlobId, DocumentId, RegisterName, ReplicaId } from "../../id/id.ts";
import { DamagedEntries } from "../../log/damage.ts";
import { catalogDocuments } from "../../log/known-document.ts";
import type { LogHead, Split, StoredRegister } from "../../log/store.ts";
import type { PruneRow } from "../../log/prune-command.ts";
import { codes } from "../../protocol/codes.ts";
import type { BlobShelf } from "../../sync/blob-requests.ts";
import type { Exchange } from "../../sync/exchange.ts";
import type { Listed } from "../../sync/comparison.ts";
import type { Session } from "../../sync/session.ts";
import type { DocumentReads } from "../document-reads.ts";
import type { Gate } from "../gate.ts";
import { KvFailure } from "../kv.ts";
import type { RegisterValues } from "../register-topics.ts";
import type { OwnRegisterStore } from "../own-register-store.ts";
import type { Application, AppliedState, DeviceStore } from "../store.ts";
import type { Absence } from "./absence.ts";
import { SnapshotBootstrap, type SnapshotBootstrapHost } from "./bootstrap.ts";
import type { CutLimits } from "./channel-format.ts";
import type { CheckpointPorts, CheckpointRules, SnapshotEngines } from "./checkpoint-builder.ts";
import type { DocumentPorts } from "./document-history.ts";
import type { DoneErasure, ErasedDocuments } from "./erasures.ts";
import { PendingPartQueue } from "./pending-part-queue.ts";
import type { Installation } from "./installation.ts";
import type { Manifest } from "./manifest.ts";
import type { MemberOf, Offer } from "./offers.ts";
import type { Compression } from "./decrypt-part.ts";
import { type SnapshotPolicy, snapshotPolicy } from "./policy.ts";
import type { RebaseRules } from "./rebase.ts";
import { rewind } from "./rewind.ts";
import type { SnapshotStore } from "./stored-snapshots.ts";
import { SnapshotSource } from "./source.ts";
import type { Rebased } from "./unsent.ts";
import {
  SnapshotMaintenance,
  type SnapshotMaintenanceHost,
  type SnapshotMaintenanceProblem,
} from "./maintenance.ts";
import { PartLoader } from "./part-loader.ts";
import { OfferInstaller } from "./offer-installer.ts";
import { Foundations } from "./fork-snapshots.ts";

/** The part of `Replica` that this file needs. */
export interface KeptReplica {
  readonly exchange: Exchange;
  readonly ownLog?: ReplicaId;
  readonly applied: AppliedState;
  /** The number of entries that are stored but not applied. */
  readonly unapplied: number;
  install(fill: (before: AppliedState) => Promise<Application>): Promise<Application>;
  replaced(logs: ReadonlySet<ReplicaId>): Promise<void>;
  completed(): void;
}

export interface KeeperHost {
  /** Whether the user is inactive, so background work may run. */
  isIdle(): boolean;
  mayWrite(): boolean;
  isOwner(): boolean;
  /** Looks up a device's member in the record that `KeeperOptions.gate` maintains. */
  readonly memberOf: MemberOf;
  /** Like `memberOf`, but includes removed members. */
  readonly authorOf?: MemberOf;
  readonly isByOwner?: CheckpointPorts["isByOwner"];
  /** The messages that this device has erased. */
  erasures?(): Promise<readonly DoneErasure[]>;
  erasedDocuments?(): ErasedDocuments;
  /** A snapshot would replace possibly unsent entries with those of a copy of this device. */
  onOwnAtStake(): void;
  /** Unsent entries were signed again at new positions. Comes before the new state is announced. */
  onRebased?(rebased: Rebased): void;
  /** Called before derived data is replaced. It is the last chance to save any of it. */
  beforeInstalling?(vector: VersionVector, installation: Installation): Promise<void>;
  engines(): Promise<SnapshotEngines>;
  /** False once the space has content of which this device cannot build a snapshot. */
  canReplay?(): Promise<boolean>;
  /** Whether publishing and verifying must wait. */
  isPaused?(): boolean;
  /** The channel that a new device's user is waiting for. It is installed before the catalog. */
  firstChannel?(): DocumentId | undefined;
  /** Signs a prune command as an owner, and sends it to every connected relay. */
  command(number: number, snapshot: Uint8Array, rows: readonly PruneRow[]): Promise<boolean>;
  readonly deleteBlobs?: SnapshotMaintenanceHost["deleteBlobs"];
  /** A snapshot by `author`, confirmed by `witnesses` other members, was installed. */
  onArrived(author: ReplicaId, witnesses: number): void;
  /** Reports the number of snapshot parts still pending. */
  onComing(count: number): void;
  /** Called when a part of the document has arrived, so views should read it again. */
  onFilled(document: DocumentId): void;
  /** Called when this device has published a snapshot, or renewed its storage at relays. */
  onKept?(job: "published" | "renewed"): void;
  onTrouble(trouble: SnapshotMaintenanceProblem): void;
  /** Called when the wake time may have changed, or a register is due. */
  onChanged(): void;
  onBug(error: unknown): void;
}

export interface KeeperOptions {
  readonly env: Env;
  readonly self: ReplicaId;
  readonly leaderEpoch: number;
  readonly keyring: Keyring;
  readonly gate: Gate;
  readonly store: DeviceStore;
  readonly models: Pick<DocumentReads, "pending">;
  readonly shelf: SnapshotStore;
  readonly board: RegisterValues;
  readonly registerStore: OwnRegisterStore;
  /** The opaque name of the `snapshot` register in this space. */
  readonly noticeName: RegisterName;
  readonly replica: KeptReplica;
  /** Parts of a snapshot are still to come. */
  readonly isPartial: boolean;
  /** How far a peer was known to store the own log at startup. */
  readonly ownStoredTo: number;
  /** Without it, unsent entries are never rebased (signed again on top of a snapshot). */
  readonly encryptor?: EntryEncryptor;
  readonly policy?: SnapshotPolicy;
  /** Only a test whose devices all lack it may leave it out. */
  readonly compression?: Compression;
  /** For tests with small channels only. All devices must use the same limits. */
  readonly cutLimits?: CutLimits;
  /** What snapshots do with an application's operations. CRDT documents need none. */
  readonly rules?: CheckpointRules & RebaseRules;
  /** Without them, snapshots follow entry counts alone. */
  readonly documents?: DocumentPorts;
  readonly host: KeeperHost;
}

export class SnapshotCoordinator implements SnapshotBootstrapHost, SnapshotMaintenanceHost {
  readonly #options: KeeperOptions;
  readonly #policy: SnapshotPolicy;
  readonly #source: SnapshotSource;
  readonly #pendingParts: PendingPartQueue;
  readonly #bootstrap: SnapshotBootstrap;
  readonly #maintenance: SnapshotMaintenance;
  #engines: Promise<SnapshotEngines> | undefined;
  readonly #installer: OfferInstaller;
  readonly #foundations: Foundations;
  /** The applied version at the last idle check, and when it was first seen. */
  #seen = { version: -1, sinceMs: Number.NEGATIVE_INFINITY };

  constructor(options: KeeperOptions) {
    this.#options = options;
    const { env, self, keyring, shelf, board, registerStore, replica, noticeName, isPartial } =
      options;
    const policy = options.policy ?? snapshotPolicy;
    this.#policy = policy;
    const { suite, space } = keyring;
    const sessions = () => replica.exchange.sessions;
    this.#source = new SnapshotSource({ ...options, suite, space, sessions });
    const source = this.#source;
    const parts = new PartLoader(options, this, source);
    this.#pendingParts = new PendingPartQueue({
      clock: env.clock,
      againAfterMs: policy.againAfterMs,
      catalog: Object.values({ ...catalogDocuments(suite, space) }),
      read: () => options.models.pending(space),
      bring: (part) => parts.fill(part),
      onComing: (count) => options.host.onComing(count),
    });
    const common = { env, self, board, source, policy, rules: options.rules, host: this };
    this.#bootstrap = new SnapshotBootstrap({ ...common, noticeName, isPartial, parts });
    this.#maintenance = new SnapshotMaintenance({
      ...common,
      suite,
      space,
      registerStore,
      shelf,
      documents: options.documents,
    });
    this.#installer = new OfferInstaller(options, this, parts, this.#pendingParts);
    this.#foundations = new Foundations(options, this, source, parts, this.#bootstrap);
    // A peer that still has the pruned entries would keep as a branch what is about to be rebased.
    replica.exchange.isWithheld = (log) =>
      log === this.ownLog &&
      ["deciding", "loading"].includes(this.phase) &&
      this.#installer.isOwnPruned;
  }

  /** The catch-up phase. It is `settled` when nothing is missing that a snapshot would provide. */
  get phase(): SnapshotBootstrap["phase"] {
    return this.#bootstrap.phase;
  }

  /** Prioritises the pending parts of a document that the user has opened. */
  want(document: DocumentId): void {
    this.#pendingParts.want(document);
    this.#bootstrap.fillNow();
  }

  onListed(session: Session, listed: Listed): void {
    this.#bootstrap.onListed(session, listed);
    if (this.#maintenance.onListed()) this.#options.host.onChanged();
  }

  /** Called when a snapshot notice has arrived. */
  onNotice(): void {
    this.#bootstrap.onNotice();
    this.#maintenance.onNotice();
    this.#options.host.onChanged();
  }

  /** Called when this device is about to reconnect after many key rotations. */
  onAbsence(absence: Absence): void {
    this.#bootstrap.onAbsence(absence);
  }

  onFork(): void {
    if (this.isOwnForkPruned) this.#bootstrap.onNotice();
  }

  /** Called when corrupted entries were found, which relays may have pruned. */
  onHoles(): void {
    this.#bootstrap.onNotice();
  }

  /** A message was erased: the snapshots stored here may contain it. */
  onErased(): void {
    this.#maintenance.checkAgain();
  }

  /** Called when this device has invited someone, who should find a snapshot. */
  onInvited(): void {
    this.#maintenance.skipPublishDelay();
    this.#options.host.onChanged();
  }

  /** Makes a snapshot due, unless the one that this device holds covers the operation. */
  publishUpTo(id: OpId): Promise<void> {
    return this.#maintenance.publishUpTo(id);
  }

  /** Called with the size of the Yjs updates that were applied. */
  onUpdates(bytes: number): void {
    if (this.#maintenance.onUpdates(bytes)) this.#options.host.onChanged();
  }

  /** Starts a job that connected documents have made due, without its delay. False if none is left. */
  hurry(): boolean {
    return this.phase === "settled" && this.#maintenance.hurry();
  }

  renewOffered(relay: Session): Promise<boolean> {
    return this.#maintenance.renewOffered(relay);
  }

  wakeAtMs(): number {
    return this.phase === "settled" ? this.#maintenance.wakeAtMs() : this.#bootstrap.wakeAtMs();
  }

  tick(): void {
    this.#bootstrap.tick();
    if (this.#bootstrap.phase !== "settled") return;
    void this.#maintenance.tick();
  }

  close(): void {
    this.#bootstrap.close();
    this.#maintenance.close();
  }

  // SnapshotBootstrapHost and SnapshotMaintenanceHost

  get applied(): VersionVector {
    return this.#options.replica.applied.vector;
  }

  get heads(): Iterable<LogHead> {
    return this.#options.replica.exchange.holdings.logs.values();
  }

  get holes(): Exchange["holes"] {
    return this.#options.replica.exchange.holes;
  }

  get registers(): Iterable<StoredRegister> {
    return this.#options.replica.exchange.holdings.registers;
  }

  get sessions(): Iterable<Session> {
    return this.#options.replica.exchange.sessions;
  }

  get mayWrite(): boolean {
    return this.#options.host.mayWrite();
  }

  get isOwner(): boolean {
    return this.#options.host.isOwner();
  }

  get memberOf(): MemberOf {
    return this.#options.host.memberOf;
  }

  erasures(): Promise<readonly DoneErasure[]> {
    return this.#options.host.erasures?.() ?? Promise.resolve([]);
  }

  get isPaused(): boolean | undefined {
    return this.#options.host.isPaused?.();
  }

  canReplay(): Promise<boolean> | undefined {
    return this.#options.host.canReplay?.();
  }

  get erasedDocuments(): ErasedDocuments | undefined {
    return this.#options.host.erasedDocuments?.();
  }

  get ownLog(): ReplicaId {
    return this.#options.replica.ownLog ?? this.#options.self;
  }

  get ownStoredTo(): number {
    return this.#options.ownStoredTo;
  }

  onOwnAtStake(): void {
    this.#options.host.onOwnAtStake();
  }

  /**
   * Whether the user is inactive and no entries are being applied. Entries can wait forever for
   * admission, a key or a dependency, so stalled entries do not count as activity.
   */
  get isIdle(): boolean {
    const { env, host, replica } = this.#options;
    const now = env.clock.now();
    const { version } = replica.applied;
    if (version !== this.#seen.version) this.#seen = { version, sinceMs: now };
    const isQuiet = replica.unapplied === 0 || now >= this.#seen.sinceMs + this.#policy.idleAfterMs;
    return host.isIdle() && isQuiet;
  }

  wantSnapshot(wants: boolean): void {
    const { registerStore } = this.#options;
    const wantsOne = wants || this.#foundations.isNeeded;
    if (registerStore.notice.wants === wantsOne) return;
    registerStore.setNotice({ ...registerStore.notice, wants: wantsOne });
    this.#options.host.onChanged();
  }

  holdBack(): void {
    this.#options.replica.exchange.holdBack();
  }

  tellHeads(): void {
    this.#options.replica.exchange.tellHeads();
  }

  onChanged(): void {
    this.#options.host.onChanged();
  }

  /** Storage errors are expected, and corruption is repaired elsewhere. Anything else is a bug. */
  onFailed(error: unknown): void {
    const isExpected = error instanceof KvFailure || error instanceof DamagedEntries;
    if (!isExpected) this.#options.host.onBug(error);
  }

  onKept(job: "published" | "renewed"): void {
    this.#options.host.onKept?.(job);
  }

  onTrouble(trouble: SnapshotMaintenanceProblem): void {
    this.#options.host.onTrouble(trouble);
  }

  /** Fetches an object that is not part of a snapshot, without storing its chunks. */
  object(ref: ObjectRef): Promise<Uint8Array | "void" | undefined> {
    return this.#source.object(ref, false);
  }

  command(number: number, snapshot: Uint8Array, rows: readonly PruneRow[]): Promise<boolean> {
    return this.#options.host.command(number, snapshot, rows);
  }

  deleteBlobs(ids: readonly BlobId[]): Promise<boolean> | undefined {
    return this.#options.host.deleteBlobs?.(ids);
  }

  async checkpointPorts(): Promise<CheckpointPorts> {
    const { env, keyring, gate, host, store, shelf, replica: kept, cutLimits } = this.#options;
    const { space } = keyring;
    // If the engines fail to load, try again next time.
    this.#engines ??= host.engines().catch((error: unknown) => {
      this.#engines = undefined;
      throw error;
    });
    return {
      log: {
        heads: () => store.heads(space),
        // `lend` marks own entries as sent, because their content leaves the device in a snapshot.
        read: (replica, first, bytesMax) => kept.exchange.lend(replica, first, bytesMax),
        hashes: (replica, first, last) => store.hashes(space, replica, first, last),
      },
      blobs: { get: (id) => this.#source.blob(id), put: (blobs) => shelf.put(blobs) },
      keyring,
      gate,
      engines: await this.#engines,
      random: env.random,
      compression: this.#options.compression,
      authorOf: host.authorOf,
      isByOwner: host.isByOwner,
      erasedDocuments: this.erasedDocuments,
      ...(cutLimits && { cutLimits }),
    };
  }

  // Installing

  install(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
  ): Promise<Application | "unusable"> {
    return this.#installer.install(offer, manifest, best);
  }

  get isOwnForkPruned(): boolean {
    return this.#installer.isOwnForkPruned;
  }

  mayRebase(manifest: Manifest): boolean {
    return this.#installer.mayRebase(manifest);
  }

  rebase(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
  ): Promise<Application | "unusable" | "unneeded" | "unsafe"> {
    return this.#installer.rebase(offer, manifest, best);
  }

  // Applying the logs again

  /** Called after a log was split, which may have installed a snapshot (`foundation`). */
  onSplit(): void {
    this.#maintenance.onSplit();
    if (this.#foundations.onSplit()) this.#onFoundationInstalled();
  }

  /** Undoes late entries (rewind.ts). False if that is not possible now, or no longer wanted. */
  async rewind(
    isWanted: () => boolean,
    isSuitable?: (manifest: Manifest) => boolean,
  ): Promise<boolean> {
    const isFree = (): boolean => this.phase === "settled" && !this.#maintenance.busy;
    const from = await rewind(
      this.#options,
      this.#foundations,
      () => isFree() && isWanted(),
      isSuitable,
    );
    if (from === "snapshot") this.#onFoundationInstalled();
    return from !== undefined;
  }

  #onFoundationInstalled(): void {
    // The installed snapshot has replaced the published one in the snapshot store.
    this.#maintenance.withdraw();
    this.#pendingParts.begin();
    this.#bootstrap.refill();
  }

  foundation(split: Split): Installation | undefined {
    return this.#foundations.foundation(split);
  }

  async fillNext(): Promise<"filled" | "not to be had" | "complete"> {
    const outcome = await this.#pendingParts.next();
    if (outcome === "complete") this.#options.replica.completed();
    return outcome;
  }
}

/** A read-only blob store that serves this device's snapshot chunks to peers. */
export const readOnlySnapshotBlobs = (shelf: SnapshotStore): BlobShelf => ({
  keep: (blobs) => Promise.resolve(blobs),
  get: (blob) => shelf.get(blob),
  put: () => Promise.resolve(codes.forbidden),
});
