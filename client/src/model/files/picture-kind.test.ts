import { describe, expect, it } from "vitest";
import { pictureKind, previewPixelsMax } from "./picture-kind.ts";

const bytes = (...parts: (string | readonly number[])[]) =>
  Uint8Array.from(
    parts.flatMap((part) =>
      typeof part === "string" ? Array.from(part).map((letter) => letter.charCodeAt(0)) : part,
    ),
  );
const png = (width: readonly number[], height: readonly number[]) =>
  bytes("\u0089PNG\r\n\u001a\n", [0, 0, 0, 13], "IHDR", width, height);
/** A GIF with two colours, and a comment before its first frame. */
const gif = (screen: readonly number[], frame: readonly number[]) =>
  bytes(
    "GIF89a",
    screen,
    [0x80, 0, 0, 0, 0, 0, 9, 9, 9],
    [0x21, 0xfe, 1, 0x2c, 0],
    [0x2c, 0, 0, 0, 0],
    frame,
  );

const pictures = {
  png: png([0, 0, 1, 0], [0, 0, 0, 9]),
  gif: gif([0, 1, 9, 0], [0, 1, 9, 0]),
  // A 4-byte EXIF segment precedes the frame.
  jpeg: bytes([0xff, 0xd8, 0xff, 0xe1, 0, 4, 1, 2, 0xff, 0xff, 0xc2, 0, 11, 8, 0, 9, 1, 0]),
  "webp, lossy": bytes(
    "RIFF",
    [0, 0, 0, 0],
    "WEBPVP8 ",
    [0, 0, 0, 0, 0, 0, 0, 0x9d, 1, 0x2a],
    [0, 1, 9, 0],
  ),
  "webp, lossless": bytes("RIFF", [0, 0, 0, 0], "WEBPVP8L", [0, 0, 0, 0, 0x2f, 0xff, 0, 2, 0]),
  "webp, extended": bytes(
    "RIFF",
    [0, 0, 0, 0],
    "WEBPVP8X",
    [10, 0, 0, 0, 0, 0, 0, 0, 0xff, 0, 0, 8, 0, 0],
  ),
};

describe("image type detection", () => {
  it.each(Object.entries(pictures))("recognises %s from its bytes", (name, picture) => {
    const [kind = ""] = name.split(",");
    const size = { type: `image/${kind}`, width: 256, height: 9 };
    expect(pictureKind(picture)).toEqual(size);
    for (let length = 0; length < picture.length - 1; length++) {
      expect(pictureKind(picture.subarray(0, length))).toBeUndefined();
    }
  });

  it("rejects a file that only claims to be an image", () => {
    for (const other of ["<svg xmlns='http://www.w3.org/2000/svg'/>", "<html>", "%PDF-1.7", "MZ"]) {
      expect(pictureKind(bytes(other.padEnd(40)))).toBeUndefined();
    }
  });

  it("rejects an image that would exhaust memory when decoded", () => {
    expect(pictureKind(png([0, 0, 0xff, 0xff], [0, 0, 0xff, 0xff]))).toBeUndefined();
    expect(pictureKind(png([0xff, 0xff, 0xff, 0xff], [0, 0, 0, 1]))).toBeUndefined();
    expect(pictureKind(png([0, 0, 0, 0], [0, 0, 0, 1]))).toBeUndefined();
    expect(pictureKind(gif([1, 0, 1, 0], [0xff, 0xff, 0xff, 0xff]))).toBeUndefined();
    const large = png([0, 0, 0x10, 0], [0, 0, 0x10, 0]);
    expect(pictureKind(large)?.width).toBe(4_096);
    // Ten unsolicited images of this size would take a gigabyte.
    expect(pictureKind(large, previewPixelsMax)).toBeUndefined();
  });
});
