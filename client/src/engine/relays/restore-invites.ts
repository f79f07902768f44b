/**
 * Compares a space's invites with those at its relay. A wiped relay lacks them. One restored from a
 * backup may also offer invites that have since been revoked or used up.
 */
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { InviteReport } from "@skein/shared/protocol/relay-reports.ts";
import { isSpent } from "@skein/shared/space/closing.ts";
import type { Invite } from "@skein/shared/space/membership.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import { fetchInviteReports } from "../../transport/invite-reports.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { OwnLink } from "../core/space-records.ts";
import { isGiven } from "@skein/shared/space/link-endings.ts";
import { isOwner } from "./move-notice.ts";

export async function missingInvites(core: SpaceCore, relay: RelayOrigin): Promise<string[]> {
  const reports = (await reportsOn(core, relay, (invite) => !isOver(core, invite))) ?? [];
  return reports.flatMap(([{ invite }, { state }]) => (state === "unknown" ? [invite] : []));
}

/**
 * Withdraws revoked or used-up invites from the relay, and flags those that it lost, so that
 * `renewInvites` uploads them again. False if it must be repeated.
 */
export async function restoreInvites(
  core: SpaceCore,
  relay: RelayOrigin,
  request: (request: RelayRequest) => Promise<Answer>,
): Promise<boolean> {
  const { links } = core.record.get();
  const reports = await reportsOn(
    core,
    relay,
    ({ by }) => by === core.me || isOwner(core, core.me),
  );
  if (reports === undefined) return false;
  for (const [invite, { state, version }] of reports) {
    if (isOver(core, invite)) {
      if (state !== "open") continue;
      const answer = await request({ type: "uninvite", codeHash: invite.codeHash });
      if (answer.kind === "refused") return false;
      continue;
    }
    const link = links.find((each) => each.invite === invite.invite);
    if (link === undefined || state === "spent") continue;
    if (state === "open" && (link.version ?? version) === version) continue;
    const lost = { underKeys: 0, ...(state === "unknown" && { usedBefore: invite.usesMade }) };
    // It may have been uploaded again while the relay was asked.
    const isLost = (each: OwnLink): boolean =>
      each.invite === link.invite && each.version === link.version;
    await core.changeRecord((record) => ({
      ...record,
      links: record.links.map((each) => (isLost(each) ? { ...each, ...lost } : each)),
    }));
  }
  return true;
}

const isOver = ({ membership }: SpaceCore, invite: Invite): boolean =>
  isSpent(membership.get(), invite) ||
  invite.usesMade >= (invite.usesAllowed ?? Number.POSITIVE_INFINITY);

async function reportsOn(
  { device, membership }: SpaceCore,
  relay: RelayOrigin,
  isWanted: (invite: Invite) => boolean,
): Promise<(readonly [Invite, InviteReport])[] | undefined> {
  const nowMs = device.env.clock.now();
  const invites = membership
    .get()
    .invites.filter(
      (each) => !isGiven(each) && (each.expiresMs ?? nowMs) >= nowMs && isWanted(each),
    );
  const codeHashes = invites.map(({ codeHash }) => codeHash);
  const reports = await fetchInviteReports(device.platform, relay, codeHashes);
  if (reports === undefined) return undefined;
  return invites.flatMap((invite, at) => (reports[at] ? [[invite, reports[at]] as const] : []));
}
