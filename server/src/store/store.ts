/**
 * What a relay keeps, and all that it keeps: logs and registers (the port they share with every
 * device), one access certificate, the counters and the newest order to truncate of each space,
 * blobs, and sealed invites. Nothing about people. One process uses
 * `sqlite.ts`, a fleet shares `postgres.ts`; `store.contract.ts` holds every implementation to the
 * same rules.
 */
import type { BlobId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LogStore, StoredRegister } from "@skein/shared/log/store.ts";
import type { PutBlob } from "../blobs/blob-bytes.ts";
import type { ReclaimScope } from "../blobs/leased-blobs.ts";
import { type InboxFilter, isAddressed } from "@skein/shared/log/addressed.ts";

/** @public */
export type { PutBlob } from "../blobs/blob-bytes.ts";

/** @public */
export { StoreUnavailable, QuotaExceeded } from "../base/store-errors.ts";

/** The newest access certificate of a space (docs/protocol.md section 3), checked by the room. */
export interface StoredCertificate {
  readonly n: number;
  /** 214 bytes, signature included. */
  readonly bytes: Uint8Array;
  /** `H("skein/access-certificate", …)`: of two with the same n the smaller wins. */
  readonly hash: Uint8Array;
}

/** A change of keys (docs/protocol.md section 9.1), checked by the room. */
export interface StoredRotation {
  /** Hashes of the certificate that it follows, and of the first one that it brings. */
  readonly previous: Uint8Array;
  readonly next: Uint8Array;
  readonly bytes: Uint8Array;
}

/** With the certificate that is the newest from then on, and the hash of the one that is until then. */
export interface KeyChange extends StoredRotation {
  readonly before: Uint8Array;
  readonly certificate: StoredCertificate;
}

/** The newest order of a space's owners to let its logs begin elsewhere; the store reads no more of it. */
export interface StoredOrder {
  /** Of two orders of a space the one with the greater number counts. */
  readonly number: number;
  readonly bytes: Uint8Array;
  /** Milliseconds since 1970: from then on it is to be carried out. */
  readonly dueMs: number;
}

/** Where an order stands among those that are due. */
export interface OrderPlace {
  readonly space: SpaceTag;
  readonly dueMs: number;
}

export interface DueOrder {
  readonly space: SpaceTag;
  readonly order: StoredOrder;
}

/** What a space takes up, for its quota. */
export interface Usage {
  /** By `entryCost` and `registerCost`. */
  readonly bytes: number;
  readonly entries: number;
  /** The part of `bytes` that registers take up: a room holds them in memory. */
  readonly registerBytes: number;
  /** By `blobCost`, and in no other number. */
  readonly blobBytes: number;
}

/**
 * What an operator allows each space. Blobs have a room of their own: files never keep anybody from
 * writing, and a space that is full of entries can still take the snapshot that lets go of them.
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

/** An entry whose body is to go. */
export interface DroppedBody {
  readonly seq: number;
  /** Of the entry: at its seq may stand another one since. */
  readonly hash: Uint8Array;
  /** What stays of its body. */
  readonly bodyHash: Uint8Array;
}

/** A sealed invite (docs/protocol.md section 10). */
export interface Invite {
  /** 16 bytes. */
  readonly codeHash: Uint8Array;
  /** Milliseconds since 1970; from then on it is spent. */
  readonly expiresMs: number;
  /** How often it may be used; 0 = any number of times. */
  readonly uses: number;
  readonly preview: Uint8Array;
  readonly keys: Uint8Array;
}

export type PutInvite =
  /** Kept, or it was already; what was used of it stays used. */
  | "kept"
  /** The code belongs to another space. */
  | "taken"
  /** It was revoked, and stays so. */
  | "revoked"
  /** The space has as many invites as it may. */
  | "full";

export type Sponsoring =
  /** Recorded, or it was already. */
  | "admitted"
  /** The sponsor was itself brought by a member. */
  | "not a sponsor"
  | "full";

export type FoundInvite =
  | { readonly kind: "open"; readonly sealed: Uint8Array }
  /** Expired, or used as often as it may be. */
  | { readonly kind: "spent" }
  /** Never there, or revoked: nobody can tell which. */
  | { readonly kind: "unknown" };

/**
 * The log store's rules hold for every verb: writes take effect in order, what is answered survives
 * a power cut, a rejection promises nothing. A rejection is `StoreUnavailable`, or, of `append`,
 * `putRegisters` and `putBlob`, `QuotaExceeded`: the space would have grown beyond its bounds.
 */
export interface RelayStore extends LogStore {
  /**
   * At most `inboxLimits.registersMax`. A store with this method leaves addressed registers out of
   * `registers`. Without it, devices broadcast their receipts.
   */
  addressedRegisters?(space: SpaceTag, filter: InboxFilter): Promise<readonly StoredRegister[]>;
  certificate(space: SpaceTag): Promise<StoredCertificate | undefined>;

