import { crc32 } from "node:zlib";
import { describe, expect, it } from "vitest";
import { withoutLocation } from "./photo-location.ts";

const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
const join = (...parts: (string | Buffer)[]) =>
  Buffer.concat(parts.map((part) => Buffer.from(part)));
const u32 = (value: number) => hex(value.toString(16).padStart(8, "0"));
const chunk = (name: string, data: Buffer) =>
  join(u32(data.length), name, data, u32(crc32(join(name, data))));
const png = (...chunks: Buffer[]) =>
  join(hex("89504e470d0a1a0a"), ...chunks, chunk("IDAT", join("pixels")));
const cleaned = async (bytes: Buffer<ArrayBuffer>) =>
  Buffer.from(await (await withoutLocation(new Blob([bytes]))).arrayBuffer());

// The first directory has orientation 6 and points to the second, which has a latitude.
describe.each([
  [
    "big",
    "4d4d002a00000008 0002 011200030000000100060000 882500040000000100000026 00000000",
    "0001 000200050000000300000038 00000000",
  ],
  [
    "little",
    "49492a0008000000 0200 120103000100000006000000 258804000100000026000000 00000000",
    "0100 020005000300000038000000 00000000",
  ],
])("removing the location from %s-endian Exif", (_, first, gps) => {
  const located = join(hex(first + gps), Buffer.alloc(24, 7));
  it.each([
    ["JPEG", (exif: Buffer) => join(hex("ffd8ffe10058"), "Exif\0\0", exif, "pixels", exif)],
    ["PNG", (exif: Buffer) => png(chunk("eXIf", exif))],
    ["WebP", (exif: Buffer) => join("RIFF....WEBPVP8 pixelsEXIF....", exif)],
    ["HEIC", (exif: Buffer) => join("....ftypheic mdatExif\0\0", exif, "pixels")],
  ])("changes nothing else in a %s file", async (_, wrap) => {
    expect(await cleaned(wrap(located))).toEqual(wrap(join(hex(first), Buffer.alloc(42))));
    for (let size = 0; size < wrap(located).length; size++) {
      expect(await cleaned(wrap(located).subarray(0, size))).toHaveLength(size);
    }
  });
});

it("removes GPS coordinates from the XMP metadata of JPEG and PNG files, but leaves a plain XMP file unchanged", async () => {
  const xmp = join(
    '<x exif:GPSLatitude="48,51N" a="6"><exif:GPSLongitude>2,17E</exif:GPSLongitude></x>',
  );
  const jpeg = await cleaned(join(hex("ffd8ff"), xmp));
  expect(jpeg.subarray(3).toString().replaceAll(/ +/g, " ")).toBe('<x a="6"> </x>');
  expect(await cleaned(png(chunk("iTXt", join("XML:com.adobe.xmp\0", xmp))))).toEqual(png());
  expect(await cleaned(xmp)).toEqual(xmp);
});
