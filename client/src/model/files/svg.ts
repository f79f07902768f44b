/** Rasterises SVG files. They are only decoded as images, which cannot run scripts or load data. */

const bytesMax = 5_000_000;
const sideMax = 2_048;

export interface DrawnSvg {
  readonly png: Blob;
  /** The SVG's own size. The PNG has up to twice as many pixels in each direction. */
  readonly width: number;
  readonly height: number;
}

/** Renders an SVG to PNG. Returns undefined for invalid SVG, or where there is no DOM. */
export async function drawSvg(file: Blob): Promise<DrawnSvg | undefined> {
  if (typeof Image === "undefined" || file.size > bytesMax) return undefined;
  const head = await file.slice(0, 4_096).text();
  if (!/^\s*</u.test(head) || !/<svg[\s>]/u.test(head)) return undefined;
  const image = new Image();
  // A `blob:` address would have this page's origin.
  image.src = `data:image/svg+xml,${encodeURIComponent(await file.text())}`;
  try {
    await image.decode();
    const size = [image.naturalWidth || 300, image.naturalHeight || 150];
    const scaled = (most: number) =>
      size.map((side) => Math.ceil(side * Math.min(most, sideMax / Math.max(...size)))) as [
        number,
        number,
      ];
    const canvas = new OffscreenCanvas(...scaled(2));
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    const [width, height] = scaled(1);
    return { png: await canvas.convertToBlob(), width, height };
  } catch {
    return undefined;
  }
}
