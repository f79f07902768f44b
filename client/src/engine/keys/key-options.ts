/**
 * Options and timings shared by the parts of the service that rotates, delivers and requests a
 * space's keys (leader-keys.ts).
 */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { LackingKeysOptions } from "./lacking-keys.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { RevocationDelivery } from "./revocation-delivery.ts";

export interface LeaderKeysOptions extends LackingKeysOptions {
  /** For a conversation, the space that it belongs to. */
  readonly parent: SpaceCore | undefined;
  /**
   * Called when the keys for authenticating to the relay have changed, or there is a key request to
   * send.
   */
  readonly onAccess: () => void;
  /** Retries entries that could not be decrypted before. */
  readonly reconsider: () => void;
  /**
   * How many online owner devices, excluding those of `but`, get a turn to rotate the keys before
   * this one.
   */
  readonly othersFirst: (but: readonly MemberId[]) => number;
  /** The owners with a device online. */
  readonly ownersHere: () => ReadonlySet<MemberId>;
  /** Whether there may be logs or registers from unknown devices. */
  readonly hasStrangers: () => boolean;
  readonly request: (request: RelayRequest) => Promise<Answer>;
  /** Whether this device is connected to a relay. */
  readonly hasRelay?: () => boolean;
  /** The space's relay state has changed. */
  readonly onChanged: () => void;
  /** Called when the service's next `tick` may be due earlier. */
  readonly onDue: () => void;
  /** Schedules a callback shortly, for environments with simulated time. */
  readonly soon?: (run: () => void) => void;
  /** Whether the user has revoked this device, which the space may not know yet. */
  readonly isDeviceRevoked?: () => boolean;
  /** Ticked and closed with the key service. */
  readonly revocations?: RevocationDelivery;
  /**
   * Encrypts the copies of keys that recovery words can open. Default: the device's suite. The
   * simulator gives it its own random stream.
   */
  readonly recoverySuite?: Suite;
}

/** The time that each owner device gets to act before the next one, by replica id, does. */
export const turnMs = 4_000;
/** The rate limit for automatic rotations, since another member could keep provoking them. */
export const rotationRateLimit = { atOnce: 8, perSecond: 1 / 60 };
export const keyRequestMsMax = 60_000;
export const changeAgainMs = 3_000;
/** The time for this tab's own write to be applied. */
export const soonMs = 500;
/** The span of the shortest skip command. Its start is then in the hello of every device within it. */
export const skipCertificates = 12;
export const never = Number.POSITIVE_INFINITY;
