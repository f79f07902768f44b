/** Scales and encodes pictures on a canvas. */

export type Drawable = ImageBitmap | OffscreenCanvas | HTMLCanvasElement;
type Context = OffscreenCanvasRenderingContext2D;

/** Some browsers add slight noise to what a canvas returns. It is invisible, and so harmless. */
const noiseMax = 8;

/**
 * Whether a canvas returns what was drawn on it. A browser that resists fingerprinting returns
 * random or blank pixels instead, until the user allows access.
 */
export function isCanvasReadable(): boolean {
  const context = newContext(4, 4);
  const drawn = context.createImageData(4, 4);
  drawn.data.set(drawn.data.map((_, at) => (at % 4 === 3 ? 255 : at * 4)));
  context.putImageData(drawn, 0, 0);
  const { data } = context.getImageData(0, 0, 4, 4);
  return drawn.data.every((value, at) => Math.abs(value - (data[at] ?? 0)) <= noiseMax);
}

function newContext(width: number, height: number): Context {
  const context = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
  // Untranslated: for developers.
  if (context === null) throw new Error("The browser could not create a canvas.");
  return context;
}

/** Draws a picture on a new canvas, reduced by `scale` if that is below 1. */
export function drawScaled(
  picture: Drawable,
  scale: number,
  quality: ImageSmoothingQuality = "low",
): Context {
  const side = (length: number): number => Math.max(1, Math.round(length * Math.min(1, scale)));
  const context = newContext(side(picture.width), side(picture.height));
  context.imageSmoothingQuality = quality;
  context.drawImage(picture, 0, 0, context.canvas.width, context.canvas.height);
  return context;
}

/** A browser that cannot encode `type` returns a PNG. */
export function encode(context: Context, type: string, quality: number): Promise<Blob> {
  if (type === "image/jpeg") {
    // Transparent areas would otherwise turn black and hide dark lines.
    context.globalCompositeOperation = "destination-over";
    context.fillStyle = "white";
    context.fillRect(0, 0, context.canvas.width, context.canvas.height);
  }
  return context.canvas.convertToBlob({ type, quality });
}

export function isOpaque(context: Context): boolean {
  const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}
