/** Removes metadata from a WebP file (RFC 9649). */
import { type Bytes, joined, textAt, viewOf } from "./bytes.ts";
import { cleanExif } from "./exif.ts";

const listedChunk = /^(VP8[ LX]|ALPH|ANIM|ANMF|ICCP)$/;
const flagsAt = 20;
const [exifFlag, xmpFlag] = [8, 4];

export function cleanWebp(webp: Bytes): Bytes {
  const view = viewOf(webp);
  const limit = Math.min(webp.length, 8 + view.getUint32(4, true));
  const parts = [webp.subarray(0, 12)];
  let droppedFlags = exifFlag | xmpFlag;
  for (let at = 12, end: number; at + 8 <= limit; at = end) {
    const [name, size] = [textAt(webp, at, 4), view.getUint32(at + 4, true)];
    end = at + 8 + size + (size % 2);
    if (!/^[ -~]{4}$/.test(name)) throw new RangeError("a WebP chunk has no name");
    if (listedChunk.test(name)) parts.push(webp.subarray(at, end));
    if (name !== "EXIF") continue;
    // Some writers repeat the prefix that the block has in a JPEG.
    const prefix = textAt(webp, at + 8, 4) === "Exif" ? 6 : 0;
    const exif = cleanExif(webp.subarray(at + 8 + prefix, at + 8 + size));
    if (exif.length === 0) continue;
    const header = webp.slice(at, at + 8);
    viewOf(header).setUint32(4, exif.length, true);
    parts.push(header, exif, new Uint8Array(exif.length % 2));
    droppedFlags = xmpFlag;
  }
  const cleaned = joined(parts);
  const header = viewOf(cleaned);
  header.setUint32(4, cleaned.length - 8, true);
  if (textAt(cleaned, 12, 4) === "VP8X")
    header.setUint8(flagsAt, header.getUint8(flagsAt) & ~droppedFlags);
  return cleaned;
}
