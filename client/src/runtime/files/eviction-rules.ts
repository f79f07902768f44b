/**
 * Decides which files the budget may evict. A relay can lose its data, so by default a device keeps
 * every file that it may have to upload again: all of them on an owner's device, and elsewhere those
 * that no other writer is known to keep.
 */
import type { PlacedFile } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { isWhole, type StoredFile } from "@skein/shared/device/file-reads.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { fileBatches } from "@skein/shared/read-models/file-search.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { relayStorage } from "../../engine/relays/relay-storage.ts";
import { isKeptOffline, type StorageSettings } from "./storage-settings-api.ts";

/** Whether the budget applies to any of the space's files. */
export const isBudgeted = (core: SpaceCore, settings: StorageSettings): boolean =>
  !isKeptOffline(settings, core) && (settings.limitsAll || !refillsRelay(core));

function refillsRelay(core: SpaceCore): boolean {
  switch (kindOf(core)) {
    case "workspace":
      // This lists former owners too, whose successors may never have downloaded their files.
      return core.membership.get().owners.includes(core.me);
    // These have few devices, and rarely a peer.
    case "conversation":
    case "private notes":
    case "guest copy":
    case "personal":
      return true;
  }
}

/** Previews always stay, so that channels and notes look the same offline. */
export async function evictableFiles(
  core: SpaceCore,
  { limitsAll }: StorageSettings,
): Promise<StoredFile[]> {
  const { device, tag } = core;
  const [evictable, staying] = [new Set<BlobId>(), new Set<BlobId>()];
  for await (const batch of fileBatches(device.kv, tag)) {
    for (const placed of batch) {
      const { object, preview } = placed.file;
      const mayGo = limitsAll ? isSent(core, placed) : isKeptByAuthor(core, placed);
      (mayGo ? evictable : staying).add(nameOfObject(object));
      if (preview !== undefined) staying.add(nameOfObject(preview.object));
    }
  }
  for (const name of staying) evictable.delete(name);
  const stored = await new DeviceFileStore(device.kv, tag).all();
  return stored.filter((file) => isWhole(file) && evictable.has(nameOfObject(file.object)));
}

/** A relay reclaims the file of a message that it never receives. */
const isSent = (core: SpaceCore, { id }: PlacedFile): boolean =>
  id.replica !== core.log || id.seq <= core.sent.get().storedTo;

/** Whether another member sent it, from a device that could upload it again. */
function isKeptByAuthor(core: SpaceCore, { id, file }: PlacedFile): boolean {
  // A note's file can be attached again by a device that never had it (erasure/shared-files.ts).
  if (id.index < file.back) return false;
  const signer = core.signerOf(id.replica);
  const member = core.memberOf(signer);
  const author = member && core.membership.get().members.get(member);
  if (!author || author.id === core.me || author.hasLeft || author.role === "reader") return false;
  return author.replicas.some(({ replica }) => replica === signer);
}

/** Whether the relay stores files until they are deleted. False if that is unknown. */
export async function relayKeepsFiles(core: SpaceCore): Promise<boolean> {
  // With several relays, the policy could be of another one than the files are confirmed at.
  if (core.record.get().relays.length > 1) return false;
  const usage = await (await relayStorage(core)).usage();
  return usage !== "unreachable" && usage.idleFileDays === null && usage.idleSpaceDays === null;
}
