/**
 * Building and signing charters, which name a space's primary owner. They are signed by member keys,
 * so a stolen device without the seed cannot make one. `membership-terms.ts` decides which count.
 */
import type { VersionVector } from "../clock/version-vector.ts";
import { type Identity, publicKeysOf } from "../crypto/identity.ts";
import type { Suite } from "../crypto/suite.ts";
import type { MemberId, SpaceTag } from "../id/id.ts";
import {
  type Charter,
  charterLabel,
  charterMessage,
  listedMax,
  type MembershipOperation,
} from "./membership-operation.ts";
import { currentOwners, type Membership } from "./membership.ts";

/**
 * A hand-over in a ranked space, and otherwise a proposal that every owner has to sign.
 * Throws a `RangeError` if the history does not fit into one entry.
 */
export function charterFor(
  membership: Membership,
  primary: MemberId,
  applied: VersionVector,
): Charter {
  const { ranks, actEntries, memberByReplica, words: rulings } = membership;
  const entries = actEntries
    .filter(({ replica }) => ranks === undefined || memberByReplica.get(replica) === ranks.primary)
    .filter(
      ({ replica, seq }) => seq <= Math.max(applied.get(replica) ?? 0, rulings.get(replica) ?? 0),
    )
    .map(({ entry }) => entry);
  const signers = ranks === undefined ? currentOwners(membership) : [ranks.primary];
  if (entries.length + signers.length > listedMax) {
    throw new RangeError(
      "This space has had too many membership changes to change its primary owner. Export it and import it as a new space.",
    );
  }
  return { term: (ranks?.term ?? 0) + 1, primary, signers, entries };
}

export async function signCharter(
  suite: Suite,
  member: Identity,
  space: SpaceTag,
  charter: Charter,
): Promise<MembershipOperation> {
  const signature = await suite.sign(
    member.signing.secret,
    charterLabel,
    charterMessage(space, charter),
  );
  return { kind: "charter", charter, keys: publicKeysOf(member), signature };
}
