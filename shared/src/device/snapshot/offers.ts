/** The snapshots that devices' notices offer, and the verdicts on them. */
import { equalBytes, toHex } from "../../bytes/bytes.ts";
import type { MemberId, ReplicaId } from "../../id/id.ts";
import { hashBytes } from "../../log/entry.ts";
import { verdictsMax, type Published, type Verdict, type SnapshotNotice } from "./notice.ts";

/** A reserved verdict by which an author says that its snapshot covers large entries. */
export const largeHistoryMark: Verdict = {
  digest: new Uint8Array(hashBytes).fill(0xff),
  agrees: true,
};

export const offersLargeHistory = ({ published, verdicts }: SnapshotNotice): boolean =>
  published !== undefined &&
  verdicts.some(({ digest }) => equalBytes(digest, largeHistoryMark.digest));

/** Adds a verdict, and drops the oldest if the list is full. */
export function withVerdict(notice: SnapshotNotice, verdict: Verdict): SnapshotNotice {
  const others = notice.verdicts.filter(({ digest }) => !equalBytes(digest, verdict.digest));
  return { ...notice, verdicts: [...others, verdict].slice(-verdictsMax) };
}

/**
 * Merges an own notice that this device has forgotten, for example after a restore. The newer
 * snapshot stays on offer, because a relay may have pruned the entries that it covers. One author's
 * snapshots only grow.
 * @param largestOffer the entry count of the newest snapshot that it remembers offering. If `now`
 * lacks that one, it was withdrawn.
 */
export function mergeForgottenNotice(
  now: SnapshotNotice,
  largestOffer: number,
  { published, verdicts }: SnapshotNotice,
): SnapshotNotice {
  const isNewer = published !== undefined && published.entries > largestOffer;
  const forgotten = { ...now, verdicts, published: isNewer ? published : now.published };
  return now.verdicts.reduce((notice, verdict) => withVerdict(notice, verdict), forgotten);
}

/** A published snapshot with one vote per member. Its witnesses are those who confirmed it. */
export interface Offer extends Published {
  readonly author: ReplicaId;
  readonly witnesses: readonly MemberId[];
  /** Another device of the author confirmed it. That rules out a bug, but not dishonesty. */
  readonly isOwnWitness: boolean;
  readonly refusedBy: readonly MemberId[];
}

/** Identifies an offer. It includes the author, as others could claim the same digest or chunks. */
export const offerKey = ({ author, digest, root }: Offer): string =>
  `${author} ${toHex(digest)} ${root.chunks.join()}`;

/** The member who owns a device. Undefined until the device is admitted. */
export type MemberOf = (replica: ReplicaId) => MemberId | undefined;

export type Notices = ReadonlyMap<ReplicaId, SnapshotNotice>;

/**
 * All offers, best first: undisputed, then confirmed, then by entries covered. Devices of
 * non-members are ignored. If a member's devices disagree, the refusal counts.
 */
export function offersOf(notices: Notices, memberOf: MemberOf): Offer[] {
  const offers: Offer[] = [];
  for (const [author, { published }] of notices) {
    const person = memberOf(author);
    if (published === undefined || person === undefined) continue;
    const found = verdictsOn(published.digest, notices, memberOf);
    const isOwnWitness = found.get(person) === true;
    if (isOwnWitness) found.delete(person);
    const those = (agreeing: boolean) =>
      [...found].flatMap(([member, agrees]) => (agrees === agreeing ? [member] : []));
    const [witnesses, refusedBy] = [those(true), those(false)];
    offers.push({ ...published, author, witnesses, isOwnWitness, refusedBy });
  }
  return offers.sort(
    (a, b) =>
      Math.min(1, a.refusedBy.length) - Math.min(1, b.refusedBy.length) ||
      Math.min(1, b.witnesses.length) - Math.min(1, a.witnesses.length) ||
      b.entries - a.entries ||
      b.witnesses.length - a.witnesses.length ||
      (a.author < b.author ? -1 : 1),
  );
}

/** Each member's verdict on a snapshot: whether it matches their own replay. */
export function verdictsOn(
  digest: Uint8Array,
  notices: Notices,
  memberOf: MemberOf,
): Map<MemberId, boolean> {
  const found = new Map<MemberId, boolean>();
  for (const [replica, { verdicts }] of notices) {
    const member = memberOf(replica);
    if (member === undefined) continue;
    for (const verdict of verdicts) {
      if (!equalBytes(verdict.digest, digest)) continue;
      found.set(member, verdict.agrees && (found.get(member) ?? true));
    }
  }
  return found;
}
