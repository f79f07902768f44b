/**
 * Who was not given the newest keys of a space, though they are in it: a newcomer whom nobody had heard of yet
 * when keys changed, a device that was forgotten, or away for longer than relays keep such things. It says who
 * it is to whoever is there, under the space's first key, and an owner's device leaves the keys at the relay.
 *
 * Of two owners who remove each other apart from each other the relay hears one alone, and not always the one who
 * stays an owner. So who was shut out also says what they had said of others. Should that have an effect by the
 * rules of the log, an owner's device lets them in again, for everybody to read; all else follows from their log.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import { encodeWhisperContent, type Plea } from "@skein/shared/gossip/whisper-content.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { type KnownCertificate, parseAccessCertificate } from "@skein/shared/protocol/access.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import {
  type MembershipClaim,
  verifyMembershipEntry,
} from "@skein/shared/space/membership-fact.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { type Invite, mayGiveRole, type Membership } from "@skein/shared/space/membership.ts";
import {
  contentKeyOf,
  type Recipient,
  sealGrants,
  sealOlder,
  sealRotation,
} from "@skein/shared/space/rotation.ts";
import { decodeUnheardWord, encodeUnheardWord } from "@skein/shared/space/unheard-word.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import { isKnownToRevoked } from "@skein/shared/space/closing.ts";
import { changeMember } from "./key-change.ts";
import { firstAndNewest, hashOf, knownCertificate } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { revocationPlan } from "./revocation-plan.ts";

/** Who has used a link in time may have come no further, and their clock may be wrong. */
const lateMs = 24 * 60 * 60_000;
/** Some fifty words; a whisper holds twice as much. */
const unheardBytesMax = 8_192;
/** An excluded device cannot publish its `features` register, so its request says that it has updated. */
const supportsRevocation: RawOperation = { kind: 0x03, payload: new Uint8Array() };

export async function sealPlea(core: SpaceCore): Promise<Uint8Array> {
  const { suite } = core.device;
  const { certificates: known, contentKeys } = core.record.get();
  // Between those whose keys somebody was given there may be others: the answer is to follow what they can open.
  const held = known.filter((each) => contentKeyOf(suite, each, contentKeys) !== undefined);
  const certificates = firstAndNewest(held, limits.certificatesMax)
    .toReversed()
    .map((each) => knownCertificate(suite, each).hash);
  const operations = [
    ...(await core.admission()),
    ...(await unheardWords(core)),
    supportsRevocation,
  ];
  const [firstKey = new Uint8Array()] = contentKeys;
  const plea = encodeWhisperContent({ kind: "plea", certificates, operations });
  // Which others they have nobody outside can tell.
  return core.sealWhisper(plea, undefined, epochIdOf(suite, firstKey));
}

/** What this device has said of other members' roles and nobody else has: the newest, for more than fit never matter. */
export async function unheardWords(core: SpaceCore): Promise<readonly RawOperation[]> {
  const { device, tag, documents, log } = core;
  const { storedTo } = core.sent.get();
  const said = await device.models.operations(tag, documents.membership);
  const entries = Map.groupBy(
    said.filter(({ id }) => id.replica === log && id.seq > storedTo),
    ({ id }) => id.seq,
  );
  const words: RawOperation[] = [];
  let bytes = 0;
  for (const [seq, entry] of [...entries].sort(([a], [b]) => b - a)) {
    const inOrder = entry.toSorted((a, b) => a.id.index - b.id.index);
    const end = inOrder.findIndex(({ kind }) => !wordKinds.has(kind));
    const operations = inOrder.slice(0, end < 0 ? undefined : end);
    const [first] = operations;
    if (first === undefined || first.kind === membershipKinds.seen) continue;
    const word = encodeUnheardWord({ seq, lamport: first.lamport, operations });
    bytes += word.payload.length;
    if (bytes > unheardBytesMax) break;
    words.push(word);
  }
  return words;
}

/** A word about somebody stands first in its entry, and then what its author had seen (membership-sight.ts). */
const wordKinds: ReadonlySet<number> = new Set([
  membershipKinds.remove,
  membershipKinds.role,
  membershipKinds.seen,
]);

export interface PleaDesk {
  readonly core: SpaceCore;
  /** Of a conversation: the space that it belongs to. */
  readonly parent: SpaceCore | undefined;
  readonly request: (request: RelayRequest) => Promise<Answer>;
}

