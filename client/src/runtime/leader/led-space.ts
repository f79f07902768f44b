/** A space that the leader tab syncs ("leads"), as the services that work across spaces see it. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Events } from "../../platform/observable.ts";
import type { PeerSpace } from "../../transport/peer-mesh.ts";
import type { Network } from "../api/sync.ts";
import type { CarriedSignals } from "../conversations/carried-signals.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { PeerFacts, SpaceStatus } from "../core/status.ts";
import type { LeaderCommand } from "../core/tabs.ts";
import type { LeaderKeys } from "../keys/leader-keys.ts";
import type { Handing } from "../outbox/handing.ts";
import type { LeaderPresence } from "../peers/leader-presence.ts";
import type { LeaderMarks } from "../receipts/leader-marks.ts";

export interface LedSpace {
  readonly core: SpaceCore;
  readonly replica: Replica;
  readonly presence: LeaderPresence;
  readonly marks: LeaderMarks;
  readonly handing: Handing;
  readonly carried: CarriedSignals;
  readonly keys: LeaderKeys;
  readonly onStoredRegister: Events<void>;
  readonly isIdle: boolean;
  access(isPeer?: boolean): Promise<SpaceAccess>;
  peerSpace(): Promise<PeerSpace>;
  hasAllOf(session: Session): boolean;
  status(network: Network, peers: PeerFacts): SpaceStatus;
  leasesDueMs(): Promise<number>;
  keepMark(document: DocumentId, vector: VersionVector): Promise<void>;
  moveFiles(wish: Extract<LeaderCommand, { kind: "send files" }>): void;
  freeFiles(files: {
    readonly objects: readonly ObjectRef[];
  }): Promise<readonly BlobId[] | undefined>;
  close(): void;
}
