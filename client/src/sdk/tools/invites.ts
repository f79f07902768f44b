/** Lists and revokes a space's invites. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isSpent } from "@skein/shared/space/closing.ts";
import { inviteCodeHash, parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import { isGiven } from "@skein/shared/space/link-endings.ts";
import { revokeInvite as revoke } from "../../engine/invites/revoke-invite.ts";
import { applyChange, checkWritable } from "../apply-change.ts";
import { SkeinError } from "../errors.ts";
import type { Space } from "../../engine/space.ts";
import type { InviteInfo } from "../tool-types.ts";
import type { SpaceContext } from "./context.ts";
import { isCurrent, isDisconnected, poll } from "./waits.ts";
import type { Invite } from "@skein/shared/space/membership.ts";
import { numberOfRole } from "@skein/shared/crypto/access-keys.ts";

export async function listInvites({ core }: Space): Promise<InviteInfo[]> {
  await core.ready;
  if (core.mayWrite) await core.untilApplied(core.head.get());
  const membership = core.membership.get();
  const nowMs = core.device.env.clock.now();
  return membership.invites
    .filter((invite) => !isGiven(invite) && !isSpent(membership, invite))
    .filter(
      ({ expiresMs = Infinity, usesAllowed = Infinity, usesMade }) =>
        expiresMs > nowMs && usesMade < usesAllowed,
    )
    .map(({ invite, role, by, expiresMs, usesAllowed, usesMade }) => ({
      id: invite,
      role,
      createdBy: by,
      expiresAt: expiresMs === undefined ? undefined : new Date(shownMs(expiresMs)),
      usesLeft: usesAllowed === undefined ? undefined : usesAllowed - usesMade,
    }));
}

export async function revokeInvite(
  { app, space, life, inTurn }: SpaceContext,
  wanted: string,
  signal: AbortSignal,
): Promise<void> {
  const { core } = space;
  checkWritable(space);
  await poll(() => isCurrent(app, core) || isDisconnected(app, core), signal);
  if (isDisconnected(app, core))
    throw new SkeinError("unreachable", "`revokeInvite` needs the relay. Nothing was changed.");
  await core.untilApplied(core.head.get());
  const found = findInvite(space, wanted);
  if (found === undefined) throw new SkeinError("not-found", "This space has no such invite.");
  if (found.by !== core.me && space.myRole.get() !== "owner")
    throw new SkeinError("refused", "Only owners can revoke another member's invite.");
  const outcome = await life.write(() =>
    applyChange(space, inTurn, () => revoke(core, app.link, found.invite)),
  );
  if (outcome.kind === "failed")
    throw new SkeinError("refused", `The invite was not revoked: ${outcome.detail}.`);
  // Otherwise the link's creator would restore it at the relay.
  await core.untilSent(core.head.get());
}

/** The problem to report when a member opens a link that offers more than their role. */
export function unchangedRole(space: Space, link: string): SkeinError | undefined {
  const [role, offered] = [space.myRole.get(), findInvite(space, link)?.role];
  if (offered === undefined || numberOfRole[offered] <= numberOfRole[role]) return undefined;
  return new SkeinError(
    "refused",
    `This member's role stays "${role}": a link does not change it. An owner can call \`setRole\`.`,
  );
}

function findInvite({ core }: Space, wanted: string): Invite | undefined {
  const link = parseInviteLink(wanted);
  const hash = link.kind === "refusal" ? undefined : inviteCodeHash(core.device.suite, link.code);
  return core.membership
    .get()
    .invites.find(
      ({ invite, codeHash }) =>
        invite === wanted || (hash !== undefined && equalBytes(codeHash, hash)),
    );
}
