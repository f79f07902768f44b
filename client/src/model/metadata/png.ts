/** Removes metadata from a PNG file (PNG, third edition). */
import { type Bytes, joined, textAt, viewOf } from "./bytes.ts";
import { cleanExif } from "./exif.ts";

/** A chunk whose name starts with a capital is needed for decoding. */
const listedChunk =
  /^([A-Z]|tRNS|cHRM|gAMA|iCCP|sBIT|sRGB|cICP|mDCV|cLLI|bKGD|pHYs|acTL|fcTL|fdAT)/;
/** draw.io and Excalidraw store a drawing's editable source in its picture. */
const drawingSource = /^(tEXt|zTXt|iTXt)(mxfile|mxGraphModel|application\/vnd\.excalidraw\+json)\0/;

export function cleanPng(png: Bytes): Bytes {
  const parts = [png.subarray(0, 8)];
  for (let at = 8, end: number; at + 8 <= png.length; at = end) {
    end = at + 12 + viewOf(png).getUint32(at);
    const start = textAt(png, at + 4, 40);
    if (!/^[A-Za-z]{4}/.test(start)) throw new RangeError("a PNG chunk has no name");
    if (listedChunk.test(start) || drawingSource.test(start)) parts.push(png.subarray(at, end));
    else if (start.startsWith("eXIf")) {
      const exif = cleanExif(png.subarray(at + 8, end - 4));
      if (exif.length > 0) parts.push(chunk(png.subarray(at + 4, at + 8), exif));
    }
    if (start.startsWith("IEND")) break;
  }
  return joined(parts);
}

function chunk(name: Bytes, data: Bytes): Bytes {
  const whole = joined([new Uint8Array(4), name, data, new Uint8Array(4)]);
  viewOf(whole).setUint32(0, data.length);
  viewOf(whole).setUint32(whole.length - 4, crc32(whole.subarray(4, -4)));
  return whole;
}

function crc32(bytes: Bytes): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xed_b8_83_20 : 0);
  }
  return ~crc >>> 0;
}
