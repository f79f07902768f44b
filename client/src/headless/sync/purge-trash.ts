/** Deletes what permanently deleted notes have left in the synced folder. */
import { NoteFiles } from "../../runtime/files/note-files.ts";
import { attempt, type Context } from "./context.ts";
import { digestOf } from "./history.ts";
import { isNotePath } from "./paths.ts";
import type { NoteRecord } from "./records.ts";

/**
 * A copy is recognised by its text, because an editor may have put it there, under any name. A file
 * with an edit that never left this device stays.
 */
export async function purgeTrash(context: Context, deleted: readonly NoteRecord[]): Promise<void> {
  const { disk, onChange } = context;
  if (deleted.length === 0) return;
  const digests = new Set(deleted.flatMap(syncedDigests));
  const paths = new Set(deleted.map(({ path }) => `.trash/${path}`));
  for (const path of disk.listTrash().filter(isNotePath)) {
    // A file that cannot be read as a note is not a copy of one.
    const file = await disk.read(path).catch(() => undefined);
    if (file === undefined || !digests.has(digestOf(file.text))) continue;
    // All blank notes are alike.
    if (file.text.trim() === "" && !paths.has(path)) continue;
    await attempt(context, path, () => {
      disk.purge(path);
      onChange("delete file", path);
    });
  }
}

/** Deletes the files that the sync downloaded for these notes, if unchanged and erased in the space. */
export async function purgeDownloads(
  context: Context,
  deleted: readonly NoteRecord[],
): Promise<void> {
  const { disk, attachments, listing, space } = context;
  for (const { id: note, base } of deleted) {
    for (const found of base?.links.values() ?? []) {
      const isFile = typeof found === "object" && found.kind === "file";
      const record = isFile ? attachments.get(found.file.file) : undefined;
      if (!record?.isDownloaded || disk.info(record.path) === undefined) continue;
      const { id, path, hash } = record;
      if ((await new NoteFiles(space.core, note).find(id)) !== undefined) continue;
      await attempt(context, path, async () => {
        if ((await disk.hash(path)) !== hash) return;
        disk.purge(path);
        listing.files.delete(path);
        attachments.delete(id);
        context.onChange("delete file", path);
      });
    }
  }
}

const syncedDigests = ({ base, unsent, pastTexts = [] }: NoteRecord): readonly string[] =>
  base === undefined || unsent ? pastTexts : [digestOf(base.text), ...pastTexts];
