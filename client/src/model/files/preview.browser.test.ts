import { expect, it, onTestFinished, vi } from "vitest";
import { previewOf } from "./preview.ts";

/** A red PNG whose last rows are transparent. */
function picture(width: number, height: number, clearRows: number): Promise<Blob> {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("no canvas");
  context.fillStyle = "red";
  context.fillRect(0, 0, width, height - clearRows);
  return canvas.convertToBlob();
}

async function seen(file: Blob) {
  const preview = await previewOf(file);
  if (preview === undefined) throw new Error("no preview");
  const drawn = await createImageBitmap(preview.bytes);
  const context = new OffscreenCanvas(drawn.width, drawn.height).getContext("2d");
  context?.drawImage(drawn, 0, 0);
  return {
    of: [preview.width, preview.height],
    size: [drawn.width, drawn.height],
    type: preview.bytes.type,
    last: [...(context?.getImageData(0, drawn.height - 1, 1, 1).data ?? [])],
  };
}

it("the preview of a large image is a small JPEG that records the original size", async () => {
  expect(await seen(await picture(1_280, 961, 0))).toEqual({
    ...{ of: [1_280, 961], size: [640, 481], type: "image/jpeg" },
    last: [expect.any(Number), expect.any(Number), expect.any(Number), 255],
  });
});

it("a preview keeps the image's transparency", async () => {
  expect(await seen(await picture(100, 50, 10))).toMatchObject({
    size: [100, 50],
    last: [0, 0, 0, 0],
  });
});

it("transparent areas become white in a browser that cannot encode WebP, such as Safari", async () => {
  const file = await picture(100, 64, 32);
  const { prototype } = OffscreenCanvas;
  // oxlint-disable-next-line typescript/unbound-method -- called with its canvas below
  const { convertToBlob } = prototype;
  const spy = vi.spyOn(prototype, "convertToBlob").mockImplementation(function (
    this: OffscreenCanvas,
    options,
  ) {
    return convertToBlob.call(this, options?.type === "image/webp" ? {} : options);
  });
  onTestFinished(() => spy.mockRestore());
  expect(await seen(file)).toMatchObject({ type: "image/jpeg", last: [255, 255, 255, 255] });
});

it("a file with only a valid image header gets no preview", async () => {
  const whole = await picture(100, 50, 0);
  expect(await previewOf(whole.slice(0, 40))).toBeUndefined();
  expect(await previewOf(new Blob(["words"]))).toBeUndefined();
});
