/**
 * Encodes and decodes membership operations (docs/protocol.md section 4.2, kinds `0x01` and `0x10`
 * to `0x1f`). A key rotation (`0x14`) is only checked for its format and reported as "deferred",
 * meaning not interpreted here (see `epochs.ts`). Signatures, certificates and roles are checked
 * later (`membership-fact.ts`, `membership.ts`).
 */
import { fromHex, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation, Understood } from "../crdt/crdt.ts";
import { numberOfRole, readRole, type Role } from "../crypto/access-keys.ts";
import { type IdentityKeys, introductionBytes, readKeys } from "../crypto/identity.ts";
import {
  bytesOfId,
  idBytes,
  memberId,
  type MemberId,
  replicaId,
  type ReplicaId,
  type SpaceTag,
} from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import { plainBytesMax } from "../log/plain.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { accessCertificateBytes } from "../protocol/access-certificate.ts";
import { limits } from "../protocol/limits.ts";
import { inviteCodeHashBytes } from "./invite-sizes.ts";
import { nameFault } from "./name.ts";

export const membershipKinds = {
  introduce: 0x01,
  genesis: 0x10,
  invite: 0x11,
  revoke: 0x12,
  join: 0x13,
  epoch: 0x14,
  remove: 0x15,
  role: 0x16,
  name: 0x17,
  seen: 0x18,
  close: 0x19,
  witness: 0x1b,
  revokeDevice: 0x1c,
  charter: 0x1d,
  policy: 0x1e,
  ranked: 0x1f,
} as const;

/** The length of the hash prefix that identifies an entry. */
export const witnessedBytes = 16;
/** This many hashes fit in an entry together with a removal and its keys. */
export const witnessedMax = 512;
/** Ids and hashes in a charter or policy. */
export const listedMax = 3_000;
/** Entry hashes in a device revocation. */
export const pinnedMax = 2_000;
const revocationProofBytes = 2 * publicKeyBytes + idBytes.device + signatureBytes;

declare const brand: unique symbol;
/** An invite's public key, 32 bytes in hexadecimal. Anyone with the link can get the secret key. */
export type InviteId = string & { readonly [brand]: "InviteId" };

export const inviteId = (publicKey: Uint8Array): InviteId => {
  if (publicKey.length !== publicKeyBytes) {
    throw new RangeError(`An invite key cannot have ${publicKey.length} bytes.`);
  }
  return toHex(publicKey) as InviteId;
};

/** `private` and `direct` are conversations among some members of another space. */
export type SpaceKind = "shared" | "personal" | "private" | "direct";

/** In a decoded operation, byte arrays are views of the payload. */
export type MembershipOperation =
  /** Device certificate ‖ replica certificate. */
  | { readonly kind: "introduce"; readonly payload: Uint8Array }
  | {
      readonly kind: "genesis";
      readonly spaceKind: SpaceKind;
      readonly spaceName: string;
      /** The founder's name. */
      readonly name: string;
      readonly signature: Uint8Array;
    }
  | {
      readonly kind: "invite";
      readonly publicKey: Uint8Array;
      readonly role: Role;
      /** Wall-clock time. Undefined if the invite never expires. */
      readonly expiresMs: number | undefined;
      /** Undefined for unlimited uses. */
      readonly uses: number | undefined;
      /** The key under which the relay stores the encrypted invite. */
      readonly codeHash: Uint8Array;
    }
  | { readonly kind: "revoke"; readonly publicKey: Uint8Array }
  | {
      readonly kind: "join";
      /** The invite's public key. */
      readonly publicKey: Uint8Array;
      readonly name: string;
      readonly signature: Uint8Array;
    }
  /** `cut` records how far the author had seen the removed member's logs. */
  | { readonly kind: "remove"; readonly member: MemberId; readonly cut: readonly SeenLog[] }
  | { readonly kind: "role"; readonly member: MemberId; readonly role: Role }
  | { readonly kind: "name"; readonly spaceName: string }
  | { readonly kind: "seen"; readonly logs: readonly SeenLog[] }
  /** Closes invites permanently. Only the listed members keep their admission through them. */
  | {
      readonly kind: "close";
      readonly invites: readonly InviteId[];
      readonly members: readonly MemberId[];
    }
  /** The member's privileged entries that the author had seen, as hash prefixes in hex. */
  | { readonly kind: "witness"; readonly member: MemberId; readonly entries: readonly string[] }
  | {
      readonly kind: "revokeDevice";
      /** The member's signature over the device id, from `signRevocation`. */
      readonly proof: Uint8Array;
      readonly cut: readonly SeenLog[];
      /** The device's entries whose membership operations stay valid, named as in `witness`. */
      readonly entries: readonly string[];
    }
  /** Beside a genesis: the founder is the primary owner. */
  | { readonly kind: "ranked" }
  /** One member's signature under a charter, which names a primary owner. */
  | {
      readonly kind: "charter";
      readonly charter: Charter;
      readonly keys: IdentityKeys;
      readonly signature: Uint8Array;
    }
  /** Who may invite. A restriction spares joins by `members` through the invites in `entries`. */
  | {
      readonly kind: "policy";
      readonly ownersOnly: boolean;
      readonly members: readonly MemberId[];
      readonly entries: readonly string[];
    };

