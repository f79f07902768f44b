/** Detects that a folder of `skein sync` was moved or copied, and adopts its stored records. */
import type { Kv } from "@skein/shared/device/kv.ts";
import { folderOf } from "../../model/import/vault-map.ts";
import { attempt, commit, type Context } from "./context.ts";
import { Disk } from "./disk.ts";
import { digestOf } from "./history.ts";
import { isLeftAlone } from "./ignored.ts";
import { locateFiles } from "./locate.ts";
import { isNotePath, titleOf } from "./paths.ts";
import type { Listing, NoteRecord } from "./records.ts";
import { rootsOf, tablesOf } from "./state.ts";

/** Call it only if this device was the last to sync the folder. */
export async function relocate(context: Context, kv: Kv): Promise<void> {
  const { disk, records, attachments, listing, space, isDryRun } = context;
  let from = disk.state.root;
  // Version 0.3.0 did not write the path into the folder.
  if (from === undefined && records.all().length === 0)
    from = likeliestRoot(await rootsOf(kv, space.tag), listing);
  if (from === undefined || from === disk.root) return;
  const old = tablesOf(kv, space.tag, from);
  await Promise.all([old.records.load(), old.attachments.load()]);
  if (old.records.all().length === 0) return;
  records.replaceAll(old.records.all().map((record) => ({ ...record, writtenMs: undefined })));
  attachments.replaceAll(old.attachments.all());
  const isCopy = new Disk(from).owner === disk.owner;
  if (isCopy) await rewind(context);
  if (isDryRun) return;
  await commit(context);
  await disk.writeState({ ...disk.state, root: disk.root });
  // Keep the old records if the original may still exist, perhaps on an unmounted drive.
  if (isCopy || countFiles(old.records.all(), listing, "same") === 0) return;
  for (const table of [old.records, old.attachments]) {
    table.replaceAll([]);
    await table.commit();
  }
}

const countFiles = (
  records: readonly NoteRecord[],
  { files }: Listing,
  kind: "same" | "named alike",
): number =>
  records.filter(
    ({ path, identity }) =>
      files.has(path) && (kind === "named alike" || files.get(path)?.identity === identity),
  ).length;

function likeliestRoot(
  roots: ReadonlyMap<string, readonly NoteRecord[]>,
  listing: Listing,
): string | undefined {
  const scores = Array.from(roots, ([root, records]) => ({
    root,
    score: countFiles(records, listing, "same") + countFiles(records, listing, "named alike"),
  }));
  return scores.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0]?.root;
}

/**
 * Rewinds the records to match a copied folder. The original may have been synced since the copy
 * was made, and what the copy lacks must not count as an edit.
 */
async function rewind(context: Context): Promise<void> {
  const { disk, records, listing } = context;
  const texts = new Map<string, string>();
  for (const path of [...listing.files.keys()].filter(isNotePath)) {
    const file = await attempt(context, path, () => disk.read(path));
    if (file) texts.set(path, file.text);
  }
  const all = records.all().filter(({ path }) => !isLeftAlone(listing, path));
  const located = locateFiles(all, listing, texts);
  for (const record of all) {
    const { id, base, pastTexts, lastEdit } = record;
    const path = located.get(id);
    if (path === undefined) {
      if (!record.gone) records.delete(id);
      continue;
    }
    records.update(id, { gone: undefined, version: undefined });
    if (path !== record.path) {
      const folders = folderOf(path).split("/").filter(Boolean);
      records.update(id, { path, place: { folders, title: titleOf(path) } });
    }
    const text = texts.get(path);
    if (base === undefined || text === undefined || text === base.text) continue;
    const { links, aliases } = base;
    if (pastTexts?.includes(digestOf(text)))
      records.update(id, { base: { text, links, aliases }, earlier: undefined });
    // Both have been edited, from an unknown version, so file and note are combined.
    else if (lastEdit && lastEdit.atMs > disk.claimedMs)
      records.update(id, { base: undefined, earlier: undefined });
  }
}
