/**
 * Links that outlive a change of keys: those made on this device are put at the relay again, with the keys that
 * open the space now. What was used of them stays used. Those that somebody who was removed may have kept are taken
 * away there, by who has removed them and by who has made them.
 */
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import { inviteVersion } from "@skein/shared/protocol/relay-reports.ts";
import { isSpent } from "@skein/shared/space/closing.ts";
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { type Invite, mayInvite } from "@skein/shared/space/membership.ts";
import { relayOrigin } from "../../transport/address.ts";
import { bringAnteroom, expiryAtRelay, sealInvite, tellOfDesk } from "./invites.ts";
import type { KeysAside } from "../core/keys-aside.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { OwnLink } from "../core/space-records.ts";

type Ask = (request: RelayRequest) => Promise<Answer>;

/**
 * False if some have to wait.
 * @param knowsWhy whether this device has read why the newest keys were made: perhaps against who has the link.
 * @param aside the same of keys from entries that it sets aside. Who comes by the link and may have them asks.
 */
export async function renewInvites(
  core: SpaceCore,
  request: Ask,
  knowsWhy: () => boolean,
  aside: () => KeysAside,
): Promise<boolean> {
  for (const link of core.record.get().links) {
    const { invite, url, seed: inviteSeed, asks = false, underKeys: before = 1 } = link;
    // Anew for each: nothing is waited for from here until the keys are read that go into it.
    const { certificates, seeds } = core.record.get();
    const underKeys = certificates.length;
    const token = parseInviteLink(url);
    const offered = offerOf(core, link);
    if (token.kind === "refusal" || before === underKeys || link.isWithdrawn === true) continue;
    if (inviteSeed === undefined && !asks) continue;
    if (offered === undefined || isSpent(core.membership.get(), offered)) continue;
    const { env } = core.device;
    const { role, expiresMs, usesAllowed, usesMade } = offered;
    const { usedBefore = 0 } = link;
    if (usesAllowed !== undefined && Math.max(usesMade, usedBefore) >= usesAllowed) continue;
    const uses = usesAllowed === undefined ? 0 : usesAllowed - usedBefore;
    if (!mayInvite(seeds.role, role)) continue;
    if ((expiresMs ?? Number.POSITIVE_INFINITY) <= env.clock.now()) continue;
    if (!knowsWhy()) return false;
    // Who has gone is not to read who asks from now on: they ask elsewhere.
    const made = { token, inviteSeed, asks, without: keptFromLinks(aside()) };
    const { codeHash, preview, keys, desk } = await sealInvite(core, role, expiresMs, made);
    const relay = token.origin === undefined ? undefined : relayOrigin(token.origin);
    if (desk !== undefined && relay !== undefined) {
      if ((await bringAnteroom(core.device, relay, desk, core)).kind === "refused") break;
    }
    const answer = await request({
      ...{ type: "invite", codeHash, uses, preview, keys },
      expiresMs: expiryAtRelay(env, expiresMs),
    });
    if (answer.kind === "refused") continue;
    if (desk !== undefined) await tellOfDesk(core, offered.invite, desk);
    await note(core, invite, { underKeys, version: inviteVersion(preview) });
  }
  return true;
}

/**
 * Those of who was removed, and by which they came. They lead to the keys of before alone, and that whoever joins by
 * one is no member says the log: so this comes after the new keys. False if the relay is to be told again.
 */
export async function withdrawInvites(core: SpaceCore, request: Ask): Promise<boolean> {
  const membership = core.membership.get();
  for (const { codeHash } of membership.invites.filter((each) => isSpent(membership, each))) {
    if ((await request({ type: "uninvite", codeHash })).kind === "refused") return false;
  }
  return true;
}

/** The same of those made on this device, for whoever has removed somebody may never get that far. */
export async function withdrawOwnInvites(core: SpaceCore, request: Ask): Promise<boolean> {
  for (const link of core.record.get().links) {
    const offered = link.isWithdrawn === true ? undefined : offerOf(core, link);
    if (offered === undefined || !isSpent(core.membership.get(), offered)) continue;
    const { codeHash } = offered;
    if ((await request({ type: "uninvite", codeHash })).kind === "refused") return false;
    await note(core, link.invite, { isWithdrawn: true });
  }
  return true;
}

const keptFromLinks = ({ keys, against }: KeysAside) => (against.size > 0 ? keys : []);

const offerOf = ({ membership }: SpaceCore, { invite }: OwnLink): Invite | undefined =>
  membership.get().invites.find((each) => each.invite === invite);

const note = (core: SpaceCore, invite: string, news: Partial<OwnLink>): Promise<void> =>
  core.changeRecord((record) => ({
    ...record,
    links: record.links.map((each) => (each.invite === invite ? { ...each, ...news } : each)),
  }));
