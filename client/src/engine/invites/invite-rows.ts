/**
 * Lists a space's invites and join requests. The code that creates and redeems invites loads on
 * demand.
 */
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import { isSpent } from "@skein/shared/space/closing.ts";
import type { AskerRow, InviteRow } from "../api/invites.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import { shownMs } from "../core/shown-ms.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";
import { hasApprovalKey, isGiven } from "@skein/shared/space/link-endings.ts";

/** Whether the relay has yet to get this device's new keys, or to delete the links that they end. */
export function isWithdrawing({ record }: SpaceCore): boolean {
  const { undelivered, isToWithdraw } = record.get();
  return (undelivered ?? isToWithdraw) !== undefined;
}

export function inviteRows(
  core: SpaceCore,
  status: Observable<LeaderStatus>,
): Observable<readonly InviteRow[]> {
  return derived(
    [
      core.membership,
      core.record,
      derived([status], ({ desks: lobbies }) => lobbies.get(core.tag), sameValue),
    ],
    (membership, { links }, lobbies = []) =>
      membership.invites
        .filter((invite) => !isGiven(invite))
        // Show a link as revoked once a removed member may have it. Its creator deletes it at the
        // relay before an owner revokes it in the log.
        .map((invite) => ({ ...invite, revoked: isSpent(membership, invite) }))
        .map(({ invite, role, expiresMs, usesAllowed, usesMade, revoked, ...stamp }) => ({
          id: invite,
          role,
          expiresMs: expiresMs && shownMs(expiresMs),
          usesAllowed,
          usesMade,
          revoked,
          isEnding: stamp.isEnded && !stamp.closed && isWithdrawing(core),
          asks:
            hasApprovalKey({ ...stamp, invite }) ||
            lobbies.some((lobbyKeys) => lobbyKeys.invite === invite) ||
            links.some((each) => each.invite === invite && each.asks === true),
          // Whoever uses a link for a lost member takes their place, so it is never offered as an invite.
          url: stamp.replaces ? undefined : links.find((each) => each.invite === invite)?.url,
          ...(stamp.replaces && { replaces: core.ownNameOf(stamp.replaces) }),
          predatesRemoval: membership.events.some(
            (event) => event.kind === "removed" && compareStamps(stamp, event) < 0,
          ),
        })),
    sameValue,
  );
}

export const askerRows = (
  core: SpaceCore,
  status: Observable<LeaderStatus>,
): Observable<readonly AskerRow[]> =>
  derived(
    [core.membership, status],
    ({ members }, { desks: lobbies }) =>
      (lobbies.get(core.tag) ?? [])
        .flatMap(({ asking }) => asking)
        .map(({ asker, member, name, role, atMs }): AskerRow => {
          const before = members.get(member);
          const wasHere = before && (before.removedBy === undefined ? "left" : "removed");
          return { id: asker, member, name, role, atMs: shownMs(atMs), wasHere };
        })
        .toSorted((a, b) => a.atMs - b.atMs),
    sameValue,
  );
