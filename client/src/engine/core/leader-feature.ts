import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { ShownContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { BlobId, ReplicaId } from "@skein/shared/id/id.ts";
import type { ReplicaHost } from "@skein/shared/replica.ts";
import type { LeaderService } from "./leader-service.ts";
import type { SpaceStatus } from "./status.ts";
import type { LeaderCommand } from "./tabs.ts";

type ReplicaEvents = Pick<ReplicaHost, "beforeLending" | "onListed" | "onHoles">;

/** A feature's service that plugs into the engine of one space, in the leader tab. */
export interface LeaderFeature extends LeaderService, Partial<ReplicaEvents> {
  /** Whether to show an incoming entry before it is stored. */
  showsEarly?(entry: ReadyEntry): boolean;
  /** Called with each command that a tab sends for this space, or for all spaces. */
  onCommand?(command: LeaderCommand): void;
  /** Called when a relay or peer connects. */
  connected?(): void;
  /** Called with each status update while no relay is connected. */
  whileDisconnected?(isConnecting: boolean): void;
  /** A peer has requested a chunk of a file. */
  onChunkRequested?(chunk: BlobId): void;
  /** Another device has requested or sent the digests of its documents. */
  onShown?(from: ReplicaId, content: ShownContent): void;
  /** Another device has sent a signal of a voice or video call. */
  onCall?(from: ReplicaId, code: Uint8Array): void;
  /** The number of stored logs that do not count towards `limits.logsMax`. */
  uncountedLogs?(): number;
  /** The feature's part of the status that every tab displays. */
  status?(): Partial<SpaceStatus>;
}
