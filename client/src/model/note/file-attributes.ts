import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { FileAttributes } from "./note-file.ts";

/** Builds the attributes of the node by which a note's text refers to an attached file. */
export const attributesOf = ({ name, object, preview }: AttachedFile): Partial<FileAttributes> => ({
  file: nameOfObject(object),
  name,
  pictureWidth: preview?.width ?? 0,
  pictureHeight: preview?.height ?? 0,
});
