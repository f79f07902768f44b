/** Decodes a chosen picture on the sending device. */
import { readPictureFormat } from "../../../model/files/picture-format.ts";
import { decodeHeic } from "./decode-heic.ts";

/** Like `createImageBitmap`, but loads a HEIC decoder if the browser has none. */
export async function decodePicture(file: Blob): Promise<ImageBitmap> {
  try {
    return await createImageBitmap(file);
  } catch (error) {
    if ((await readPictureFormat(file))?.type !== "image/heic") throw error;
    return decodeHeic(file);
  }
}
