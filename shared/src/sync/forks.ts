/**
 * Resolves forks, where one key signed two continuations (branches) of a log. It finds the fork
 * point by checking the peer's batches against the local log. If the peer's entry has
 * the smaller hash, ours is split off as a new log. Otherwise the peer does the same on its side.
 *
 *   suspected ──ask──▶ asked ──does not chain──▶ asked (further back)
 *                        ├──all in common──▶ asked (further on)
 *                        └──entries differ──▶ ours stays | ours is split
 *
 * Invariants:
 * 1. A log is split only with a proof: a batch of the other branch, verified by hash chain and
 *    signature from an entry that both sides have. A peer's claim is not enough.
 * 2. For each log, one batch is requested from one session at a time.
 * 3. A signer could fork without end, so forks beyond `branchesMax` are only reported.
 */
import { SparseMap } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { branchIdOf, signerOf, staysInLog } from "../log/branch.ts";
import { checkBatch, zeroHash } from "../log/chain.ts";
import { lastSeq, type Batch } from "../log/entry.ts";
import type { LogHead, Split, VerifiedBatch } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { limits } from "../protocol/limits.ts";
import type { Holdings } from "./holdings.ts";
import type { Holder } from "./log-repair.ts";

export interface ForksOptions {
  readonly suite: VerifyingSuite;
  readonly space: SpaceTag;
  readonly holdings: Holdings;
  readonly hashes: (
    replica: ReplicaId,
    first: number,
    last: number,
  ) => Promise<readonly Uint8Array[]>;
  /** Another process has changed this signer's logs in the store, so the cached heads are stale. */
  readonly stale: (signer: ReplicaId) => void;
  /** Called for a batch that matches or extends the local log, to handle it like any other. */
  readonly common: (suspect: Suspect, publicKey: Uint8Array, batch: Batch) => void;
  /** Splits the log while its other writes are paused, and stores the proof. */
  readonly split: (split: Split, proof: VerifiedBatch) => void;
}

/** A peer whose log may have forked from ours. */
export interface Suspect extends Holder {
  /** The first and last sequence numbers of the peer's copy of the log. */
  holdsFrom(replica: ReplicaId): number;
  holdsTo(replica: ReplicaId): number;
}

interface Search {
  readonly suspect: Suspect;
  /** The first entry of the requested batch. */
  seq: number;
  /** The start of a batch that did not chain onto the local log, once one was found. */
  wrongAt: number | undefined;
  /** The last entry known to be shared. Undefined until one of the peer's batches chains onto ours. */
  commonTo: number | undefined;
  /** How far to go back next. */
  step: number;
  /** Whether a received batch is being checked. */
  isLooking: boolean;
}

/** The first step back, in entries. It is small because forks are usually found early. */
const firstStep = 16;

type Verdict =
  | { readonly kind: "wrong" }
  | { readonly kind: "common"; readonly to: number }
  | { readonly kind: "fork"; readonly split: Split | undefined; readonly proof: VerifiedBatch };

export class Forks {
  readonly #options: ForksOptions;
  readonly #searches = new SparseMap<ReplicaId, Search>();

  constructor(options: ForksOptions) {
    this.#options = options;
  }

  /** Starts a search, because the peer's log has an entry that differs from ours. */
  suspect(suspect: Suspect, replica: ReplicaId): void {
    const known = this.#searches.get(replica);
    if (known?.isLooking === true || known?.suspect.isLending(replica) === true) return;
    // Let a pending repair finish first, because the comparison may need those entries.
    if (suspect.isLending(replica)) return;
    const head = this.#options.holdings.head(replica);
    const common = Math.min(head?.to ?? 0, suspect.holdsTo(replica));
    const from = Math.max(head?.from ?? 1, suspect.holdsFrom(replica));
    if (head === undefined || common < from || this.#isFull(head.branch?.signer ?? replica)) {
      return;
    }
    const nothing = { wrongAt: undefined, commonTo: undefined, isLooking: false };
    this.#ask(replica, { suspect, seq: common, step: firstStep, ...nothing });
  }

