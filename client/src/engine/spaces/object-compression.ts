/**
 * Compresses a snapshot's objects before they are encrypted (docs/protocol.md section 12.1).
 * Digests cover only the expanded bytes, so devices need not compress alike.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";

/** A relay sees an object's size. Padding hides small differences in how well its text compresses. */
const paddingBytes = 128;
/** A smaller object could save too little to be worth the work. */
const compressedFromBytes = 512;

/** `u32 length ‖ zlib stream ‖ zeros`. Undefined if that would not be smaller. */
export async function compress(plain: Uint8Array): Promise<Uint8Array | undefined> {
  if (plain.length < compressedFromBytes) return undefined;
  const stream = await transform(new CompressionStream("deflate"), plain, plain.length);
  if (stream === undefined) return undefined;
  const framed = new Writer(4 + stream.length).u32(stream.length).raw(stream).finish();
  const padded = new Uint8Array(Math.ceil(framed.length / paddingBytes) * paddingBytes);
  if (padded.length >= plain.length) return undefined;
  padded.set(framed);
  // Other members confirm only the digest, so nobody else would notice a faulty compressor.
  const restored = await expand(padded, plain.length);
  return restored !== undefined && equalBytes(restored, plain) ? padded : undefined;
}

/** Undefined unless the bytes expand to exactly `size`. It stops there. */
export async function expand(bytes: Uint8Array, size: number): Promise<Uint8Array | undefined> {
  if (bytes.length < 4) return undefined;
  const stream = bytes.subarray(4, 4 + new Reader(bytes).u32());
  const plain = await transform(new DecompressionStream("deflate"), stream, size);
  return plain?.length === size ? plain : undefined;
}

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
