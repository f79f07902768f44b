/** Lists a channel's pictures for the viewer. */
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import { isPicture } from "../../model/files/voice.ts";
import type { ChannelPart } from "../../runtime/conversations/api.ts";
import type { FilePage, ListedFile, SpaceFiles } from "../../runtime/files/api.ts";

export interface ListedPicture extends ListedFile {
  readonly space: SpaceTag;
  readonly files: SpaceFiles;
  readonly id: BlobId;
}

/** Oldest first. The list reaches back at least to the picture before `past`, if there is one. */
export async function listPictures(
  parts: readonly ChannelPart[],
  past: BlobId,
): Promise<ListedPicture[]> {
  const pictures: ListedPicture[] = [];
  const isMerged = parts.length > 1;
  for (const { space, id: channel } of parts) {
    const files = await space.files();
    let page: FilePage | undefined;
    do {
      page = await files.list(channel, page?.before);
      for (const each of page.files.filter(({ file }) => isPicture(file))) {
        pictures.unshift({ ...each, space: space.tag, files, id: nameOfObject(each.file.object) });
      }
    } while (page.before && (isMerged || pictures.findIndex(({ id }) => id === past) < 1));
  }
  return isMerged ? pictures.sort((a, b) => a.atMs - b.atMs) : pictures;
}
