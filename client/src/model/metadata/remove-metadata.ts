/**
 * The step that every new attachment passes. A photo or video keeps only the metadata that its
 * format's module lists: orientation, colour, animation and what decoding needs. Nothing is encoded
 * again, and the same file always gives the same result.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { spaceFileBytesMax } from "@skein/shared/space/space-file.ts";
import { cleanAudio } from "./audio.ts";
import { type Bytes, textAt } from "./bytes.ts";
import { cleanGif } from "./gif.ts";
import { cleanHeif } from "./heif.ts";
import { cleanJpeg } from "./jpeg.ts";
import { cleanJpegBoxes } from "./jpeg-boxes.ts";
import { cleanPng } from "./png.ts";
import { cleanTiff } from "./tiff.ts";
import { cleanWebp } from "./webp.ts";

type Cleaner = (file: Blob) => Promise<Blob | undefined>;

const headBytes = 400;
const bytesOf = async (file: Blob): Promise<Bytes> => new Uint8Array(await file.arrayBuffer());

const inMemory =
  (clean: (bytes: Bytes) => Bytes | undefined | Promise<Bytes | undefined>): Cleaner =>
  async (file) => {
    const bytes = await bytesOf(file);
    const cleaned = await clean(bytes);
    return cleaned && (equalBytes(cleaned, bytes) ? file : new Blob([cleaned]));
  };

const cleanVideo: Cleaner = async (file) => {
  // The code may be unavailable offline.
  const video = await import("./video.ts").catch(() => undefined);
  const cleaned = await video?.cleanVideo(file);
  // The new index can be larger than the old one.
  return cleaned && cleaned.size <= spaceFileBytesMax ? cleaned : undefined;
};

const unchanged: Cleaner = async (file) => file;
const unsupported: Cleaner = async () => undefined;

/** By the first bytes, never by the name. The first match counts. */
const formats: readonly (readonly [signature: RegExp, clean: Cleaner])[] = [
  [/^ÿØÿ/, inMemory(cleanJpeg)],
  [/^\x89PNG\r\n/, inMemory(cleanPng)],
  [/^RIFF.{4}WEBP/s, inMemory(cleanWebp)],
  [/^GIF8[79]a/, inMemory(cleanGif)],
  [/^(II\*\0|MM\0\*)/, inMemory(cleanTiff)],
  [/^\0{3}\f(JXL |jP {2})/, inMemory(cleanJpegBoxes)],
  [/^\0\0..ftyp(hei|hev|avi|mif|msf1)/s, inMemory(cleanHeif)],
  [/^\0\0..ftyp(M4[ABP]|aax)/s, cleanAudio],
  // The raw photos of Canon, Olympus, Panasonic, Fujifilm and Sigma, BigTIFF and Photoshop.
  [/^(\0\0..ftypcrx|IIR[OS].\0|MMOR\0|IIU\0|FUJIFILMCCD|FOVb|II\+\0|MM\0\+|8BPS\0)/s, unsupported],
  // AVI and the MPEG transport streams of camcorders.
  [/^(RIFF.{4}AVI |(.{4}|)G..[^\s -ÿ].{184}(.{4}|)G.{187}(.{4}|)G)/s, unsupported],
  // Windows Media and MPEG program streams.
  [/^(0&²u|\0\0\cAº)/, unsupported],
  [/^(\0...(ftyp|moov|mdat|wide|pnot)|\cZEß£)/s, cleanVideo],
];

/**
 * Returns the content to attach: `file` itself if it is no photo or video, or has nothing to remove.
 * Returns undefined if a location may remain, because the file is damaged or its format is not
 * supported. Such a file must not be sent unless the user chooses to.
 */
export async function removeMetadata(file: Blob): Promise<Blob | undefined> {
  const head = textAt(await bytesOf(file.slice(0, headBytes)), 0, headBytes);
  const [, clean = unchanged] = formats.find(([signature]) => signature.test(head)) ?? [];
  try {
    return await clean(file);
  } catch (error) {
    // A structure is missing, or reaches beyond the end of the file.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
