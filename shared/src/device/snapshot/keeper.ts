/**
 * The snapshots of one space on one device, as its leading tab keeps them: how it comes in (arrival.ts),
 * what it does when it is idle (upkeep.ts), and between them the database, the network and the members'
 * record. Lives beside a `Replica`, and as long.
 */
import type { VersionVector } from "../../clock/version-vector.ts";
import type { Keyring } from "../../crypto/keyring.ts";
import type { EntrySealer } from "../../crypto/seal.ts";
import type { ObjectRef } from "../../crypto/sealed-object.ts";
import type { Env } from "../../env.ts";
import type { DocumentId, RegisterName, ReplicaId } from "../../id/id.ts";
import { DamagedEntries } from "../../log/damage.ts";
import type { LogHead, Split } from "../../log/store.ts";
import type { TruncationRow } from "../../log/truncation.ts";
import { codes } from "../../protocol/codes.ts";
import type { BlobShelf } from "../../sync/blob-line.ts";
import type { Exchange } from "../../sync/exchange.ts";
import type { Listed } from "../../sync/comparison.ts";
import type { Session } from "../../sync/session.ts";
import type { DoneErasure } from "../erasing.ts";
import type { Gate } from "../gate.ts";
import { KvFailure } from "../kv.ts";
import type { ReadModels } from "../read-models.ts";
import type { RegisterBoard } from "../register-board.ts";
import type { RegisterDesk } from "../register-desk.ts";
import type { Application, AppliedState, DeviceStore } from "../store.ts";
import { Arrival, type ArrivalHost } from "./arrival.ts";
import type { CutLimits } from "./channel-segments.ts";
import type { CheckpointPorts, SnapshotEngines } from "./checkpoint.ts";
import type { ErasedDocuments } from "./erased-content.ts";
import { Filling } from "./filling.ts";
import type { Installation } from "./install.ts";
import type { Manifest } from "./manifest.ts";
import type { MemberOf, Offer } from "./notice.ts";
import { type SnapshotPolicy, snapshotPolicy } from "./policy.ts";
import type { SnapshotShelf } from "./shelf.ts";
import { SnapshotSource } from "./source.ts";
import type { Rebased } from "./unsent.ts";
import { Upkeep, type UpkeepHost, type UpkeepTrouble } from "./upkeep.ts";
import { PartLoader } from "./part-loader.ts";
import { OfferInstaller } from "./offer-installer.ts";
import { Foundations } from "./foundations.ts";

/** What the keeper takes of the replica beside it. */
export interface KeptReplica {
  readonly exchange: Exchange;
  readonly ownLog?: ReplicaId;
  readonly applied: AppliedState;
  /** Entries that are held and not applied. */
  readonly unapplied: number;
  install(fill: (before: AppliedState) => Promise<Application>): Promise<Application>;
  replaced(logs: ReadonlySet<ReplicaId>): Promise<void>;
  completed(): void;
}

