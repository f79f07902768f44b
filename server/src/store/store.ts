/**
 * The relay's storage interface. Per space it holds logs and registers (as devices do, through
 * `LogStore`), the access certificate, key rotations, usage counters, the newest pruning command,
 * blobs and encrypted invites. It holds no personal data. `sqlite/store.ts` serves one process and
 * `postgres/store.ts` a cluster. `store.contract.ts` tests every implementation.
 */
import type { BlobId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LogStore, StoredRegister } from "@skein/shared/log/store.ts";
import type { PutBlob } from "../blobs/blob-bytes.ts";
import type { ListedBlob, ReclaimScope } from "../blobs/leased-blobs.ts";
import { type InboxFilter, isAddressed } from "@skein/shared/log/addressed.ts";
import type { RetiredGroup } from "@skein/shared/protocol/retirement.ts";

/** A space's newest access certificate, already verified (docs/protocol/access.md). */
export interface StoredCertificate {
  readonly n: number;
  /** 214 bytes, signature included. */
  readonly bytes: Uint8Array;
  /** `H("skein/access-certificate", …)`. Of two with the same n, the smaller hash wins. */
  readonly hash: Uint8Array;
}

/** A key rotation, already verified (docs/protocol/keys.md). */
export interface StoredRotation {
  /** The hashes of the certificate before the rotation, and of the first one that it adds. */
  readonly previous: Uint8Array;
  readonly next: Uint8Array;
  readonly bytes: Uint8Array;
}

/** A rotation with the new certificate, and the hash of the stored one that it replaces. */
export interface KeyChange extends StoredRotation {
  readonly before: Uint8Array;
  readonly certificate: StoredCertificate;
}

/** An owner's signed command to prune a space's logs. `bytes` is opaque to the store. */
export interface StoredCommand {
  /** A greater number supersedes a smaller one. */
  readonly number: number;
  readonly bytes: Uint8Array;
  /** When the command is to be executed, in milliseconds since 1970. */
  readonly dueMs: number;
}

/** A cursor into the list of due commands. */
export interface OrderPlace {
  readonly space: SpaceTag;
  readonly dueMs: number;
}

export interface DueCommand {
  readonly space: SpaceTag;
  readonly command: StoredCommand;
}

/** A space's storage usage, for its quota. */
export interface Usage {
  /** The sum of `entryCost` and `registerCost`. */
  readonly bytes: number;
  readonly entries: number;
  /** The registers' share of `bytes`, limited separately because they are held in memory. */
  readonly registerBytes: number;
  /** The sum of `blobCost`. Not included in `bytes`. */
  readonly blobBytes: number;
}

/**
 * The quotas of each space. Blobs have a separate one, so files never block writing, and a space
 * full of entries can still upload the snapshot needed to prune them.
 */
export interface SpaceBounds {
  readonly bytesMax: number;
  readonly registerBytesMax: number;
  readonly blobBytesMax: number;
}

export const noBounds: SpaceBounds = {
  bytesMax: Number.POSITIVE_INFINITY,
  registerBytesMax: Number.POSITIVE_INFINITY,
  blobBytesMax: Number.POSITIVE_INFINITY,
};

/** An entry whose body is to be erased. */
export interface DroppedBody {
  readonly seq: number;
  /** The entry's hash. After a fork, a different entry may have the same seq. */
  readonly hash: Uint8Array;
  /** The hash that replaces the body. */
  readonly bodyHash: Uint8Array;
}

export interface ExpiringBody {
  readonly space: SpaceTag;
  readonly log: ReplicaId;
  readonly body: DroppedBody;
}

export interface RestoredBody extends Pick<DroppedBody, "seq" | "hash"> {
  /** The caller has checked it against the erased body's hash. */
  readonly encrypted: Uint8Array;
}

export type BodyChange = DroppedBody | RestoredBody;

export const restoredBytes = (bodies: readonly RestoredBody[]): number =>
  bodies.reduce((sum, { encrypted }) => sum + encrypted.length, 0);

/** An encrypted invite (docs/protocol/invites.md). */
export interface Invite {
  /** 16 bytes. */
  readonly codeHash: Uint8Array;
  /** The expiry time, in milliseconds since 1970. */
  readonly expiresMs: number;
  /** How often it may be used; 0 = any number of times. */
  readonly uses: number;
  readonly preview: Uint8Array;
  readonly keys: Uint8Array;
}

export type PutInvite =
  /** Stored or updated. An existing invite keeps its use count. */
  | "kept"
  /** The code belongs to another space. */
  | "taken"
  /** The invite was revoked, which is permanent. */
  | "revoked"
  /** The space has reached its limit of invites. */
  | "full";

