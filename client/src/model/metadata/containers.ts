/** Opens and writes audio and video containers with Mediabunny. */
import {
  BlobSource,
  Input,
  Logging,
  LogLevel,
  MATROSKA,
  MP4,
  Output,
  type OutputFormat,
  QTFF,
  StreamTarget,
  type StreamTargetChunk,
  WEBM,
} from "mediabunny";

// It would print a warning for each unknown codec, also into a command's output.
Logging.level = LogLevel.Silent;

/** Returns undefined if the file is damaged or has an unknown format. */
export async function withInput<Result>(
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

/** An output without tags or a date. */
export function blobOutput(format: OutputFormat): { output: Output; written: () => Blob } {
  // The browser can keep a blob on disk, so a long video need not fit in memory.
  let written = new Blob();
  const write = ({ data, position }: StreamTargetChunk): void => {
    const gap = new Uint8Array(Math.max(0, position - written.size));
    const [before, after] = [written.slice(0, position), written.slice(position + data.length)];
    written = new Blob([before, gap, data, after]);
  };
  const target = new StreamTarget(new WritableStream({ write }), { chunked: true });
  const output = new Output({ format, target });
  output.setMetadataTags({ creationTime: null });
  return { output, written: () => written };
}
