/**
 * Decides how a new or long-absent device catches up with a space. It looks at its peers' heads
 * (where their logs end), and installs a snapshot if that saves most of the download. Devices offer
 * and dispute snapshots in signed notices. A snapshot's manifest lists its parts.
 *
 *     deciding ──little to fetch, or no usable snapshot──▶ settled
 *        └──a snapshot is worth it──▶ loading ──installed──▶ filling ──all parts stored──▶ settled
 *                                       └──unavailable──▶ deciding
 *     settled, filling ──a relay has pruned entries that we lack──▶ deciding
 *     settled ──back after many key rotations (absence.ts)──▶ deciding
 *     filling ──a part is unavailable──▶ deciding ──no better snapshot──▶ filling
 *
 * Invariants:
 * 1. A snapshot is installed only if it matches its author's signed notice, its own membership
 *    record includes the author, and those members do not dispute it. It must lose neither applied
 *    entries nor own entries that may be unsent.
 * 2. While a new or long-absent device decides, it does not announce its heads
 *    (`Exchange.holdBack`). The delay is too short to notice.
 * 3. Parts are loaded in sequence, starting with those that the user is waiting for.
 * 4. A device that could replay entries instead replaces its data only once it has every part.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { dominates, seqOf, type VersionVector } from "../../clock/version-vector.ts";
import type { Env } from "../../env.ts";
import type { MemberId, RegisterName, ReplicaId } from "../../id/id.ts";
import type { Branch } from "../../log/branch.ts";
import type { LogHead, StoredRegister } from "../../log/store.ts";
import { limits } from "../../protocol/limits.ts";
import type { Listed } from "../../sync/comparison.ts";
import type { Hole } from "../../sync/log-repair.ts";
import type { Session } from "../../sync/session.ts";
import type { RegisterValues } from "../register-topics.ts";
import type { Application } from "../store.ts";
import { type Manifest, type ManifestLog, vectorOf } from "./manifest.ts";
import { type MemberOf, type Offer, offerKey, offersLargeHistory, offersOf } from "./offers.ts";
import type { SnapshotPolicy } from "./policy.ts";
import type { SnapshotSource } from "./source.ts";
import type { PartLoader } from "./part-loader.ts";
import { type Absence, isBackedByOwner, savesDownload } from "./absence.ts";
import { isBranchOf, ambiguousLogs } from "./ambiguous-logs.ts";
import { replacesUnsent } from "./unsent.ts";
import { getOrInsert } from "../../bytes/maps.ts";

export interface SnapshotBootstrapHost {
  /** The stored registers, whether or not they can be decrypted. */
  readonly registers?: Iterable<StoredRegister>;
  readonly applied: VersionVector;
  readonly heads: Iterable<LogHead>;
  /** The corrupted ranges of each log. */
  readonly holes?: ReadonlyMap<ReplicaId, readonly Hole[]>;
  readonly memberOf: MemberOf;
  /**
   * How far a peer was known to store this device's log before any heads were listed. A later,
   * higher claim may be about a fork: different entries that a copy of this device signed.
   */
  readonly ownStoredTo: number;
  /** The log that this device writes to. After a fork it may be a branch, a log split off. */
  readonly ownLog?: ReplicaId;
  /**
   * Reads the snapshot's membership record, and installs it if it is still the `best` offer
   * according to those members. `unusable`: an essential part is unavailable or invalid.
   */
  install(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
  ): Promise<Application | "unusable">;
  readonly sessions?: Iterable<Session>;
  /** The own log has forked, perhaps where the relays have pruned it. */
  readonly isOwnForkPruned?: boolean;
  /** Whether `rebase` is worth its downloads. */
  mayRebase?(manifest: Manifest): boolean;
  /** Like `install`, and signs unsent entries again on top of the snapshot (rebase.ts). */
  rebase?(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
  ): Promise<Application | "unusable" | "unneeded" | "unsafe">;
  /** Called when a snapshot would replace own entries that may exist nowhere else. */
  onOwnAtStake(): void;
  /** Downloads and stores some more parts. */
  fillNext(): Promise<"filled" | "not to be had" | "complete">;
  /** Sets whether this device asks others to publish a snapshot that it can use. */
  wantSnapshot(wants: boolean): void;
  holdBack(): void;
  tellHeads(): void;
  onChanged(): void;
  /** Called on a storage error or a bug. The step is retried. */
  onFailed(error: unknown): void;
}

