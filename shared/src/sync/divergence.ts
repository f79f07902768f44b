/**
 * Handles a peer whose copy of a log differs from ours. When a received batch of entries does
 * not continue the local log, the peer's hash at our last entry tells invalid data from a fork: two
 * validly signed continuations, or branches. A forked log is reported and suspended here, and
 * forks.ts searches for where it forked.
 *
 *   a batch does not fit ──hash at our head──▶ differs: forked
 *                             ├──equal: invalid, or sent from another branch
 *                             └──log has changed: compare again
 */
import { SparseMap } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId } from "../id/id.ts";
import type { Branch } from "../log/branch.ts";
import type { LogHead } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame } from "../protocol/messages.ts";
import type { Cursors } from "./cursors.ts";
import type { Effects } from "./effects.ts";
import type { Holdings } from "./holdings.ts";
import type { Sending } from "./sending.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;

export interface DivergenceOptions {
  readonly mySpace: number;
  readonly holdings: Holdings;
  readonly cursors: Cursors;
  readonly sending: Sending;
  readonly effects: Effects;
  readonly hashes: (
    replica: ReplicaId,
    first: number,
    last: number,
  ) => Promise<readonly Uint8Array[]>;
  /** Whether any branches signed by this log's key are known. */
  readonly hasForked: (log: LogHead) => boolean;
  readonly isClosed: () => boolean;
  readonly send: (frame: Of<"want"> | Of<"hashes"> | Of<"fork">) => void;
  readonly compare: () => void;
  /** Called when the peer has a different entry at `seq`. */
  readonly onFork: (replica: ReplicaId, seq: number, theirHash: Uint8Array) => void;
  /** Called when the peer's entries are certainly invalid. */
  readonly onWrong: (replica: ReplicaId) => void;
  /** Called when the peer exceeds the limit on concurrent requests. */
  readonly onTooMany: () => void;
}

/** An honest peer that splits a log contradicts itself once, or twice with frames in flight. */
const contradictionsMax = 3;
/** The limit on hashes in one reply, which is the length of a batch. */
const hashesPerReplyMax = 1_024;

export class Divergence {
  readonly #options: DivergenceOptions;
  /** For each log with a pending hash request, the requested sequence number. */
  readonly #hashRequests = new SparseMap<ReplicaId, number>();
  /** For each log, how many of the peer's batches failed to continue an entry that both sides have. */
  readonly #contradictions = new SparseMap<ReplicaId, number>();
  /** The number of the peer's hash requests that are being read from the store. */
  #pendingHashReads = 0;
  /** The number of reported forks that are being checked against local entries. */
  #comparing = 0;

  constructor(options: DivergenceOptions) {
    this.#options = options;
  }

  clear(): void {
    this.#hashRequests.clear();
    this.#contradictions.clear();
  }

  /** A received batch does not continue entry `heldTo`, so this requests the peer's hash of it. */
  diverges(replica: ReplicaId, heldTo: number): void {
    if (this.#hashRequests.has(replica) || this.#hashRequests.size >= limits.wantsMax) return;
    this.#hashRequests.set(replica, heldTo);
    const { mySpace: space, send } = this.#options;
    send({ type: "want", space, replica, first: heldTo, last: heldTo, form: "hashes" });
  }

  onHashes({ replica, first, hashes }: Of<"hashes">): void {
    const asked = this.#hashRequests.get(replica);
    if (asked === undefined || asked !== first) return;
    this.#hashRequests.delete(replica);
    const ours = this.#options.holdings.head(replica);
    const theirs = hashes[0];
    if (theirs === undefined || ours === undefined || ours.to !== first) {
      // One side's log has changed in the meantime.
      this.#options.compare();
    } else if (equalBytes(theirs, ours.hash)) this.#contradicted(replica, ours);
    else this.forked(replica, first, theirs.slice());
  }

  /** A batch that does not continue a shared entry is invalid, unless it is from another branch. */
  #contradicted(replica: ReplicaId, ours: LogHead): void {
    const { hasForked, compare, onWrong } = this.#options;
    const times = (this.#contradictions.get(replica) ?? 0) + 1;
    this.#contradictions.set(replica, times);
    // A log with known branches is suspended until both sides list it again.
    if (hasForked(ours)) this.#suspend(replica);
    else if (times < contradictionsMax) compare();
    else onWrong(replica);
  }

  /** Replies to the peer's request for hashes. */
  tell({ replica, first, last }: Of<"want">): void {
    const { mySpace: space, effects, hashes, isClosed, send, onTooMany } = this.#options;
    if (this.#pendingHashReads >= limits.wantsMax) return onTooMany();
    this.#pendingHashReads++;
    const tell = (found: readonly Uint8Array[]): void => {
      this.#pendingHashReads--;
      if (!isClosed()) send({ type: "hashes", space, replica, first, hashes: found });
    };
    const end = Math.min(last, first + hashesPerReplyMax - 1);
    // If the read fails, reply with no hashes. The peer then compares again.
    effects.start(hashes(replica, first, end), tell, () => tell([]));
  }

  /** The peer has a different entry at `seq`. Suspends the log and sends the peer our head. */
  forked(replica: ReplicaId, seq: number, theirHash: Uint8Array): void {
    const { mySpace: space, cursors, holdings, send, onFork } = this.#options;
    if (cursors.of(replica).forked) return;
    this.#suspend(replica);
    const ours = holdings.head(replica);
    if (ours !== undefined) send({ type: "fork", space, replica, seq: ours.to, hash: ours.hash });
    onFork(replica, seq, theirHash);
  }

  /** Called when the peer's log continues along a branch that is stored here as a separate log. */
  isOfBranch(replica: ReplicaId, { seq, hash }: Branch): void {
    if (this.#options.cursors.of(replica).forked) return;
    this.#suspend(replica);
    this.#options.send({ type: "fork", space: this.#options.mySpace, replica, seq, hash });
  }

  /** Handles the peer's report of a fork, which names one of its entries. */
  onFork({ replica, seq, hash }: Of<"fork">): void {
    const { cursors, effects, hashes, holdings, isClosed, onFork } = this.#options;
    const cursor = cursors.of(replica);
    const theirs = hash.slice();
    this.#suspend(replica);
    onFork(replica, seq, theirs);
    const isHeld = holdings.head(replica) !== undefined;
    if (!isHeld || seq <= cursor.theirs || this.#comparing >= limits.wantsMax) return;
    this.#comparing++;
    const compared = ([ours]: readonly Uint8Array[]): void => {
      this.#comparing--;
      // If the entry equals ours, the peer has it in a branch and not in this log.
      if (isClosed() || !cursor.forked || (ours && equalBytes(ours, theirs))) return;
      cursor.theirs = Math.max(cursor.theirs, seq);
      onFork(replica, seq, theirs);
    };
    // Corrupted entries are requested separately, and the next comparison retries.
    effects.start(hashes(replica, seq, seq), compared, () => {
      this.#comparing--;
    });
  }

  /** Called when the log is split locally. */
  takenApart(replica: ReplicaId): void {
    this.#suspend(replica);
    // The reply to a pending request would refer to the log before the split.
    this.#hashRequests.delete(replica);
  }

  /** Suspends normal sync of the log in both directions, until both sides have listed it again. */
  #suspend(replica: ReplicaId): void {
    const cursor = this.#options.cursors.of(replica);
    cursor.forked = true;
    cursor.stored = 0;
    // The peer will never acknowledge the entries sent from our branch.
    this.#options.sending.landed(replica, Number.POSITIVE_INFINITY);
  }
}
