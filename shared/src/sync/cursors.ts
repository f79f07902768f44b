/**
 * A session's sync position in one log: how much was sent to the peer, and how much the peer is
 * known to have. Positions are sequence numbers. Only comparing, sending and receiving update them.
 */
import type { ReplicaId } from "../id/id.ts";
import type { LogNumber } from "./connection.ts";

export interface Cursor {
  /** The last entry that the peer has or that is in flight. The next batch starts after it. */
  sent: number;
  /** The highest entry ever sent in this session. Unlike `sent`, it never goes back. */
  sentMost: number;
  /** The peer's first entry. It cannot provide earlier ones. */
  theirFrom: number;
  /** The last entry that the peer is known to have. */
  theirs: number;
  /**
   * The last entry that the peer has committed and that is identical to ours. This takes an
   * acknowledgement or a matching hash. A sequence number that the peer merely lists or forwards is
   * not enough.
   */
  stored: number;
  /**
   * The last entry whose hash matched in the peer's list. Acknowledgements do not count: after a
   * fork (conflicting entries by one signer) they may refer to the other side, or branch.
   */
  agreed: number;
  /** How many times the peer has reported its head of this log. */
  listings: number;
  /** The last entry received from the peer and stored here. The peer may have lost it since. */
  came: number;
  /** The last entry that the peer requested, for a log that is not pushed by default. */
  wantedTo: number;
  forked: boolean;
  /** The number and epoch under which the log was last announced to the peer. */
  announced: LogNumber | undefined;
}

export class Cursors {
  readonly #byLog = new Map<ReplicaId, Cursor>();

  get size(): number {
    return this.#byLog.size;
  }

  get logs(): IterableIterator<ReplicaId> {
    return this.#byLog.keys();
  }

  get entries(): IterableIterator<[ReplicaId, Readonly<Cursor>]> {
    return this.#byLog.entries();
  }

  known(replica: ReplicaId): Readonly<Cursor> | undefined {
    return this.#byLog.get(replica);
  }

  of(replica: ReplicaId): Cursor {
    let cursor = this.#byLog.get(replica);
    if (cursor === undefined) {
      cursor = {
        sent: 0,
        sentMost: 0,
        theirFrom: 1,
        theirs: 0,
        stored: 0,
        agreed: 0,
        listings: 0,
        came: 0,
        wantedTo: 0,
        forked: false,
        announced: undefined,
      };
      this.#byLog.set(replica, cursor);
    }
    return cursor;
  }

  /** Records that the peer listed the same entry at `seq` as the local log has. */
  agree(replica: ReplicaId, seq: number): void {
    const cursor = this.of(replica);
    cursor.agreed = Math.max(cursor.agreed, seq);
    cursor.stored = Math.max(cursor.stored, seq);
    this.came(replica, seq);
  }

  came(replica: ReplicaId, seq: number): void {
    const cursor = this.of(replica);
    cursor.came = Math.max(cursor.came, seq);
    cursor.theirs = Math.max(cursor.theirs, seq);
    cursor.sent = Math.max(cursor.sent, seq);
  }

  /** The peer reported a new head. Agreement is reset, as it may be on another branch now. */
  listed(replica: ReplicaId): void {
    const cursor = this.of(replica);
    cursor.agreed = 0;
    cursor.listings++;
    cursor.came = 0;
    cursor.forked = false;
  }

  clear(): void {
    this.#byLog.clear();
  }
}
