/**
 * Allocates the Yjs client ids ("peers") under which this tab edits notes. Each is derived from the
 * tab's writer session, the note and a counter. An id whose edits are all in the log is reused when
 * the note is reopened, because every id that ever wrote in a note adds to its size forever.
 */
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface NotePeer {
  readonly client: number;
  /** The clock that its next Yjs struct must get. */
  readonly clock: number;
  readonly counter: number;
}

interface PeerState {
  /** The first unused counter. */
  next: number;
  resumable: NotePeer | undefined;
  /** The sequence number of the last own entry that was written under one of these peers. */
  writtenTo: number;
}

export class NotePeers {
  readonly #suite: VerifyingSuite;
  readonly #replica: ReplicaId;
  readonly #nonce: Uint8Array;
  readonly #states = new Map<DocumentId, PeerState>();

  /** @param nonce the nonce of the tab's writer session. */
  constructor(suite: VerifyingSuite, replica: ReplicaId, nonce: Uint8Array) {
    this.#suite = suite;
    this.#replica = replica;
    this.#nonce = nonce;
  }

  /** Returns an unused peer, or the one that was last passed to `giveBack`. */
  next(document: DocumentId): NotePeer {
    const state = this.#stateOf(document);
    const { resumable } = state;
    if (resumable !== undefined) {
      state.resumable = undefined;
      return resumable;
    }
    const counter = state.next++;
    const seed = peerSeed(this.#suite, this.#replica, document, this.#nonce, counter);
    return { client: yjsClientId(seed), clock: 0, counter };
  }

  /**
   * Makes `peer` available for reuse. All of its edits, up to `clock`, must be in the log, in
   * entries up to `seq`.
   */
  giveBack(document: DocumentId, peer: NotePeer, clock: number, seq: number): void {
    const state = this.#stateOf(document);
    state.resumable = { ...peer, clock };
    state.writtenTo = Math.max(state.writtenTo, seq);
  }

  /** The last own entry that must be applied to the note before a peer can be reused. */
  writtenTo(document: DocumentId): number {
    return this.#stateOf(document).writtenTo;
  }

  #stateOf(document: DocumentId): PeerState {
    return getOrInsert(this.#states, document, () => ({
      next: 0,
      resumable: undefined,
      writtenTo: 0,
    }));
  }
}
