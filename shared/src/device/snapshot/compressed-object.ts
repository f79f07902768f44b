/**
 * Compresses a snapshot's objects before they are encrypted (docs/protocol.md section 12.1).
 * Digests cover only the expanded bytes, so devices need not compress alike.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { Writer } from "../../bytes/writer.ts";
import { type Compression, expanded } from "./open-part.ts";

/** A relay sees an object's size. Padding hides small differences in how well its text compresses. */
const paddingBytes = 128;
/** A smaller object could save too little to be worth the work. */
const compressedFromBytes = 512;

/** `u32 length ‖ zlib stream ‖ zeros`. Undefined if that would not be smaller. */
export async function compressed(
  compression: Compression,
  plain: Uint8Array,
): Promise<Uint8Array | undefined> {
  const stream = plain.length < compressedFromBytes ? undefined : await compression.deflate(plain);
  if (stream === undefined) return undefined;
  const framed = new Writer(4 + stream.length).u32(stream.length).raw(stream).finish();
  const padded = new Uint8Array(Math.ceil(framed.length / paddingBytes) * paddingBytes);
  if (padded.length >= plain.length) return undefined;
  padded.set(framed);
  // Other members confirm only the digest, so nobody else would notice a faulty compressor.
  const restored = await expanded(compression, padded, plain.length);
  return restored !== undefined && equalBytes(restored, plain) ? padded : undefined;
}
