/**
 * Decides which branches to accept from peers, and ensures that none is stored under two ids. When
 * one key signs two entries at one position (a fork), the one with the smaller hash stays in the
 * log and the other starts a branch, a log of its own. forks.ts finds forks and splits logs.
 *
 * Invariants:
 * 1. A branch is accepted only with a proof: a stored entry with the same key and predecessor, and
 *    a smaller hash.
 * 2. A stored branch's first entry is in no other log. Concurrent copies of it are merged.
 * 3. At most `branchesMax` branches are accepted per signer. Admissions run one at a time.
 */
import { SparseMap, SparseSet } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { type Branch, branchIdOf, containsForkEntry, signerOf, staysInLog } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries } from "../log/damage.ts";
import type { Batch } from "../log/entry.ts";
import type { LogHead, Split, VerifiedBatch } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { limits } from "../protocol/limits.ts";
import { Beneath, type Place } from "./beneath.ts";
import type { Effects } from "./effects.ts";
import type { Holdings } from "./holdings.ts";
import type { Session } from "./session.ts";

export interface BranchesOptions {
  readonly suite: VerifyingSuite;
  readonly space: SpaceTag;
  readonly holdings: Holdings;
  readonly effects: Effects;
  readonly hashes: (
    replica: ReplicaId,
    first: number,
    last: number,
  ) => Promise<readonly Uint8Array[]>;
  /** Called when the peer has a different entry of this log. */
  readonly suspect: (session: Session, replica: ReplicaId) => void;
  /** Moves a branch's entries out of another log and into the branch's own. */
  readonly merge: (split: Split) => void;
  /** Another process with the same store may have written entries that are unknown here. */
  readonly stale: (signer: ReplicaId) => void;
  readonly onFailed: (error: unknown) => void;
}

export class Branches {
  readonly #options: BranchesOptions;
  /** The branches that were admitted but are not committed yet. */
  readonly #admitted = new SparseSet<ReplicaId>();
  #admitting: Promise<unknown> = Promise.resolve();
  /** The branches that no stored entry proves yet, with the session that last offered each. */
  readonly #unproven = new SparseMap<ReplicaId, Session>();
  readonly #beneath: Beneath;

  constructor(options: BranchesOptions) {
    this.#options = options;
    this.#beneath = new Beneath(options.suite, options.space);
  }

  /** Returns the branch, stored as a separate log, that this batch continues into. */
  within(batch: VerifiedBatch): Branch | undefined {
    const { holdings, stale } = this.#options;
    for (const { branch } of holdings.kinOf(batch)) {
      if (branch === undefined) continue;
      // A branch of a branch may start with entries of its parent.
      if ((batch.branch?.seq ?? 0) > branch.seq) continue;
      if (!containsForkEntry(branch, batch.first, batch.hashes)) continue;
      // The proof was stored with the branch, so another relay may have written it to our store.
      if (holdings.to(batch.replica) < branch.seq) stale(branch.signer);
      return branch;
    }
    return undefined;
  }

