/**
 * Judges snapshots for a device that has missed many key rotations. Their entries hold a grant for
 * every device, which a snapshot drops. This device could also replay the entries, so it accepts
 * less than one that needs a snapshot (bootstrap.ts).
 */
import { seqOf, type VersionVector } from "../../clock/version-vector.ts";
import type { MemberId } from "../../id/id.ts";
import { type Manifest, sizeOf } from "./manifest.ts";
import type { MemberOf, Offer } from "./offers.ts";

export interface Absence {
  readonly rotations: number;
  /** The estimated size of one rotation's grants. */
  readonly rotationBytes: number;
  /** The owners according to this device's own data, before any snapshot could claim others. */
  readonly owners: ReadonlySet<MemberId>;
  /** A certificate that the snapshot must have, because one of those owners may have gone before it. */
  readonly certificate?: Uint8Array | undefined;
  /** Whether this device needs the entries even if it has a snapshot. */
  needsEntries(): Promise<boolean>;
}

/** Whether two members stand behind the snapshot, one a known owner, and none disputes it. */
export const isBackedByOwner = (
  { owners }: Pick<Absence, "owners">,
  { author, witnesses, refusedBy }: Pick<Offer, "author" | "witnesses" | "refusedBy">,
  memberOf: MemberOf,
): boolean =>
  refusedBy.length === 0 &&
  witnesses.length > 0 &&
  [memberOf(author), ...witnesses].some((member) => member !== undefined && owners.has(member));

/**
 * Whether the whole snapshot is smaller than the grants that it skips. Heads do not reveal which
 * entries are rotations, so they are taken to be spread evenly over the `missing` entries.
 */
export function savesDownload(
  { rotations, rotationBytes }: Pick<Absence, "rotations" | "rotationBytes">,
  manifest: Manifest,
  held: VersionVector,
  missing: number,
): boolean {
  let skipped = 0;
  for (const { replica, seq } of manifest.logs) skipped += Math.max(0, seq - seqOf(held, replica));
  const share = skipped / Math.max(missing, skipped, rotations);
  return sizeOf(manifest) < share * rotations * rotationBytes;
}