/** Leaves at the relay what they lack, or that they are no member any more; false if it is not ours to say. */
export async function answerPlea(
  { core, parent, request }: PleaDesk,
  epochs: Epochs,
  from: ReplicaId,
  plea: Plea,
): Promise<boolean> {
  const { suite, env } = core.device;
  const { certificates, contentKeys, seeds, ahead } = core.record.get();
  if (seeds.role !== "owner" || ahead !== undefined) return false;
  const known = certificates.map((each) => knownCertificate(suite, each));
  const keyOf = ({ bytes }: KnownCertificate) => contentKeyOf(suite, bytes, contentKeys);
  // This device may never have been given the keys of the last one that both know.
  const at = known.findLastIndex(
    (each) => plea.certificates.some((one) => equalBytes(one, each.hash)) && keyOf(each),
  );
  const [common, newest] = [known[at], known.at(-1)];
  const [before, contentKey] = [common && keyOf(common), newest && keyOf(newest)];
  if (before === undefined || contentKey === undefined || common === newest) return false;

  const claims = await claimsOf(core, from, plea);
  const introduced = claims.find((claim) => claim.kind === "introduced")?.introduction;
  if (introduced === undefined) return false;
  const { memberId, deviceId } = introduced;
  if (
    [core, parent].some(
      (each) => each && isRevokedDevice(each.membership.get(), memberId, deviceId),
    )
  )
    return false;
  const epoch = epochs.get(hashOf(suite, certificates.at(-1)));
  const { excluded } = revocationPlan(core, core.membership.get(), epoch);
  const isUpdated = plea.operations.some(({ kind }) => kind === supportsRevocation.kind);
  if (excluded.has(deviceId) && !isUpdated) return false;
  const isOutside = parent?.membership.get().members.get(memberId)?.removedBy !== undefined;
  const role =
    (isOutside ? undefined : await letInByTheirWords(core, from, plea, memberId)) ??
    roleOf(core, from, memberId, claims);
  const agreement = introduced.device.agreement;
  const recipients: Recipient[] = role ? [{ device: introduced.deviceId, agreement, role }] : [];
  const isGone = !role && core.membership.get().members.get(memberId)?.hasLeft === true;
  if (!role && !isGone) return false;
  // Of others this device has not read why they were made: perhaps to keep somebody out.
  const older = epochs.all.flatMap(({ n, certificate }) =>
    n === 0 ? [] : (contentKeyOf(suite, certificate, contentKeys) ?? []),
  );
  const handed = {
    grants: await sealGrants(suite, core.tag, { seeds, contentKey }, recipients),
    gone: isGone ? [memberId] : [],
    older: recipients[0] ? await sealOlder(suite, core.tag, recipients[0], older) : [],
  };
  const by = { certificates: certificates.slice(at + 1), admin: seeds.admin };
  const records = await sealRotation(suite, env.random, core.tag, before, by, handed);
  for (const order of records) await request({ type: "truncate", order });
  return true;
}

/**
 * Lets somebody in again whom the log would keep if it held what they have said. Whoever holds keys has to stand
 * there, and what is only in a plea may never come to: so this device says it, for everybody to read.
 */
async function letInByTheirWords(
  core: SpaceCore,
  from: ReplicaId,
  { operations }: Plea,
  member: MemberId,
): Promise<Role | undefined> {
  const words = operations.flatMap((operation) => decodeUnheardWord(operation) ?? []);
  const membership = core.membership.get();
  const isOut = membership.members.get(member)?.hasLeft === true;
  const mayLetIn = mayGiveRole(membership, core.me, member) && outranksRemovers(membership, member);
  if (!isOut || words.length === 0 || !mayLetIn) return undefined;
  const known = (await core.supposing(from, words)).members.get(member);
  if (known === undefined || known.hasLeft) return undefined;
  const { role } = known;
  return (await changeMember(core, { kind: "role", member, role })) ? role : undefined;
}

/**
 * Whether everybody who has removed them, since they were let in last, is less senior an owner than they are; or nobody
 * has, and whoever had let them in was removed for a while by somebody who had not heard of it.
 */
function outranksRemovers({ events, owners, members }: Membership, member: MemberId): boolean {
  const theirs = events.filter((event) => event.member === member);
  // What somebody said of them later who had not heard of it has not let them in.
  const last = theirs.findLastIndex(({ kind }) => kind === "removed");
  const before = theirs.slice(0, last + 1);
  const since = before.findLastIndex((event) => event.kind === "founded" || "role" in event);
  const removers = before
    .slice(since + 1)
    .flatMap((event) => (event.kind === "removed" ? event.by : []));
  const [own, others] = [owners.indexOf(member), removers.map((by) => owners.indexOf(by))];
  const isRemoved = members.get(member)?.removedBy !== undefined || theirs.at(-1)?.kind === "left";
  return own >= 0 && (others.length > 0 || !isRemoved) && others.every((other) => other > own);
}

async function claimsOf(
  { device, tag, record }: SpaceCore,
  replica: ReplicaId,
  { operations }: Plea,
): Promise<readonly MembershipClaim[]> {
  const [first = new Uint8Array()] = record.get().certificates;
  const founding = parseAccessCertificate(first);
  if (isMalformed(founding)) return [];
  const { facts } = await verifyMembershipEntry(
    { suite: device.suite, space: tag, adminKey: founding.adminKey, salt: founding.salt },
    {
      ...{ replica, seq: 1, lamport: 1, deps: [] },
      operations: operations.map((operation, index) => ({ ...operation, index })),
    },
  );
  return facts.map(({ op }) => op);
}

/** As what they are in, or would come in by an invite that nobody has revoked, also anew after they have left. */
function roleOf(
  core: SpaceCore,
  from: ReplicaId,
  member: MemberId,
  claims: readonly MembershipClaim[],
): Role | undefined {
  const { members, invites, memberByReplica, events } = core.membership.get();
  const nowMs = core.device.env.clock.now();
  const known = members.get(member);
  if (known?.hasLeft === false)
    return core.record.get().kind === "personal" ? "editor" : known.role;
  // Who was removed themselves, and not somebody who had named them: they may have come by a link as well.
  const isRemoved = events.some((event) => event.kind === "removed" && event.member === member);
  if (isRemoved || memberByReplica.has(from)) return undefined;
  const joined = claims.find((claim) => claim.kind === "joined")?.invite;
  const mayStillJoin = ({ revoked, expiresMs, usesAllowed, usesMade }: Invite): boolean =>
    !revoked &&
    (expiresMs === undefined || nowMs < expiresMs + lateMs) &&
    (usesAllowed === undefined || usesMade < usesAllowed);
  const offer = invites.find((each) => each.invite === joined && mayStillJoin(each));
  return offer && !isKnownToRevoked(core.membership.get(), offer) ? offer.role : undefined;
}
