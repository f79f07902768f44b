/** Reads what a picture file's headers say, without decoding it. */
import { headBytes, pictureKind, type PictureKind, shownPixelsMax } from "./picture-kind.ts";

/** A portrait photo stores its depth map, and often a second picture, before its dimensions. */
const jpegHeadBytes = 32_000_000;

export interface PictureFormat {
  /** HEIC and AVIF are decoded only on the sending device. */
  readonly type: PictureKind["type"] | "image/heic" | "image/avif";
  readonly isTooLarge: boolean;
  readonly isAnimated: boolean;
}

const bytesOf = async (file: Blob, count: number): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, count).arrayBuffer());

/** Like `pictureKind`, but reads as much of a file as that needs. */
export async function readPictureKind(
  file: Blob,
  pixelsMax?: number,
): Promise<PictureKind | undefined> {
  const head = await bytesOf(file, headBytes);
  const kind = pictureKind(head, pixelsMax);
  const isJpeg = head[0] === 0xff && head[1] === 0xd8;
  return kind ?? (isJpeg ? pictureKind(await bytesOf(file, jpegHeadBytes), pixelsMax) : undefined);
}

export async function readPictureFormat(file: Blob): Promise<PictureFormat | undefined> {
  const head = await bytesOf(file, headBytes);
  // One character per byte.
  const text = new TextDecoder("latin1").decode(head);
  const kind = await readPictureKind(file, Infinity);
  if (kind === undefined) return heifFormat(head, text);
  return {
    type: kind.type,
    isTooLarge: kind.width * kind.height > shownPixelsMax,
    isAnimated: isAnimated(kind.type, text, file.size),
  };
}

function isAnimated(type: PictureKind["type"], head: string, size: number): boolean {
  switch (type) {
    case "image/gif": {
      // Each frame has a graphic control block. The second may lie beyond the head.
      const frames = head.match(/!ù\cD.{4}\0[,!]/gs)?.length ?? 0;
      return frames > 1 || (size > head.length && head.includes("NETSCAPE2.0"));
    }
    case "image/webp":
      return head.startsWith("VP8X", 12) && (head.charCodeAt(20) & 2) !== 0;
    case "image/png":
      return /acTL|IDAT/.exec(head)?.[0] === "acTL";
    case "image/jpeg":
      return false;
  }
}

/** ISO/IEC 23008-12. Each image and tile in the file has an `ispe` box with its dimensions. */
function heifFormat(head: Uint8Array, text: string): PictureFormat | undefined {
  if (!/^.{4}ftyp(hei|hev|avi|mif1|msf1)/s.test(text)) return undefined;
  const view = new DataView(head.buffer);
  const brands = text.slice(8, view.getUint32(0));
  const areas = Array.from(
    text.matchAll(/\0{3}\cTispe\0{4}.{8}/gs),
    ({ index }) => view.getUint32(index + 12) * view.getUint32(index + 16),
  );
  return {
    type: /avi[fs]/.test(brands) ? "image/avif" : "image/heic",
    isTooLarge: areas.some((area) => area > shownPixelsMax),
    isAnimated: brands.includes("avis"),
  };
}