export type Sponsoring =
  /** Recorded, now or earlier. */
  | "admitted"
  /** The sponsor was itself created by a member of another space. */
  | "not a sponsor"
  | "full";

export type FoundInvite =
  | { readonly kind: "open"; readonly encrypted: Uint8Array }
  /** Expired or used up. */
  | { readonly kind: "spent" }
  /** Never stored, or revoked. The two are indistinguishable on purpose. */
  | { readonly kind: "unknown" };

/**
 * The rules of `LogStore` apply to every method: writes take effect in order, a resolved write
 * survives a power cut, and a rejected one may or may not have happened. Methods reject with
 * `StoreUnavailable`. `append`, `putRegisters` and `putBlob` can also reject with `QuotaExceeded`.
 */
export interface RelayStore extends LogStore {
  /** At most `inboxLimits.registersMax`. `registers` leaves these out. */
  addressedRegisters(space: SpaceTag, filter: InboxFilter): Promise<readonly StoredRegister[]>;

  /** Deletes the registers in each group's scope, and frees their quota. */
  dropRegisters(space: SpaceTag, groups: readonly RetiredGroup[]): Promise<void>;

  certificate(space: SpaceTag): Promise<StoredCertificate | undefined>;

  /**
   * Stores the certificate if its n is greater than the stored one's, or equal with a smaller hash.
   * Returns the certificate that is stored afterwards.
   * @param before if given, only a certificate with this hash is replaced.
   */
  putCertificate(
    space: SpaceTag,
    certificate: StoredCertificate,
    before?: Uint8Array,
  ): Promise<StoredCertificate>;

  /**
   * Atomically stores a rotation and its certificate. Returns false if `before` is not the stored
   * certificate's hash, so the first of two concurrent rotations wins. Rotations with the same
   * `previous` are kept if they have the same `next`, and deleted otherwise. Rotations are outside
   * the quota, but the oldest are deleted above `rotationBytesPerSpaceMax`.
   */
  putRotation(space: SpaceTag, change: KeyChange): Promise<boolean>;

  /** The rotations that follow the certificate with this hash, oldest first. */
  rotations(space: SpaceTag, previous: Uint8Array): Promise<readonly Uint8Array[]>;

  /**
   * Stores one empty rotation under each 32-byte key that has no rotation yet. These markers are
   * never deleted to make room.
   */
  putMarkers(space: SpaceTag, keys: readonly Uint8Array[]): Promise<void>;

  /**
   * Atomically records that a member of `sponsor` created the space, unless `sponsor` already has
   * `countMax` such spaces.
   * @param activeSinceMs spaces whose recorded activity is earlier do not count.
   */
  sponsorSpace(
    space: SpaceTag,
    sponsor: SpaceTag,
    countMax: number,
    activeSinceMs?: number,
  ): Promise<Sponsoring>;

  /**
   * Called when the operator's token is presented for the space. It may then sponsor others, and no
   * longer counts against its sponsor's limit.
   */
  clearSponsor(space: SpaceTag): Promise<void>;

  usage(space: SpaceTag): Promise<Usage>;