export interface SnapshotBootstrapOptions {
  readonly env: Env;
  readonly self: ReplicaId;
  /** The opaque name of the `snapshot` register in this space. */
  readonly noticeName: RegisterName;
  readonly board: RegisterValues;
  readonly source: SnapshotSource;
  readonly policy: SnapshotPolicy;
  readonly host: SnapshotBootstrapHost;
  /** Parts of an earlier snapshot are still to come. */
  readonly isPartial: boolean;
  readonly parts: Pick<PartLoader, "prefetch">;
}

/** How long to wait for other devices' heads. A device that is not new lists them immediately. */
const newcomersWaitMs = 1_000;
/** The wait for notices is extended while this many registers arrive in it, but not for ever. */
const arrivingRegistersMin = 32;
const extensionsMax = 24;

type Phase = "deciding" | "loading" | "filling" | "settled";

/** The logs and notices that one peer has listed. */
interface Lists {
  logs: Map<ReplicaId, Pick<LogHead, "from" | "to" | "hash">>;
  logsComplete: boolean;
  /** The version number of each replica's snapshot notice. */
  notices: Map<ReplicaId, number>;
  noticesComplete: boolean;
}

export class SnapshotBootstrap {
  readonly #options: SnapshotBootstrapOptions;
  readonly #lists = new Map<Session, Lists>();
  /** When each failed offer may be retried, by `offerKey`. */
  readonly #retryOfferAtMs = new Map<string, number>();
  /** Offers that were skipped because they omit a known branch. */
  readonly #skippedOffers = new Set<string>();
  /** Whether skipped offers are accepted, because there is nothing better. */
  #takesOutdated = false;
  /** Offers tried in this round of deciding. Each is tried once, so the round ends. */
  readonly #tried = new Set<string>();
  /** Set until the next round of deciding ends. */
  #absence: Absence | undefined;
  readonly #seenRegisters = new WeakSet<StoredRegister>();
  #extensions = 0;
  #phase: Phase;
  #isPartial: boolean;
  #closed = false;
  #filling = false;
  #deadlineMs = Number.POSITIVE_INFINITY;
  #fillAtMs = Number.POSITIVE_INFINITY;

