/** Reduces an Exif block to what affects how its picture is shown (CIPA DC-008). */
import type { Bytes } from "./bytes.ts";
import { copyDirectory, headerBytes, numbersOf, rangeOf, readDirectories } from "./directories.ts";

/** The pointers to the Exif and interoperability directories. The latter marks Adobe RGB. */
export const exifLinks: readonly number[] = [34_665, 40_965];

export const exifTags: ReadonlySet<number> = new Set([
  ...exifLinks,
  // Orientation, resolution and size.
  ...[274, 282, 283, 296, 40_962, 40_963],
  // Colour.
  ...[1, 301, 318, 319, 529, 531, 532, 40_961, 42_240],
]);

/** The result is never longer. It has no thumbnail, which can show what a crop has cut off. */
export function cleanExif(exif: Bytes): Bytes {
  const cleaned = new Uint8Array(exif.length);
  let length = 0;
  for (const { at, fields: all } of readDirectories(exif, (each) => numbersOf(each, exifLinks))) {
    const fields = all.filter(({ tag }) => exifTags.has(tag));
    const directory = { at, fields, next: 0 };
    cleaned.set(exif.subarray(0, headerBytes));
    copyDirectory(exif, directory, cleaned);
    length = Math.max(length, rangeOf(directory)[1]);
    for (const { value } of fields)
      if (value[1] - value[0] > 4) length = Math.max(length, value[1]);
  }
  return cleaned.subarray(0, length);
}
