/**
 * Keeps invite links current. After a key rotation or a rename, links created on this device are
 * uploaded again, and keep their use counts. Links that a removed member may have kept are deleted
 * at the relay, both by the removing owner and by their creator.
 */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import { inviteRevoked } from "@skein/shared/protocol/codes.ts";
import { inviteVersion } from "@skein/shared/protocol/relay-reports.ts";
import { isSpent } from "@skein/shared/space/closing.ts";
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { type Invite, mayInvite } from "@skein/shared/space/membership.ts";
import { relayOrigin } from "../../transport/address.ts";
import { bringAnteroom, expiryAtRelay, sealInvite, publishJoinRequestKeys } from "./invites.ts";
import type { KeysAside } from "../core/keys-aside.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { currentName } from "../core/space-kind.ts";
import type { OwnLink } from "../core/space-records.ts";
import { isUnexpired, overlookedInvites } from "@skein/shared/space/link-endings.ts";

type Ask = (request: RelayRequest) => Promise<Answer>;

/**
 * Returns false if some links must wait.
 * @param knowsWhy whether this device has read the reason for the newest keys, which may be meant
 * to exclude a holder of the link.
 * @param aside keys from unapplied entries. If those entries remove someone, links omit these keys,
 * and a joiner who is entitled to them requests them.
 */
export async function renewInvites(
  core: SpaceCore,
  request: Ask,
  knowsWhy: () => boolean,
  aside: () => KeysAside,
): Promise<boolean> {
  for (const link of core.record.get().links) {
    const { invite, url, seed: inviteSeed, asks = false, underKeys: before = 1 } = link;
    // Read for each link. Nothing is awaited between here and reading the keys that go into it.
    const { certificates, seeds } = core.record.get();
    const underKeys = certificates.length;
    const token = parseInviteLink(url);
    const offered = offerOf(core, link);
    const name = currentName(core);
    const isCurrent = before === underKeys && (link.spaceName ?? name) === name;
    if (token.kind === "refusal" || isCurrent) continue;
    if (inviteSeed === undefined && !asks) continue;
    if (offered === undefined || isSpent(core.membership.get(), offered)) continue;
    // A removal that deleted the link at the relay can turn out to be void. The link stays deleted.
    const recordEnd = async (): Promise<void> => {
      await core.appendMembership({ kind: "revoke", publicKey: fromHex(invite) });
      await updateLink(core, invite, { underKeys });
    };
    if (link.isWithdrawn === true) {
      await recordEnd();
      continue;
    }
    const { env } = core.device;
    const { role, expiresMs, usesAllowed, usesMade } = offered;
    const { usedBefore = 0 } = link;
    if (usesAllowed !== undefined && Math.max(usesMade, usedBefore) >= usesAllowed) continue;
    const uses = usesAllowed === undefined ? 0 : usesAllowed - usedBefore;
    if (!mayInvite(seeds.role, role)) continue;
    if ((expiresMs ?? Number.POSITIVE_INFINITY) <= env.clock.now()) continue;
    if (!knowsWhy()) return false;
    // A link that needs approval gets a new anteroom (where join requests wait), so that former
    // members cannot read new requests.
    const made = { token, inviteSeed, asks, without: keptFromLinks(aside()) };
    const { codeHash, preview, keys, desk, spaceName } = await sealInvite(
      core,
      role,
      expiresMs,
      made,
    );
    const relay = token.origin === undefined ? undefined : relayOrigin(token.origin);
    if (desk !== undefined && relay !== undefined) {
      if ((await bringAnteroom(core.device, relay, desk, core)).kind === "refused") break;
    }
    const answer = await request({
      type: "invite",
      codeHash,
      uses,
      preview,
      keys,
      expiresMs: expiryAtRelay(env, expiresMs),
    });
    if (answer.kind === "refused") {
      if (answer.detail === inviteRevoked) await recordEnd();
      continue;
    }
    if (desk !== undefined) await publishJoinRequestKeys(core, offered.invite, desk);
    await updateLink(core, invite, { underKeys, spaceName, version: inviteVersion(preview) });
  }
  return true;
}

/**
 * Deletes the invites that removed members created or joined with. Those hold only old keys, and
 * the log rejects joins through them, so this can run after the new keys are delivered. False if it
 * must be retried.
 */
export async function withdrawInvites(core: SpaceCore, request: Ask): Promise<boolean> {
  const membership = core.membership.get();
  const nowMs = core.device.env.clock.now();
  const spent = membership.invites.filter(
    (each) => isUnexpired(each, nowMs) && isSpent(membership, each),
  );
  // The older ones are usually gone already.
  return withdraw(spent.toReversed(), request);
}

/** Deletes these invites at the relay, in order. False if it must be retried. */
export async function withdraw(invites: readonly Invite[], request: Ask): Promise<boolean> {
  for (const { codeHash } of invites) {
    if ((await request({ type: "uninvite", codeHash })).kind === "refused") return false;
  }
  return true;
}

/** The same for the ended links that a removal did not name. It skips and extends `withdrawn`. */
export async function withdrawOverlooked(
  core: SpaceCore,
  request: Ask,
  withdrawn: Set<string>,
): Promise<boolean> {
  const nowMs = core.device.env.clock.now();
  for (const { invite, codeHash } of overlookedInvites(core.membership.get().invites, nowMs)) {
    if (withdrawn.has(invite)) continue;
    if ((await request({ type: "uninvite", codeHash })).kind === "refused") return false;
    withdrawn.add(invite);
  }
  return true;
}

/** The same for links created on this device, since the removing owner may never get that far. */
export async function withdrawOwnInvites(core: SpaceCore, request: Ask): Promise<boolean> {
  for (const link of core.record.get().links) {
    const offered = link.isWithdrawn === true ? undefined : offerOf(core, link);
    if (offered === undefined || !isSpent(core.membership.get(), offered)) continue;
    const { codeHash } = offered;
    if ((await request({ type: "uninvite", codeHash })).kind === "refused") return false;
    await updateLink(core, link.invite, { isWithdrawn: true });
  }
  return true;
}

const keptFromLinks = ({ keys, against }: KeysAside) => (against.size > 0 ? keys : []);

const offerOf = ({ membership }: SpaceCore, { invite }: OwnLink): Invite | undefined =>
  membership.get().invites.find((each) => each.invite === invite);

const updateLink = (core: SpaceCore, invite: string, change: Partial<OwnLink>): Promise<void> =>
  core.changeRecord((record) => ({
    ...record,
    links: record.links.map((each) => (each.invite === invite ? { ...each, ...change } : each)),
  }));
