/** How sync sessions reach the inboxes, which hold the receipts addressed to each member. */
import type { StoredRegister } from "../log/store.ts";
import type { Frame } from "../protocol/messages.ts";
import type { Session } from "./session.ts";

export type InboxFrame = Extract<Frame, { type: "inbox" | "missing" }>;

/** Handles addressed registers (log/addressed.ts) on one relay or device. */
export interface InboxEnd {
  onFrame(session: Session, frame: InboxFrame): void;
  /** Forwards a stored register. */
  send(register: StoredRegister): unknown;
  /** Implemented by relays, which verify and store addressed registers outside their `Holdings`. */
  onRegister?(session: Session, unverified: StoredRegister): void;
  tick?(session: Session, nowMs: number): void;
}
