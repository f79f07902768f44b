import {
  ALL_FORMATS,
  BlobSource,
  BufferTarget,
  EncodedAudioPacketSource,
  EncodedPacket,
  EncodedPacketSink,
  EncodedVideoPacketSource,
  Input,
  MovOutputFormat,
  Mp4OutputFormat,
  Output,
  type OutputFormat,
  WebMOutputFormat,
} from "mediabunny";
import { expect, it } from "vitest";
import { readMarks } from "../../../model/files/preview-marks.ts";
import { Recording } from "../record-voice.ts";
import { prepareFile, type PrepareOptions } from "./prepare-file.ts";

const defaults: PrepareOptions = { keepsLocation: false, photoSize: "smaller", hasStill: true };
const position = "+48.8584+002.2945/";
const packets = ["first", "second", "third"];
const packetAt = (second: number): EncodedPacket =>
  new EncodedPacket(new TextEncoder().encode(packets[second]), "key", second, 1);

/** Three seconds, filmed upright, with a position in the tag `key`. */
async function video(format: OutputFormat, key: string): Promise<ArrayBuffer> {
  const output = new Output({ format, target: new BufferTarget() });
  const source = new EncodedVideoPacketSource("vp8");
  output.addVideoTrack(source, { rotation: 90 });
  output.setMetadataTags({ raw: { [key]: position } });
  await output.start();
  const decoderConfig = { codec: "vp8", codedWidth: 320, codedHeight: 180 };
  for (const second of packets.keys()) await source.add(packetAt(second), { decoderConfig });
  await output.finalize();
  return output.target.buffer!;
}

const open = (file: Blob): Input =>
  new Input({ source: new BlobSource(file), formats: ALL_FORMATS });

async function packetsIn(file: Blob): Promise<string[]> {
  const [track] = await open(file).getTracks();
  const texts: string[] = [];
  for await (const { data } of new EncodedPacketSink(track!).packets())
    texts.push(new TextDecoder().decode(data));
  return texts;
}

it.each([
  [
    "walk.mov",
    new MovOutputFormat({ metadataFormat: "mdta" }),
    "com.apple.quicktime.location.ISO6709",
  ],
  ["walk.mp4", new Mp4OutputFormat({ metadataFormat: "udta" }), "©xyz"],
  ["walk", new Mp4OutputFormat({ metadataFormat: "udta" }), "©xyz"],
])(
  "removes the location from the video %s, and keeps its frames and rotation",
  async (name, format, key) => {
    const file = new File([await video(format, key)], name);
    expect(await file.text()).toContain(position);
    const { content, warnings } = await prepareFile(file, defaults);
    expect(await content.text()).not.toContain("48.8584");
    expect(warnings).toEqual([]);
    expect(await packetsIn(content)).toEqual(packets);
    expect(await (await open(content).getPrimaryVideoTrack())?.getRotation()).toBe(90);
  },
);

it("gives a video its length and upright size even without a decoder", async () => {
  const file = new File([await video(new Mp4OutputFormat(), "©xyz")], "walk.mp4");
  const { preview } = await prepareFile(file, defaults);
  expect(preview).toMatchObject({ width: 180, height: 320 });
  expect(await readMarks(preview!.bytes)).toMatchObject({ seconds: 3, image: { size: 0 } });
});

it("warns about a video that keeps its location, by choice or because it is damaged", async () => {
  const bytes = await video(new Mp4OutputFormat(), "©xyz");
  for (const [file, keepsLocation] of [
    [new File([bytes], "walk.mp4"), true],
    [new File([bytes.slice(0, 60)], "walk.mp4"), false],
  ] as const) {
    const { content, warnings } = await prepareFile(file, { ...defaults, keepsLocation });
    expect(content).toBe(file);
    expect(warnings).toEqual(["location stays"]);
  }
});

it.each([
  ["leaf.jxl", "\0\0\0\fJXL ", ["not a picture", "location stays"]],
  ["book.m4b", "\0\0\0\fftypM4B ", []],
])("attaches %s unchanged", async (name, head, expected) => {
  const file = new File([head], name);
  const { content, warnings } = await prepareFile(file, defaults);
  expect(content).toBe(file);
  expect(warnings).toEqual(expected);
});

it("adds a duration to a recording that was written as a stream, as in Firefox", async () => {
  const format = new WebMOutputFormat({ appendOnly: true });
  const output = new Output({ format, target: new BufferTarget() });
  const source = new EncodedAudioPacketSource("opus");
  output.addAudioTrack(source);
  await output.start();
  const description = Buffer.from("4f707573486561640101000080bb0000000000", "hex");
  const decoderConfig = { codec: "opus", numberOfChannels: 1, sampleRate: 48_000, description };
  for (const second of packets.keys()) await source.add(packetAt(second), { decoderConfig });
  await output.finalize();
  const recording = new Recording([output.target.buffer!], "Voice message.weba");
  expect(await open(recording).getDurationFromMetadata()).toBeNull();

  const { content } = await prepareFile(recording, defaults);
  expect(await open(content).getDurationFromMetadata()).toBeGreaterThanOrEqual(2);
  expect(await packetsIn(content)).toEqual(packets);
});
