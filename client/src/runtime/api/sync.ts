/** What the views know of connections, of the outbox, and of whether all devices show the same. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { Amendment } from "@skein/shared/crdt/op/amendment.ts";
import type { Standstill } from "@skein/shared/device/file-transfers.ts";
import type { Connections } from "@skein/shared/gossip/connections.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";

export type Network =
  /** The person's own switch. */
  | { readonly kind: "off" }
  /** Another tab of this device keeps the connection, in the given state. */
  | { readonly kind: "connecting"; readonly relay: string }
  | { readonly kind: "connected"; readonly relay: string }
  | {
      readonly kind: "waiting";
      readonly relay: string;
      readonly retryAtMs: number;
      readonly reason: string;
    }
  /** A permanent refusal: nothing is retried until something changed. */
  | {
      readonly kind: "refused";
      readonly relay: string;
      readonly code: number;
      readonly reason: string;
    };

export type HandAnswer =
  /** For the other device. */
  | { readonly kind: "code"; readonly code: string }
  /** Both know of each other. `name` may be empty. */
  | { readonly kind: "connecting"; readonly name: string }
  | { readonly kind: "refused"; readonly reason: HandRefusal };

export type HandRefusal =
  | "not a code"
  | "damaged"
  | "newer version"
  | "other space"
  | "own code"
  | "for another device"
  /** It answers a code that this device has forgotten. */
  | "outdated"
  /** The person works offline or hides this device's address, or the browser has no direct connections. */
  | "switched off"
  | "failed";

/** What came of comparing what devices show, by digests. */
export interface Comparison {
  readonly atMs: number;
  readonly isOver: boolean;
  /** How many were compared. */
  readonly documents: number;
  readonly devices: readonly ComparedDevice[];
  /** Other devices that were here and not asked: there are too many. */
  readonly notAsked: number;
}

export interface ComparedDevice {
  readonly replica: ReplicaId;
  /** `moving`: it has applied other changes than this device; `silent`: it has not said anything. */
  readonly verdict: "asked" | "same" | "different" | "moving" | "silent";
  readonly different: readonly DifferentDocument[];
}

/** Digests of what stands here and there. */
export interface DifferentDocument {
  readonly document: DocumentId;
  readonly here: string;
  readonly there: string;
}

export interface DeviceConnections {
  readonly replica: ReplicaId;
  /** By its own word; undefined while it has not said. */
  readonly connections: Connections | undefined;
}

/** What the sync pill tells; experience.md has the words. Views add the hysteresis. */
export interface SyncState {
  readonly network: Network;
  /** Entries only this device has; one where it is only their files. */
  readonly waiting: number;
  /** Of a message's file nobody else has all yet. */
  readonly sendsFiles: boolean;
  /** Why one of those does not move. */
  readonly filesStand: Standstill | undefined;
  /** Entries wait, and this person was made a reader: no relay takes them. */
  readonly mayOnlyRead: boolean;
  /** Entries known to exist that are not here or not applied yet. */
  readonly missing: number;
  /** Equal digests with the relay, or with every party there is. */
  readonly equal: boolean;
  /** Other devices of the space that are online now. */
  readonly devicesOnline: number;
  /** Those among them that are reached without a relay. */
  readonly devicesDirect: number;
  /** Logs whose author's device is not known: kept, not shown. */
  readonly unknownDevices: number;
  /** Parts of the space's history that are on their way: this device is new to it, or was long away. */
  readonly coming: number;
  /** Set once the space has used four fifths of `limits.logsMax`. */
  readonly logsUsed?: number;
}

export interface OutboxItem {
  /** Stable key: replica and seq. */
  readonly key: string;
  readonly document: DocumentId;
  /** Where it waits, if not in the space itself. */
  readonly conversation?: SpaceTag;
  /** `unreadable`: this device's disk has spoilt it, so that it can neither be sent nor told. */
  readonly kind: "message" | "amendment" | "note" | "structure" | "membership" | "unreadable";
  /** Of an amendment. */
  readonly does?: Amendment["kind"];
  /** First words of a message or of what it says now, an emoji; the note's title. */
  readonly label: string;
  readonly sinceMs: number;
  /** It has never left this device: `Space.takeBack`. */
  readonly canTakeBack: boolean;
}

export type TakenBack =
  /**
   * `text` of a message, or of the last edit of the message `edits`, to be written again; else undefined. `answers`
   * and `files`: what it answered and had, for `OpenChannel.post`. Files stay here until they are said again or
   * discarded (`SpaceFiles`).
   */
  | {
      readonly kind: "taken back";
      readonly text: string | undefined;
      readonly edits: string | undefined;
      /** With `edits`: whether a later edit stands there by now. */
      readonly isReplaced: (() => Promise<boolean>) | undefined;
      readonly answers: string | undefined;
      readonly files: readonly AttachedFile[];
    }
  /** Somebody may have it. */
  | { readonly kind: "too late" };
