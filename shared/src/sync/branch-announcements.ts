/**
 * Tracks the branches that each side of a session has announced, once, before any other frame
 * refers to them. A branch is a log that split off where its signer wrote conflicting entries.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId } from "../id/id.ts";
import type { Branch } from "../log/branch.ts";
import type { LogHead } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame } from "../protocol/messages.ts";
import type { LogStart } from "./batch-source.ts";
import type { Session, SessionOwner } from "./session.ts";

type BranchFrame = Extract<Frame, { type: "branch" }>;

/** A branch as the peer stores it. `start` is undefined if it has pruned the branch's start. */
export interface TheirBranch {
  readonly branch: Branch;
  readonly publicKey: Uint8Array;
  readonly start: LogStart | undefined;
}

export class BranchAnnouncements {
  readonly #session: Session;
  readonly #owner: SessionOwner;
  readonly #theirs = new SparseMap<ReplicaId, TheirBranch>();
  /** For each branch that we announced, the first sequence number that we gave. */
  readonly #announced = new SparseMap<ReplicaId, number>();

  constructor(session: Session, owner: SessionOwner) {
    this.#session = session;
    this.#owner = owner;
  }

  /** The peer's branches, by log id. */
  get theirs(): ReadonlyMap<ReplicaId, TheirBranch> {
    return this.#theirs.rows;
  }

  /** Announces the log if it is a branch. Call it before sending any frame about the log. */
  tell(head: LogHead | undefined): void {
    if (head?.branch === undefined || this.#announced.get(head.replica) === head.from) return;
    const { publicKey, from, branch } = head;
    const { seq, hash, base } = branch;
    this.#announced.set(head.replica, from);
    const { connection, mySpace } = this.#session;
    connection.send({ type: "branch", space: mySpace, publicKey, seq, hash, from, base });
  }

  /** Records an announcement. Returns false if the peer exceeds a space's limit on logs. */
  heard(frame: BranchFrame): boolean {
    const { replica, branch } = this.#owner.branchOf(frame);
    if (this.#theirs.size >= limits.logsMax && !this.#theirs.has(replica)) return false;
    const { from, seq } = frame;
    const start = from <= seq ? { seq: from - 1, hash: frame.base.slice() } : undefined;
    this.#theirs.set(replica, { branch, publicKey: frame.publicKey.slice(), start });
    return true;
  }

  clear(): void {
    this.#theirs.clear();
    this.#announced.clear();
  }
}