  /** Returns the logs whose requests to this peer timed out. */
  unanswered(suspect: Suspect): ReplicaId[] {
    return [...this.#searches.rows]
      .filter(
        ([log, search]) =>
          search.suspect === suspect && !search.isLooking && !suspect.isLending(log),
      )
      .map(([log]) => log);
  }

  /** Whether this batch was requested for a search. */
  awaits(suspect: Suspect, batch: Batch): boolean {
    const search = this.#searches.get(batch.replica);
    return search?.suspect === suspect && !search.isLooking && search.seq === batch.first;
  }

  /** Checks a batch for which `awaits` is true. Rejects only if the store fails. */
  async look(suspect: Suspect, publicKey: Uint8Array, batch: Batch): Promise<void> {
    const { replica } = batch;
    const search = this.#searches.get(replica);
    if (search?.suspect !== suspect) return;
    search.isLooking = true;
    const verdict = await this.#checkBatch(publicKey, batch).catch((error: unknown) => {
      // Local entries are corrupted. Once repaired, the next comparison restarts the search.
      if (this.#searches.get(replica) === search) this.#searches.delete(replica);
      throw error;
    });
    search.isLooking = false;
    if (this.#searches.get(replica) !== search) return;
    this.#searches.delete(replica);
    const head = this.#options.holdings.head(replica);
    if (head === undefined) return;
    const from = Math.max(head.from, suspect.holdsFrom(replica));
    const end = Math.min(head.to, suspect.holdsTo(replica));
    switch (verdict.kind) {
      case "wrong":
        // None of the peer's batches chains onto ours, so the fork stays reported but unresolved.
        if (search.seq <= Math.max(from, (search.commonTo ?? 0) + 1)) return;
        search.wrongAt = search.seq;
        return this.#ask(replica, next(search, from, end));
      case "common":
        search.commonTo = verdict.to;
        // The local log has changed since that mismatch was found.
        if (search.wrongAt !== undefined && search.wrongAt <= verdict.to)
          search.wrongAt = undefined;
        // If everything matches, one side needs more entries first. The next comparison continues.
        if (verdict.to < end) this.#ask(replica, next(search, from, end));
        else await this.#allInCommon(search, publicKey, batch, head);
        return;
      case "fork":
        if (verdict.split !== undefined) this.#options.split(verdict.split, verdict.proof);
    }
  }

  /** Handles the batch as ordinary data, unless the store differs from the cached head. */
  async #allInCommon(
    { suspect }: Search,
    publicKey: Uint8Array,
    batch: Batch,
    head: LogHead,
  ): Promise<void> {
    const { hashes, stale, common } = this.#options;
    const [stored] = await hashes(head.replica, head.to, head.to);
    if (stored === undefined || equalBytes(stored, head.hash)) common(suspect, publicKey, batch);
    else stale(signerOf(head));
  }

  #isFull(signer: ReplicaId): boolean {
    return this.#options.holdings.kinOf({ replica: signer }).length >= limits.branchesMax;
  }

  #ask(replica: ReplicaId, search: Search): void {
    this.#searches.delete(replica);
    if (!search.suspect.mayLend(replica, search.seq)) return;
    this.#searches.set(replica, search);
    search.suspect.lend(replica, search.seq, search.seq);
  }

  async #checkBatch(publicKey: Uint8Array, batch: Batch): Promise<Verdict> {
    const { suite, space, hashes, holdings } = this.#options;
    const { replica, first } = batch;
    const before = first === 1 ? [zeroHash] : await hashes(replica, first - 1, first - 1);
    const [previous] = before;
    if (previous === undefined) return { kind: "wrong" };
    const checked = await checkBatch(suite, { space, batch, previous }, publicKey);
    if (!checked.isSigned) return { kind: "wrong" };
    const held = await hashes(replica, first, lastSeq(batch));
    const at = held.findIndex((hash, index) => {
      const theirs = checked.hashes[index];
      return theirs === undefined || !equalBytes(hash, theirs);
    });
    const [ours, theirs] = [held[at], checked.hashes[at]];
    if (ours === undefined || theirs === undefined) {
      return { kind: "common", to: first + held.length - 1 };
    }
    // A branch's id fixes all its entries up to its fork point, so they cannot differ.
    const { branch: own } = holdings.head(replica) ?? {};
    if (own !== undefined && first + at <= own.seq) return { kind: "wrong" };
    const proof: VerifiedBatch = { ...batch, publicKey, previous, hashes: checked.hashes };
    if (staysInLog(ours, theirs)) return { kind: "fork", split: undefined, proof };
    const signer = signerOf(batch);
    const branch = { signer, seq: first + at, hash: ours };
    return { kind: "fork", split: { replica, branch, into: branchIdOf(suite, branch) }, proof };
  }
}

/**
 * Chooses the next position to request. It steps back exponentially until a batch chains onto ours,
 * and then bisects. If there was no mismatch and both logs have grown, it jumps to their new end.
 */
function next(search: Search, from: number, end: number): Search {
  const { wrongAt, commonTo } = search;
  if (commonTo === undefined) {
    search.seq = Math.max(from, search.seq - search.step);
    search.step *= 4;
  } else if (wrongAt === undefined) search.seq = end;
  else search.seq = Math.ceil((commonTo + 1 + wrongAt) / 2);
  if (search.seq === wrongAt) search.seq = (commonTo ?? search.seq) + 1;
  return search;
}
