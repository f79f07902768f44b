/** The views' interface to connections, the outbox, and state comparison between devices. */
import type { StallReason } from "@skein/shared/device/file-transfers.ts";
import type { Connections } from "@skein/shared/gossip/connections.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { RelayState } from "../../transport/relay-transport.ts";

export type Network = RelayState;

export type HandAnswer =
  /** A code to pass to the other device. */
  | { readonly kind: "code"; readonly code: string }
  /** Both devices have exchanged codes. `name` may be empty. */
  | { readonly kind: "connecting"; readonly name: string }
  | { readonly kind: "refused"; readonly reason: HandRefusal };

export type HandRefusal =
  | "not a code"
  | "damaged"
  | "newer version"
  | "older version"
  | "other space"
  | "own code"
  | "for another device"
  /** It replies to a code that this device no longer has. */
  | "outdated"
  /** The device is offline or relay-only by choice, or the browser has no direct connections. */
  | "switched off"
  | "failed";

/** The result of comparing document digests between devices. */
export interface Comparison {
  readonly atMs: number;
  readonly isOver: boolean;
  /** The number of documents compared. */
  readonly documents: number;
  readonly devices: readonly ComparedDevice[];
  /** The number of online devices that were skipped because there are too many. */
  readonly notAsked: number;
}

export interface ComparedDevice {
  readonly replica: ReplicaId;
  /** `moving`: it has applied other changes, so digests cannot be compared. `silent`: no reply. */
  readonly verdict: "asked" | "same" | "different" | "moving" | "silent";
  readonly different: readonly DifferentDocument[];
}

/** A document's digest on this device (`here`) and on the other (`there`). */
export interface DifferentDocument {
  readonly document: DocumentId;
  readonly here: string;
  readonly there: string;
}

export interface DeviceConnections {
  readonly replica: ReplicaId;
  /** As that device reports them. Undefined until it has. */
  readonly connections: Connections | undefined;
}

/** The state behind the sync status indicator. The views add wording and hysteresis. */
export interface SyncState {
  readonly network: Network;
  /** The number of entries that only this device has. It is 1 if only files are unsent. */
  readonly waiting: number;
  /** An attachment is not fully stored anywhere else yet. */
  readonly sendsFiles: boolean;
  /** The reason why such an upload is stalled. */
  readonly filesStand: StallReason | undefined;
  /** Entries are unsent, and no relay accepts them because the user is now a reader. */
  readonly mayOnlyRead: boolean;
  /** Others ignore entries that were sent, because an owner concurrently made the user a reader. */
  readonly hasIgnoredChanges?: boolean;
  /** Private notes or a conversation that the user left on another device have changes only here. */
  readonly isLeftElsewhere?: boolean;
  /** A conversation that the user was removed from has unsent changes, which `waiting` omits. */
  readonly hasStrandedChanges?: boolean;
  /** The number of known entries that have not been received or applied yet. */
  readonly missing: number;
  /** The digests match those of the relay, or of every connected peer. */
  readonly equal: boolean;
  /** Other devices of the space that are online now. */
  readonly devicesOnline: number;
  /** The number of those devices that are connected without a relay. */
  readonly devicesDirect: number;
  /** The number of logs from unknown devices. They are stored but not shown. */
  readonly unknownDevices: number;
  /** The history parts still downloading, on a device that is new or was long offline. */
  readonly coming: number;
  /** Some history or conversations are still on their way, so what is absent may yet appear. */
  readonly isArriving?: boolean;
  /** Set once the space has used four fifths of `limits.logsMax`. */
  readonly logsUsed?: number;
}
