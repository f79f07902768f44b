/** Turns a chosen image into a small square JPEG. Only its pixels are copied, so no metadata is. */
import { t } from "../../language/t.ts";
import { isCanvasReadable } from "./canvas.ts";
import { readPictureFormat } from "./picture-format.ts";
import { pictureBytesMax } from "./profile-picture.ts";
import { canvasBlockedText } from "./warning-text.ts";

const fileBytesMax = 50_000_000;
export const pictureSide = 192;

export interface Crop {
  /** 1 selects the largest square. */
  readonly zoom: number;
  /** The square's position, from 0 at the left or top to 1 at the opposite edge. */
  readonly x: number;
  readonly y: number;
}

/** Resolves with the upright image, or with a message for the user. */
export async function openImage(
  file: Blob,
  decode: (file: Blob) => Promise<ImageBitmap> = (blob) => createImageBitmap(blob),
): Promise<ImageBitmap | string> {
  if (file.size > fileBytesMax) return t("This file is too large. Choose an image under 50 MB.");
  if (!isCanvasReadable()) return canvasBlockedText;
  let isHeic = false;
  try {
    const format = await readPictureFormat(file);
    if (format?.isTooLarge)
      return t("This image is too large. Choose one of at most 64 megapixels.");
    isHeic = format?.type === "image/heic";
    return await decode(file);
  } catch {
    return isHeic
      ? t("This browser cannot open HEIC photos. Save the photo as a JPEG and choose that.")
      : t("This file is damaged or is not a supported image. Choose a JPEG, PNG, WebP or GIF.");
  }
}

export const cropSide = ({ width, height }: ImageBitmap, { zoom }: Crop): number =>
  Math.min(width, height) / zoom;

export function drawCrop(
  context: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D | null | undefined,
  image: ImageBitmap,
  crop: Crop,
): void {
  // Untranslated: for developers.
  if (!context) throw new Error("The browser could not create a canvas.");
  const side = cropSide(image, crop);
  const [left, top] = [(image.width - side) * crop.x, (image.height - side) * crop.y];
  // Transparent areas would turn black in a JPEG.
  context.fillStyle = "white";
  context.fillRect(0, 0, pictureSide, pictureSide);
  context.imageSmoothingQuality = "high";
  context.drawImage(image, left, top, side, side, 0, 0, pictureSide, pictureSide);
}

/** Uses the best quality that fits in `pictureBytesMax`. */
export async function encodeCrop(image: ImageBitmap, crop: Crop): Promise<Uint8Array<ArrayBuffer>> {
  const canvas = new OffscreenCanvas(pictureSide, pictureSide);
  drawCrop(canvas.getContext("2d"), image, crop);
  for (const quality of [0.85, 0.7, 0.5, 0.3, 0.1, 0]) {
    const jpeg = await canvas.convertToBlob({ type: "image/jpeg", quality });
    if (jpeg.size <= pictureBytesMax) return new Uint8Array(await jpeg.arrayBuffer());
  }
  // Untranslated: for developers.
  throw new RangeError("The picture could not be compressed enough.");
}
