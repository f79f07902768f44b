/** Divides a draft's files among messages, because one message holds only so many. */
import { type AttachedFile, fileChunksMax, filesMax } from "@skein/shared/chat/file.ts";
import { objectChunkCount } from "@skein/shared/crypto/encrypted-object.ts";

const chunksOf = (files: readonly AttachedFile[]): number =>
  files.reduce((sum, { object }) => sum + objectChunkCount(object.size) + 1, 0);

/** Keeps the order. There is always at least one album, which may be empty. */
export function albumsOf(files: readonly AttachedFile[]): AttachedFile[][] {
  let album: AttachedFile[] = [];
  const albums = [album];
  for (const file of files) {
    if (album.length === filesMax || chunksOf([...album, file]) > fileChunksMax) {
      album = [];
      albums.push(album);
    }
    album.push(file);
  }
  return albums;
}
