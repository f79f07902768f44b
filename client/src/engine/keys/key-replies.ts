/** Answers key requests (key-requests.ts). */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { KeyRequest } from "@skein/shared/gossip/ephemeral-content.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import {
  encodeKeyReply,
  keyReplyLabel,
  keyReplyStatement,
} from "@skein/shared/protocol/key-reply.ts";
import { rotationCertificatesMax } from "@skein/shared/protocol/rotation.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import {
  type MembershipClaim,
  verifyMembershipEntry,
} from "@skein/shared/space/membership-fact.ts";
import { type Invite, mayGiveRole, type Membership } from "@skein/shared/space/membership.ts";
import {
  contentKeyFinder,
  type Recipient,
  encryptGrants,
  encryptOlder,
  encryptRotation,
} from "@skein/shared/space/rotation.ts";
import { decodeUnheardRuling } from "@skein/shared/space/read-unheard-ruling.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import { isKnownToRevoked } from "@skein/shared/space/closing.ts";
import { changeMember } from "./key-change.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { wholeChain } from "../core/whole-chain.ts";
import { shortcutKind } from "./key-requests.ts";

/**
 * A grace period: a joiner may have used a link in time and then gone offline, or have a wrong
 * clock.
 */
const inviteGraceMs = 24 * 60 * 60_000;
/** This many keys fit in one grant. The key archive supplies earlier ones. */
const olderKeysMax = 2_000;

export interface KeyRequestContext {
  readonly core: SpaceCore;
  /** For a conversation, the space that it belongs to. */
  readonly parent: SpaceCore | undefined;
  readonly request: (request: RelayRequest) => Promise<Answer>;
}

/**
 * Leaves the requested keys at the relay, or a notice that the requester is no longer a member.
 * False if this device cannot decide.
 */
export async function answerKeyRequest(
  { core, parent, request }: KeyRequestContext,
  epochs: Epochs,
  from: ReplicaId,
  keyRequest: KeyRequest,
): Promise<boolean> {
  const { suite, env } = core.device;
  const { contentKeys, seeds, ahead } = core.record.get();
  if (seeds.role !== "owner" || ahead !== undefined) return false;
  const known = await wholeChain(core);
  const keyOf = contentKeyFinder(suite, contentKeys);
  const shortcut = keyRequest.operations.find(({ kind }) => kind === shortcutKind);
  const held = shortcut ? [shortcut.payload] : keyRequest.certificates;
  // Find the last shared certificate whose content key this device has. It may lack some.
  const at = known.findLastIndex(
    ({ hash, bytes }) => held.some((one) => equalBytes(one, hash)) && keyOf(bytes),
  );
  const [common, newest] = [known[at], known.at(-1)];
  const [before, contentKey] = [common && keyOf(common.bytes), newest && keyOf(newest.bytes)];
  if (before === undefined || contentKey === undefined || common === newest) return false;

  const claims = await claimsOf(core, from, keyRequest);
  const introduced = claims.find((claim) => claim.kind === "introduced")?.introduction;
  if (introduced === undefined) return false;
  const { memberId, deviceId } = introduced;
  if (
    [core, parent].some(
      (each) => each && isRevokedDevice(each.membership.get(), memberId, deviceId),
    )
  )
    return false;
  const isOutside = parent?.membership.get().members.get(memberId)?.removedBy !== undefined;
  const role =
    (isOutside ? undefined : await readmitByRulings(core, from, keyRequest, memberId)) ??
    (await roleOf(core, from, memberId, claims));
  const agreement = introduced.device.agreement;
  const recipients: Recipient[] = role ? [{ device: introduced.deviceId, agreement, role }] : [];
  const isGone = !role && core.membership.get().members.get(memberId)?.hasLeft === true;
  // A refusal is final, so it needs the unsent rulings of an ordinary request.
  if (!role && (shortcut || !isGone)) return false;
  const heldTo = shortcut && common ? common.n : 0;
  // Share only keys whose rotation is recorded in the log. Others may be meant to exclude someone.
  const older = epochs.all
    .flatMap(({ n, certificate }) => (n <= heldTo ? [] : (keyOf(certificate) ?? [])))
    .slice(-olderKeysMax);
  const handed = {
    grants: await encryptGrants(suite, core.tag, { seeds, contentKey }, recipients),
    gone: isGone ? [memberId] : [],
    older: recipients[0] ? await encryptOlder(suite, core.tag, recipients[0], older) : [],
  };
  const pages = replyPages(known.slice(at + 1).map(({ bytes }) => bytes));
  for (const page of pages) {
    const by = { certificates: page, admin: seeds.admin };
    const content = page === pages.at(-1) ? handed : { grants: [], gone: [], older: [] };
    const records = await encryptRotation(suite, env.random, core.tag, before, by, content);
    for (const rotation of records) {
      const command = shortcut ? await addressTo(core, from, rotation, seeds.admin) : rotation;
      await request({ type: "command", command });
    }
  }
  return true;
}

async function addressTo(
  { device: { suite } }: SpaceCore,
  to: ReplicaId,
  rotation: Uint8Array,
  admin: Uint8Array,
): Promise<Uint8Array> {
  const { secret } = await suite.signingPairFromSeed(admin);
  const signature = await suite.sign(secret, keyReplyLabel, keyReplyStatement({ to, rotation }));
  return encodeKeyReply({ to, rotation, signature });
}

