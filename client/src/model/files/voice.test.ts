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
])(
  "a recording of %s gets the expected waveform preview, which is not mistaken for an image",
  async (_, levels, expected) => {
    const bytes = new Uint8Array(await voicePreview(levels, 1).bytes.arrayBuffer());
    expect([...bytes]).toEqual(expected);
    expect(pictureKind(bytes)).toBeUndefined();
  },
);

it("a voice message's preview stores its duration as whole seconds from 1 to 65,535", () => {
  expect([0.2, 61.6, 1e6].map((seconds) => voicePreview([], seconds).width)).toEqual([
    1, 62, 65_535,
  ]);
});
