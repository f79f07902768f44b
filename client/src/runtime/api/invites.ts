/** What the views know of invites, from both ends, and of who asks to come in. */
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Role } from "./members.ts";

export interface InvitePreview {
  readonly kind: "invite";
  readonly space: string;
  readonly inviter: string;
  readonly role: Role;
  readonly expiresMs: number | undefined;
  /** This device is in the space already. */
  readonly mine: SpaceTag | undefined;
  /** An owner decides about each who uses it. */
  readonly asks: boolean;
  /** Undefined for one that people carry: it needs none, and is answered by a code. */
  readonly relay: string | undefined;
}

/** Somebody has been asked to let this person in. */
export interface AskedRow {
  readonly id: string;
  /**
   * `new`: no relay has the request yet. `closed`: nobody has answered, and the link leads nowhere any more, or it
   * was too long ago.
   */
  readonly state: "new" | "waiting" | "declined" | "closed";
  readonly space: string;
  readonly inviter: string;
  readonly role: Role;
  readonly atMs: number;
}

/** Somebody who asks to come in. */
export interface AskerRow {
  readonly id: ReplicaId;
  readonly member: MemberId;
  readonly name: string;
  readonly role: Role;
  readonly atMs: number;
  /** They were in the space before. */
  readonly wasHere: "left" | "removed" | undefined;
}

export interface InviteRefusal {
  readonly kind: "refusal";
  readonly reason:
    | "not a link"
    | "damaged"
    | "unknown or revoked"
    | "expired or used up"
    | "relay unreachable"
    /** `detail` is the name of the host. */
    | "other host unreachable"
    | "too fast"
    | "newer version";
  readonly detail: string;
  /** The relay asked to try again after this time. */
  readonly retryAfterMs?: number;
}

export interface InviteOptions {
  readonly role: Role;
  readonly expiresMs: number | undefined;
  /** How often it may be used; undefined = without limit. */
  readonly uses: number | undefined;
  /** Whoever uses it asks, and an owner decides; `uses` says nothing then. */
  readonly asks?: boolean;
}

export interface InviteLink {
  readonly kind: "link";
  readonly id: string;
  readonly url: string;
}

export interface InviteRow {
  readonly id: string;
  readonly role: Role;
  readonly expiresMs: number | undefined;
  readonly usesAllowed: number | undefined;
  readonly usesMade: number;
  readonly revoked: boolean;
  readonly asks: boolean;
  /** Only on the device that made it; the secret never leaves it otherwise. */
  readonly url: string | undefined;
}
