/** Draws a picture's preview and, for a photo, the copy that replaces it. */
import { drawScaled, encode } from "../../../model/files/canvas.ts";
import type { PictureFormat } from "../../../model/files/picture-format.ts";
import { markAnimated } from "../../../model/files/preview-marks.ts";
import { drawPreview, type DrawnPreview } from "../../../model/files/preview.ts";
import { decodePicture } from "./decode-picture.ts";

/**
 * - `smaller`: a photo is replaced by a smaller copy.
 * - `displayable`: only HEIC and AVIF, which recipients do not decode, are replaced.
 * - `original`: nothing is replaced.
 */
export type PhotoSize = "smaller" | "displayable" | "original";

/** Safari has no canvas of more than 16.7 million pixels. */
const copyPixelsMax = { smaller: 4_000_000, displayable: 16_000_000 } as const;
const copyQuality = 0.82;
/** A JPEG of few pixels and bytes gains too little from being encoded again. */
const smallBytesMax = 1_000_000;

export interface PreparedPicture {
  readonly preview: DrawnPreview;
  /** It has no metadata. */
  readonly copy?: Blob;
  /** Whether the choice between `smaller` and `original` applies to this picture. */
  readonly isReducible: boolean;
}

/** Rejects if the picture cannot be decoded. Returns undefined if the browser cannot draw it. */
export async function preparePicture(
  file: Blob,
  { type, isAnimated }: PictureFormat,
  size: PhotoSize,
): Promise<PreparedPicture | undefined> {
  const picture = await decodePicture(file);
  try {
    const isDisplayable = type !== "image/heic" && type !== "image/avif";
    const isLarge =
      picture.width * picture.height > copyPixelsMax.smaller || file.size > smallBytesMax;
    const isReducible = !isAnimated && (!isDisplayable || (type === "image/jpeg" && isLarge));
    if (isReducible && (size === "smaller" || (size === "displayable" && !isDisplayable))) {
      const copied = await drawCopy(picture, copyPixelsMax[size]);
      if (copied && (!isDisplayable || copied.copy.size < file.size))
        return { ...copied, isReducible };
    }
    const drawn = await drawPreview(picture);
    if (drawn === undefined) return undefined;
    const bytes = isAnimated && isDisplayable ? markAnimated(drawn.bytes) : drawn.bytes;
    return { preview: { ...drawn, bytes }, isReducible };
  } finally {
    picture.close();
  }
}

async function drawCopy(
  picture: ImageBitmap,
  pixelsMax: number,
): Promise<{ readonly preview: DrawnPreview; readonly copy: Blob } | undefined> {
  const scale = Math.sqrt(pixelsMax / (picture.width * picture.height));
  const context = drawScaled(picture, scale, "medium");
  try {
    const preview = await drawPreview(context.canvas);
    // The preview's type says whether the picture has transparency.
    return preview && { preview, copy: await encode(context, preview.bytes.type, copyQuality) };
  } finally {
    // Free the pixels now. Garbage collection would let those of many photos pile up.
    context.canvas.width = 0;
  }
}
