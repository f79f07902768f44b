/**
 * Detects the format and dimensions of a displayable image from its first bytes, never from its
 * name or the sender's claims. Dimensions come from the headers that decoders use, so a tiny file
 * that expands to a billion pixels is never decoded.
 */

export interface PictureKind {
  readonly type: "image/png" | "image/jpeg" | "image/gif" | "image/webp";
  readonly width: number;
  readonly height: number;
}

/** Enough bytes to reach most images' dimensions. `readPictureKind` reads on if they do not. */
export const headBytes = 1_000_000;
/** A quarter of a gigabyte when decoded. A "64 megapixel" camera takes a little over 64 million. */
export const shownPixelsMax = 2 ** 26;
/** The limit for thumbnails, which are shown automatically. It is twice what the app creates. */
export const previewPixelsMax = 1_000_000;

/** Returns undefined for an unsupported, truncated or oversized image. */
export function pictureKind(head: Uint8Array, pixelsMax = shownPixelsMax): PictureKind | undefined {
  const view = new DataView(head.buffer, head.byteOffset, head.byteLength);
  let kind: PictureKind | undefined;
  try {
    kind = pngOf(view) ?? gifOf(view) ?? webpOf(view) ?? jpegOf(view);
  } catch (error) {
    // A RangeError means that the data ends before the dimensions.
    if (!(error instanceof RangeError)) throw error;
  }
  if (kind === undefined) return undefined;
  const pixels = kind.width * kind.height;
  return pixels > 0 && pixels <= pixelsMax ? kind : undefined;
}

const textAt = (view: DataView, at: number, text: string): boolean =>
  at + text.length <= view.byteLength &&
  Array.from(text).every((letter, index) => view.getUint8(at + index) === letter.charCodeAt(0));

function pngOf(view: DataView): PictureKind | undefined {
  if (!textAt(view, 0, "\u0089PNG\r\n\u001a\n") || !textAt(view, 12, "IHDR")) return undefined;
  return { type: "image/png", width: view.getUint32(16), height: view.getUint32(20) };
}

/** Decoders enlarge the logical screen to fit the first frame (GIF89a, sections 18 to 23). */
function gifOf(view: DataView): PictureKind | undefined {
  if (!textAt(view, 0, "GIF87a") && !textAt(view, 0, "GIF89a")) return undefined;
  const flags = view.getUint8(10);
  let at = 13 + (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);
  while (view.getUint8(at) === 0x21) {
    at += 2;
    while (view.getUint8(at) > 0) at += 1 + view.getUint8(at);
    at++;
  }
  if (view.getUint8(at) !== 0x2c) return undefined;
  const number = (from: number) => view.getUint16(from, true);
  const side = (of: 0 | 2) => Math.max(number(6 + of), number(at + 1 + of) + number(at + 5 + of));
  return { type: "image/gif", width: side(0), height: side(2) };
}

/** RFC 9649: the lossy, lossless and extended formats. */
function webpOf(view: DataView): PictureKind | undefined {
  if (!textAt(view, 0, "RIFF") || !textAt(view, 8, "WEBP")) return undefined;
  const type = "image/webp";
  if (textAt(view, 12, "VP8 ")) {
    const side = (at: number) => view.getUint16(at, true) & 0x3f_ff;
    return { type, width: side(26), height: side(28) };
  }
  if (textAt(view, 12, "VP8L")) {
    const bits = view.getUint32(21, true);
    return { type, width: (bits & 0x3f_ff) + 1, height: ((bits >>> 14) & 0x3f_ff) + 1 };
  }
  if (!textAt(view, 12, "VP8X")) return undefined;
  const side = (at: number) => view.getUint16(at, true) + (view.getUint8(at + 2) << 16) + 1;
  return { type, width: side(24), height: side(27) };
}

/** Finds the first frame header. Segments without a length are not valid before it. */
function jpegOf(view: DataView): PictureKind | undefined {
  if (view.getUint16(0) !== 0xff_d8) return undefined;
  for (let at = 2; ;) {
    if (view.getUint8(at) !== 0xff) return undefined;
    const marker = view.getUint8(at + 1);
    if (marker === 0xff) {
      at++;
      continue;
    }
    const isFrame = marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker);
    if (isFrame) {
      return { type: "image/jpeg", height: view.getUint16(at + 5), width: view.getUint16(at + 7) };
    }
    if (marker < 0xc0 || (marker >= 0xd0 && marker <= 0xda)) return undefined;
    at += 2 + view.getUint16(at + 2);
  }
}