/** Names a primary owner. */
export interface Charter {
  /** 1 upgrades an unranked space. Each hand-over increments it. */
  readonly term: number;
  readonly primary: MemberId;
  /** Ascending. All owners for an upgrade, and the previous primary owner for a hand-over. */
  readonly signers: readonly MemberId[];
  /** Entries that keep the authority they had before, named as in `witness`. */
  readonly entries: readonly string[];
}

/** The last entry of a log that the author had applied. */
export interface SeenLog {
  readonly replica: ReplicaId;
  readonly seq: number;
}

/** Throws a `RangeError` for values that readers would reject. Validate names first (`name.ts`). */
export function encodeMembershipOperation(operation: MembershipOperation): RawOperation {
  const writer = new Writer();
  switch (operation.kind) {
    case "introduce":
      writer.fixed(operation.payload, introductionBytes);
      break;
    case "genesis":
      writer.u8(numberOfSpaceKind[operation.spaceKind]);
      writeName(writer, operation.spaceName);
      writeName(writer, operation.name);
      writer.fixed(operation.signature, signatureBytes);
      break;
    case "invite":
      writer
        .fixed(operation.publicKey, publicKeyBytes)
        .u8(numberOfRole[operation.role])
        .varint(countOr0(operation.expiresMs))
        .varint(countOr0(operation.uses))
        .fixed(operation.codeHash, inviteCodeHashBytes);
      break;
    case "revoke":
      writer.fixed(operation.publicKey, publicKeyBytes);
      break;
    case "join":
      writer.fixed(operation.publicKey, publicKeyBytes);
      writeName(writer, operation.name);
      writer.fixed(operation.signature, signatureBytes);
      break;
    case "remove":
      writeLogs(writer.raw(bytesOfId(operation.member)), operation.cut);
      break;
    case "role":
      writer.raw(bytesOfId(operation.member)).u8(numberOfRole[operation.role]);
      break;
    case "name":
      writeName(writer, operation.spaceName);
      break;
    case "seen":
      writeLogs(writer, operation.logs);
      break;
    case "close":
      writer
        .list(operation.invites, (to, invite) => to.raw(fromHex(invite)))
        .list(operation.members, (to, member) => to.raw(bytesOfId(member)));
      break;
    case "witness":
      writeHashes(writer.raw(bytesOfId(operation.member)), operation.entries);
      break;
    case "revokeDevice":
      writeLogs(writer.fixed(operation.proof, revocationProofBytes), operation.cut);
      writeHashes(writer, operation.entries);
      break;
    case "ranked":
      break;
    case "charter":
      writeCharter(writer, operation.charter)
        .fixed(operation.keys.signing, publicKeyBytes)
        .fixed(operation.keys.agreement, publicKeyBytes)
        .fixed(operation.signature, signatureBytes);
      break;
    case "policy":
      writeMembers(writer.u8(Number(operation.ownersOnly)), operation.members);
      writeHashes(writer, operation.entries);
      break;
  }
  return { kind: membershipKinds[operation.kind], payload: writer.finish() };
}

export const charterLabel = "skein/charter/1";

export const charterMessage = (space: SpaceTag, charter: Charter): Uint8Array<ArrayBuffer> =>
  writeCharter(new Writer().raw(bytesOfId(space)), charter).finish();

const writeCharter = (writer: Writer, { term, primary, signers, entries }: Charter): Writer =>
  writeHashes(writeMembers(writer.varint(term).raw(bytesOfId(primary)), signers), entries);

const writeMembers = (writer: Writer, members: readonly MemberId[]): Writer =>
  writer.list(members, (to, member) => to.raw(bytesOfId(member)));

const readMembers = (reader: Reader): MemberId[] =>
  reader.list(listedMax, (from) => memberId(from.raw(idBytes.member)));

const writeHashes = (writer: Writer, hashes: readonly string[]): Writer =>
  writer.list(hashes, (to, hash) => to.fixed(fromHex(hash), witnessedBytes));

const readHashes = (reader: Reader, countMax: number): string[] =>
  reader.list(countMax, (from) => toHex(from.raw(witnessedBytes)));

/** Decodes a membership operation. Unknown kinds are deferred, and malformed ones are void. */
export function understandMembership(raw: RawOperation): Understood<MembershipOperation> {
  const known = readersOfKind.get(raw.kind);
  if (known !== undefined) {
    const op = decode(raw.payload, known);
    return isMalformed(op) ? { kind: "void", reason: op.message } : { kind: "known", op };
  }
  const later = checkersOfKind.get(raw.kind);
  const fault = later && decode(raw.payload, later);
  return isMalformed(fault) ? { kind: "void", reason: fault.message } : { kind: "deferred", raw };
}

export const numberOfSpaceKind: Readonly<Record<SpaceKind, number>> = {
  shared: 1,
  personal: 2,
  private: 3,
  direct: 4,
};