  /**
   * Keeps the certificate if its n is greater than the held one's, or equal with a smaller hash.
   * Answers with the one that is held afterwards. @param before the hash of the one after which it was judged: no
   * other one makes way for it.
   */
  putCertificate(
    space: SpaceTag,
    certificate: StoredCertificate,
    before?: Uint8Array,
  ): Promise<StoredCertificate>;

  /**
   * Keeps it and its certificate, both or none. False if `before` is not the one that is held: of two changes at once
   * the first counts. It stands beside others that go on with the same certificate; those that follow the same one
   * and go on with another go. Outside the quota; of a space that has more than `rotationBytesPerSpaceMax` the
   * oldest go.
   */
  putRotation(space: SpaceTag, change: KeyChange): Promise<boolean>;

  /** The bytes of those that follow the certificate with that hash, oldest first. */
  rotations(space: SpaceTag, previous: Uint8Array): Promise<readonly Uint8Array[]>;

  /**
   * Records that a member of `sponsor` brought the space, unless `sponsor` has `countMax` of them. Atomic.
   * With a store that lacks these two methods, every new space on a private relay needs the token.
   */
  sponsorSpace?(space: SpaceTag, sponsor: SpaceTag, countMax: number): Promise<Sponsoring>;

  /** The operator's token was shown for the space: it may sponsor, and counts against no quota. */
  clearSponsor?(space: SpaceTag): Promise<void>;

  usage(space: SpaceTag): Promise<Usage>;

  /**
   * Lets the leases of those that are kept end at `untilMs` at the earliest; answers with those that
   * are not kept, in order.
   */
  keepBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]>;

  /**
   * Keeps what the caller has found to have that id; of one that is known only the lease is renewed,
   * as by `keepBlobs`, whatever the bounds.
   * @param bytes stay as they are until this is answered.
   */
  putBlob(space: SpaceTag, id: BlobId, bytes: Uint8Array, untilMs: number): Promise<PutBlob>;

  /** Undefined if the space has none by that id, whatever others have. */
  blob(space: SpaceTag, id: BlobId): Promise<Uint8Array | undefined>;

  /**
   * Drops those that are kept, whatever their lease; how many there were. Until `untilMs` none of them
   * is taken again: others who hold one would bring it back.
   */
  dropBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<number>;

  /**
   * Drops at most `countMax` blobs of any space whose lease ended by `nowMs`, those that ended first
   * first, and forgets what was dropped until then; how many there were.
   */
  sweepBlobs(nowMs: number, countMax: number): Promise<number>;

  /**
   * As `sweepBlobs`, but only within `scope` and in any order. With a store that lacks this method
   * the relay uses `sweepBlobs`, so idle spaces lose their blobs.
   */
  reclaimBlobs?(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<number>;

  /**
   * Keeps the order as one to be carried out if none is held, or one with a smaller number that was
   * carried out; otherwise the held one stays, and is due when it was: an owner who orders oftener
   * than the retention lasts would else never be obeyed. Answers with the one that is held afterwards.
   * Orders are outside the quota: a space that has used its own up needs them most.
   */
  putOrder(space: SpaceTag, order: StoredOrder): Promise<StoredOrder>;

  /** The newest one, carried out or not. */
  order(space: SpaceTag): Promise<StoredOrder | undefined>;

  /**
   * Orders of any space that are due by `nowMs` and not carried out, those due first first; only
   * those behind `after`, if it is given. Those due at the same time always come in the same order.
   */
  dueOrders(nowMs: number, countMax: number, after?: OrderPlace): Promise<readonly DueOrder[]>;

  /**
   * Makes those entries of a log hollow that it holds, and whose body it has; the space takes up so much
   * less. By ascending seq.
   */
  dropBodies(space: SpaceTag, log: ReplicaId, bodies: readonly DroppedBody[]): Promise<void>;

  /** Marks the order as carried out, unless a newer one has taken its place. */
  orderDone(space: SpaceTag, number: number): Promise<void>;

  /** Also forgets invites of the space that expired `inviteMemoryMs` ago or earlier. */
  putInvite(space: SpaceTag, invite: Invite, nowMs: number): Promise<PutInvite>;

  /** False if the space has no such invite. Its sealed parts are gone at once. */
  revokeInvite(space: SpaceTag, codeHash: Uint8Array): Promise<boolean>;

  /** The preview; counts nothing. */
  peekInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite>;

  /** The keys; counts one use, atomically. */
  useInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite>;

  /** Resolves if the store can answer and, as far as it knows, write. */
  ping(): Promise<void>;
}

/** Why a store cannot be opened, in words for whoever starts the relay. */
export class StoreRefused extends Error {
  override readonly name = "StoreRefused";
}

/** Whether a space that takes up `usage` may grow by `bytes`, so many of them registers. */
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

/** Hash, chain position and its share of a row, so that a million empty entries are not free. */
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

/** A dozen changes of the largest space, eight hundred of one with fifty devices. */
export const rotationBytesPerSpaceMax = 8 * 1_048_576;
/** Live and revoked invites of one space: more than a space could mean, few enough to keep. */
export const invitesPerSpaceMax = 256;
/** How long an expired invite is still told from one that never was. */
export const inviteMemoryMs = 30 * 86_400_000;
