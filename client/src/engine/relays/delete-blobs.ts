/** Has the relay delete blobs at once, whatever their leases. Only an owner can. */
import type { BlobId } from "@skein/shared/id/id.ts";
import { blobDropLabel, blobDropStatement, encodeBlobDrop } from "@skein/shared/log/blob-drop.ts";
import { blobListMax } from "@skein/shared/log/blob.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { relayStorage } from "./relay-storage.ts";

/** False if the relay refused, or could not be reached. */
export async function deleteBlobs(core: SpaceCore, ids: readonly BlobId[]): Promise<boolean> {
  const { suite } = core.device;
  const { seeds } = core.record.get();
  if (seeds.role !== "owner") return false;
  const { secret } = await suite.signingPairFromSeed(seeds.admin);
  const relay = await relayStorage(core);
  const sorted = [...new Set(ids)].toSorted();
  for (let at = 0; at < sorted.length; at += blobListMax) {
    const blobs = sorted.slice(at, at + blobListMax);
    const statement = { suite: suite.id, space: core.tag, blobs };
    const signature = await suite.sign(secret, blobDropLabel, blobDropStatement(statement));
    if (!(await relay.drop(encodeBlobDrop({ ...statement, signature })))) return false;
  }
  return true;
}
