/**
 * Turns membership operations into facts by verifying their certificates and signatures.
 * Verification is asynchronous and works on a whole entry, because a *genesis* or *join* refers to
 * the introduction before it. A separate, pure step derives members and roles from the facts
 * (`membership.ts`).
 */
import { toHex } from "../bytes/bytes.ts";
import type { Delivered, RawOperation } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import { type Introduction, memberIdOf, verifyIntroduction } from "../crypto/identity.ts";
import type { DeviceId, MemberId, ReplicaId, SpaceTag } from "../id/id.ts";
import type { PlainDependency } from "../log/plain.ts";
import { isRefusal } from "../log/refusal.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { type AdmissionLabel, verifyAdmission } from "./admission.ts";
import { type Founding, mayFound } from "./founder.ts";
import {
  type Charter,
  charterLabel,
  charterMessage,
  type InviteId,
  inviteId,
  type MembershipOperation,
  type SeenLog,
  type SpaceKind,
  understandMembership,
  witnessedBytes,
} from "./membership-operation.ts";
import { verifyRevocation } from "./membership-revocation.ts";

export type MembershipClaim =
  | Extract<MembershipOperation, { kind: "ranked" | "policy" }>
  /** `member` has signed the charter, which names a primary owner. `digest` identifies it. */
  | {
      readonly kind: "chartered";
      readonly member: MemberId;
      readonly charter: Charter;
      readonly digest: string;
    }
  | { readonly kind: "introduced"; readonly introduction: Introduction }
  | {
      readonly kind: "founded";
      readonly member: MemberId;
      readonly name: string;
      readonly spaceKind: SpaceKind;
      readonly spaceName: string;
    }
  | {
      readonly kind: "invited";
      readonly invite: InviteId;
      readonly role: Role;
      readonly expiresMs: number | undefined;
      readonly uses: number | undefined;
      readonly codeHash: Uint8Array;
    }
  | { readonly kind: "revoked"; readonly invite: InviteId }
  | {
      readonly kind: "joined";
      readonly member: MemberId;
      readonly name: string;
      readonly invite: InviteId;
      /** The entry's direct dependencies, which alone decide if the joiner knew of a revoke. */
      readonly deps: readonly PlainDependency[];
    }
  | { readonly kind: "removed"; readonly member: MemberId; readonly logs: readonly SeenLog[] }
  | { readonly kind: "appointed"; readonly member: MemberId; readonly role: Role }
  | { readonly kind: "named"; readonly spaceName: string }
  /** How far the author had seen these logs. */
  | { readonly kind: "seen"; readonly logs: readonly SeenLog[] }
  | {
      readonly kind: "closed";
      readonly invites: readonly InviteId[];
      readonly members: readonly MemberId[];
    }
  | { readonly kind: "witnessed"; readonly member: MemberId; readonly entries: readonly string[] }
  | {
      readonly kind: "deviceRevoked";
      readonly member: MemberId;
      readonly device: DeviceId;
      readonly proof: Uint8Array;
      readonly logs: readonly SeenLog[];
      readonly entries: readonly string[];
    };

export type MembershipFact = Delivered<MembershipClaim> & {
  /** The hash prefix by which other operations cite the entry. Undefined outside a log. */
  readonly entry?: string;
};

/** A verified entry of the membership document. */
export interface MembershipEntry {
  readonly replica: ReplicaId;
  /** The replica that signs the log, if a fork gave the log another id. */
  readonly signer?: ReplicaId;
  /** 0 for a register: the signed value that a read-only member has instead of a log. */
  readonly seq: number;
  /** Undefined for a register, and for an entry that its author only claims to have written. */
  readonly hash?: Uint8Array;
  readonly lamport: number;
  readonly deps: readonly PlainDependency[];
  /** The operations with their indices in the entry, ascending. Other kinds may be omitted. */
  readonly operations: readonly (RawOperation & { readonly index: number })[];
}

export interface MembershipContext extends Founding {
  readonly suite: VerifyingSuite;
  readonly space: SpaceTag;
  /** Set for a personal space, which nobody can join or leave. */
  readonly soleMember?: MemberId | undefined;
}

/** A rejected operation, for diagnostics, with the reason in `words`. Every device ignores it. */
export interface Unfounded {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly index: number;
  readonly words: string;
}

export interface MembershipVerdict {
  readonly facts: readonly MembershipFact[];
  readonly unfounded: readonly Unfounded[];
}

