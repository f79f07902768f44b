/** Saves an album as one zip archive, because browsers block a series of downloads. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { t } from "../../language/t.ts";
import { fileNames, splitName } from "../../model/export/file-names.ts";
import { createZip } from "../../model/export/zip-writer.ts";
import { plainName } from "../../model/files/file-label.ts";
import { formatNames } from "../../language/formatting.ts";
import { createFileDownloader } from "../../runtime/api/file-downloader.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { showNotice } from "../../ui/notices.tsx";
import { saveBlob } from "./save-blob.ts";

/** Downloads the pictures first, and names those that are unavailable. */
export async function saveAlbum(files: SpaceFiles, album: readonly AttachedFile[]): Promise<void> {
  const download = createFileDownloader();
  const uniqueName = fileNames();
  const entries: File[] = [];
  const missing: string[] = [];
  for (const { name, object } of album) {
    const blob = (await download(files, object)) ? await files.open(object, "") : undefined;
    const [title, ending] = splitName(name);
    if (blob === undefined) missing.push(t("“{name}”", { name: plainName(name) }));
    else entries.push(new File([blob], uniqueName(title, "", ending)));
  }
  const [first] = entries;
  if (first !== undefined) {
    const zip = createZip();
    for (const entry of entries) await zip.add(entry.name, entry);
    saveBlob(await zip.close(), `${splitName(first.name)[0]}.zip`);
  }
  if (missing.length > 0)
    showNotice(t("Not available now, so not saved: {files}.", { files: formatNames(missing) }));
}
