/**
 * Builds an export as a zip archive in the browser. The archive is streamed into a `Blob`, which
 * the browser can store on disk, so neither a large file nor the whole export has to fit in memory.
 */
import { makeZip } from "client-zip";
import type { ExportTarget } from "../../runtime/api/transfer.ts";

interface Entry {
  readonly name: string;
  readonly input: string | Blob;
  readonly lastModified: Date;
}

/** @param folder the archive's only top-level folder. */
export async function exportArchive<T>(
  folder: string,
  write: (target: ExportTarget) => Promise<T>,
): Promise<{ readonly archive: Blob; readonly exported: T }> {
  const entries = new TransformStream<Entry, Entry>();
  const writer = entries.writable.getWriter();
  const zipping = new Response(makeZip(valuesOf(entries.readable))).blob();
  // The error also reaches the caller through the writer.
  zipping.catch(() => {});
  const lastModified = new Date();
  try {
    const exported = await write({
      async write(path, bytes) {
        const input = typeof bytes === "string" ? bytes : await blobOf(bytes);
        await writer.write({ name: `${folder}/${path}`, input, lastModified });
      },
    });
    await writer.close();
    return { archive: await zipping, exported };
  } catch (error) {
    await writer.abort(error).catch(() => {});
    throw error;
  }
}

/** Reads a whole file first, because a partly written zip entry cannot be undone. */
async function blobOf(chunks: AsyncIterable<Uint8Array>): Promise<Blob> {
  const parts: Blob[] = [];
  for await (const chunk of chunks) parts.push(new Blob([chunk.slice()]));
  return new Blob(parts);
}

/** Some browsers do not support async iteration over streams. */
async function* valuesOf<T>(stream: ReadableStream<T>): AsyncGenerator<T> {
  const reader = stream.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    yield value;
  }
}