export interface KeeperHost {
  /** Nobody is at work on this device: it has time to spare. */
  isIdle(): boolean;
  mayWrite(): boolean;
  isOwner(): boolean;
  /** As the members' record says, which `KeeperOptions.gate` keeps. */
  readonly memberOf: MemberOf;
  /** Like `memberOf`, but includes removed members. */
  readonly authorOf?: MemberOf;
  readonly isByOwner?: CheckpointPorts["isByOwner"];
  /** The messages that this device has erased. */
  erasures?(): Promise<readonly DoneErasure[]>;
  erasedDocuments?(): ErasedDocuments;
  /** A snapshot would take the place of own entries that nobody else may have: our log has forked. */
  onOwnAtStake(): void;
  /** Unsent entries were signed again at new positions. Comes before the new state is announced. */
  onRebased?(rebased: Rebased): void;
  /** What is derived from entries is about to be replaced: the last chance to keep more of it. */
  beforeInstalling?(vector: VersionVector): Promise<void>;
  /** Loads the engines of documents. */
  engines(): Promise<SnapshotEngines>;
  /** Signs the order as an owner and sends it to every relay that is connected. */
  order(number: number, snapshot: Uint8Array, rows: readonly TruncationRow[]): Promise<boolean>;
  /** A snapshot of `author` was taken in, which so many others had replayed to the same. */
  onArrived(author: ReplicaId, witnesses: number): void;
  /** So many parts of a snapshot are still to come. */
  onComing(count: number): void;
  /** Something of a snapshot has come: who shows it may read it again. */
  onFilled(document: DocumentId): void;
  /** A snapshot of ours went out, or its leases were renewed. */
  onKept?(job: "published" | "renewed"): void;
  onTrouble(trouble: UpkeepTrouble): void;
  /** Somebody may want to be called at another time, or has a register to publish. */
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
  readonly models: ReadModels;
  readonly shelf: SnapshotShelf;
  readonly board: RegisterBoard;
  readonly desk: RegisterDesk;
  /** What a `snapshot` register is called in this space. */
  readonly noticeName: RegisterName;
  readonly replica: KeptReplica;
  /** Parts of a snapshot are still to come. */
  readonly isPartial: boolean;
  /** How far the own log was known to be held by somebody else when this began. */
  readonly ownStoredTo: number;
  /** Without it, unsent entries are never rebased. */
  readonly sealer?: EntrySealer;
  readonly policy?: SnapshotPolicy;
  /** Others only where small channels are to be cut: all devices must cut alike. */
  readonly cutLimits?: CutLimits;
  readonly host: KeeperHost;
}

export class SnapshotKeeper implements ArrivalHost, UpkeepHost {
  readonly #options: KeeperOptions;
  readonly #policy: SnapshotPolicy;
  readonly #source: SnapshotSource;
  readonly #filling: Filling;
  readonly #arrival: Arrival;
  readonly #upkeep: Upkeep;
  #engines: Promise<SnapshotEngines> | undefined;
  readonly #installer: OfferInstaller;
  readonly #foundations: Foundations;
  /** What was applied when somebody last asked, and since when it is that. */
  #seen = { version: -1, sinceMs: Number.NEGATIVE_INFINITY };

