/** Compression streams in the `deflate` format that do not use the thread pool. */
import { deflateSync, inflateSync } from "node:zlib";

const withoutThreads = (real: typeof CompressionStream, convert: (bytes: Buffer) => Buffer) =>
  new Proxy(real, {
    construct(target, [format]: [CompressionFormat]) {
      if (format !== "deflate") return new target(format);
      const chunks: Uint8Array[] = [];
      return new TransformStream<Uint8Array, Uint8Array>({
        transform: (chunk) => void chunks.push(chunk),
        flush: (controller) => controller.enqueue(convert(Buffer.concat(chunks))),
      });
    },
  });

export const virtualCompression = {
  CompressionStream: withoutThreads(CompressionStream, deflateSync),
  DecompressionStream: withoutThreads(DecompressionStream, inflateSync),
};
