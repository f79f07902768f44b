/**
 * Removes GPS coordinates from a photo. They are overwritten in place, so pixels, orientation and the
 * offsets within each container (JPEG, PNG, WebP, HEIC, AVIF, TIFF) stay valid.
 */

/** A personal setting: "keep", or empty to remove the location. */
export const photoLocationSetting = "photo-location";

const photoStart = /^(ÿØÿ|.PNG|RIFF.{4}WEBP|.{4}ftyp(hei|hev|avi|mif1|msf1)|II\*|MM.\*)/s;
const xmpAttribute = /\s[\w-]{1,40}:(?:GPS\w*|Latitude|Longt?itude)\s*=\s*(?:"[^"]*"|'[^']*')/gi;
const xmpElement = /<([\w-]{1,40}:GPS\w*)>[^<]*<\/\1>/gi;
/** ISO 6709, in the video that a motion photo carries. */
const videoPosition = /[+-]\d\d\.\d{3,}[+-]\d{3}\.\d{3,}(?:[+-][\d.]+)?\//g;
const gpsTag = 0x88_25;
/** By TIFF field type. */
const fieldBytes: readonly number[] = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8];
const fieldsMax = 512;
const valueBytesMax = 1_024;

/** One character per byte. */
const asText = (bytes: Uint8Array | ArrayBuffer): string => new TextDecoder("latin1").decode(bytes);

/** Returns any other kind of file unchanged. */
export async function withoutLocation(file: Blob): Promise<Blob> {
  const head = asText(await file.slice(0, 16).arrayBuffer());
  if (!photoStart.test(head)) return file;
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (head.startsWith("PNG", 1)) return new Blob([...pngParts(bytes)]);
  erase(bytes);
  return new Blob([bytes]);
}

/** Whether `withoutLocation` would remove anything. */
export async function hasLocation(file: Blob): Promise<boolean> {
  const cleaned = await withoutLocation(file);
  return (
    cleaned !== file && asText(await cleaned.arrayBuffer()) !== asText(await file.arrayBuffer())
  );
}

function erase(bytes: Uint8Array): void {
  const text = asText(bytes);
  // Embedded previews and depth maps have Exif blocks of their own.
  for (const magic of ["II*\0", "MM\0*"]) {
    for (let at = text.indexOf(magic); at >= 0; at = text.indexOf(magic, at + 1)) {
      const isInJpeg = text.startsWith("ÿá", at - 10);
      const end = isInJpeg ? at - 8 + viewOf(bytes).getUint16(at - 8) : undefined;
      eraseExif(bytes.subarray(at, end), magic.startsWith("II"));
    }
  }
  for (const pattern of [xmpAttribute, xmpElement, videoPosition]) {
    for (const { index, 0: match } of text.matchAll(pattern))
      bytes.fill(0x20, index, index + match.length);
  }
}

/** Empties the GPS directory. Image data that only looks like a TIFF header has no pointer to one. */
function eraseExif(tiff: Uint8Array, isLittleEndian: boolean): void {
  const view = viewOf(tiff);
  const u16 = (at: number): number =>
    at + 2 > tiff.length ? 0 : view.getUint16(at, isLittleEndian);
  const u32 = (at: number): number =>
    at + 4 > tiff.length ? 0 : view.getUint32(at, isLittleEndian);
  const fields = (directory: number): number[] =>
    Array.from(
      { length: u16(directory) > fieldsMax ? 0 : u16(directory) },
      (_, at) => directory + 2 + 12 * at,
    );
  const pointer = fields(u32(4)).find((at) => u16(at) === gpsTag && u32(at + 4) === 1);
  if (pointer === undefined) return;
  const directory = u32(pointer + 8);
  for (const at of fields(directory)) {
    const size = (fieldBytes[u16(at + 2)] ?? 0) * u32(at + 4);
    if (size > 4 && size <= valueBytesMax) tiff.fill(0, u32(at + 8), u32(at + 8) + size);
    tiff.fill(0, directory, at + 12);
  }
}

function* pngParts(bytes: Uint8Array<ArrayBuffer>): Generator<Uint8Array<ArrayBuffer>> {
  const view = viewOf(bytes);
  let from = 0;
  for (let at = 8, end: number; at + 12 <= bytes.length; at = end) {
    end = at + 12 + view.getUint32(at);
    if (end > bytes.length) break;
    const chunk = bytes.subarray(at + 4, end - 4);
    const name = asText(chunk.subarray(0, 32));
    if (name.startsWith("eXIf")) {
      erase(chunk);
      view.setUint32(end - 4, crc32(chunk));
    } else if (
      /^(tEXt|zTXt|iTXt)(XML:com\.adobe\.xmp|Raw profile type (exif|APP1|xmp)|exif:GPS)/.test(name)
    ) {
      // These may be compressed, so they are left out whole.
      yield bytes.subarray(from, at);
      from = end;
    }
  }
  yield bytes.subarray(from);
}

function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xed_b8_83_20 : 0);
  }
  return ~crc >>> 0;
}

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
