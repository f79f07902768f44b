import { crc32 } from "node:zlib";
import { describe, expect, it } from "vitest";
import { removeMetadata } from "./remove-metadata.ts";

type Part = string | Buffer;

const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
const join = (...parts: Part[]) =>
  Buffer.concat(
    parts.map((part) => (typeof part === "string" ? Buffer.from(part, "latin1") : part)),
  );
const u16 = (value: number) => hex(value.toString(16).padStart(4, "0"));
const u32 = (value: number) => hex(value.toString(16).padStart(8, "0"));
const street = "12 Mill Lane";
const xmp = `<x:xmpmeta exif:GPSLatitude="48,51N" Iptc4xmpCore:Location="${street}"/>`;

async function cleaned(bytes: Buffer<ArrayBuffer>): Promise<Buffer | undefined> {
  const content = await removeMetadata(new Blob([bytes]));
  return content && Buffer.from(await content.arrayBuffer());
}

const segment = (marker: string, ...parts: Part[]) =>
  join(hex(`ff${marker}`), u16(join(...parts).length + 2), ...parts);
const scan = join(segment("da"), "pix\xFF\0els\xFF\xD0more");
const jpeg = (...parts: Part[]) => join(hex("ffd8"), ...parts, scan, hex("ffd9"));

const chunk = (name: string, data: Part) =>
  join(u32(data.length), name, data, u32(crc32(join(name, data))));
const png = (...chunks: Buffer[]) =>
  join(hex("89504e470d0a1a0a"), ...chunks, chunk("IDAT", "pixels"), chunk("IEND", ""));

const riff = (name: string, data: Part) =>
  join(name, u32(data.length).reverse(), data, Buffer.alloc(data.length % 2));
const webp = (flags: string, ...chunks: Buffer[]) =>
  riff("RIFF", join("WEBP", riff("VP8X", hex(`${flags}000000`)), riff("VP8 ", "pixel"), ...chunks));

const box = (type: string, ...parts: Part[]) =>
  join(u32(join(...parts).length + 8), type, ...parts);
/** @param unused what an editor left after the items. */
function heif(items: Record<string, Part>, unused: Part = "", property = box("irot", "\x01")) {
  const entries = Object.entries({ hvc1: "pixels", ...items });
  const ftyp = box("ftyp", "heic");
  let offset = ftyp.length + 8;
  const places = entries.map(([, { length }], id) =>
    join(u16(id), u16(0), u16(1), u32((offset += length) - length), u32(length)),
  );
  const types = entries.map(([type], id) => box("infe", hex("02000000"), u16(id), u16(0), type));
  const meta = box(
    "meta",
    u32(0),
    box("iinf", u32(0), u16(types.length), ...types),
    box("iloc", u32(0), hex("4400"), u16(places.length), ...places),
    box("iprp", box("ipco", property)),
  );
  return join(ftyp, box("mdat", ...entries.map(([, data]) => data), unused), meta);
}

// The first directory has orientation 6 and points to the second, which has a latitude.
describe.each([
  [
    "big",
    "4d4d002a00000008 0002 011200030000000100060000 882500040000000100000026 00000000 0001 000200050000000300000038 00000000",
    "4d4d002a00000008 0001 011200030000000100060000 00000000",
  ],
  [
    "little",
    "49492a0008000000 0200 120103000100000006000000 258804000100000026000000 00000000 0100 020005000300000038000000 00000000",
    "49492a0008000000 0100 120103000100000006000000 00000000",
  ],
])("%s-endian Exif", (_, directories, upright) => {
  const located = join(hex(directories), Buffer.alloc(24, 7));
  const padded = (exif: Buffer) => join(exif, Buffer.alloc(located.length - exif.length));
  it.each([
    ["JPEG", (exif: Buffer) => jpeg(segment("e1", "Exif\0\0", exif))],
    ["PNG", (exif: Buffer) => png(chunk("eXIf", exif))],
    ["WebP", (exif: Buffer) => webp("08", riff("EXIF", exif))],
    ["HEIC", (exif: Buffer) => heif({ Exif: join(u32(6), "Exif\0\0", padded(exif)) })],
  ])("keeps only the orientation in a %s file, however it is cut off", async (_, wrap) => {
    expect(await cleaned(wrap(located))).toEqual(wrap(hex(upright)));
    for (let size = 0; size < wrap(located).length; size += 3) {
      const part = await cleaned(wrap(located).subarray(0, size));
      expect(part?.includes("\x07\x07") ?? false).toBe(false);
    }
  });
});

const jfif = (thumbnail: string) => segment("e0", "JFIF\0\x01\x01\0\0\x01\0\x01", thumbnail);
const colour = [segment("e2", "ICC_PROFILE\0P3"), segment("ee", "Adobe\0d\0\0\0\0\x01")];
const pngListed = [chunk("iCCP", "P3"), chunk("acTL", "loop"), chunk("tEXt", "mxfile\0<diagram/>")];
const block = (text: string) => join(String.fromCharCode(text.length), text);
const gif = (...blocks: Part[]) =>
  join(
    "GIF89a\x01\0\x01\0\x80\0\0redblu",
    ...["!\xFF", block("NETSCAPE2.0"), block("\x01\0\0"), "\0", ...blocks],
    ...["!\xF9", block("time"), "\0", ",\0\0\0\0\x01\0\x01\0\0\x02", block("pixels"), "\0;"],
  );
const jxl = (...boxes: Buffer[]) =>
  join(box("JXL ", "\r\n\x87\n"), ...boxes, box("jxlc", "pixels"));