  /** Whether a verified batch of entries from `session` may start a new branch here. */
  admit(batch: VerifiedBatch, session: Session | undefined): Promise<boolean> {
    // Admissions run in sequence, so that each counts the earlier ones against the limit.
    const admitting = this.#admitting.then(() => this.#admits(batch, session));
    this.#admitting = admitting.then(
      (admitted) => admitted && this.#admitted.add(batch.replica),
      () => {},
    );
    return admitting;
  }

  /** After a commit, merges any branch now stored twice, and retries those without a proof. */
  onHeld(batch: VerifiedBatch): void {
    const { suite, merge, effects, onFailed } = this.#options;
    this.#admitted.delete(batch.replica);
    const within = this.within(batch);
    if (within !== undefined) {
      merge({ replica: batch.replica, branch: within, into: branchIdOf(suite, within) });
    }
    if (batch.branch !== undefined && batch.first <= batch.branch.seq) {
      const looked = (split: Split | undefined): void => {
        if (split !== undefined) merge(split);
      };
      effects.start(this.#heldTwice(batch, batch.branch), looked, (error) => {
        if (!(error instanceof DamagedEntries)) onFailed(error);
      });
    }
    this.#askAgain(signerOf(batch));
  }

  onStoreFailed(): void {
    this.#admitted.clear();
  }

  /** Requests this signer's unproven branches again, because a proof may now exist. */
  #askAgain(signer: ReplicaId): void {
    for (const [branch, session] of this.#unproven.rows) {
      if (!session.isClosed && session.signerOf(branch) !== signer) continue;
      this.#unproven.delete(branch);
      const start = session.startOf(branch);
      const isHeld = this.#options.holdings.head(branch) !== undefined;
      if (start === undefined || isHeld || session.isClosed) continue;
      session.want(branch, start.seq + 1, Number.MAX_SAFE_INTEGER);
    }
  }

  async #admits(batch: VerifiedBatch, session: Session | undefined): Promise<boolean> {
    const { branch, replica } = batch;
    if (branch === undefined) return true;
    const siblings = this.#options.holdings.kinOf(batch);
    if (siblings.length + this.#admitted.size > limits.branchesMax) return false;
    const before = batch.hashes[branch.seq - batch.first - 1] ?? batch.previous;
    let isProven = false;
    for (const head of siblings) {
      const place = await this.#placeIn(head, branch);
      if (place === undefined || !equalBytes(place.before, before)) continue;
      if (staysInLog(place.hash, branch.hash)) isProven = true;
      if (!equalBytes(place.hash, branch.hash)) continue;
      // We store this branch under another id. The peer that lists it has the proof.
      if (session !== undefined) this.#options.suspect(session, head.replica);
      return false;
    }
    if (!isProven && session !== undefined) {
      this.#unproven.set(replica, session);
      for (const head of siblings) await this.#askBeneath(session, head, branch, before);
    }
    return isProven;
  }

  /** Requests a proof from the peer if the fork point is below the local log's base. */
  async #askBeneath(session: Session, head: LogHead, { seq }: Branch, before: Uint8Array) {
    const { replica: log, from } = head;
    if (from <= seq || (head.branch?.seq ?? 0) > seq) return;
    const base = await this.#baseOf(head);
    if (base !== undefined) this.#beneath.ask(session, { log, seq, from, before, base });
  }

  /** The hash before the first stored entry, for a log that starts above 1. */
  async #baseOf({ replica, from }: LogHead): Promise<Uint8Array | undefined> {
    const [base] = await this.#options.hashes(replica, from - 1, from - 1);
    return base;
  }

  /** Consumes the batch and returns true if it was requested to prove a fork below the log's base. */
  looksBeneath(session: Session, batch: Batch): boolean {
    if (!this.#beneath.awaits(session, batch)) return false;
    if (this.#beneath.look(session, batch)) this.#askAgain(signerOf(batch));
    return true;
  }

  /** If another log received the new branch's first entry too, the split that moves it. */
  async #heldTwice(batch: VerifiedBatch, branch: Branch): Promise<Split | undefined> {
    for (const head of this.#options.holdings.kinOf(batch)) {
      const place = await this.#placeIn(head, branch);
      if (place === undefined || !equalBytes(place.hash, branch.hash)) continue;
      return { replica: head.replica, branch, into: batch.replica };
    }
    return undefined;
  }

  /** Returns the hashes of this log's entry at the branch's fork point and of its predecessor. */
  async #placeIn(head: LogHead, { seq }: Branch): Promise<Place | undefined> {
    const { replica, from, branch } = head;
    // A branch's entries before its own fork point belong to another log.
    if ((branch?.seq ?? 0) > seq) return undefined;
    if (from > seq) {
      const base = await this.#baseOf(head);
      return base && this.#beneath.place({ log: replica, seq, base });
    }
    const hashes = await this.#options.hashes(replica, Math.max(1, seq - 1), seq);
    const [before, hash] = seq === 1 ? [zeroHash, hashes[0]] : hashes;
    return before === undefined || hash === undefined ? undefined : { before, hash };
  }
}
