/** Protects unsent entries from a snapshot that contains what another copy of the device wrote. */
import { seqOf } from "../../clock/version-vector.ts";
import type { ReplicaId } from "../../id/id.ts";
import type { LogHead } from "../../log/store.ts";
import { type Manifest, vectorOf } from "./manifest.ts";
import { unplaced } from "./unplaced.ts";

export interface OwnLogState {
  readonly replica: ReplicaId;
  /** Another party is known to store the log up to here. */
  readonly storedTo: number;
}

/** A snapshot that ends beyond a log replaces all of it, and has no hash to compare it with. */
export function replacesUnsent(
  manifest: Manifest,
  heads: readonly LogHead[],
  { replica, storedTo }: OwnLogState,
): boolean {
  // Such a log is compared with the snapshot's branches instead.
  if (unplaced(manifest, heads).has(replica)) return false;
  const to = heads.find((head) => head.replica === replica)?.to ?? 0;
  return to > storedTo && seqOf(vectorOf(manifest), replica) > to;
}
