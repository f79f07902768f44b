/** A small picture of a picture, made on the device that sends it: others fetch no more than that unasked. */
import { pieceBytes } from "@skein/shared/crypto/sealed-object.ts";
import { headBytes, pictureKind } from "./picture-kind.ts";
import { drawSvg } from "./svg.ts";

export interface DrawnPreview {
  readonly bytes: Blob;
  /** Of the picture itself, the way up that it is shown. */
  readonly width: number;
  readonly height: number;
}

/** Twice as many as it takes on the screen. */
const sideMax = 640;
const quality = 0.75;

/** Undefined for what is no picture that anybody would be shown. */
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
    // It begins like one, and is damaged.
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
  // JPEG is written several times as fast as WebP, but nothing shines through it.
  const types = isOpaque(context) ? ["image/jpeg", "image/webp"] : ["image/webp", "image/jpeg"];
  for (const type of types) {
    if (type === "image/jpeg") layOnPaper(context);
    // A browser that cannot write a kind writes PNG instead, which is large.
    const bytes = await canvas.convertToBlob({ type, quality });
    if (bytes.size <= pieceBytes && bytes.type === type) return { bytes, width, height };
  }
  return undefined;
}

/** What is transparent would turn black, and dark lines on it could not be seen. */
function layOnPaper(context: OffscreenCanvasRenderingContext2D): void {
  context.globalCompositeOperation = "destination-over";
  context.fillStyle = "white";
  context.fillRect(0, 0, context.canvas.width, context.canvas.height);
}

function isOpaque(context: OffscreenCanvasRenderingContext2D): boolean {
  const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}
