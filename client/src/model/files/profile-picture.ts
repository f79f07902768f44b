/** The stored form of a member's photo or a space's picture (docs/protocol/registers.md). */
import { pictureKind, previewPixelsMax } from "./picture-kind.ts";

/** In base64, this fits in one setting. */
export const pictureBytesMax = 12_000;

export interface ProfilePicture {
  readonly sinceMs: number;
  /** A `data:` URL. Undefined if the picture was removed or is not safe to decode. */
  readonly url: string | undefined;
}

const isSmallJpeg = (bytes: Uint8Array): boolean =>
  bytes.length <= pictureBytesMax && pictureKind(bytes, previewPixelsMax)?.type === "image/jpeg";

/** Without `jpeg`, encodes a removal. Throws a `RangeError` for an image that receivers would ignore. */
export function encodePicture(sinceMs: number, jpeg: Uint8Array | undefined): string {
  if (jpeg !== undefined && !isSmallJpeg(jpeg))
    throw new RangeError(
      // Untranslated: only programs can pass such a picture.
      `A picture must be a JPEG of at most ${pictureBytesMax} bytes and one megapixel.`,
    );
  return `1 ${Math.floor(sinceMs)} ${btoa(String.fromCharCode(...(jpeg ?? [])))}`;
}

export function decodePicture(value = ""): ProfilePicture | undefined {
  const [, since, base64] = /^1 (\d{1,15}) ([A-Za-z\d+/]*={0,2})$/u.exec(value) ?? [];
  if (base64 === undefined || base64.length % 4 !== 0) return undefined;
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  const url = isSmallJpeg(bytes) ? `data:image/jpeg;base64,${base64}` : undefined;
  return { sinceMs: Number(since), url };
}
