import { expect, it } from "vitest";
import { encodeCrop, openImage } from "./crop-picture.ts";

/** 200 by 100 pixels, black on the left and `right` on the right. */
function halves(type: string, right: string): Promise<Blob> {
  const context = new OffscreenCanvas(200, 100).getContext("2d")!;
  context.fillRect(0, 0, 100, 100);
  context.fillStyle = right;
  context.fillRect(100, 0, 100, 100);
  return context.canvas.convertToBlob({ type });
}

async function cropped(
  file: Blob,
  x: number,
  y: number,
): Promise<{ red: number | undefined; text: string }> {
  const image = (await openImage(file)) as ImageBitmap;
  const jpeg = new Blob([await encodeCrop(image, { zoom: 1, x, y })]);
  const context = new OffscreenCanvas(3, 3).getContext("2d")!;
  context.drawImage(await createImageBitmap(jpeg), 0, 0, 3, 3);
  return { red: context.getImageData(1, 1, 1, 1).data[0], text: await jpeg.text() };
}

const bytes = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(text, (character) => character.charCodeAt(0));

it("applies the EXIF rotation and drops the metadata", async () => {
  const jpeg = await halves("image/jpeg", "white");
  const quarterTurn =
    "\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
  const { red, text } = await cropped(
    new Blob([jpeg.slice(0, 2), bytes(quarterTurn), jpeg.slice(2)]),
    0,
    1,
  );
  expect(red).toBe(255);
  expect(text).not.toContain("Exif");
});

it("makes transparent areas white", async () => {
  const png = await halves("image/png", "transparent");
  expect([(await cropped(png, 0, 0)).red, (await cropped(png, 1, 0)).red]).toEqual([0, 255]);
});

it("says why an image cannot be used", async () => {
  const jpeg = await halves("image/jpeg", "white");
  expect(await openImage(jpeg.slice(0, -100))).toMatch("damaged");
  expect(await openImage(new Blob([bytes("\0\0\0\x18ftypheic")]))).toMatch("HEIC");
  expect(await openImage(new Blob([bytes("\xff\xd8\xff\xc0\0\x11\x08@@@@")]))).toMatch(
    "64 megapixels",
  );
  expect(await openImage(new Blob([new Uint8Array(50_000_001)]))).toMatch("50 MB");
});