const field = (tag: number, type: number, count: number, value: number) =>
  join(u16(tag), u16(type), u32(count), u32(value));
/** A strip at offset 8, text at 14, and the directory at 26. */
const tiff = (text: Part, ...fields: Buffer[]) => {
  const all = [field(273, 4, 1, 8), field(279, 4, 1, 6), ...fields];
  return join("MM\0*", u32(26), "pixels", text, u16(all.length), ...all, u32(0));
};
const dng = [field(271, 2, 4, 1), field(50_706, 1, 4, 1)];
const blank = Buffer.alloc(12);

it.each([
  [
    "a JPEG's XMP, IPTC, comment and thumbnail",
    jpeg(
      jfif("\x01\x01rgb"),
      segment("e1", `http://ns.adobe.com/xap/1.0/\0${xmp}`),
      segment("ed", `Photoshop 3.0\0${street}`),
      ...colour,
      scan,
      segment("fe", street),
    ),
    jpeg(jfif("\0\0"), ...colour, scan),
  ],
  ["a motion photo's video", join(jpeg(), "MotionPhoto_Data", box("loci", street)), jpeg()],
  [
    "a PNG's text and trailer",
    join(png(...pngListed, chunk("iTXt", `XML:com.adobe.xmp\0${xmp}`), chunk("caBX", street)), xmp),
    png(...pngListed),
  ],
  [
    "a WebP's XMP and trailer",
    join(webp("26", riff("ICCP", "P3"), riff("XMP ", xmp), riff("ANMF", "frame")), xmp),
    webp("22", riff("ICCP", "P3"), riff("ANMF", "frame")),
  ],
  [
    "a GIF's comment, XMP and trailer",
    join(gif("!\xFE", block(street), "\0!\xFF", block("XMP DataXMP"), block(xmp), "\0"), xmp),
    gif(),
  ],
  [
    "a HEIC's XMP, description, unused data and video",
    join(heif({ mime: xmp }, street, box("udes", street)), box("mpvd", street)),
    heif(
      { mime: '<x:xmpmeta xmlns:x="adobe:ns:meta/"/>'.padEnd(xmp.length) },
      blank,
      box("free", blank),
    ),
  ],
  ["a JPEG XL's Exif and XMP", jxl(box("Exif", street), box("brob", xmp)), jxl()],
  ["a TIFF's description", tiff(street, field(270, 2, 12, 14)), join(tiff(blank), blank)],
  [
    "a DNG's private data",
    tiff(street, ...dng, field(50_740, 1, 12, 14)),
    join(tiff(blank, ...dng), blank),
  ],
])("removes %s, and keeps what shows the picture", async (_, located, expected) => {
  expect(await cleaned(located)).toEqual(expected);
  const clean = new Blob([expected]);
  expect(await removeMetadata(clean)).toBe(clean);
});

it.each([
  ["a plain XMP file", xmp],
  ["a text with a box's name", "The wide river"],
  ["an audiobook", box("ftyp", "M4B ")],
  ["an empty file", ""],
])("leaves %s unchanged", async (_, content) => {
  const file = new Blob([join(content)]);
  expect(await removeMetadata(file)).toBe(file);
});

it.each([
  ["an AVI video", "RIFF\0\0\0\0AVI "],
  ["a camcorder's stream", join("timeG@\0\x10", Buffer.alloc(184)).toString("latin1").repeat(3)],
  ["a Windows Media video", "0&\xB2u\x8Ef\xCF\x11"],
  ["an MPEG program stream", "\0\0\x01\xBAD"],
  ["Canon's raw format", box("ftyp", "crx ")],
  ["Nikon's raw format", tiff(street, field(271, 2, 4, 1), field(330, 4, 1, 0))],
  ["a HEIC without its index", heif({}).subarray(0, 30)],
])("returns nothing for %s, which may keep a location", async (_, content) => {
  expect(await cleaned(join(content))).toBeUndefined();
});

it("removes a recording's position, and keeps its title and sound", async () => {
  const position = "+48.85+002.29/";
  const recording = (user: Buffer, listed: Buffer) =>
    join(
      box("ftyp", "M4A "),
      box("mdat", "sound"),
      box("moov", box("udta", user, box("meta", u32(0), box("ilst", box("©nam", "Memo"), listed)))),
    );
  const free = box("free", Buffer.alloc(position.length));
  const located = recording(box("loci", position), box("©xyz", position));
  expect(await cleaned(located)).toEqual(recording(free, free));
});

// Damaged bytes look like unlisted metadata, so removing them would leave a file without a picture.
it.each([
  ["JPEG", jpeg(jfif("\0\0"), ...colour), ["pix\xFF\0els"]],
  ["PNG", png(chunk("IDAT", "first"), chunk("IDAT", "second")), ["first", "second", "pixels"]],
  ["WebP", webp("02", riff("ANMF", "frame")), ["pixel", "frame"]],
  ["GIF", gif(), ["pixels"]],
])("refuses a %s file with a hole, or keeps what remains of its picture", async (_, file, data) => {
  const lost: string[] = [];
  for (let start = 3; start < file.length; start++) {
    for (const length of [8, 16, 64]) {
      const damaged = Buffer.from(file).fill(0, start, Math.min(start + length, file.length));
      const result = await cleaned(damaged);
      const missing = data.filter(
        (text) => damaged.includes(text, "latin1") && result?.includes(text, "latin1") === false,
      );
      if (missing.length > 0) lost.push(`${length} bytes at ${start}`);
    }
  }
  expect(lost).toEqual([]);
});
