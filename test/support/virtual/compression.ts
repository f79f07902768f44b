/** Compression streams in the `deflate` format that do not use the thread pool. */
import { AsyncLocalStorage } from "node:async_hooks";
import { deflateSync, inflateSync } from "node:zlib";

/** Even a synchronous call creates a zlib handle, which vitest-run.ts would take for pending work. */
const outsideTest = AsyncLocalStorage.snapshot();

const withoutThreads = (real: typeof CompressionStream, convert: (bytes: Buffer) => Buffer) =>
  new Proxy(real, {
    construct(target, [format]: [CompressionFormat]) {
      if (format !== "deflate") return new target(format);
      const chunks: Uint8Array[] = [];
      return new TransformStream<Uint8Array, Uint8Array>({
        transform: (chunk) => void chunks.push(chunk),
        flush: (controller) => controller.enqueue(outsideTest(convert, Buffer.concat(chunks))),
      });
    },
  });

export const virtualCompression = {
  CompressionStream: withoutThreads(CompressionStream, deflateSync),
  DecompressionStream: withoutThreads(DecompressionStream, inflateSync),
};
