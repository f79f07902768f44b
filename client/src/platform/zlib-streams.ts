/** Compresses and expands with the streams that browsers and Node provide. */
import type { Compression } from "@skein/shared/device/snapshot/open-part.ts";

export const zlibStreams: Compression = {
  deflate: (plain) => transform(new CompressionStream("deflate"), plain, plain.length),
  inflate: (stream, bytesMax) => transform(new DecompressionStream("deflate"), stream, bytesMax),
};

/** A browser expands each slice at once, by up to a thousand times. */
const sliceBytes = 16_384;

/** Undefined if the input is invalid, or the output exceeds `bytesMax`. */
async function transform(
  through: CompressionStream | DecompressionStream,
  input: Uint8Array,
  bytesMax: number,
): Promise<Uint8Array | undefined> {
  const output = new Uint8Array(bytesMax);
  let [read, written] = [0, 0];
  const source = new ReadableStream<BufferSource>({
    pull(controller) {
      if (read >= input.length) return controller.close();
      controller.enqueue(input.slice(read, read + sliceBytes));
      read += sliceBytes;
    },
  });
  const sink = new WritableStream<Uint8Array>({
    write(bytes) {
      // Throws beyond the end, which cancels the stream.
      output.set(bytes, written);
      written += bytes.length;
    },
  });
  try {
    await source.pipeThrough(through).pipeTo(sink);
    return output.subarray(0, written);
  } catch {
    return undefined;
  }
}