  constructor(options: SnapshotBootstrapOptions) {
    this.#options = options;
    const { host, isPartial, env } = options;
    this.#isPartial = isPartial;
    this.#phase = isPartial ? "filling" : this.#knowsOthers() ? "settled" : "deciding";
    if (this.#phase === "deciding") host.holdBack();
    if (this.#phase === "filling") this.#fillAtMs = env.clock.now();
  }

  get phase(): Phase {
    return this.#phase;
  }

  close(): void {
    this.#closed = true;
    this.#lists.clear();
  }

  /** Whether a peer whose copy of this log has forked from ours lists exactly this head. */
  isOfOther({ replica, seq, hash }: Pick<ManifestLog, "replica" | "seq" | "hash">): boolean {
    for (const [session, { logs }] of this.#lists) {
      const theirs = session.isForked(replica) ? logs.get(replica) : undefined;
      if (theirs?.to === seq && equalBytes(theirs.hash, hash)) return true;
    }
    return false;
  }

  /** Starts loading the parts of a snapshot that was installed from outside this class. */
  refill(): void {
    this.#isPartial = true;
    this.#enter("filling");
    this.#fill();
  }

  /** Loads pending parts now, because the user is waiting for one. */
  fillNow(): void {
    if (this.#phase !== "filling") return;
    this.#fillAtMs = this.#options.env.clock.now();
    this.#fill();
  }

  /** Withholds the heads from the next peers, until their snapshots have been considered. */
  onAbsence(absence: Absence): void {
    const { host } = this.#options;
    const isAtRelay = [...(host.sessions ?? [])].some(({ withRelay }) => withRelay);
    if (this.#phase !== "settled" || isAtRelay) return;
    this.#absence = absence;
    host.holdBack();
  }

  /** The absence, if it is the only reason to load a snapshot. */
  get #optionalFor(): Absence | undefined {
    return this.#absence && !this.#needsSnapshot() ? this.#absence : undefined;
  }

  /** Checks again whether peers have pruned entries that this device lacks. */
  #checkForPruning(): void {
    if (this.#needsSnapshot()) this.#enter("deciding");
    else this.#options.host.wantSnapshot(false);
  }

  /** Whether parts were unavailable and the retry has not started yet. */
  #isFillingLater(): boolean {
    return this.#phase === "filling" && !this.#filling;
  }

  onListed(session: Session, listed: Listed): void {
    const lists = this.#listsOf(session);
    if (listed.kind === "equal") {
      if (listed.what === "heads") {
        lists.logs = new Map();
        lists.logsComplete = true;
      } else {
        lists.notices = new Map();
        lists.noticesComplete = true;
      }
    } else if (listed.kind === "heads") {
      if (lists.logsComplete) lists.logs = new Map();
      for (const { replica, from, to, hash } of listed.rows) {
        // A branch starts at its fork, so a later `from` does not mean that it was pruned.
        const isBranch = session.startOf(replica) !== undefined;
        lists.logs.set(replica, { from: isBranch ? 1 : from, to, hash: hash.slice() });
      }
      lists.logsComplete = listed.isComplete;
    } else {
      if (lists.noticesComplete) lists.notices = new Map();
      for (const { replica, name, number } of listed.rows) {
        const isNotice =
          name === this.#options.noticeName && lists.notices.size < limits.logsEverMax;
        if (isNotice) lists.notices.set(replica, number);
      }
      lists.noticesComplete = listed.isComplete;
    }
    if (this.#phase === "settled" && this.#absence !== undefined) this.#enter("deciding");
    if (this.#phase === "settled" || this.#isFillingLater()) this.#checkForPruning();
    this.decide();
  }

  wakeAtMs(): number {
    if (this.#closed) return Number.POSITIVE_INFINITY;
    if (this.#phase === "deciding") return this.#deadlineMs;
    return this.#phase === "filling" && !this.#filling ? this.#fillAtMs : Number.POSITIVE_INFINITY;
  }

  tick(): void {
    this.decide();
    this.#fill();
  }

  /** Called when a snapshot notice arrives. */
  onNotice(): void {
    const isAtRest = this.#phase === "settled" || this.#isFillingLater();
    if (isAtRest && this.#needsSnapshot()) this.#enter("deciding");
    this.decide();
  }

  decide(): void {
    if (this.#closed || this.#phase !== "deciding") return;
    this.#forgetClosed();
    const lists = [...this.#lists.values()].filter(({ logsComplete }) => logsComplete);
    if (lists.length === 0 && this.#isAmongDevices()) return this.#waitForNewcomers();
    if (lists.length === 0) {
      this.#deadlineMs = Number.POSITIVE_INFINITY;
      // No peer is available. Parts are requested again later.
      if (this.#isPartial) this.#finishDeciding();
      return;
    }
    const { env, policy, board, host } = this.#options;
    const now = env.clock.now();
    if (this.#deadlineMs === Number.POSITIVE_INFINITY) {
      this.#deadlineMs = now + policy.decideWithinMs;
    }
    const needsSnapshot = this.#needsSnapshot();
    const toFetch = Math.max(...lists.map((each) => this.#toFetch(each)));
    // Relays may depend on this device for each other's entries, which a snapshot does not contain.
    const linksRelays = [...(host.sessions ?? [])].filter(({ withRelay }) => withRelay).length > 1;
    // Wait for our own notice too. It may predate a restore, and a request would overwrite it.
    const expected = lists.flatMap((each) => [...each.notices]);
    const hasAllNotices =
      lists.every(({ noticesComplete }) => noticesComplete) &&
      expected.every(([replica, number]) => board.hasNotice(replica, number));
    const isWorthIt =
      toFetch >= policy.worthEntries ||
      (toFetch > 0 && (this.#absence !== undefined || this.#mayBeLarge(hasAllNotices)));
    if (!needsSnapshot && !this.#isPartial && (!isWorthIt || linksRelays)) {
      this.#options.host.wantSnapshot(false);
      return this.#finishDeciding();
    }
    if (!hasAllNotices && now >= this.#deadlineMs && this.#areNoticesComing(expected))
      this.#deadlineMs = now + policy.decideWithinMs;
    if (!hasAllNotices && now < this.#deadlineMs) return;
    // Treat unknown authors as members for now, since the snapshot's record may include them.
    const offer = this.#best(
      (replica) => host.memberOf(replica) ?? (replica as string as MemberId),
    );
    if (offer !== undefined) return this.#load(offer);
    // No snapshot may ever include that branch. A forked log is better than being unable to join.
    if (needsSnapshot && this.#skippedOffers.size > 0 && !this.#takesOutdated) {
      this.#takesOutdated = true;
      for (const key of this.#skippedOffers) {
        this.#tried.delete(key);
        this.#retryOfferAtMs.delete(key);
      }
      return this.decide();
    }
    // No snapshot is usable, so fetch whatever entries peers still have.
    this.#options.host.wantSnapshot(needsSnapshot || this.#isPartial);
    this.#finishDeciding();
  }

  /** Whether a listed notice may be queued behind the many registers that are still arriving. */
  #areNoticesComing(expected: readonly (readonly [ReplicaId, number])[]): boolean {
    const { host, noticeName } = this.#options;
    const registers = [...(host.registers ?? [])];
    const arrived = registers.filter((each) => !this.#seenRegisters.has(each));
    for (const each of arrived) this.#seenRegisters.add(each);
    const notices = registers.filter(({ name }) => name === noticeName);
    const held = new Map(notices.map(({ replica, number }) => [replica, number]));
    return (
      arrived.length >= arrivingRegistersMin &&
      expected.some(([replica, number]) => (held.get(replica) ?? 0) < number) &&
      this.#extensions++ < extensionsMax
    );
  }

  /** Whether a new device should expect large entries. Heads do not state sizes, so notices do. */
  #mayBeLarge(hasAllNotices: boolean): boolean {
    const { policy, board, host } = this.#options;
    if (policy.publishBytes === undefined || host.ownStoredTo > 0 || this.#knowsOthers())
      return false;
    return !hasAllNotices || [...board.notices.values()].some(offersLargeHistory);
  }

  /** Whether only devices are connected. A relay would always list its logs. */
  #isAmongDevices(): boolean {
    const sessions = [...this.#lists.keys()];
    return !this.#isPartial && sessions.length > 0 && sessions.every(({ withRelay }) => !withRelay);
  }

  /** The peers may be new too, and waiting for this device to list its logs first. */
  #waitForNewcomers(): void {
    const now = this.#options.env.clock.now();
    if (this.#deadlineMs === Number.POSITIVE_INFINITY) this.#deadlineMs = now + newcomersWaitMs;
    if (now >= this.#deadlineMs) this.#finishDeciding();
  }

  /** The best offer among those that have not failed. */
  #best(memberOf: MemberOf): Offer | undefined {
    const { env, board } = this.#options;
    const now = env.clock.now();
    const isLastResort = this.#needsSnapshot() && !this.#knowsOthers();
    const absence = this.#optionalFor;
    return offersOf(board.notices, memberOf).find(
      (each) =>
        !this.#tried.has(offerKey(each)) &&
        now >= (this.#retryOfferAtMs.get(offerKey(each)) ?? Number.NEGATIVE_INFINITY) &&
        (absence === undefined || isBackedByOwner(absence, each, memberOf)) &&
        // Prefer fetching entries to a disputed snapshot. Accept one only as a last resort and
        // never in place of stored entries, because a relay can falsely claim to have pruned them.
        (isLastResort || isTrusted(each)),
    );
  }

  /** Ends deciding, and continues with the current state. */
  #finishDeciding(): void {
    const { env, policy } = this.#options;
    this.#tried.clear();
    this.#skippedOffers.clear();
    this.#takesOutdated = false;
    this.#enter(this.#isPartial ? "filling" : "settled");
    if (this.#isPartial) this.#fillAtMs = env.clock.now() + policy.againAfterMs;
  }

  #load(offer: Offer): void {
    this.#enter("loading");
    const onDone = (isInstalled: boolean): void => {
      if (this.#closed) return;
      const { env, policy } = this.#options;
      this.#isPartial ||= isInstalled;
      this.#tried.add(offerKey(offer));
      if (isInstalled) this.#tried.clear();
      else {
        this.#retryOfferAtMs.set(offerKey(offer), env.clock.now() + policy.againAfterMs);
      }
      this.#enter(isInstalled ? "filling" : "deciding");
      if (isInstalled) this.#fill();
      else this.decide();
    };
    this.#tryLoad(offer).then(onDone, (error: unknown) => {
      this.#options.host.onFailed(error);
      onDone(false);
    });
  }

  async #tryLoad(offer: Offer): Promise<boolean> {
    const { source, host } = this.#options;
    const manifest = await source.manifest(offer);
    if (manifest === undefined || manifest === "void" || this.#closed) return false;
    if (!this.#takesOutdated && this.#isOutdated(manifest)) {
      this.#skippedOffers.add(offerKey(offer));
      return false;
    }
    if (!this.#fits(manifest)) return false;
    const best = () => this.#best(host.memberOf);
    const isSafe = this.#isProgress(manifest) && !this.#replacesUnsent(manifest);
    const absence = this.#optionalFor;
    if (absence !== undefined) {
      const isReady = isSafe && (await this.#prefetchIfSmaller(absence, manifest));
      return isReady && (await host.install(offer, manifest, best)) === "applied";
    }
    if (isSafe && (await host.install(offer, manifest, best)) === "applied") return true;
    // Asked only now, because the user may have written during the download.
    const outcome = host.mayRebase?.(manifest)
      ? await host.rebase?.(offer, manifest, best)
      : "unneeded";
    if (outcome === "unsafe" || (outcome === "unneeded" && this.#replacesUnsent(manifest))) {
      host.onOwnAtStake();
    }
    return outcome === "applied";
  }

  async #prefetchIfSmaller(absence: Absence, manifest: Manifest): Promise<boolean> {
    const missing = Math.max(0, ...[...this.#lists.values()].map((each) => this.#toFetch(each)));
    if (!savesDownload(absence, manifest, this.#heldTo(), missing)) return false;
    if (await absence.needsEntries()) return false;
    return (await this.#options.parts.prefetch(manifest, absence.certificate)) && !this.#closed;
  }

  #replacesUnsent(manifest: Manifest): boolean {
    const { host, self } = this.#options;
    const own = { replica: host.ownLog ?? self, storedTo: host.ownStoredTo };
    return replacesUnsent(manifest, [...host.heads], own);
  }

  /**
   * Whether the snapshot covers everything pruned here, and some peer has all entries after it. Of
   * two snapshots, neither has to cover the other.
   */
  #fits(manifest: Manifest): boolean {
    const { host } = this.#options;
    const vector = vectorOf(manifest);
    const heads = [...host.heads];
    const replaced = ambiguousLogs(manifest, heads);
    const held = new Map([...this.#heldTo()].filter(([replica]) => !replaced.has(replica)));
    const reaches = ({ logs }: Lists): boolean =>
      [...logs].every(
        ([replica, { from, to }]) =>
          to <= (held.get(replica) ?? 0) ||
          Math.max(seqOf(vector, replica), held.get(replica) ?? 0) >= from - 1,
      );
    if (![...this.#lists.values()].some(reaches)) return false;
    return heads.every(
      ({ replica, from }) => seqOf(vector, replica) >= from - 1 || replaced.has(replica),
    );
  }

  /** Whether the snapshot adds something, and the own log can continue after it. */
  #isProgress(manifest: Manifest): boolean {
    const { host, self } = this.#options;
    const vector = vectorOf(manifest);
    const heads = [...host.heads];
    const replaced = ambiguousLogs(manifest, heads);
    const mine = heads.find(({ replica }) => replica === self && replaced.has(replica));
    // Never replace the own log if the snapshot lacks some of its entries.
    if (mine !== undefined && isBranchOf(manifest, mine) === undefined) return false;
    const begins = new Map(heads.map(({ replica, from }) => [replica, from - 1]));
    // A snapshot that goes beyond the partial one also replaces its missing parts.
    const isFurther = [...vector].some(([replica, seq]) => seq > (begins.get(replica) ?? 0));
    return this.#isPartial ? isFurther : !dominates(host.applied, vector);
  }

  /**
   * Whether the manifest omits a known branch but has its signer's log past the fork. Those entries
   * may really be the branch's.
   */
  #isOutdated(manifest: Manifest): boolean {
    const named = new Set(manifest.logs.map(({ replica }) => replica));
    const vector = vectorOf(manifest);
    const isLeftOut = (replica: ReplicaId, { signer, seq }: Branch): boolean =>
      !named.has(replica) && seqOf(vector, signer) >= seq;
    for (const { replica, branch } of this.#options.host.heads) {
      if (branch !== undefined && isLeftOut(replica, branch)) return true;
    }
    for (const session of this.#lists.keys()) {
      for (const [replica, branch] of session.branches()) {
        if (isLeftOut(replica, branch)) return true;
      }
    }
    return false;
  }

  #enter(phase: Phase): void {
    if (this.#phase === phase) return;
    const { host, env } = this.#options;
    this.#phase = phase;
    this.#deadlineMs = Number.POSITIVE_INFINITY;
    if (phase === "settled" || phase === "filling") {
      this.#absence = undefined;
      host.tellHeads();
    }
    this.#fillAtMs = phase === "filling" ? env.clock.now() : Number.POSITIVE_INFINITY;
    host.onChanged();
  }

  #fill(): void {
    const { env, host, policy } = this.#options;
    const isDue = this.#phase === "filling" && env.clock.now() >= this.#fillAtMs;
    if (this.#closed || this.#filling || !isDue) return;
    this.#filling = true;
    const onDone = (outcome: Awaited<ReturnType<SnapshotBootstrapHost["fillNext"]>>): void => {
      this.#filling = false;
      if (this.#closed) return;
      if (outcome === "complete") {
        this.#isPartial = false;
        host.wantSnapshot(false);
        return this.#finishDeciding();
      }
      const waitMs = outcome === "filled" ? 0 : policy.againAfterMs;
      this.#fillAtMs = env.clock.now() + waitMs;
      host.onChanged();
      if (outcome === "filled") return this.#fill();
      // Another snapshot may be fully available.
      this.#enter("deciding");
      this.decide();
    };
    host.fillNext().then(onDone, (error: unknown) => {
      host.onFailed(error);
      onDone("not to be had");
    });
  }

  #forgetClosed(): void {
    for (const session of this.#lists.keys()) if (session.isClosed) this.#lists.delete(session);
  }

  #listsOf(session: Session): Lists {
    this.#forgetClosed();
    return getOrInsert(this.#lists, session, () => ({
      logs: new Map(),
      logsComplete: false,
      notices: new Map(),
      noticesComplete: false,
    }));
  }

  #toFetch({ logs }: Lists): number {
    const held = this.#heldTo();
    let count = 0;
    for (const [replica, { from, to }] of logs) {
      count += Math.max(0, to - Math.max(from - 1, held.get(replica) ?? 0));
    }
    return count;
  }

  /**
   * Whether a snapshot is required: a peer has pruned entries that this device lacks or cannot
   * read and has not applied, or has a branch whose fork was pruned here.
   */
  #needsSnapshot(): boolean {
    if (this.#options.host.isOwnForkPruned === true) return true;
    const heads = new Map([...this.#options.host.heads].map((head) => [head.replica, head]));
    for (const [session, { logs }] of this.#lists) {
      for (const [replica, { from, to }] of logs) {
        const own = heads.get(replica)?.to ?? 0;
        if (to > own && from > own + 1) return true;
        if (this.#firstUnusable(replica) < from) return true;
      }
      for (const [replica, { signer, seq }] of session.branches()) {
        if (!heads.has(replica) && (heads.get(signer)?.from ?? 1) > seq) return true;
      }
    }
    return false;
  }

  /** The first entry of a log that is corrupted and not applied, or infinity. */
  #firstUnusable(log: ReplicaId): number {
    const { holes, applied } = this.#options.host;
    const next = seqOf(applied, log) + 1;
    const unapplied = (holes?.get(log) ?? []).filter(({ last }) => last >= next);
    return Math.min(...unapplied.map(({ first }) => Math.max(first, next)));
  }

  #knowsOthers(): boolean {
    const { host, self } = this.#options;
    return [...host.heads].some(({ replica }) => replica !== self);
  }

  #heldTo(): ReadonlyMap<ReplicaId, number> {
    return new Map([...this.#options.host.heads].map(({ replica, to }) => [replica, to]));
  }
}

const isTrusted = ({ witnesses, refusedBy }: Offer): boolean =>
  refusedBy.length === 0 || refusedBy.length < witnesses.length;
