/**
 * An export as one archive for whoever is at a browser. It grows in a `Blob`, which the browser keeps on its
 * disk: neither a film nor the whole need fit into memory.
 */
import { makeZip } from "client-zip";
import type { ExportTarget } from "../../runtime/api/transfer.ts";

interface Entry {
  readonly name: string;
  readonly input: string | Blob;
  readonly lastModified: Date;
}

/** @param folder in the archive, so that whoever unpacks it has one folder. */
export async function exportArchive<T>(
  folder: string,
  write: (target: ExportTarget) => Promise<T>,
): Promise<{ readonly archive: Blob; readonly exported: T }> {
  const entries = new TransformStream<Entry, Entry>();
  const writer = entries.writable.getWriter();
  const zipping = new Response(makeZip(valuesOf(entries.readable))).blob();
  // Whoever writes is told of it, too.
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

/** An archive cannot take back what it has begun: nothing goes in before all of it is there. */
async function blobOf(pieces: AsyncIterable<Uint8Array>): Promise<Blob> {
  const parts: Blob[] = [];
  for await (const piece of pieces) parts.push(new Blob([piece.slice()]));
  return new Blob(parts);
}

/** Not every browser goes through a stream by itself. */
async function* valuesOf<T>(stream: ReadableStream<T>): AsyncGenerator<T> {
  const reader = stream.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    yield value;
  }
}