/**
 * Splits a chain over rotation commands. Each repeats the first certificate, by which the relay
 * finds it, and the last, whose admin key signs it.
 */
function replyPages(chain: readonly Uint8Array[]): readonly (readonly Uint8Array[])[] {
  if (chain.length <= rotationCertificatesMax) return [chain];
  const [between, step] = [chain.slice(1, -1), rotationCertificatesMax - 2];
  return Array.from({ length: Math.ceil(between.length / step) }, (_, page) => [
    ...chain.slice(0, 1),
    ...between.slice(page * step, (page + 1) * step),
    ...chain.slice(-1),
  ]);
}

/**
 * Readmits a removed requester who would be a member if their unsent operations were in the log.
 * Every key holder must appear in the log, and those operations may never arrive, so this device
 * writes the role itself.
 */
async function readmitByRulings(
  core: SpaceCore,
  from: ReplicaId,
  { operations }: KeyRequest,
  member: MemberId,
): Promise<Role | undefined> {
  const rulings = operations.flatMap((operation) => decodeUnheardRuling(operation) ?? []);
  const membership = core.membership.get();
  const isOut = membership.members.get(member)?.hasLeft === true;
  const mayLetIn = mayGiveRole(membership, core.me, member) && outranksRemovers(membership, member);
  if (!isOut || rulings.length === 0 || !mayLetIn) return undefined;
  const known = (await core.supposing(from, rulings)).members.get(member);
  if (known === undefined || known.hasLeft) return undefined;
  const { role } = known;
  return (await changeMember(core, { kind: "role", member, role })) ? role : undefined;
}

/**
 * Whether every owner who removed the member since their last admission is junior to them. Also
 * true if nobody removed them, and they are out only because whoever admitted them, or readmitted
 * them after they left, concurrently lost that authority.
 */
function outranksRemovers({ events, owners, members }: Membership, member: MemberId): boolean {
  const theirs = events.filter((event) => event.member === member);
  // A later role change by someone who had not seen the removal is not a readmission.
  const last = theirs.findLastIndex(({ kind }) => kind === "removed");
  const before = theirs.slice(0, last + 1);
  const since = before.findLastIndex((event) => event.kind === "founded" || "role" in event);
  const removers = before
    .slice(since + 1)
    .flatMap((event) => (event.kind === "removed" ? event.by : []));
  const [own, others] = [owners.indexOf(member), removers.map((by) => owners.indexOf(by))];
  const isRemoved = members.get(member)?.removedBy !== undefined;
  return own >= 0 && (others.length > 0 || !isRemoved) && others.every((other) => other > own);
}

async function claimsOf(
  { device, tag, record }: SpaceCore,
  replica: ReplicaId,
  { operations }: KeyRequest,
): Promise<readonly MembershipClaim[]> {
  const [first = new Uint8Array()] = record.get().certificates;
  const founding = parseAccessCertificate(first);
  if (isMalformed(founding)) return [];
  const { facts } = await verifyMembershipEntry(
    { suite: device.suite, space: tag, adminKey: founding.adminKey, salt: founding.salt },
    {
      replica,
      seq: 1,
      lamport: 1,
      deps: [],
      operations: operations.map((operation, index) => ({ ...operation, index })),
    },
  );
  return facts.map(({ op }) => op);
}

/**
 * The requester's current role, or the one that a valid invite would give them, including a rejoin
 * after leaving or being removed.
 */
async function roleOf(
  core: SpaceCore,
  from: ReplicaId,
  member: MemberId,
  claims: readonly MembershipClaim[],
): Promise<Role | undefined> {
  const { members, invites, memberByReplica, events } = core.membership.get();
  const nowMs = core.device.env.clock.now();
  const known = members.get(member);
  if (known?.hasLeft === false)
    return core.record.get().kind === "personal" ? "editor" : known.role;
  // Only a direct removal counts. A member whose admitter was removed may still have joined by a
  // link.
  const history = events.flatMap((event) => (event.member === member ? [event.kind] : []));
  // A device keeps its replica after a removal, and starts a new one after leaving.
  const isKnown = memberByReplica.has(from);
  if (isKnown && history.at(-1) !== "removed") return undefined;
  const joined = claims.find((claim) => claim.kind === "joined")?.invite;
  const mayStillJoin = ({ revoked, isEnded, expiresMs, usesAllowed, usesMade }: Invite): boolean =>
    !revoked &&
    !isEnded &&
    (expiresMs === undefined || nowMs < expiresMs + inviteGraceMs) &&
    (usesAllowed === undefined || usesMade < usesAllowed);
  const offer = invites.find((each) => each.invite === joined && mayStillJoin(each));
  if (offer === undefined || isKnownToRevoked(core.membership.get(), offer)) return undefined;
  if (!history.includes("removed")) return offer.role;
  // The log's rules decide whether the invite's author had seen the removal.
  const admission = claims.filter((claim) =>
    claim.kind === "joined" ? claim.invite === joined : claim.kind === "introduced" && !isKnown,
  );
  const readmitted = (await core.supposing(from, [], admission)).members.get(member);
  return readmitted?.hasLeft === false ? offer.role : undefined;
}