  /** Extends leases (expiry times) to at least `untilMs`. Returns the missing ids, in order. */
  keepBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]>;

  /**
   * Stores a blob whose hash the caller has verified. If it exists, only renews its lease, even
   * over quota.
   * @param bytes must not change until the call settles.
   */
  putBlob(space: SpaceTag, id: BlobId, bytes: Uint8Array, untilMs: number): Promise<PutBlob>;

  /** Undefined if this space has no such blob, even if another space does. */
  blob(space: SpaceTag, id: BlobId): Promise<Uint8Array | undefined>;

  /** Lists up to `countMax` of the space's stored blobs, in any order. */
  listBlobs(space: SpaceTag, countMax: number): Promise<readonly ListedBlob[]>;

  /**
   * Deletes blobs regardless of their lease, and returns how many existed. They cannot be uploaded
   * again until `untilMs`, or other devices would restore them.
   */
  dropBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<number>;

  /**
   * Deletes up to `countMax` blobs and deletion records whose lease ended by `nowMs`, oldest first
   * and across all spaces. Returns their number.
   */
  sweepBlobs(nowMs: number, countMax: number): Promise<number>;

  /** As `sweepBlobs`, but only within `scope` and in any order. */
  reclaimBlobs(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<number>;

  /**
   * Stores the command as pending if there is none, or if the stored one is older and already
   * executed. A pending command is never replaced, or frequent commands would postpone pruning forever.
   * Returns the command that is stored afterwards. Commands are outside the quota, since a full space
   * needs them most.
   */
  putCommand(space: SpaceTag, command: StoredCommand): Promise<StoredCommand>;

  /** The newest command, executed or not. */
  command(space: SpaceTag): Promise<StoredCommand | undefined>;

  /**
   * Pending commands of all spaces that are due by `nowMs`, earliest first, starting after `after`.
   * Ties have a stable order.
   */
  dueCommands(nowMs: number, countMax: number, after?: OrderPlace): Promise<readonly DueCommand[]>;

  /** Erases these entries' bodies where stored, and frees their quota. Sort `bodies` by seq. */
  dropBodies(space: SpaceTag, log: ReplicaId, bodies: readonly DroppedBody[]): Promise<void>;

  /** Schedules `dropBodies` for `dueMs`. An entry that is already scheduled keeps its time. */
  putExpiries(
    space: SpaceTag,
    log: ReplicaId,
    bodies: readonly DroppedBody[],
    dueMs: number,
  ): Promise<void>;

  /** Erases up to `countMax` scheduled bodies that are due, and resolves with their number. */
  eraseExpired(nowMs: number, countMax: number): Promise<number>;

  /**
   * Undoes `dropBodies`, except in a batch that would then exceed `limits.batchBytesMax`. Sort `bodies` by
   * seq. Rejects with `QuotaExceeded`.
   */
  restoreBodies(space: SpaceTag, log: ReplicaId, bodies: readonly RestoredBody[]): Promise<void>;

  /** Marks the command as executed, unless a newer one has replaced it. */
  commandDone(space: SpaceTag, number: number): Promise<void>;

  /** Also deletes the space's invites that expired at least `inviteMemoryMs` ago. */
  putInvite(space: SpaceTag, invite: Invite, nowMs: number): Promise<PutInvite>;

  /** Erases the invite's encrypted parts at once. False if the space has no such invite. */
  revokeInvite(space: SpaceTag, codeHash: Uint8Array): Promise<boolean>;

  /** Returns the preview without counting a use. */
  peekInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite>;

  /** Returns the keys and atomically counts one use. */
  useInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite>;

  /** Resolves if the store is reachable and is believed to accept writes. */
  ping(): Promise<void>;
}

/** A store cannot be opened. The message is written for the operator. */
export class StoreRefused extends Error {
  override readonly name = "StoreRefused";
}

/** Whether `bytes` more fit the quota, of which `registerBytes` count toward the register limit. */
export const mayGrow = (
  bounds: SpaceBounds,
  usage: Pick<Usage, "bytes" | "registerBytes">,
  bytes: number,
  registerBytes: number,
): boolean =>
  bytes <= 0 ||
  (usage.bytes + bytes <= bounds.bytesMax &&
    usage.registerBytes + registerBytes <= bounds.registerBytesMax);

export const mayKeepBlob = (bounds: SpaceBounds, blobBytes: number, bytes: number): boolean =>
  blobBytes + bytes <= bounds.blobBytesMax;

/** Covers an entry's hash, position and share of a row, so that empty entries are not free. */
const entryOverheadBytes = 64;
/** Key, name, number and index of a register's row. */
const registerOverheadBytes = 128;
/** Id, lease and indexes of a blob's row. */
const blobOverheadBytes = 128;

export const entryCost = (entries: number, bodyBytes: number): number =>
  bodyBytes + entries * entryOverheadBytes;

export const blobCost = (bytes: number): number => bytes + blobOverheadBytes;

export const registerCost = (registerBytes: number): number =>
  registerBytes + registerOverheadBytes;

/** Addressed registers are not held in memory, but readers write them and must not fill the quota. */
export const addressedDivisor = 4;

/** The part of a register's cost that counts towards `registerBytesMax`. */
export const cappedCost = (name: string, cost: number): number =>
  isAddressed({ name }) ? Math.floor(cost / addressedDivisor) : cost;

/** About a dozen rotations of the largest space, or eight hundred of one with fifty devices. */
export const rotationBytesPerSpaceMax = 8 * 1_048_576;
/** Invites per space that are neither revoked nor used up. Far more than normal use needs. */
export const invitesPerSpaceMax = 256;
/** Including the others, which are remembered until `inviteMemoryMs` after they expire. */
const rememberedInvitesMax = 2_048;

export const hasRoomForInvite = (unspent: number, remembered: number): boolean =>
  unspent < invitesPerSpaceMax && remembered < rememberedInvitesMax;

/** How long an expired invite is still reported as expired instead of unknown. */
export const inviteMemoryMs = 30 * 86_400_000;
