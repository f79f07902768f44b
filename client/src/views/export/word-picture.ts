/** Prepares a note's picture for a Word file. */
import type { WordPicture } from "../../model/export/write-word.ts";
import { readPictureKind } from "../../model/files/picture-format.ts";

const wordTypes = new Map<string, WordPicture["type"]>([
  ["image/png", "png"],
  ["image/gif", "gif"],
]);

/** Undefined unless the browser can show it. */
export async function wordPicture(file: Blob | undefined): Promise<WordPicture | undefined> {
  const kind = file && (await readPictureKind(file));
  const bitmap = kind && (await createImageBitmap(file).catch(() => undefined));
  if (!kind || !bitmap) return undefined;
  const { width, height } = bitmap;
  const known = wordTypes.get(kind.type);
  const isPhoto = kind.type === "image/jpeg";
  let blob = file;
  // Word cannot read WebP, and ignores the rotation that a camera records in a JPEG.
  if (known === undefined) {
    const canvas = new OffscreenCanvas(width, height);
    canvas.getContext("2d")?.drawImage(bitmap, 0, 0);
    blob = await canvas.convertToBlob({ type: isPhoto ? kind.type : "image/png", quality: 0.92 });
  }
  bitmap.close();
  const data = new Uint8Array(await blob.arrayBuffer());
  return { type: known ?? (isPhoto ? "jpg" : "png"), data, width, height };
}
