/** The port through which sessions reach the inboxes of a relay or device. */
import type { StoredRegister } from "../log/store.ts";
import type { Frame } from "../protocol/messages.ts";
import type { Session } from "./session.ts";

export type InboxFrame = Extract<Frame, { type: "inbox" | "missing" }>;

/** One party's handling of addressed registers (log/addressed.ts). */
export interface InboxEnd {
  onFrame(session: Session, frame: InboxFrame): void;
  /** Passes on a stored register. */
  send(register: StoredRegister): unknown;
  /** A relay verifies and stores them itself, and keeps them out of its holdings. */
  onRegister?(session: Session, unverified: StoredRegister): void;
  tick?(session: Session, nowMs: number): void;
}