const readersOfKind = new Map<number, (reader: Reader) => MembershipOperation>([
  [
    membershipKinds.introduce,
    (reader) => ({ kind: "introduce", payload: reader.raw(introductionBytes) }),
  ],
  [
    membershipKinds.genesis,
    (reader) => ({
      kind: "genesis",
      spaceKind: readSpaceKind(reader),
      spaceName: readName(reader),
      name: readName(reader),
      signature: reader.raw(signatureBytes),
    }),
  ],
  [
    membershipKinds.invite,
    (reader) => ({
      kind: "invite",
      publicKey: reader.raw(publicKeyBytes),
      role: readRole(reader),
      expiresMs: readCount(reader),
      uses: readCount(reader),
      codeHash: reader.raw(inviteCodeHashBytes),
    }),
  ],
  [membershipKinds.revoke, (reader) => ({ kind: "revoke", publicKey: reader.raw(publicKeyBytes) })],
  [
    membershipKinds.join,
    (reader) => ({
      kind: "join",
      publicKey: reader.raw(publicKeyBytes),
      name: readName(reader),
      signature: reader.raw(signatureBytes),
    }),
  ],
  [
    membershipKinds.remove,
    (reader) => ({
      kind: "remove",
      member: memberId(reader.raw(idBytes.member)),
      cut: readLogs(reader),
    }),
  ],
  [
    membershipKinds.role,
    (reader) => ({
      kind: "role",
      member: memberId(reader.raw(idBytes.member)),
      role: readRole(reader),
    }),
  ],
  [membershipKinds.name, (reader) => ({ kind: "name", spaceName: readName(reader) })],
  [membershipKinds.seen, (reader) => ({ kind: "seen", logs: readLogs(reader) })],
  [
    membershipKinds.close,
    (reader) => ({
      kind: "close",
      invites: reader.list(limits.rowsMax, (from) => inviteId(from.raw(publicKeyBytes))),
      members: reader.list(limits.rowsMax, (from) => memberId(from.raw(idBytes.member))),
    }),
  ],
  [
    membershipKinds.witness,
    (reader) => ({
      kind: "witness",
      member: memberId(reader.raw(idBytes.member)),
      entries: readHashes(reader, witnessedMax),
    }),
  ],
  [
    membershipKinds.revokeDevice,
    (reader) => ({
      kind: "revokeDevice",
      proof: reader.raw(revocationProofBytes),
      cut: readLogs(reader),
      entries: readHashes(reader, pinnedMax),
    }),
  ],
  [membershipKinds.ranked, () => ({ kind: "ranked" })],
  [
    membershipKinds.charter,
    (reader) => ({
      kind: "charter",
      charter: {
        term: reader.varint(),
        primary: memberId(reader.raw(idBytes.member)),
        signers: readMembers(reader),
        entries: readHashes(reader, listedMax),
      },
      keys: readKeys(reader),
      signature: reader.raw(signatureBytes),
    }),
  ],
  [
    membershipKinds.policy,
    (reader) => {
      const policy = reader.u8();
      if (policy > 1) throw new Malformed(`Invite policy ${policy} is unknown.`);
      return {
        kind: "policy",
        ownersOnly: policy === 1,
        members: readMembers(reader),
        entries: readHashes(reader, listedMax),
      };
    },
  ],
]);

/** The kinds whose format is checked here but that are interpreted elsewhere. */
const checkersOfKind = new Map<number, (reader: Reader) => void>([
  [
    membershipKinds.epoch,
    (reader) => {
      reader.raw(accessCertificateBytes);
      reader.list(limits.rowsMax, (from) => {
        from.raw(idBytes.device);
        from.raw(publicKeyBytes);
        from.bytes(plainBytesMax);
      });
    },
  ],
]);

function readSpaceKind(reader: Reader): SpaceKind {
  const number = reader.u8();
  for (const [kind, its] of Object.entries(numberOfSpaceKind)) {
    if (its === number) return kind as SpaceKind;
  }
  throw new Malformed(`Space kind ${number} is unknown.`);
}

const readLogs = (reader: Reader): SeenLog[] =>
  reader.list(limits.rowsMax, (from) => ({
    replica: replicaId(from.raw(idBytes.replica)),
    seq: from.varint(),
  }));

const writeLogs = (writer: Writer, logs: readonly SeenLog[]): Writer =>
  writer.list(logs, (to, { replica, seq }) => to.raw(bytesOfId(replica)).varint(seq));

function readName(reader: Reader): string {
  const name = reader.text(limits.nameBytesMax);
  if (name === "") throw new Malformed("The name is empty.");
  return name;
}

function writeName(writer: Writer, name: string): void {
  const fault = nameFault(name);
  if (fault !== undefined) throw new RangeError(`The name is ${fault}.`);
  writer.text(name);
}

/** 0 stands for "no limit". */
const readCount = (reader: Reader): number | undefined => reader.varint() || undefined;

function countOr0(count: number | undefined): number {
  if (count === 0) throw new RangeError("A limit cannot be 0, which encodes no limit.");
  return count ?? 0;
}
