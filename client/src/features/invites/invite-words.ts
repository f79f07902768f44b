/** The status of an invite, and interface text for it. */
import type { InviteRow } from "../../runtime/api/invites.ts";
import { counted } from "../../model/text/list-words.ts";
import { formatInviteExpiry } from "../../ui/time-words.ts";

export type InviteState = "open" | "revoked" | "expired" | "used up";

export function inviteState(
  { revoked, expiresMs, usesAllowed, usesMade }: InviteRow,
  nowMs: number,
): InviteState {
  if (revoked) return "revoked";
  if (expiresMs !== undefined && expiresMs <= nowMs) return "expired";
  return usesAllowed !== undefined && usesMade >= usesAllowed ? "used up" : "open";
}

/** The invites that may be offered for copying. */
export const openInvites = (invites: readonly InviteRow[], nowMs: number): InviteRow[] =>
  invites.filter((invite) => inviteState(invite, nowMs) === "open");

const reusableForMs = 24 * 3_600_000;

/** The newest link of this device that suits whoever is invited next, and lasts another day. */
export const reusableInvite = (
  invites: readonly InviteRow[],
  nowMs: number,
): InviteRow | undefined =>
  openInvites(invites, nowMs + reusableForMs).findLast(
    ({ url, role, usesAllowed, predatesRemoval }) =>
      url !== undefined && role !== "owner" && usesAllowed !== 1 && predatesRemoval !== true,
  );

/** One sentence that says what a link allows. */
export function inviteSummary(invite: InviteRow, nowMs: number): string {
  const { asks, role, usesAllowed, usesMade, expiresMs } = invite;
  const state = inviteState(invite, nowMs);
  if (state !== "open") return `This link is ${state}. Create another under Options.`;
  const joins = `${asks ? "ask to join" : "join"} as ${role === "reader" ? "a" : "an"} ${role}`;
  const left = usesAllowed === undefined ? "" : `${counted(usesAllowed - usesMade, "use")} left, `;
  return `Anyone with this link can ${joins} (${left}${formatInviteExpiry(expiresMs, nowMs)}).`;
}

/** "used 2 of 10 times", "used once", "not used yet". */
export function inviteUses({ usesAllowed, usesMade }: InviteRow): string {
  if (usesMade === 0) return "not used yet";
  if (usesAllowed !== undefined && usesAllowed > 1)
    return `used ${usesMade} of ${usesAllowed} times`;
  return usesMade === 1 ? "used once" : `used ${usesMade} times`;
}
