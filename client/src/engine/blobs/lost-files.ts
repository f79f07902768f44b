/** Finds out whether a relay lacks files that it should have. */
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { StoredFile } from "@skein/shared/device/file-reads.ts";
import type { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { blobListMax } from "@skein/shared/log/blob.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { beginCheck } from "./checked-files.ts";

/** How many of a file's last chunks are checked: as many as are uploaded in parallel. */
const checkedChunks = 4;
/** Listing this many files costs about as much as comparing a digest. */
const listedFilesMax = 16;

/** Asks for the chunks that are uploaded last, of each file that no digest covers. */
export async function hasLostFiles(
  core: SpaceCore,
  shelf: DeviceFileStore,
  relay: Session,
): Promise<boolean> {
  const atMs = core.device.env.clock.now();
  const unsent = new Set((await shelf.outgoing()).map(nameOfObject));
  const isSent = ({ as, object }: StoredFile): boolean =>
    (as === "whole" || as === "shared") && !unsent.has(nameOfObject(object));
  const all = await shelf.all();
  const [sent, others] = [all.filter(isSent), all.filter((file) => !isSent(file))];
  const check =
    sent.length > listedFilesMax ? await beginCheck(core, { atMs, sent, others }) : undefined;
  const ends = (check?.unchecked ?? sent).map(({ object }) => ({
    ...object,
    chunks: object.chunks.slice(-checkedChunks),
  }));
  const lacking = await lackingAt(relay, ends);
  if (lacking?.size === 0) await check?.record();
  return lacking !== undefined && lacking.size > 0;
}

/**
 * Renews the objects' leases, and returns the chunks that the relay lacks. Returns undefined if it
 * does not reply.
 */
export async function lackingAt(
  relay: Session,
  objects: readonly ObjectRef[],
): Promise<ReadonlySet<BlobId> | undefined> {
  const chunks = objects.flatMap((object) => object.chunks);
  const lacking = new Set<BlobId>();
  for (let at = 0; at < chunks.length; at += blobListMax) {
    const blobs = chunks.slice(at, at + blobListMax);
    const answer = await relay.askForBlob({ type: "keep", blobs });
    if (answer.type !== "lacking") return undefined;
    for (const id of answer.blobs) lacking.add(id);
  }
  return lacking;
}
