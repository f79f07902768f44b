/**
 * What the leading tab knows of the world and tells the others: sockets, what relays have stored,
 * who is here. It is derived, never kept, and small: it is sent whole whenever it changed.
 */
import type { Transfer } from "@skein/shared/device/file-transfers.ts";
import type { MemberId, ReplicaId, SpaceTag, BlobId } from "@skein/shared/id/id.ts";
import type { RefusalFault } from "@skein/shared/log/refusal.ts";
import type { DroppedPeer } from "../../transport/peer-mesh.ts";
import type { Comparison, DeviceConnections, Network } from "../api/sync.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import type { InviteId } from "@skein/shared/space/membership-operation.ts";
import type { DevicePresence } from "@skein/shared/presence/presence.ts";
import type { ScopeFacts } from "@skein/shared/receipt/scope.ts";

export interface LeaderStatus {
  readonly network: Network;
  readonly spaces: ReadonlyMap<SpaceTag, SpaceStatus>;
  /** Links by which one asks to come in, and who does; of spaces where this person is an owner. */
  readonly desks: ReadonlyMap<SpaceTag, readonly DeskFact[]>;
}

export interface SpaceStatus {
  readonly network: Network;
  /** See `SyncState`. */
  readonly logsUsed?: number;
  /** An owner has moved the space to this relay, which this device cannot reach. */
  readonly movedTo?: string | undefined;
  /** The space is new here and names this relay, which this page cannot use. */
  readonly elsewhere?: string | undefined;
  readonly sent: SentMarks;
  /** Entries known to exist that are not here or not applied yet. */
  readonly missing: number;
  /** Somebody is there to compare with, and holds what we hold. */
  readonly equal: boolean;
  /** A relay holds the same entries. Absent if the leader runs an older version. */
  readonly equalsRelay?: boolean;
  /** Logs whose author's device is not known. */
  readonly unknownDevices: number;
  /** Logs of which two versions exist. */
  readonly forks: readonly ForkFact[];
  /** Where this device's own entries go on. */
  readonly ownLog: ReplicaId;
  /** Absent if the leader runs an older version. */
  readonly scope?: ScopeFacts;
  /** Entries that this device's disk has spoilt and nobody has brought again yet. */
  readonly holes: readonly HoleFact[];
  readonly snapshots: SnapshotFacts;
  readonly presence: readonly PresenceFact[];
  /** What others whispered and nothing was made of, since this tab leads. */
  readonly ignored: ReadonlyMap<IgnoredBecause, number>;
  readonly peers: PeerFacts;
  /** Files on their way, by name (`nameOfObject`). */
  readonly transfers: ReadonlyMap<BlobId, Transfer>;
  /** While a tab shows them. */
  readonly connections: readonly DeviceConnections[];
  /** Of what devices show, the last time that somebody asked. */
  readonly comparison: Comparison | undefined;
}

/**
 * Why a whisper was ignored. That one comes again is nobody's fault where it has several ways; a newcomer's may
 * come before anybody knows that they are a member, and is looked at again then.
 */
export type IgnoredBecause =
  | RefusalFault
  | "heard before"
  | "of no member"
  | "under an unknown key"
  | "not to be opened"
  | "with a forged rumour"
  | "a signal for everybody";

/** Other devices that are reached without a relay. */
export interface PeerFacts {
  readonly direct: readonly ReplicaId[];
  /** Why others were let go of, newest last. */
  readonly dropped: readonly DroppedPeer[];
}

export interface SnapshotFacts {
  /** How far this device has come in: `settled` when nothing is missing that a snapshot would bring. */
  readonly phase: "deciding" | "loading" | "filling" | "settled";
  /** Parts of a snapshot that are still to come. */
  readonly coming: number;
  /** Whose snapshot was taken in since this tab leads, and how many others had confirmed it. */
  readonly arrived: { readonly author: ReplicaId; readonly witnesses: number } | undefined;
  /** Whose snapshots do not say what the entries say that are held here. */
  readonly disputed: readonly ReplicaId[];
  readonly offers: readonly {
    readonly author: ReplicaId;
    readonly entries: number;
    readonly witnesses: number;
    readonly refusedBy: number;
  }[];
}

export interface HoleFact {
  readonly replica: ReplicaId;
  readonly first: number;
  readonly last: number;
  /** Their effects are in what this device shows; only the entries themselves are gone. */
  readonly applied: boolean;
}

/** How far the own log has come. */
export interface SentMarks {
  /** Another durable party was known to hold entries up to here: a tick never goes back. */
  readonly sentTo: number;
  /** The same, as far as it is known now: a relay that lost its store takes it back. */
  readonly storedTo: number;
}

export type PresenceFact = DevicePresence;

export interface AskerFact {
  readonly asker: ReplicaId;
  readonly member: MemberId;
  readonly name: string;
  readonly atMs: number;
  readonly role: Role;
}

export interface DeskFact {
  readonly invite: InviteId;
  readonly asking: readonly AskerFact[];
}

export interface ForkFact {
  /** Whose log it is. */
  readonly replica: ReplicaId;
  /** Both branches are held here, and reach everybody. */
  readonly healed: boolean;
  /** The relay has pruned the entries needed to heal this device's own fork. */
  readonly isStranded?: boolean;
}
