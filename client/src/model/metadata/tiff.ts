/** Removes metadata from TIFF and DNG files. No pixel data moves. */
import { type Bytes, textAt } from "./bytes.ts";
import {
  copyDirectory,
  type Directory,
  headerBytes,
  numbersOf,
  type Range,
  readDirectories,
} from "./directories.ts";
import { exifLinks, exifTags } from "./exif.ts";
import { cleanJpeg } from "./jpeg.ts";

const [photometricTag, makeTag, subDirectoriesTag, dngTag] = [262, 271, 330, 50_706];
/** The offsets and lengths of strips, tiles and an embedded JPEG. */
const pixelTags = [
  [273, 279],
  [324, 325],
  [513, 514],
] as const;

const listedTags: ReadonlySet<number> = new Set([
  ...exifTags,
  ...pixelTags.flat(),
  // The layout of the pixels and pages.
  ...[254, 255, 256, 257, 258, 259, photometricTag, 266, 277, 278, 284, 297, 322, 323],
  ...[subDirectoriesTag, 338, 339, 32_997, 32_998],
  // Compression.
  ...[292, 293, 317, 347, 512, 515, 517, 518, 530],
  // Colour.
  ...[280, 281, 290, 291, 320, 332, 334, 336, 340, 341, 342, 34_675],
]);

/** The camera, the colour filter array, and DNG's own fields except its private data. */
const isDngTag = (tag: number): boolean =>
  [makeTag, 272, 33_421, 33_422].includes(tag) ||
  (tag >= dngTag && tag < 53_000 && ![50_735, 50_740, 50_827, 50_828].includes(tag));

/** Undefined if the pixels cannot be separated from the metadata. */
export function cleanTiff(tiff: Bytes): Bytes | undefined {
  const links = [...exifLinks, subDirectoriesTag];
  const directories = readDirectories(tiff, (each) => [each.next, ...numbersOf(each, links)]);
  const isDng = directories.some((each) => hasTag(each, dngTag));
  // Only the maker's undocumented fields, which can hold a place, say how to develop such a photo.
  if (!isDng && (/^(CR|IIII)/.test(textAt(tiff, 8, 4)) || directories.some(isRaw)))
    return undefined;
  const pixels = directories.flatMap(pixelsOf);
  if (pixels.length === 0) return undefined;

  const cleaned = new Uint8Array(tiff.length);
  cleaned.set(tiff.subarray(0, headerBytes));
  for (const directory of directories) {
    const fields = directory.fields.filter(
      ({ tag }) => listedTags.has(tag) || (isDng && isDngTag(tag)),
    );
    copyDirectory(tiff, { ...directory, fields }, cleaned);
  }
  for (const [start, end] of pixels) {
    const part = tiff.subarray(start, end);
    // An embedded preview can have metadata of its own.
    const hasMetadata = /^ÿØÿ.{3,30}(Exif|http)/s.test(textAt(part, 0, 40));
    cleaned.subarray(start).set(hasMetadata ? cleanJpeg(part) : part);
  }
  return cleaned;
}

const hasTag = ({ fields }: Directory, wanted: number): boolean =>
  fields.some(({ tag }) => tag === wanted);

/** A camera puts its sensor's data in a subdirectory, or marks it as a colour filter array. */
const isRaw = (directory: Directory): boolean =>
  (hasTag(directory, makeTag) && hasTag(directory, subDirectoriesTag)) ||
  numbersOf(directory, [photometricTag]).includes(32_803);

const pixelsOf = (directory: Directory): Range[] =>
  pixelTags.flatMap(([offsetsTag, lengthsTag]) => {
    const lengths = numbersOf(directory, [lengthsTag]);
    return numbersOf(directory, [offsetsTag]).map((start, at): Range => {
      const length = lengths[at];
      // Untranslated: an error for developers.
      if (length === undefined) throw new RangeError("A strip has no length.");
      return [start, start + length];
    });
  });
