import { expect, it } from "vitest";
import { pictureKind } from "./picture-kind.ts";
import { voicePreview } from "./voice.ts";

const bars = (...halves: number[]): number[] =>
  halves.flatMap((bar) => Array<number>(20).fill(bar));

it.each([
  ["no samples", [], bars(0, 0)],
  ["silence", [0, 0, 0], bars(0, 0)],
  ["fewer samples than bars", [0.1, 0.4], bars(8, 31)],
  ["30 minutes", Array.from({ length: 45_000 }, (_, at) => (at < 22_500 ? 2 : 0)), bars(31, 0)],
])("draws a waveform of %s, which is not an image", async (_, levels, expected) => {
  const bytes = new Uint8Array(await voicePreview(levels, 1).bytes.arrayBuffer());
  expect([...bytes]).toEqual(expected);
  expect(pictureKind(bytes)).toBeUndefined();
});

it("keeps a recording's duration within the range of the preview's width field", () => {
  expect([0.2, 61.6, 1e6].map((seconds) => voicePreview([], seconds).width)).toEqual([
    1, 62, 65_535,
  ]);
});
