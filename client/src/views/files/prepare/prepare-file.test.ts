import {
  ALL_FORMATS,
  BlobSource,
  BufferTarget,
  EncodedAudioPacketSource,
  EncodedPacket,
  EncodedPacketSink,
  EncodedVideoPacketSource,
  Input,
  MkvOutputFormat,
  MovOutputFormat,
  Mp4OutputFormat,
  Output,
  type OutputFormat,
  WebMOutputFormat,
} from "mediabunny";
import { expect, it } from "vitest";
import { readMarks } from "../../../model/files/preview-marks.ts";
import { takeEditLists, withEditLists } from "../../../model/metadata/edit-lists.ts";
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
  ["walk.mkv", new MkvOutputFormat(), "LOCATION"],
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

/** Six seconds of two frames each, with a key frame every two seconds, sound and a position. */
async function trimmed(format: OutputFormat, parts: readonly Part[]): Promise<File> {
  const output = new Output({ format, target: new BufferTarget() });
  const [picture, sound] = [
    new EncodedVideoPacketSource("vp8"),
    new EncodedAudioPacketSource("mp3"),
  ];
  output.addVideoTrack(picture, { rotation: 90 });
  output.addAudioTrack(sound);
  await output.start();
  for (let at = 0; at < 6; at += 0.5) {
    // The lowest bit of a VP8 frame's first byte is 0 in a key frame.
    const frame = new TextEncoder().encode(`${at % 2 === 0 ? "Picture" : "mage"} ${at};`);
    await picture.add(new EncodedPacket(frame, at % 2 === 0 ? "key" : "delta", at, 0.5), {
      decoderConfig: { codec: "vp8", codedWidth: 320, codedHeight: 180 },
    });
    await sound.add(new EncodedPacket(new TextEncoder().encode(`Sound ${at};`), "key", at, 0.5), {
      decoderConfig: { codec: "mp3", numberOfChannels: 1, sampleRate: 48_000 },
    });
  }
  await output.finalize();
  const edits = parts.map(([start, seconds, rate = 1]) => ({ start, seconds, rate }));
  const lists = new Map([1, 2].map((track) => [track, edits]));
  const edited = await withEditLists(new Blob([output.target.buffer!]), lists);
  return new File([edited, "\0\0\0\x1Audta", position], "walk.mov");
}

type Part = readonly [start: number | undefined, seconds: number, rate?: number];

const secondIn = (packet: EncodedPacket): number =>
  Number(/[\d.]+/.exec(new TextDecoder().decode(packet.data))?.[0]);

/** For each track, the original second that a player shows in each half second. */
async function played(file: Blob): Promise<(number | undefined)[][]> {
  const { lists, unedited } = await takeEditLists(file);
  const tracks = await open(unedited).getTracks();
  return Promise.all(
    tracks.map(async (track) => {
      const whole = [{ start: 0, seconds: await track.computeDuration(), rate: 1 }];
      const shown = [];
      for (const { start, seconds, rate } of lists.get(track.id) ?? whole) {
        for (let at = 0.1; at < seconds; at += 0.5) {
          const sink = new EncodedPacketSink(track);
          const packet = start === undefined ? null : await sink.getPacket(start + at * rate);
          shown.push(packet === null ? undefined : secondIn(packet));
        }
      }
      return shown;
    }),
  );
}

// prettier-ignore
const trims: [name: string, parts: Part[], shown: (number | undefined)[], stored: number[]][] = [
  ["its end cut off", [[0, 2]], [0, 0.5, 1, 1.5], [0, 0.5, 1, 1.5]],
  ["its start cut off", [[5, 1]], [5, 5.5], [4, 4.5, 5, 5.5]],
  ["both ends cut off", [[2.5, 1]], [2.5, 3], [2, 2.5, 3]],
  ["its middle cut out", [[0, 1], [4.5, 1]], [0, 0.5, 4.5, 5], [0, 0.5, 4, 4.5, 5]],
  ["its parts reordered", [[4, 0.5], [0, 1]], [4, 0, 0.5], [4, 0, 0.5]],
  ["a pause before a cut start", [[undefined, 0.5], [5, 1]], [undefined, 5, 5.5], [4, 4.5, 5, 5.5]],
  ["a part in slow motion", [[2, 2, 0.5]], [2, 2, 2.5, 2.5], [2, 2.5]],
];

it.each(trims)(
  "a video with %s plays the same without its location, and stores only the frames that this needs",
  async (_, parts, shown, stored) => {
    for (const format of [
      new MovOutputFormat({ fastStart: false }),
      new Mp4OutputFormat({ fastStart: false }),
    ]) {
      const file = await trimmed(format, parts);
      expect(await file.text()).toContain(position);
      const { content, warnings, preview } = await prepareFile(file, defaults);
      expect(await played(content)).toEqual([shown, shown]);
      const frames = await packetsIn(content);
      expect(frames.map((text) => Number(/[\d.]+/.exec(text)?.[0]))).toEqual(stored);
      expect(await content.text()).not.toContain("48.8584");
      expect(warnings).toEqual([]);
      expect(await (await open(content).getPrimaryVideoTrack())?.getRotation()).toBe(90);
      expect((await readMarks(preview!.bytes)).seconds).toBe(Math.round(shown.length / 2));
    }
  },
);

it("removes the location from a video with an unknown codec, unless it is trimmed", async () => {
  const withUnknownCodec = (bytes: ArrayBuffer): File => {
    const text = Buffer.from(bytes).toString("latin1").replaceAll("vp08", "mp4v");
    return new File([Buffer.from(text, "latin1")], "walk.mp4");
  };
  const file = withUnknownCodec(
    await video(new Mp4OutputFormat({ metadataFormat: "udta" }), "©xyz"),
  );
  const { content, warnings } = await prepareFile(file, defaults);
  expect(await content.text()).not.toContain("48.8584");
  expect([await packetsIn(content), warnings]).toEqual([packets, []]);
  const cut = await trimmed(new Mp4OutputFormat({ fastStart: false }), [[0, 2]]);
  const prepared = await prepareFile(withUnknownCodec(await cut.arrayBuffer()), defaults);
  expect(prepared.warnings).toEqual(["location stays"]);
});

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
  ["leaf.jxl", "\0\0\0\fJXL \r\n\r\n", ["not a picture"]],
  ["leaf.raf", "FUJIFILMCCD-RAW", ["location stays"]],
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
