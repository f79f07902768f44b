/**
 * Builds an export as a zip archive in the browser. The archive is streamed into a `Blob`, which
 * the browser can store on disk, so neither a large file nor the whole export has to fit in memory.
 */
import type { ExportTarget } from "../../runtime/api/transfer.ts";
import { createZip } from "../../model/export/zip-writer.ts";

/** @param folder the archive's only top-level folder. */
export async function exportArchive<T>(
  folder: string,
  write: (target: ExportTarget) => Promise<T>,
): Promise<{ readonly archive: Blob; readonly exported: T }> {
  const zip = createZip();
  const exported = await write({
    write: async (path, bytes) =>
      zip.add(`${folder}/${path}`, typeof bytes === "string" ? bytes : await blobOf(bytes)),
  });
  return { archive: await zip.close(), exported };
}

/** Reads a whole file first, because a partly written zip entry cannot be undone. */
async function blobOf(chunks: AsyncIterable<Uint8Array>): Promise<Blob> {
  const parts: Blob[] = [];
  for await (const chunk of chunks) parts.push(new Blob([chunk.slice()]));
  return new Blob(parts);
}
