/** Options and timings shared by the parts of the key service (leader-keys.ts). */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { LackingKeysOptions } from "./lacking-keys.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { RevocationDelivery } from "./revocation-delivery.ts";

export interface LeaderKeysOptions extends LackingKeysOptions {
  /** Of a conversation: the space that it belongs to. */
  readonly parent: SpaceCore | undefined;
  /** Other keys open the space at relays, or there is something to say to who may give some. */
  readonly onAccess: () => void;
  /** What was sealed may be readable now. */
  readonly reconsider: () => void;
  /** Of owners' devices that are here, but for these members', how many see to the keys before this one does. */
  readonly othersFirst: (but: readonly MemberId[]) => number;
  /** Owners of whom a device is here. */
  readonly ownersHere: () => ReadonlySet<MemberId>;
  /** Whether somebody has written of whom this device does not know who they are. */
  readonly hasStrangers: () => boolean;
  readonly request: (request: RelayRequest) => Promise<Answer>;
  /** Whether this device speaks with a relay. */
  readonly hasRelay?: () => boolean;
  /** The space stands otherwise with its relay. */
  readonly onChanged: () => void;
  /** `wakeAtMs` may be sooner. */
  readonly onDue: () => void;
  /** Calls back in a moment, where time is not the browser's. */
  readonly soon?: (run: () => void) => void;
  /** Ticked and closed with the key service. */
  readonly revocations?: RevocationDelivery;
  /** Seals recovery grants. Default: the device's suite. The simulator gives it its own random stream. */
  readonly recoverySuite?: Suite;
}

/** Whoever is first among the owners' devices has so long before the next one sees to it. */
export const turnMs = 4_000;
/** Changes that this device makes by itself: somebody may go on giving reasons. */
export const changes = { atOnce: 8, perSecond: 1 / 60 };
export const pleaMsMax = 60_000;
export const changeAgainMs = 3_000;
/** What this tab has just written comes back by then. */
export const soonMs = 500;
export const never = Number.POSITIVE_INFINITY;
