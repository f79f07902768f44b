/** Deletes what permanently deleted notes have left in the synced folder. */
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

/** Deletes the files that the sync downloaded for these notes, unless edited or in another note. */
export async function purgeDownloads(
  context: Context,
  deleted: readonly NoteRecord[],
): Promise<void> {
  const { disk, attachments, listing, records } = context;
  if (deleted.length === 0) return;
  const ids = new Set(deleted.map(({ id }) => id));
  const others = records.all().filter(({ id }) => !ids.has(id));
  const used = new Set(others.flatMap(filesOf));
  for (const id of deleted.flatMap(filesOf).filter((each) => !used.has(each))) {
    const record = attachments.get(id);
    if (!record?.isDownloaded || disk.info(record.path) === undefined) continue;
    const { path, hash } = record;
    await attempt(context, path, async () => {
      if ((await disk.hash(path)) !== hash) return;
      disk.purge(path);
      listing.files.delete(path);
      attachments.delete(id);
      context.onChange("delete file", path);
    });
  }
}

const filesOf = ({ base }: NoteRecord): readonly string[] =>
  [...(base?.links.values() ?? [])].flatMap((found) =>
    typeof found === "object" && found.kind === "file" ? found.file.file : [],
  );

const syncedDigests = ({ base, unsent, pastTexts = [] }: NoteRecord): readonly string[] =>
  base === undefined || unsent ? pastTexts : [digestOf(base.text), ...pastTexts];
