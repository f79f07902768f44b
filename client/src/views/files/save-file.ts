/**
 * Saves an attachment as a download. Attachments are never opened in the browser, because a page on
 * this origin could read all of Skein's data.
 */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { plainName } from "../../model/files/file-label.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { saveBlob } from "./save-blob.ts";

/** Cancels saves that wait for a download. Kept here, because a file's row may unmount first. */
const awaited = new Map<BlobId, () => void>();

/** Saves a file, fetching it first if it is not on this device. */
export function saveFile(files: SpaceFiles, file: AttachedFile): void {
  const { object } = file;
  const place = files.place(object);
  if (place.get().kind === "here")
    return attempt(save(files, file), t("The file could not be read."));
  const name = nameOfObject(object);
  awaited.get(name)?.();
  const stop = () => {
    for (const each of undo) each();
    awaited.delete(name);
  };
  const undo = [
    place.subscribe(() => {
      if (place.get().kind !== "here") return;
      stop();
      saveFile(files, file);
    }),
    files.onLeft.on((left) => {
      if (left === name) stop();
    }),
  ];
  awaited.set(name, stop);
  files.fetch(object);
}

async function save(files: SpaceFiles, file: AttachedFile): Promise<void> {
  const blob = await files.open(file.object, "application/octet-stream");
  const name = plainName(file.name);
  if (blob === undefined)
    showNotice(t("“{name}” is damaged on this device. Please try again.", { name }));
  else saveBlob(blob, name);
}
