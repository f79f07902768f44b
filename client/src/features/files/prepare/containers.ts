/** Reads and rewrites audio and video containers with Mediabunny. Nothing is encoded again. */
import {
  BlobSource,
  CanvasSink,
  Conversion,
  Input,
  type InputVideoTrack,
  MATROSKA,
  MovOutputFormat,
  MP4,
  Mp4OutputFormat,
  Output,
  type OutputFormat,
  QTFF,
  StreamTarget,
  type StreamTargetChunk,
  WEBM,
  WebMOutputFormat,
} from "mediabunny";
import { markVideo } from "../../../model/files/preview-marks.ts";
import { drawPreview, type DrawnPreview } from "../../../model/files/preview.ts";

/** A preview stores each dimension in 16 bits. */
const sideMax = 0xff_ff;
const stillMsMax = 15_000;

/** Returns undefined if the file is damaged or has an unknown format. */
async function withInput<Result>(
  file: Blob,
  task: (input: Input) => Promise<Result | undefined>,
): Promise<Result | undefined> {
  const input = new Input({ source: new BlobSource(file), formats: [MP4, QTFF, WEBM, MATROSKA] });
  try {
    return await task(input);
  } catch {
    return undefined;
  } finally {
    input.dispose();
  }
}

/**
 * Copies only the picture and sound of an MP4, MOV or WebM file, which leaves out every tag and data
 * track that could hold a location. Returns undefined if that is not possible.
 */
export const videoWithoutLocation = (file: Blob): Promise<Blob | undefined> =>
  withInput(file, async (input) => {
    const format = await input.getFormat();
    if (format === QTFF) return copyTracks(input, new MovOutputFormat({ fastStart: false }));
    if (format === MP4) return copyTracks(input, new Mp4OutputFormat({ fastStart: false }));
    return format === WEBM ? copyTracks(input, new WebMOutputFormat()) : undefined;
  });

/** Gives a WebM recording the duration and index that seeking needs. */
export const seekableWebm = (file: Blob): Promise<Blob | undefined> =>
  withInput(file, (input) => copyTracks(input, new WebMOutputFormat()));

async function copyTracks(input: Input, format: OutputFormat): Promise<Blob | undefined> {
  // The browser can keep a blob on disk, so a long video need not fit in memory.
  let written = new Blob();
  const write = ({ data, position }: StreamTargetChunk): void => {
    const gap = new Uint8Array(Math.max(0, position - written.size));
    const [before, after] = [written.slice(0, position), written.slice(position + data.length)];
    written = new Blob([before, gap, data, after]);
  };
  const target = new StreamTarget(new WritableStream({ write }), { chunked: true });
  const conversion = await Conversion.init({
    input,
    output: new Output({ format, target }),
    copy: { mode: "forced", shiftTolerance: Infinity },
    tags: {},
    showWarnings: false,
  });
  // A second sound track may be left out, such as an iPhone's spatial audio, but not the only one.
  const copied = new Set(conversion.utilizedTracks.map(({ type }) => type));
  if (
    !conversion.isValid ||
    conversion.discardedTracks.some(({ track }) => !copied.has(track.type))
  )
    return undefined;
  await conversion.execute();
  return written;
}

/** A video's length and first frame. Without a decoder for it, the preview has only the length. */
export const videoPreview = (file: Blob): Promise<DrawnPreview | undefined> =>
  withInput(file, async (input) => {
    const track = await input.getPrimaryVideoTrack();
    if (track === null) return undefined;
    const [width, height] = [await track.getDisplayWidth(), await track.getDisplayHeight()];
    if (Math.min(width, height) < 1 || Math.max(width, height) > sideMax) return undefined;
    const seconds = await input.computeDuration();
    const timeout = new Promise<undefined>((done) => setTimeout(done, stillMsMax));
    const still = await Promise.race([firstFrame(track).catch(() => undefined), timeout]);
    return { bytes: markVideo(still, seconds), width, height };
  });

async function firstFrame(track: InputVideoTrack): Promise<Blob | undefined> {
  const atSeconds = Math.max(0, await track.getFirstTimestamp());
  const frame = await new CanvasSink(track).getCanvas(atSeconds);
  return frame === null ? undefined : (await drawPreview(frame.canvas))?.bytes;
}
