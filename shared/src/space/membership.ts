/**
 * Who is in a space, with which right and through whom: the membership record, evaluated whole from
 * the set of its facts. The order in which facts arrive does not matter, and a fact that nobody had
 * the right to state has no effect, so all devices that hold the same entries agree (the approach of
 * Kleppmann, "Making CRDTs Byzantine fault tolerant", PaPoC 2022: judge operations by what they
 * are and name, never by when they came).
 *
 * The rules:
 *  1. A *genesis* signed with the admin key of access certificate 0 admits its member as an owner.
 *     Whoever holds that key is an owner by definition, so several such members are no conflict;
 *     the earliest of them (by stamp) counts as the founder and says what kind of space it is.
 *  2. An *invite* counts if its author's member may give that role: owners any, editors reader and
 *     editor, readers none. It is known by its public key; should two members publish the same key
 *     both count, each for itself, so that nobody can take over or weaken another's.
 *  3. A *join* signed with an invite's key admits its member with the invite's role. Who is admitted
 *     more than once has the greatest of the roles.
 *  4. A *revoke* counts against an invite by the same member, or if its author's member is an owner
 *     (judged as if nothing had been revoked, so that revocations cannot argue in a circle). A join
 *     is void if its own entry names the revoking log at or after the revoke: the joiner knew. A
 *     join that is concurrent with the revoke, or knew of it only through others, is admitted;
 *     keeping out strangers is the relay's part, which stops serving the bundle. Removing somebody
 *     revokes the invites that they have published. An owner can *close* invites for good: then a join through
 *     them counts only for members whom the closing names, whatever the joiner says that they knew.
 *  5. Expiry and number of uses are not judged here, for wall clocks are no evidence and uses can be
 *     concurrent: the relay counts, and over-use is shown and never undone.
 *  6. A replica belongs to the member whom its introduction names, whoever of that member's replicas
 *     was admitted.
 *  7. A *role* by an owner says what another member is from then on, also of somebody of whom nothing is
 *     known yet: from then on they are written for, and their devices need an introduction only. A *remove*
 *     by an owner ends it. Whose word counts, and which of several that were written at once, is told in
 *     `membership-judgement.ts`.
 *  8. Who removes themselves has *left*, unless they are admitted again after that. What they wrote
 *     stays, nothing is written for them any more, and what they say of others in the meantime has no effect.
 *     If no owner is left, the most senior of those who are still here is one.
 *  9. Entries of who may not write count up to a *cut*: how far those who removed or lowered them, and
 *     everybody else who may write, say that they had seen them (`reach`).
 * 10. Who may only read has no log. Their introduction and join stand in a register, of which the newest
 *     version counts, and admit them as readers, whatever the invite would give. Of a log that does not
 *     introduce itself nothing counts.
 * 11. Device revocations (`membership-revoked.ts`), owner ranks (`membership-ranks.ts`) and the invite
 *     policy (`membership-policy.ts`) narrow these rules. Only between rival charters does arrival
 *     matter (`membership-terms.ts`).
 */
import type { Stamp } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import type { IdentityKeys } from "../crypto/identity.ts";
import type { DeviceId, MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipEvent } from "./membership-events.ts";
import type { Charter, InviteId, SpaceKind } from "./membership-operation.ts";
import type { ActEntry } from "./membership-sorted.ts";
import type { Term } from "./membership-terms.ts";

export interface Membership {
  /** Undefined before a valid genesis is known. */
  readonly founding: { readonly founder: MemberId; readonly spaceKind: SpaceKind } | undefined;
  readonly spaceName: string | undefined;
  readonly members: ReadonlyMap<MemberId, Member>;
  /** Logs of members, also of who has left or was removed. */
  readonly memberByReplica: ReadonlyMap<ReplicaId, MemberId>;
  /**
   * Of logs whose member may not write (any more), or that do not say whose they are: up to which entry they
   * count, 0 for none. Of all other members' everything counts; a stranger's stands here once somebody says
   * that they have applied some of it.
   */
  readonly reach: ReadonlyMap<ReplicaId, number>;
  /** The last entry of each log with a word that counts about somebody's role or removal: what whoever writes another has seen. */
  readonly words: ReadonlyMap<ReplicaId, number>;
  /**
   * The greatest Lamport time of these, and of all by which somebody or a device of theirs came in: whoever names them, or is an owner by
   * them, writes a later one, though their device may not have applied it yet.
   */
  readonly spokenAt: number;
  /** Of members, whether they count or not: a word about somebody witnesses theirs. */
  readonly actEntries: readonly ActEntry[];
  /** Replicas whose introduction holds and whose member nobody has admitted (yet). */
  readonly strangers: ReadonlyMap<ReplicaId, MemberId>;
  /** Those that count, by stamp. */
  readonly invites: readonly Invite[];
  /** Who is an owner or would be if nobody had ever been removed or lowered, the most senior first. */
  readonly owners: readonly MemberId[];
  /** What has happened to members, in order. */
  readonly events: readonly MembershipEvent[];
  /** Who became an owner without being appointed, with the stamp of what left the space without one. */
  readonly heirs?: readonly (Stamp & { readonly member: MemberId })[];
  /** Query it through `membership-revocation.ts`. */
  readonly revoked?: readonly RevokedDevice[];
  /** The replica that signs each branch. */
  readonly signers?: ReadonlyMap<ReplicaId, ReplicaId>;
  /** Undefined where all owners are equal. */
  readonly ranks?: Ranks | undefined;
  /** Upgrades to ranks that wait for owners' signatures. */
  readonly proposals?: readonly RankProposal[];
  readonly onlyOwnersInvite?: boolean;
  /**
   * Someone has dated an operation at the Lamport bound, so the next entry cannot be later than all
   * that count once it is written. See `membership-bound.ts`.
   */
  readonly isAtBound?: boolean;
}

