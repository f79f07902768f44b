/** Creates an image's thumbnail on the sending device. Others download only this automatically. */
import { objectChunkBytes } from "@skein/shared/crypto/encrypted-object.ts";
import { type Drawable, drawScaled, encode, isCanvasReadable, isOpaque } from "./canvas.ts";
import { readPictureKind } from "./picture-format.ts";
import { drawSvg } from "./svg.ts";

export interface DrawnPreview {
  readonly bytes: Blob;
  /** The dimensions of the original image, in its display orientation. */
  readonly width: number;
  readonly height: number;
}

/** The longest side in pixels, twice the displayed size. */
const sideMax = 640;
const quality = 0.75;
/** A preview is one chunk, including its marks (preview-marks.ts). */
const bytesMax = objectChunkBytes - 16;

/** Returns undefined if the file is not a displayable image. */
export async function previewOf(file: Blob): Promise<DrawnPreview | undefined> {
  if ((await readPictureKind(file)) === undefined) {
    const svg = await drawSvg(file);
    const preview = svg && (await previewOf(svg.png));
    return svg && preview && { ...preview, width: svg.width, height: svg.height };
  }
  let picture: ImageBitmap;
  try {
    picture = await createImageBitmap(file);
  } catch {
    // The header is valid, but the image is corrupted.
    return undefined;
  }
  return drawPreview(picture).finally(() => picture.close());
}

/** Returns undefined if the browser cannot make one. */
export async function drawPreview(picture: Drawable): Promise<DrawnPreview | undefined> {
  if (!isCanvasReadable()) return undefined;
  const { width, height } = picture;
  const context = drawScaled(picture, sideMax / Math.max(width, height));
  // JPEG encodes several times faster than WebP, but has no transparency.
  const types = isOpaque(context) ? ["image/jpeg", "image/webp"] : ["image/webp", "image/jpeg"];
  for (const type of types) {
    const bytes = await encode(context, type, quality);
    if (bytes.size <= bytesMax && bytes.type === type) return { bytes, width, height };
  }
  return undefined;
}
