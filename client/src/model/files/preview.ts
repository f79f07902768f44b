/** Creates an image's thumbnail on the sending device. Others download only this automatically. */
import { objectChunkBytes } from "@skein/shared/crypto/sealed-object.ts";
import { headBytes, pictureKind } from "./picture-kind.ts";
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

/** Returns undefined if the file is not a displayable image. */
export async function previewOf(file: Blob): Promise<DrawnPreview | undefined> {
  const head = new Uint8Array(await file.slice(0, headBytes).arrayBuffer());
  if (pictureKind(head) === undefined) {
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
  const { width, height } = picture;
  const scale = Math.min(1, sideMax / Math.max(width, height));
  const side = (length: number) => Math.max(1, Math.round(length * scale));
  const canvas = new OffscreenCanvas(side(width), side(height));
  const context = canvas.getContext("2d", { willReadFrequently: true });
  context?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  if (context === null) return undefined;
  // JPEG encodes several times faster than WebP, but has no transparency.
  const types = isOpaque(context) ? ["image/jpeg", "image/webp"] : ["image/webp", "image/jpeg"];
  for (const type of types) {
    if (type === "image/jpeg") addWhiteBackground(context);
    // A browser that cannot encode a type falls back to PNG, which is large.
    const bytes = await canvas.convertToBlob({ type, quality });
    if (bytes.size <= objectChunkBytes && bytes.type === type) return { bytes, width, height };
  }
  return undefined;
}

/** Adds a white background. Transparent areas would otherwise turn black and hide dark lines. */
function addWhiteBackground(context: OffscreenCanvasRenderingContext2D): void {
  context.globalCompositeOperation = "destination-over";
  context.fillStyle = "white";
  context.fillRect(0, 0, context.canvas.width, context.canvas.height);
}

function isOpaque(context: OffscreenCanvasRenderingContext2D): boolean {
  const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}