interface Ranks {
  readonly primary: MemberId;
  /** 1 for the first primary owner. */
  readonly term: number;
  /** Oldest first. */
  readonly terms: readonly Term[];
  /** A charter has a rival, so devices that joined at different times may disagree. */
  readonly isContested: boolean;
  /** Former primary owners, and owners from before the upgrade. Their rival charter could mislead new devices. */
  readonly contenders: readonly MemberId[];
  /** Members whose role 0.2.0 sees differently until the primary owner states it again. */
  readonly overruled: readonly MemberId[];
}

export interface RankProposal {
  readonly charter: Charter;
  /** Owners who have not signed it. */
  readonly awaited: readonly MemberId[];
}

export interface RevokedDevice {
  readonly member: MemberId;
  readonly device: DeviceId;
  /** Empty if the device never introduced itself here as this member's. */
  readonly replicas: readonly MemberReplica[];
  /** Where the revocation first appears. Whoever carried it chose the time. */
  readonly since: Stamp;
  readonly proof: Uint8Array;
  /** False while it is known only from a register or an unapplied entry. */
  readonly isLogged: boolean;
  /** Another device of the member has listed the membership operations that stay. Until then all do. */
  readonly isConfirmed: boolean;
}

export interface Member {
  readonly id: MemberId;
  /** Undefined for who was admitted by name and has not come in yet. */
  readonly keys: IdentityKeys | undefined;
  /** What they are now; of who was removed the least. */
  readonly role: Role;
  /** As given at genesis or when joining, or empty; a profile replaces it (`displayName`). */
  readonly name: string;
  /**
   * From when on they count as members: no earlier than their join and the invite that let them in.
   * What was written before was not written for them.
   */
  readonly since: Stamp;
  /** They are not here any more: by their own word, or removed. */
  readonly hasLeft: boolean;
  /** Who removed them, as the last one who did. */
  readonly removedBy: MemberId | undefined;
  /** Who admitted them by name, as the last one who did. */
  readonly namedBy: MemberId | undefined;
  /** Undefined for founders, and for who was admitted by name. */
  readonly through: { readonly invite: InviteId; readonly by: MemberId } | undefined;
  /** By the stamp of their introduction. Excludes those of revoked devices. */
  readonly replicas: readonly MemberReplica[];
}

export interface MemberReplica {
  readonly replica: ReplicaId;
  readonly device: DeviceId;
  readonly deviceKeys: IdentityKeys;
  /** Of the introduction: seq 1 of the replica's log. */
  readonly since: Stamp;
}

export interface Invite extends Stamp {
  readonly invite: InviteId;
  readonly by: MemberId;
  readonly role: Role;
  readonly codeHash: Uint8Array;
  readonly expiresMs: number | undefined;
  /** Undefined: without limit. */
  readonly usesAllowed: number | undefined;
  /** Joins admitted through it; may exceed what was allowed. */
  readonly usesMade: number;
  readonly revoked: boolean;
  /** For good, whatever somebody says that they knew when they joined. */
  readonly closed: boolean;
}

/** Whether a member with role `own` may invite somebody as `given`. */
export const mayInvite = (own: Role, given: Role): boolean =>
  own === "owner" || (own === "editor" && given !== "owner");

/** The greatest role that `by` may put on an invite, or undefined if they may not invite. */
export function invitableRole(membership: Membership, by: MemberId, role: Role): Role | undefined {
  if (role === "owner") return managesOwners(membership, by) ? "owner" : "editor";
  return role === "editor" && membership.onlyOwnersInvite !== true ? role : undefined;
}

/** Whether `by` may remove that member; leaving oneself is another thing. */
export const mayRemove = (membership: Membership, by: MemberId, whom: MemberId): boolean =>
  mayGiveRole(membership, by, whom) && membership.members.get(whom)?.removedBy === undefined;

/** Whether `by` may make that member something else. Who was removed comes back by this as well. */
export function mayGiveRole(
  membership: Membership,
  by: MemberId,
  whom: MemberId,
  role?: Role,
): boolean {
  const { members } = membership;
  return (
    by !== whom &&
    isOwner(members.get(by)) &&
    members.has(whom) &&
    outranks(membership, by, whom, role)
  );
}

/** False if ranks keep the owner `by` from removing that member or giving them the role. */
export const outranks = (
  membership: Membership,
  by: MemberId,
  whom: MemberId,
  role?: Role,
): boolean =>
  managesOwners(membership, by) ||
  (role !== "owner" && membership.members.get(whom)?.role !== "owner");

/** Whether ranks let the owner `by` appoint and remove owners, and end owner links. */
export const managesOwners = ({ ranks }: Pick<Membership, "ranks">, by: MemberId): boolean =>
  ranks === undefined || ranks.primary === by;

/** Ascending by id. */
export const currentOwners = ({ members }: Pick<Membership, "members">): MemberId[] =>
  [...members.values()]
    .filter(isOwner)
    .map(({ id }) => id)
    .sort();

const isOwner = (member: Member | undefined): boolean =>
  member?.role === "owner" && !member.hasLeft;
