/** Measures a space's files on this device. It reads only the database, so it loads no conversation. */
import { objectsOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { isWhole, type StoredFile } from "@skein/shared/device/file-reads.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { fileBatches } from "@skein/shared/read-models/file-search.ts";

export interface FileUsage {
  /** Of complete files and previews. */
  readonly usedBytes: number;
  /** The number of attachments whose content or preview is not on this device. */
  readonly missing: number;
}

export const bytesOfFiles = (files: readonly StoredFile[]): number =>
  files.reduce((sum, { object }) => sum + object.size, 0);

/** The sum for these spaces. */
export async function fileUsage(kv: Kv, spaces: readonly SpaceTag[]): Promise<FileUsage> {
  let usedBytes = 0;
  let missing = 0;
  for (const space of spaces) {
    const whole = (await new DeviceFileStore(kv, space).all()).filter(isWhole);
    const names = new Set(whole.map(({ object }) => nameOfObject(object)));
    usedBytes += bytesOfFiles(whole);
    for await (const batch of fileBatches(kv, space)) {
      for (const { file } of batch)
        if (!objectsOf(file).every((object) => names.has(nameOfObject(object)))) missing++;
    }
  }
  return { usedBytes, missing };
}
