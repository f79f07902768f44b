/**
 * Deletes local copies of files that are still needed, and can be downloaded again. The budget, the
 * user's requests and exports all pass this step.
 *
 * Invariant: a file goes only if the relay has just read every chunk, it is neither in a draft
 * nor waiting for upload, and its space is not kept offline.
 */
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { StoredFile } from "@skein/shared/device/file-reads.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { type RelayStorage, relayStorage } from "../../engine/relays/relay-storage.ts";
import { isKeptOffline, readStorageSettings } from "./storage-settings-api.ts";

const parallelRequests = 4;

/**
 * Returns the names of the deleted files, or undefined if no relay replies.
 * @param mayGo a further condition, which is checked in the transaction that deletes the file.
 */
export async function freeFiles(
  { core, leader, files: { keeper } }: LedSpace,
  objects: readonly ObjectRef[],
  mayGo: (file: StoredFile) => boolean = () => true,
): Promise<readonly BlobId[] | undefined> {
  const { relay } = keeper;
  const confirmed = relay && (await intactAt(await relayStorage(core), objects));
  // A relay that has restarted since its reply may have lost its data.
  if (confirmed === undefined || relay?.isClosed !== false) return undefined;
  if (isKeptOffline(await readStorageSettings(core.device.kv), core)) return [];
  const names = new Set(confirmed.map(nameOfObject));
  const freed = await keeper.shelf.dropSent(
    (file) => names.has(nameOfObject(file.object)) && hasAccess(core) && mayGo(file),
  );
  if (freed.length > 0) (await leader.engine.space(core.tag)?.files())?.announceFreed(freed);
  return freed;
}

/** The objects of which the relay can read every chunk. Undefined if it stops replying. */
async function intactAt(
  storage: RelayStorage,
  objects: readonly ObjectRef[],
): Promise<ObjectRef[] | undefined> {
  const chunks = [...new Set(objects.flatMap((object) => object.chunks))];
  const intact = new Set<BlobId>();
  for (let at = 0; at < chunks.length; at += parallelRequests) {
    const batch = chunks.slice(at, at + parallelRequests);
    const answers = await Promise.all(batch.map((id) => storage.verify(id)));
    if (answers.includes(undefined)) return undefined;
    for (const [index, id] of batch.entries()) if (answers[index] === true) intact.add(id);
  }
  return objects.filter((object) => object.chunks.every((id) => intact.has(id)));
}

/** A removed member or revoked device can download nothing, even if a relay still replies. */
function hasAccess(core: SpaceCore): boolean {
  const { removed, left } = core.record.get();
  return removed === undefined && left === undefined && !core.hasLeft;
}
