import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LeaderService } from "./leader-service.ts";

/**
 * Coordinates one space with other processes that run from a copy of this device's data, and so
 * share its keys and log. Only the Node platform provides one.
 */
export interface CopyCoordinator extends LeaderService {
  /** @param present a sample of the replicas that were connected to the relay before this one. */
  onWelcome(present: readonly ReplicaId[]): void;
  onEphemeral(publicKey: Uint8Array, ephemeral: Uint8Array): void;
  onOwnStored(): void;
}
