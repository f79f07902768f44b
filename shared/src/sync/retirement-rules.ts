/** How the replicas of former members and revoked devices affect syncing (protocol/retirement.ts). */
import type { ReplicaId } from "../id/id.ts";
import type { Batch } from "../log/entry.ts";
import type { StoredRegister } from "../log/store.ts";
import type { VersionRow } from "../protocol/messages.ts";
import type { Session } from "./session.ts";

/** The registers as one session sees them, so that digests match although the sides hold others. */
export interface RegisterView {
  /** The registers to list and to send. */
  readonly registers: Iterable<StoredRegister>;
  /** Further rows to list, which keep the peer from sending those registers. */
  readonly declined?: readonly VersionRow[];
  /** Whether to list only after the peer has. At most one side of a session may do so. */
  readonly listsSecond?: boolean;
  /** @param theirs the digest that the peer has just sent, if any. */
  registerDigest(theirs?: Uint8Array): Uint8Array;
  /** Called with each page of the peer's list. */
  onListed?(rows: readonly VersionRow[], isComplete: boolean): void;
}

export interface RetirementRules {
  /** Undefined if the session compares everything that is held. */
  viewFor(session: Session): RegisterView | undefined;
  refuses?(register: Pick<StoredRegister, "replica" | "name">): boolean;
  /** Whether a new log fits beside the stored ones and those still `arriving`. */
  hasRoomFor?(batch: Batch, arriving: Iterable<ReplicaId>): boolean;
}

/** A row with this hash declines a register, instead of offering it. */
export const declinedHash: Uint8Array = new Uint8Array(8);
