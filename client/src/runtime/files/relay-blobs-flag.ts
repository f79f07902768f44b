/**
 * Records that the relay may hold blobs of a space. An idle conversation whose last file was deleted
 * has no other reason to open, and must open for that file to be reclaimed.
 */
import type { Kv, Reading } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

const keyOf = (space: SpaceTag): string => `relay-blobs/${space}`;

export async function setHasRelayBlobs(kv: Kv, space: SpaceTag, has: boolean): Promise<void> {
  const flags = new Records<string, true>(kv, "meta");
  if (has === ((await flags.get(keyOf(space))) ?? false)) return;
  await flags.update(keyOf(space), () => has || undefined);
}

export const hasRelayBlobs = async (tx: Reading, space: SpaceTag): Promise<boolean> =>
  (await tx.get("meta", keyOf(space))) !== undefined;
