/**
 * Stores a flag that the relay may still hold file data (blobs) of a space. Conversations are
 * loaded only when needed, and the flag makes one load after its last file was deleted, so that it
 * frees that file's storage at the relay.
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
