/** Uploads this device's invite links again, with the current keys and name. They keep their use counts. */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { inviteRevoked } from "@skein/shared/protocol/codes.ts";
import { inviteVersion } from "@skein/shared/protocol/relay-reports.ts";
import { isSpent } from "@skein/shared/space/closing.ts";
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { mayInvite } from "@skein/shared/space/membership.ts";
import { relayOrigin } from "../../transport/address.ts";
import type { KeysAside } from "../core/keys-aside.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { currentName } from "../core/space-kind.ts";
import type { OwnLink } from "../core/space-records.ts";
import { bringLobby, expiryAtRelay, encryptInvite, publishJoinRequestKeys } from "./invites.ts";
import { type Ask, offerOf, updateLink } from "./renewed-invites.ts";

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
    const { invite, url, seed: inviteSeed, asks = false } = link;
    // Read for each link. Nothing is awaited between here and reading the keys that go into it.
    const { certificates, seeds } = core.record.get();
    const underKeys = certificates.length;
    const token = parseInviteLink(url);
    const offered = offerOf(core, link);
    if (token.kind === "refusal" || !isStale(core, link)) continue;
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
    const { role, expiresMs, usesAllowed, usesMade, replaces } = offered;
    const { usedBefore = 0 } = link;
    if (usesAllowed !== undefined && Math.max(usesMade, usedBefore) >= usesAllowed) continue;
    const uses = usesAllowed === undefined ? 0 : usesAllowed - usedBefore;
    if (!mayInvite(seeds.role, role)) continue;
    if ((expiresMs ?? Number.POSITIVE_INFINITY) <= env.clock.now()) continue;
    if (!knowsWhy()) return false;
    // A link that needs approval gets a new lobby (where join requests wait), so that former
    // members cannot read new requests.
    const made = { token, inviteSeed, asks, replaces, without: keptFromLinks(aside()) };
    const { codeHash, preview, keys, lobbyKeys, spaceName } = await encryptInvite(
      core,
      role,
      expiresMs,
      made,
    );
    const relay = token.origin === undefined ? undefined : relayOrigin(token.origin);
    if (lobbyKeys !== undefined && relay !== undefined) {
      if ((await bringLobby(core.device, relay, lobbyKeys, core)).kind === "refused") break;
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
    if (lobbyKeys !== undefined) await publishJoinRequestKeys(core, offered.invite, lobbyKeys);
    await updateLink(core, invite, { underKeys, spaceName, version: inviteVersion(preview) });
  }
  return true;
}

/** Whether the keys or the name have changed since the link was uploaded. */
function isStale(core: SpaceCore, { underKeys = 1, spaceName }: OwnLink): boolean {
  const name = currentName(core);
  return underKeys !== core.record.get().certificates.length || (spaceName ?? name) !== name;
}

const keptFromLinks = ({ keys, against }: KeysAside) => (against.size > 0 ? keys : []);
