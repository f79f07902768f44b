import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { bytesOfId, idBytes, type ReplicaId, replicaId } from "@skein/shared/id/id.ts";

/**
 * The author id for CRDT edits in the lab (the sync simulator). It changes whenever the tab starts,
 * so that a restored or copied device does not reuse operation ids.
 */
export function writerId(suite: VerifyingSuite, replica: ReplicaId, nonce: Uint8Array): ReplicaId {
  const hash = suite.hash("lab/writer", bytesOfId(replica), nonce);
  return replicaId(hash.subarray(0, idBytes.replica));
}
