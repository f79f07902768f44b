/** A space's relay: its address, how to change it, and connection diagnostics. */
import type { OutdatedSide } from "@skein/shared/protocol/version.ts";
import type { ConnectionProblem } from "@skein/shared/protocol/relay-reports.ts";
import type { StorageUsage } from "@skein/shared/protocol/relay-storage.ts";

export interface SpaceRelay {
  /** The origin that this device syncs the space through now. */
  address(): string;
  /** The origin before the last move. */
  previousAddress(): string | undefined;
  /** Uses another relay on this device, if one answers there. Conversations and invites follow. */
  adopt(address: string): Promise<RelayChange>;
  /**
   * Owners only: writes the address into the space, also if this device cannot reach it. Each device that
   * reads it switches as soon as it can connect there. Announcing the current address cancels a move.
   */
  announce(address: string): Promise<RelayChange>;
  /** Why the relay refuses this device's connection; undefined if it does not say. */
  diagnose(): Promise<ConnectionProblem | undefined>;
  /** Ids of unexpired invites that the relay does not have. Empty if it does not say. */
  missingInvites(): Promise<readonly string[]>;
}

export type RelayChange =
  /** `unreachable` includes a page that may not connect there: its user has to open that address. */
  | { readonly kind: "moved" | "unreachable"; readonly address: string }
  | { readonly kind: "outdated"; readonly address: string; readonly side: OutdatedSide }
  | { readonly kind: "invalid address" | "not an owner" };

export type RelayUsage = StorageUsage | "unreachable";
