/** The status of an invite, and interface text for it. */
import { t } from "../../language/t.ts";
import type { InviteRow } from "../../engine/api/invites.ts";
import { formatInviteExpiry } from "../../ui/deadline-text.ts";

export type InviteState = "open" | "revoked" | "expired" | "used up";

export function inviteState(
  { revoked, expiresMs, usesAllowed, usesMade }: InviteRow,
  nowMs: number,
): InviteState {
  if (revoked) return "revoked";
  if (expiresMs !== undefined && expiresMs <= nowMs) return "expired";
  return usesAllowed !== undefined && usesMade >= usesAllowed ? "used up" : "open";
}

/** Whether a link that a removal has ended may still work, because the relay does not know yet. */
export const isEnding = (invite: InviteRow, nowMs: number): boolean =>
  invite.isEnding === true && inviteState({ ...invite, revoked: false }, nowMs) === "open";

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
  if (state === "revoked") return t("This link is revoked. Create another under Options.");
  if (state === "expired") return t("This link is expired. Create another under Options.");
  if (state === "used up") return t("This link is used up. Create another under Options.");
  const left =
    usesAllowed === undefined
      ? []
      : [t("{count, plural, one {# use} other {# uses}} left", { count: usesAllowed - usesMade })];
  const limits = [...left, formatInviteExpiry(expiresMs, nowMs)].join(", ");
  if (asks)
    return {
      reader: t("Anyone with this link can ask to join as a reader ({limits}).", { limits }),
      editor: t("Anyone with this link can ask to join and write ({limits}).", { limits }),
      owner: t("Anyone with this link can ask to join as an owner ({limits}).", { limits }),
    }[role];
  return {
    reader: t("Anyone with this link can join as a reader ({limits}).", { limits }),
    editor: t("Anyone with this link can join and write ({limits}).", { limits }),
    owner: t("Anyone with this link can join as an owner ({limits}).", { limits }),
  }[role];
}

/** "used 2 of 10 times", "used once", "not used yet". */
export function inviteUses({ usesAllowed, usesMade }: InviteRow): string {
  if (usesMade === 0) return t("not used yet");
  if (usesAllowed !== undefined && usesAllowed > 1)
    return t("used {usesMade, number} of {usesAllowed, plural, one {# time} other {# times}}", {
      usesMade,
      usesAllowed,
    });
  return t("{count, plural, =1 {used once} other {used # times}}", { count: usesMade });
}
