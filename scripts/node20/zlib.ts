/** Stands in for `node:zlib`, which has no Zstandard before Node 22.15. Yjs rooms are stored in it. */
import zlib from "node:zlib";
import type { Zstd } from "@hpcc-js/wasm-zstd";

export * from "node:zlib";

const native: Partial<typeof zlib> = zlib;
let library: Zstd | undefined;

/** @public Must finish before a thread compresses. A top-level await here would break `require`. */
export async function loadZstd(): Promise<void> {
  if (native.zstdDecompress !== undefined) return;
  library ??= await (await import("@hpcc-js/wasm-zstd")).Zstd.load();
}

function loaded(): Zstd {
  if (library === undefined) throw new Error("Zstandard compression needs Node 22.15 or newer.");
  return library;
}

/** @public */
export const zstdCompressSync =
  native.zstdCompressSync ?? ((bytes: Uint8Array): Uint8Array => loaded().compress(bytes));

/** @public */
export const zstdDecompress =
  native.zstdDecompress ??
  ((bytes: Uint8Array, done: (error: unknown, result?: Uint8Array) => void): void => {
    loadZstd()
      .then(() => loaded().decompress(bytes))
      .then((result) => done(null, result), done);
  });
