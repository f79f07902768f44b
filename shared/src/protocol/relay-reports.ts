/** The JSON that a relay returns from `POST /connection` and `GET /invites?codes=`. */
import { toHex } from "../bytes/bytes.ts";

/**
 * Why the relay does not accept the caller's WebSocket. `host`: it does not know itself by the name used.
 * `origin`: the page's origin is not allowed. `upgrade`: handshakes arrive without their Upgrade header.
 */
export type ConnectionProblem = (typeof connectionProblems)[number];
export const connectionProblems = ["host", "origin", "upgrade"] as const;

export interface ConnectionReport {
  readonly problem: ConnectionProblem | null;
  /** Other relays that this relay's pages may connect to. */
  readonly relays: readonly string[];
}

export interface InviteReport {
  readonly state: "open" | "spent" | "unknown";
  /** Present for an open invite. See `inviteVersion`. */
  readonly version?: string;
}

/** Invite codes in one request. */
export const inviteReportsMax = 32;

/** Changes each time an invite is encrypted, so its author can spot an outdated copy. */
export const inviteVersion = (preview: Uint8Array): string => toHex(preview.subarray(-8));