/** Verifies one entry's operations. The caller must have verified its chain and signature. */
export async function verifyMembershipEntry(
  context: MembershipContext,
  entry: MembershipEntry,
): Promise<MembershipVerdict> {
  const { replica, seq, lamport, hash } = entry;
  const named = hash && { entry: toHex(hash.subarray(0, witnessedBytes)) };
  const facts: MembershipFact[] = [];
  const unfounded: Unfounded[] = [];
  let introduction: Introduction | undefined;
  for (const { index, kind, payload } of entry.operations) {
    const understood = understandMembership({ kind, payload });
    if (understood.kind === "deferred") continue;
    const claim =
      understood.kind === "void"
        ? understood.reason
        : await claimOf(context, entry, introduction, understood.op);
    if (typeof claim === "string") {
      unfounded.push({ replica, seq, index, words: claim });
      continue;
    }
    if (context.soleMember !== undefined && !isPersonal(claim, context.soleMember)) {
      unfounded.push({ replica, seq, index, words: "a membership change in a personal space" });
      continue;
    }
    if (claim.kind === "introduced") introduction = claim.introduction;
    facts.push({ id: { replica, seq, index }, lamport, op: claim, ...named });
  }
  return { facts, unfounded };
}

const isPersonal = (claim: MembershipClaim, member: MemberId): boolean =>
  claim.kind === "founded"
    ? claim.member === member
    : ["introduced", "seen", "deviceRevoked"].includes(claim.kind);

/** Returns the verified claim, or the reason for rejecting the operation. */
async function claimOf(
  context: MembershipContext,
  entry: MembershipEntry,
  introduction: Introduction | undefined,
  operation: MembershipOperation,
): Promise<MembershipClaim | string> {
  const { suite, space, adminKey } = context;
  const replica = entry.signer ?? entry.replica;
  // An admission needs the introduction, so it must be in the log's first entry too.
  const admits = async (label: AdmissionLabel, key: Uint8Array, signature: Uint8Array) => {
    if (introduction === undefined) return undefined;
    const member = introduction.memberId;
    const admission = { space, member, replica };
    const valid = await verifyAdmission(suite, key, label, admission, signature);
    return valid ? member : undefined;
  };

  switch (operation.kind) {
    case "introduce": {
      if (entry.seq > 1) return "an introduction that is not in its log's first entry";
      if (introduction !== undefined) return "a second introduction";
      const verdict = await verifyIntroduction(suite, space, replica, operation.payload);
      return isRefusal(verdict) ? verdict.words : { kind: "introduced", introduction: verdict };
    }
    case "genesis": {
      const { spaceKind, spaceName, name, signature } = operation;
      const member = await admits("skein/genesis", adminKey, signature);
      if (member === undefined)
        return "not signed by the space's first admin for this replica's member";
      return mayFound(suite, context, member)
        ? { kind: "founded", member, name, spaceKind, spaceName }
        : "a genesis of somebody else than the founder";
    }
    case "join": {
      const { publicKey, name, signature } = operation;
      const member = await admits("skein/join", publicKey, signature);
      return member === undefined
        ? "not signed by the invite for this replica's member"
        : { kind: "joined", member, name, invite: inviteId(publicKey), deps: entry.deps };
    }
    case "invite": {
      const { publicKey, role, expiresMs, uses, codeHash } = operation;
      const invite = inviteId(publicKey);
      return { kind: "invited", invite, role, expiresMs, uses, codeHash: codeHash.slice() };
    }
    case "revoke":
      return { kind: "revoked", invite: inviteId(operation.publicKey) };
    case "remove":
      return { kind: "removed", member: operation.member, logs: operation.cut };
    case "role":
      return { kind: "appointed", member: operation.member, role: operation.role };
    case "name":
      return { kind: "named", spaceName: operation.spaceName };
    case "seen":
      return { kind: "seen", logs: operation.logs };
    case "close":
      return { kind: "closed", invites: operation.invites, members: operation.members };
    case "witness":
      return { kind: "witnessed", member: operation.member, entries: operation.entries };
    case "ranked":
    case "policy":
      return operation;
    case "charter": {
      const { charter, keys, signature } = operation;
      const message = charterMessage(space, charter);
      const digest = toHex(suite.hash(charterLabel, message));
      return (await suite.verify(keys.signing, charterLabel, message, signature))
        ? { kind: "chartered", member: memberIdOf(suite, keys), charter, digest }
        : "a charter that its member has not signed for this space";
    }
    case "revokeDevice": {
      const { proof, cut, entries } = operation;
      const revoked = await verifyRevocation(suite, proof);
      return revoked === undefined
        ? "a device revocation that its member has not signed"
        : { kind: "deviceRevoked", ...revoked, proof: proof.slice(), logs: cut, entries };
    }
  }
}
