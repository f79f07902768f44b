/** Removes comments, XMP and other programs' data from a GIF file (GIF89a). */
import { type Bytes, joined, textAt } from "./bytes.ts";

const [extension, image, trailer] = [0x21, 0x2c, 0x3b];
/** Timing and transparency, drawn text, looping and the colour profile. */
const listedExtension = /^(ù|\cA|ÿ\v(NETSCAPE2\.0|ANIMEXTS1\.0|ICCRGBG1012))/;

const paletteBytes = (flags = 0): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);

export function cleanGif(gif: Bytes): Bytes {
  let at = 13 + paletteBytes(gif[10]);
  const parts = [gif.subarray(0, at)];
  while (at < gif.length && gif[at] !== trailer) {
    const start = at++;
    // Decoders skip stray bytes between blocks.
    if (gif[start] !== image && gif[start] !== extension) continue;
    at += gif[start] === image ? 10 + paletteBytes(gif[start + 9]) : 1;
    if (gif[start] === image && gif[at] === 0) throw new RangeError("a GIF's image has no data");
    while (gif[at]) at += 1 + (gif[at] ?? 0);
    at++;
    if (gif[start] === image || listedExtension.test(textAt(gif, start + 1, 13)))
      parts.push(gif.subarray(start, at));
  }
  if (!parts.some((part) => part[0] === image)) throw new RangeError("a GIF has no image");
  return joined([...parts, gif.subarray(at, at + 1)]);
}
