import { BufferTarget, CanvasSource, Output, Quality, WebMOutputFormat } from "mediabunny";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it, onTestFinished, vi } from "vitest";
import { openImage } from "../../../model/files/crop-picture.ts";
import { readMarks } from "../../../model/files/preview-marks.ts";
import type { SpaceFiles } from "../../../runtime/files/api.ts";
import { ChosenFiles } from "../chosen-files.ts";
import { prepareFile, type PrepareOptions } from "./prepare-file.ts";

const defaults: PrepareOptions = { keepsLocation: false, photoSize: "smaller", hasStill: true };

const bytes = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(text, (character) => character.charCodeAt(0));

/** 128 by 64 pixels, made with `heif-enc --avif`. */
const redAvif = bytes(
  atob(
    "AAAAHGZ0eXBhdmlmAAAAAGF2aWZtaWYxbWlhZgAAAOptZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAAImlsb2MAAAAAREAAAQABAAAAAAEOAAEAAAAAAAAAJwAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGF2MDEAAAAAamlwcnAAAABLaXBjbwAAABNjb2xybmNseAACAAIABoAAAAAMYXYxQ4EADAAAAAAUaXNwZQAAAAAAAACAAAAAQAAAABBwaXhpAAAAAAMICAgAAAAXaXBtYQAAAAAAAAABAAEEgYIDhAAAAC9tZGF0EgAKCRgZf/7BAgIGhDIYFAAFFFFCALTbeoVuXP/wamhLV1r9Ksjd",
  ),
);

function redCanvas(width: number, height: number): OffscreenCanvas {
  const context = new OffscreenCanvas(width, height).getContext("2d")!;
  context.fillStyle = "red";
  context.fillRect(0, 0, width, height);
  return context.canvas;
}

/** A JPEG that starts with the segments in `metadata`. */
async function photo(width: number, height: number, metadata = ""): Promise<File> {
  const jpeg = await redCanvas(width, height).convertToBlob({ type: "image/jpeg" });
  return new File([jpeg.slice(0, 2), bytes(metadata), jpeg.slice(2)], "leaf.jpg");
}

async function sizeOf(image: Blob): Promise<number[]> {
  const { width, height } = await createImageBitmap(image);
  return [width, height];
}

it("replaces a large photo with an upright copy of 4 megapixels that has no metadata", async () => {
  const quarterTurn =
    "\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
  const { name, content } = await prepareFile(await photo(5_000, 1_250, quarterTurn), defaults);
  expect([name, await sizeOf(content)]).toEqual(["leaf.jpg", [1_000, 4_000]]);
  expect(await content.text()).not.toContain("Exif");
});

it("replaces the copy in a draft with the original on request, for that draft only", async () => {
  const detach = vi.fn<SpaceFiles["detach"]>(async () => {});
  const files = {
    keep: async ({ size }: Blob) => ({ key: new Uint8Array(32), size, chunks: [] }),
    intoDraft: async () => {},
    say: async () => [],
    detach,
  };
  const chosen = new ChosenFiles(
    async () => files as unknown as SpaceFiles,
    "general" as DocumentId,
  );
  const original = await photo(5_000, 1_250);
  chosen.add([original], 1e8);
  const [copy] = (await chosen.say()) ?? [];
  expect(copy?.object.size).toBeLessThan(original.size);
  chosen.setSendsOriginals(true);
  const said = (await chosen.say()) ?? [];
  expect(said).toMatchObject([{ object: { size: original.size }, preview: { width: 5_000 } }]);
  expect(detach.mock.calls).toEqual([["general", copy]]);
  chosen.sent(said);
  expect(chosen.sendsOriginals.get()).toBe(false);
});

it("shows a portrait photo with over 1 MB of depth data before its pixels", async () => {
  const file = await photo(200, 100, `\xff\xe1\xff\xff${"d".repeat(0xff_fd)}`.repeat(20));
  const { preview } = await prepareFile(file, { ...defaults, photoSize: "original" });
  expect(preview).toMatchObject({ width: 200, height: 100 });
});

it.each([
  ["smaller", "leaf.jpg"],
  ["displayable", "leaf.jpg"],
  ["original", "leaf.avif"],
] as const)(
  "attaches the %s size of an AVIF photo as %s, with a preview",
  async (photoSize, name) => {
    expect(
      await prepareFile(new File([redAvif], "leaf.avif"), { ...defaults, photoSize }),
    ).toMatchObject({ name, preview: { width: 128, height: 64 }, warnings: [] });
  },
);

it("attaches a damaged photo as a file, with a warning", async () => {
  const file = new File([(await photo(200, 100)).slice(0, -100)], "leaf.jpg");
  expect(await prepareFile(file, defaults)).toMatchObject({
    content: { size: file.size },
    preview: undefined,
    warnings: ["not a picture"],
  });
});

it.each([1, 2])(
  "marks the preview of a GIF with %i frames only if it is animated",
  async (frames) => {
    const frame = "!\xf9\x04\0\x0a\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0";
    const gif = bytes(`GIF89a\x01\0\x01\0\x80\0\0\xff\0\0\0\0\0${frame.repeat(frames)};`);
    const { preview } = await prepareFile(new File([gif], "wave.gif"), defaults);
    expect(await readMarks(preview!.bytes)).toMatchObject({ isAnimated: frames > 1 });
    expect(await sizeOf(preview!.bytes)).toEqual([1, 1]);
  },
);

it("gives a video its first frame and length", async () => {
  const output = new Output({ format: new WebMOutputFormat(), target: new BufferTarget() });
  const source = new CanvasSource(redCanvas(320, 180), {
    codec: "vp8",
    quality: new Quality("low"),
  });
  output.addVideoTrack(source, { frameRate: 1 });
  await output.start();
  for (const second of [0, 1, 2]) await source.add(second, 1);
  await output.finalize();
  const { preview, warnings } = await prepareFile(
    new File([output.target.buffer!], "walk.webm"),
    defaults,
  );
  const { image, seconds } = await readMarks(preview!.bytes);
  expect([await sizeOf(image), seconds, warnings]).toEqual([[320, 180], 3, []]);
});

it("stores no picture from a canvas that returns scrambled pixels, and says why", async () => {
  const file = await photo(5_000, 1_250);
  const spy = vi
    .spyOn(OffscreenCanvasRenderingContext2D.prototype, "getImageData")
    .mockImplementation((_x, _y, width, height) => new ImageData(width, height));
  onTestFinished(() => spy.mockRestore());
  expect(await prepareFile(file, defaults)).toMatchObject({
    content: { size: file.size },
    preview: undefined,
    warnings: ["canvas blocked"],
  });
  expect(await openImage(file)).toMatch("fingerprinting protection");
});
