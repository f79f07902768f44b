/** Imports the files that programs added to a space, under the ids that their documents use. */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { encodeAddedFile } from "@skein/shared/space/space-file.ts";
import type { SavedProgramFile } from "../../model/export/space-file.ts";
import type { SpaceFiles } from "../files/api.ts";
import { filesDocument } from "../../engine/blobs/file-operations.ts";
import { LocalFiles } from "../../engine/blobs/local-files.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export async function importProgramFile(
  core: SpaceCore,
  files: SpaceFiles,
  saved: SavedProgramFile,
  content: Blob,
): Promise<void> {
  const { name, type } = saved;
  const object = await encrypt(core, saved, content);
  await files.say([{ name, object, preview: undefined }]);
  await core.append(filesDocument(core), () => [encodeAddedFile({ name, type, object })]);
}

async function encrypt(
  core: SpaceCore,
  { id, key }: SavedProgramFile,
  content: Blob,
): Promise<ObjectRef> {
  const keep = (bytes?: Uint8Array): Promise<ObjectRef> =>
    new LocalFiles(core).keep(content, () => {}, new AbortController().signal, bytes);
  if (key === undefined) return keep();
  const object = await keep(fromHex(key));
  if (nameOfObject(object) === id) return object;
  // The file was edited after the export. Two contents under one key would reveal both to a relay.
  await new DeviceFileStore(core.device.kv, core.tag).drop(object, "chosen");
  return keep();
}
