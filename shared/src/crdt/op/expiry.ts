/**
 * Until when a message stays. It says so itself, in its own entry (operation *expire*,
 * docs/protocol.md section 4.2), so nothing that is decided later changes it; edits, reactions and pins
 * say the same as the message they are about.
 *
 * docs/design/chat.md has the reasons.
 */

export interface Expiry {
  /** When the message was written, by its author's clock, ms since 1970. */
  readonly writtenMs: number;
  /** How long it stays: 1 to `expiryDaysMax`. */
  readonly days: number;
}

export const expiryDaysMax = 3_650;
export const dayMs = 24 * 3_600_000;

/** By the author's clock alone. */
export const saidToExpireAtMs = ({ writtenMs, days }: Expiry): number =>
  Math.min(Number.MAX_SAFE_INTEGER, writtenMs + days * dayMs);

/**
 * By the author's clock, as far as this device's own allows: who gets a message late has a day to read it,
 * and none stays longer than its days here, whatever time its author believed it was.
 */
export const expiresAtMs = (expiry: Expiry, gotAtMs: number): number =>
  Math.min(gotAtMs + expiry.days * dayMs, Math.max(gotAtMs + dayMs, saidToExpireAtMs(expiry)));

/**
 * Of an own one, which is due at `dueMs`. What had not left half a day before stays until others could read it for
 * a day.
 * @param leftByMs undefined while nobody else has it. It may be an hour later than was true (`extendDayTrail`).
 */
export const ownExpiresAtMs = (dueMs: number, leftByMs: number | undefined): number => {
  if (leftByMs === undefined) return Number.POSITIVE_INFINITY;
  return leftByMs > dueMs - dayMs / 2 ? leftByMs + dayMs : dueMs;
};