  constructor(options: KeeperOptions) {
    this.#options = options;
    const { env, self, keyring, shelf, board, desk, replica, noticeName, isPartial } = options;
    const policy = options.policy ?? snapshotPolicy;
    this.#policy = policy;
    const { suite, space } = keyring;
    const sessions = () => replica.exchange.sessions;
    this.#source = new SnapshotSource({ suite, space, shelf, sessions });
    const source = this.#source;
    const parts = new PartLoader(options, this, source);
    this.#filling = new Filling({
      clock: env.clock,
      againAfterMs: policy.againAfterMs,
      read: () => options.models.pending(space),
      bring: (part) => parts.fill(part),
      onComing: (count) => options.host.onComing(count),
    });
    const common = { env, self, board, source, policy, host: this };
    this.#arrival = new Arrival({ ...common, noticeName, isPartial });
    this.#upkeep = new Upkeep({ ...common, suite, space, desk, shelf });
    this.#installer = new OfferInstaller(options, this, parts, this.#filling);
    this.#foundations = new Foundations(options, this, source, parts, this.#arrival);
    // A peer that still has the pruned entries would keep as a branch what is about to be rebased.
    replica.exchange.isWithheld = (log) =>
      log === this.ownLog &&
      ["deciding", "loading"].includes(this.phase) &&
      this.#installer.isOwnPruned;
  }

  /** How far the device has come in: `settled` when nothing is missing that a snapshot would bring. */
  get phase(): Arrival["phase"] {
    return this.#arrival.phase;
  }

  /** Somebody has opened a document of which a part is still to come. */
  want(document: DocumentId): void {
    this.#filling.want(document);
    this.#arrival.fillNow();
  }

  onListed(session: Session, listed: Listed): void {
    this.#arrival.onListed(session, listed);
  }

  /** What somebody says of snapshots is on the board. */
  onNotice(): void {
    this.#arrival.onNotice();
    this.#upkeep.look();
    this.#options.host.onChanged();
  }

  onFork(): void {
    if (this.isOwnForkPruned) this.#arrival.onNotice();
  }

  /** A message was erased: the snapshots stored here may contain it. */
  onErased(): void {
    this.#upkeep.checkAgain();
  }

  /** See `Upkeep`. */
  renewOffered(relay: Session): Promise<boolean> {
    return this.#upkeep.renewOffered(relay);
  }

  wakeAtMs(): number {
    return this.phase === "settled" ? this.#upkeep.wakeAtMs() : this.#arrival.wakeAtMs();
  }

  tick(): void {
    this.#arrival.tick();
    if (this.#arrival.phase !== "settled") return;
    void this.#upkeep.tick();
  }

  close(): void {
    this.#arrival.close();
    this.#upkeep.close();
  }

  // ArrivalHost and UpkeepHost

  get applied(): VersionVector {
    return this.#options.replica.applied.vector;
  }

  get heads(): Iterable<LogHead> {
    return this.#options.replica.exchange.holdings.logs.values();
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
   * Nobody is at work, and nothing is coming in. What waits for somebody who was never let in, for a
   * key or for its past, may wait for ever: that alone keeps nobody from their work.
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
    const { desk } = this.#options;
    const wantsOne = wants || this.#foundations.isNeeded;
    if (desk.notice.wants === wantsOne) return;
    desk.setNotice({ ...desk.notice, wants: wantsOne });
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

  /** A disk refuses now and then, and damage is mended elsewhere; anything else is a bug. */
  onFailed(error: unknown): void {
    const isExpected = error instanceof KvFailure || error instanceof DamagedEntries;
    if (!isExpected) this.#options.host.onBug(error);
  }

  onKept(job: "published" | "renewed"): void {
    this.#options.host.onKept?.(job);
  }

  onTrouble(trouble: UpkeepTrouble): void {
    this.#options.host.onTrouble(trouble);
  }

  /** What an object beside those of snapshots holds. */
  object(ref: ObjectRef): Promise<Uint8Array | "void" | undefined> {
    return this.#source.object(ref, false);
  }

  order(number: number, snapshot: Uint8Array, rows: readonly TruncationRow[]): Promise<boolean> {
    return this.#options.host.order(number, snapshot, rows);
  }

  async checkpointPorts(): Promise<CheckpointPorts> {
    const { env, keyring, gate, host, store, shelf, replica: kept, cutLimits } = this.#options;
    const { space } = keyring;
    // A file of theirs that could not be had is asked for again.
    this.#engines ??= host.engines().catch((error: unknown) => {
      this.#engines = undefined;
      throw error;
    });
    return {
      log: {
        heads: () => store.heads(space),
        // What it says goes out in a snapshot.
        read: (replica, first, bytesMax) => kept.exchange.lend(replica, first, bytesMax),
        hashes: (replica, first, last) => store.hashes(space, replica, first, last),
      },
      blobs: { get: (id) => this.#source.blob(id), put: (blobs) => shelf.put(blobs) },
      keyring,
      gate,
      engines: await this.#engines,
      random: env.random,
      authorOf: host.authorOf,
      isByOwner: host.isByOwner,
      erasedDocuments: this.erasedDocuments,
      ...(cutLimits && { cutLimits }),
    };
  }

  // Coming in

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

  // After a fork

  /** A log was taken apart, perhaps with a snapshot to begin with (`foundation`). */
  onSplit(): void {
    this.#upkeep.onSplit();
    if (!this.#foundations.onSplit()) return;
    // What it begins with has taken the place of what was published, on the shelf.
    this.#upkeep.withdraw();
    this.#filling.begin();
    this.#arrival.refill();
  }

  /** See `Foundations`. */
  foundation(split: Split): Installation | undefined {
    return this.#foundations.foundation(split);
  }

  async fillNext(): Promise<"filled" | "not to be had" | "complete"> {
    const outcome = await this.#filling.next();
    if (outcome === "complete") this.#options.replica.completed();
    return outcome;
  }
}

/** Blobs of this device, for others: it lends what it holds and keeps nothing for anybody. */
export const lendingShelf = (shelf: SnapshotShelf): BlobShelf => ({
  keep: (blobs) => Promise.resolve(blobs),
  get: (blob) => shelf.get(blob),
  put: () => Promise.resolve(codes.forbidden),
});
