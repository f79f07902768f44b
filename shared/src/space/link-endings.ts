/**
 * An *ending* is a removal, or the key rotation that excludes a revoked device. It ends every invite
 * written without knowledge of it, except those that need approval. It changes nobody's membership
 * by itself. Devices act on it with `revoke` and `close`.
 */
import { equalBytes, toHex } from "../bytes/bytes.ts";
import type { Stamp } from "../crdt/crdt.ts";
import type { MemberId } from "../id/id.ts";
import type { FactOf } from "./membership-sorted.ts";
import type { Invite, LinkEnding } from "./membership.ts";

/** A `witness` for this id marks its entry as an ending, and lists the code hashes that it spares. */
export const endingMark = "0".repeat(32) as MemberId;

/** Clocks differ, and someone who opened a link just in time may not have synced yet. */
const expiryGraceMs = 86_400_000;

/** @param acts the valid ones. A marked `close` stands for the rotation in its entry. */
export const endingsOf = (
  acts: readonly (FactOf<"removed"> | FactOf<"closed">)[],
  witnessed: readonly FactOf<"witnessed">[],
): LinkEnding[] => {
  const marks = new Map(
    witnessed.filter(({ op }) => op.member === endingMark).map(({ entry, op }) => [entry, op]),
  );
  return acts.flatMap(({ id, lamport, entry, op }) => {
    const spared = marks.get(entry)?.entries;
    const member = op.kind === "removed" ? op.member : endingMark;
    return spared === undefined ? [] : { id, lamport, member, spared };
  });
};

/** Whether the invite's key shows that it needs approval. Versions up to 0.4.0 use a random key. */
export const hasApprovalKey = ({
  invite,
  codeHash,
}: Pick<Invite, "invite" | "codeHash">): boolean => invite.startsWith(toHex(codeHash));

/**
 * The placeholder code hash of an invite that no relay stores, because it was issued to one
 * approved requester.
 */
export const codeOfGiven = new Uint8Array(16);

export const isGiven = ({ codeHash }: Pick<Invite, "codeHash">): boolean =>
  equalBytes(codeHash, codeOfGiven);

export const isEndedBy = (
  endings: readonly LinkEnding[],
  offer: FactOf<"invited">,
  knows: (later: Stamp, earlier: Stamp) => boolean,
): boolean =>
  // A recent ending covers nearly all invites.
  endings.findLast(
    (ending) => !knows(offer, ending) && !ending.spared.includes(toHex(offer.op.codeHash)),
  ) !== undefined && !hasApprovalKey(offer.op);

/** True until a day after the invite expires. */
export const isUnexpired = ({ expiresMs = Infinity }: Invite, nowMs: number): boolean =>
  nowMs <= expiresMs + expiryGraceMs;

/** The ended invites that are not revoked yet. */
export const overlookedInvites = (invites: readonly Invite[], nowMs: number): Invite[] =>
  invites.filter((each) => each.isEnded && !each.revoked && isUnexpired(each, nowMs));
