/**
 * The status that the leader tab (the one that syncs) broadcasts to other tabs: connections,
 * delivery progress and presence. It is derived, never stored, and small enough to be sent whole on
 * every change.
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
  /**
   * Invite links that need approval, with their pending join requests, in spaces where the user is
   * an owner.
   */
  readonly desks: ReadonlyMap<SpaceTag, readonly JoinRequestFact[]>;
  /** The device is still joining spaces and conversations that the user's other devices are in. */
  readonly isEntering?: boolean;
}

export interface SpaceStatus {
  readonly network: Network;
  /** The number of device logs. Set only once the space nears its limit. */
  readonly logsUsed?: number;
  /** An owner has moved the space to this relay, which this device cannot reach. */
  readonly movedTo?: string | undefined;
  /**
   * The last own entry that counts as sent. Unset while the connected relay is known to be the
   * space's current one.
   */
  readonly surelySentTo?: number | undefined;
  /** The space is new here and names this relay, which this page cannot use. */
  readonly elsewhere?: string | undefined;
  /** The keys exclude the user because they left, on this device or another. */
  readonly hasLeft?: boolean;
  readonly sent: SentMarks;
  /** The number of known entries that have not been received or applied yet. */
  readonly missing: number;
  /** A relay or peer is connected and holds the same entries as this device. */
  readonly equal: boolean;
  /** A relay holds the same entries. */
  readonly equalsRelay: boolean;
  /** The number of logs from unknown devices. */
  readonly unknownDevices: number;
  /** Logs of which two versions exist. */
  readonly forks: readonly ForkFact[];
  /** The log that this device appends to. */
  readonly ownLog: ReplicaId;
  /** The forks that decide which entries a receipt covers. */
  readonly scope: ScopeFacts;
  /** Corrupted entries that have not been repaired yet. */
  readonly holes: readonly HoleFact[];
  readonly snapshots: SnapshotFacts;
  /** Set for a reader who has all that a relay or peer has. Unsendable entries rule out `equal`. */
  readonly hasAll?: boolean;
  readonly presence: readonly DevicePresence[];
  /** Counts of ignored ephemeral messages by reason, since this tab became the leader. */
  readonly ignored: ReadonlyMap<IgnoredBecause, number>;
  readonly peers: PeerFacts;
  /** File transfers in progress, by file id (`nameOfObject`). */
  readonly transfers: ReadonlyMap<BlobId, Transfer>;
  /** The connections between devices. Filled only while a tab displays them. */
  readonly connections: readonly DeviceConnections[];
  /** The latest comparison of device states. */
  readonly comparison: Comparison | undefined;
}

/**
 * Why an ephemeral message was ignored. Duplicates are normal when there are several routes. A
 * newcomer's message may arrive before their membership is known, and is then processed again.
 */
export type IgnoredBecause =
  | RefusalFault
  | "heard before"
  | "of no member"
  | "under an unknown key"
  | "not to be opened"
  | "with a forged presence update"
  | "a signal for everybody";

/** Other devices that are reached without a relay. */
export interface PeerFacts {
  readonly direct: readonly ReplicaId[];
  /** Peers that were disconnected, with the reasons, newest last. */
  readonly dropped: readonly DroppedPeer[];
}

export interface SnapshotFacts {
  /** The progress of loading a snapshot. `settled` means that no snapshot would add anything. */
  readonly phase: "deciding" | "loading" | "filling" | "settled";
  /** The number of snapshot parts still to download. */
  readonly coming: number;
  /**
   * The author of the snapshot loaded since this tab became the leader, and how many others
   * confirmed it.
   */
  readonly arrived: { readonly author: ReplicaId; readonly witnesses: number } | undefined;
  /** The authors of snapshots that do not match the entries stored here. */
  readonly disputed: readonly ReplicaId[];
  /** Why this device could not build a snapshot, until a snapshot covers those entries. */
  readonly failure: string | undefined;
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
  /** The corrupted entries were already applied, so their effects are still displayed. */
  readonly applied: boolean;
}

/** The delivery progress of this device's log. */
export interface SentMarks {
  /**
   * The highest seq ever known to be held by a durable relay or peer. It never decreases, so
   * receipts do not either.
   */
  readonly sentTo: number;
  /** The highest seq currently known to be held. It decreases if a relay loses its data. */
  readonly storedTo: number;
}

export interface AskerFact {
  readonly asker: ReplicaId;
  readonly member: MemberId;
  readonly name: string;
  readonly atMs: number;
  readonly role: Role;
}

export interface JoinRequestFact {
  readonly invite: InviteId;
  readonly asking: readonly AskerFact[];
}

export interface ForkFact {
  /** The replica whose log forked. */
  readonly replica: ReplicaId;
  /** This device stores both branches, and both sync to everyone. */
  readonly healed: boolean;
  /** The relay has pruned the entries needed to heal this device's own fork. */
  readonly isStranded?: boolean;
}
