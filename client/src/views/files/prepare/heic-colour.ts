/** Applies a HEIC photo's colour profile, which libheif leaves to its caller. */
import { bodyOf, type Box, boxesIn, find } from "../../../model/metadata/boxes.ts";
import { type Bytes, bytesOfText, textAt, viewOf } from "../../../model/metadata/bytes.ts";

/** The primaries of Display P3 in ITU-T H.273. */
const displayP3 = 12;

/** @param pixels as decoded from `file`. */
export async function withColourProfile(pixels: ImageData, file: Blob): Promise<ImageBitmap> {
  const colours: Bytes[] = [];
  for (const box of await propertiesOfPhoto(file))
    if (box.type === "colr") colours.push(new Uint8Array((await bodyOf(file, box)).buffer));
  const profile = colours.find((colour) => /^(prof|rICC).{16}RGB /s.test(textAt(colour, 0, 24)));
  if (profile !== undefined) return createImageBitmap(bitmapFile(pixels, profile.subarray(4)));
  const isP3 = colours.some((colour) => textAt(colour, 0, 4) === "nclx" && colour[5] === displayP3);
  const { data, width, height } = pixels;
  return createImageBitmap(
    isP3 ? new ImageData(data, width, height, { colorSpace: "display-p3" }) : pixels,
  );
}

/** A file also has the properties of thumbnails and gain maps (ISO/IEC 23008-12, 9.3). */
async function propertiesOfPhoto(file: Blob): Promise<Box[]> {
  const whole = await find(file, undefined, "meta");
  const meta = { ...whole, body: whole.body + 4 };
  const primary = await bodyOf(file, await find(file, meta, "pitm"));
  const photo = primary.getUint8(0) === 0 ? primary.getUint16(4) : primary.getUint32(4);
  const group = await find(file, meta, "iprp");
  const properties = await boxesIn(file, await find(file, group, "ipco"), /^/);
  const links = await bodyOf(file, await find(file, group, "ipma"));
  const [idBytes, indexBytes] = [links.getUint8(0) === 0 ? 2 : 4, 1 + (links.getUint8(3) & 1)];
  for (let at = 8; at < links.byteLength;) {
    const id = idBytes === 2 ? links.getUint16(at) : links.getUint32(at);
    const [count, first] = [links.getUint8(at + idBytes), at + idBytes + 1];
    // The first bit says whether the property is essential.
    const indexes = Array.from({ length: count }, (_, index) =>
      indexBytes === 1
        ? links.getUint8(first + index) & 0x7f
        : links.getUint16(first + 2 * index) & 0x7f_ff,
    );
    if (id === photo) return indexes.flatMap((index) => properties[index - 1] ?? []);
    at = first + count * indexBytes;
  }
  return [];
}

/** Browsers apply a profile only while decoding a file. A BMP (version 5) needs no encoding. */
function bitmapFile({ data, width, height }: ImageData, profile: Bytes): Blob {
  const [infoAt, infoBytes] = [14, 124];
  const header = new Uint8Array(infoAt + infoBytes);
  header.set(bytesOfText("BM"));
  header.set(bytesOfText("DEBM"), infoAt + 56);
  const fields = [
    [2, header.length + data.length + profile.length],
    [10, header.length],
    [infoAt, infoBytes],
    [infoAt + 4, width],
    // A negative height puts the top row first.
    [infoAt + 8, -height],
    // One plane of 32 bits, with masks for red, green, blue and opacity.
    [infoAt + 12, 0x20_00_01],
    [infoAt + 16, 3],
    ...[0, 1, 2, 3].map((channel) => [infoAt + 40 + 4 * channel, 0xff << (8 * channel)] as const),
    [infoAt + 112, infoBytes + data.length],
    [infoAt + 116, profile.length],
  ] as const;
  for (const [at, value] of fields) viewOf(header).setInt32(at, value, true);
  return new Blob([header, data, profile], { type: "image/bmp" });
}
