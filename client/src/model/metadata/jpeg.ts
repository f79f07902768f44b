/** Removes metadata from a JPEG file (ITU-T T.81, annex B). */
import { type Bytes, bytesOfText, joined, textAt, viewOf } from "./bytes.ts";
import { cleanExif } from "./exif.ts";

const [endOfImage, startOfScan, comment] = [0xd9, 0xda, 0xfe];
const [app0, app1, app2, app14, app15] = [0xe0, 0xe1, 0xe2, 0xee, 0xef];

/**
 * The result is never longer. It ends with the first picture, so it has no motion photo's video,
 * depth map or gain map. Throws a `RangeError` if the picture cannot be found.
 */
export function cleanJpeg(jpeg: Bytes): Bytes {
  const parts = [jpeg.subarray(0, 2)];
  for (let at = nextMarker(jpeg, 2); at < jpeg.length;) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker === endOfImage) parts.push(jpeg.subarray(at, at + 2));
    if (marker === endOfImage || at + 4 > jpeg.length) break;
    const end = at + 2 + viewOf(jpeg).getUint16(at + 2);
    const next = nextMarker(jpeg, end);
    const isMetadata = marker === comment || (marker >= app0 && marker <= app15);
    if (isMetadata) {
      const body = listedPart(marker, jpeg.subarray(at + 4, end));
      if (body !== undefined) parts.push(segment(marker, body));
    } else parts.push(jpeg.subarray(at, marker === startOfScan ? next : end));
    at = next;
  }
  if (!parts.some((part) => part[1] === startOfScan)) throw new RangeError("a JPEG has no scan");
  return joined(parts);
}

/** Skips coded data, with its escaped bytes and restart markers, and padding. */
function nextMarker(jpeg: Bytes, from: number): number {
  for (let at = jpeg.indexOf(0xff, from); at >= 0; at = jpeg.indexOf(0xff, at + 1)) {
    const code = jpeg[at + 1] ?? 0;
    if (code >= 0xc0 && code !== 0xff && (code < 0xd0 || code > 0xd8)) return at;
  }
  return jpeg.length;
}

function listedPart(marker: number, body: Bytes): Bytes | undefined {
  const is = (wanted: number, name: RegExp): boolean =>
    marker === wanted && name.test(textAt(body, 0, 12));
  // The last two bytes give the size of the thumbnail.
  if (is(app0, /^JFIF\0/) && body.length >= 14)
    return joined([body.subarray(0, 12), bytesOfText("\0\0")]);
  if (is(app2, /^ICC_PROFILE\0/)) return body;
  if (is(app14, /^Adobe/)) return body.subarray(0, 12);
  const exif = is(app1, /^Exif\0/) ? cleanExif(body.subarray(6)) : undefined;
  return exif?.length ? joined([body.subarray(0, 6), exif]) : undefined;
}

function segment(marker: number, body: Bytes): Bytes {
  const length = body.length + 2;
  return joined([Uint8Array.of(0xff, marker, length >> 8, length & 0xff), body]);
}
