import { expect, it } from "vitest";
import { readPictureFormat } from "./picture-format.ts";

const hex = (text: string): Buffer<ArrayBuffer> => Buffer.from(text.replaceAll(" ", ""), "hex");

it.each([
  ["a 64-megapixel photo", false, "ffd8 ffc0001108 1b18 2420"],
  ["a 108-megapixel photo", true, "ffd8 ffc0001108 2328 2ee0"],
  [
    "a HEIC photo that claims a gigapixel",
    true,
    "0000000c 66747970 68656963 00000014 69737065 00000000 00008000 00008000",
  ],
])("says whether %s is too large to decode", async (_, isTooLarge, head) => {
  expect(await readPictureFormat(new Blob([hex(head)]))).toMatchObject({ isTooLarge });
});

const png = "89504e470d0a1a0a 0000000d 49484452 00000001 00000001 0806000000 00000000";
const webp = (flags: string): string =>
  `52494646 00000000 57454250 56503858 0a000000 ${flags}000000 000000 000000`;

it.each([
  ["PNG", `${png} 00000000 49444154 6163544c`, `${png} 00000008 6163544c 49444154`],
  ["WebP", webp("10"), webp("12")],
])("tells an animated %s from a still one", async (_, still, animated) => {
  expect(await readPictureFormat(new Blob([hex(still)]))).toMatchObject({ isAnimated: false });
  expect(await readPictureFormat(new Blob([hex(animated)]))).toMatchObject({ isAnimated: true });
});
