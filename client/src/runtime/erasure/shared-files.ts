/**
 * Keeps files that other notes use when a note is erased. A copied or pasted file has its key only
 * in the note that it was first added to.
 */
import { nameOfObject } from "@skein/shared/crypto/sealed-object.ts";
import { type ChannelFile, filesAfter } from "@skein/shared/read-models/file-rows.ts";
import { readStoredVersions, versionText } from "@skein/shared/read-models/version-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { NoteFiles } from "../files/note-files.ts";

/** The largest limit that IndexedDB accepts. */
const rowsMax = 0xffff_ffff;
const appliedMsMax = 10_000;

export async function filesOf(
  { device, tag }: SpaceCore,
  documents: readonly DocumentId[],
): Promise<ChannelFile[]> {
  if (documents.length === 0) return [];
  const wanted = new Set(documents);
  const all = await device.kv.read([stores.files], (tx) => filesAfter(tx, tag, undefined, rowsMax));
  return all.filter(({ channel }) => wanted.has(channel));
}

/**
 * Attaches each file to a remaining note whose text or history refers to it. If that note is
 * deleted, the file is passed on again.
 */
export async function keepSharedFiles(
  core: SpaceCore,
  going: readonly ChannelFile[],
): Promise<void> {
  if (going.length === 0 || !core.mayWrite) return;
  const deleted = new Set(core.rules.deletions.notesAt("confirm", "erase"));
  const notes = (await core.device.models.tails(core.tag))
    .map(({ document }) => document)
    .filter((note) => note !== core.documents.catalog && !deleted.has(note));
  const files = new Map(going.map(({ file }) => [nameOfObject(file.object), file]));
  for (const { file } of await filesOf(core, notes)) files.delete(nameOfObject(file.object));
  for (const note of notes) {
    if (files.size === 0) break;
    const names = await fileNamesIn(core, note);
    for (const [name, file] of files) {
      if (!names.includes(name)) continue;
      // A program's document is never erased, so it would keep the file forever.
      const { isProgramDocument } = await import("../notes/program-documents.ts");
      if (await isProgramDocument(core, note)) break;
      await new NoteFiles(core, note).attach([file]);
      files.delete(name);
    }
  }
  const head = core.head.get();
  await core.untilApplied(head, appliedMsMax);
  if ((core.vector.get().get(core.log) ?? 0) < head)
    // Untranslated: an error for programs.
    throw new Error("Shared files are not saved yet.");
}

/**
 * Every stored format contains file names as plain hexadecimal text, so no document needs to be
 * loaded.
 */
async function fileNamesIn(
  { device: { kv, models }, tag }: SpaceCore,
  note: DocumentId,
): Promise<string> {
  const { snapshot, updates } = await models.document(tag, note);
  const named = await models.operations(tag, note);
  const decoder = new TextDecoder();
  const texts = [snapshot?.bytes, ...[...updates, ...named].map(({ payload }) => payload)].map(
    (bytes) => decoder.decode(bytes),
  );
  for (const number of (await readStoredVersions(kv, tag, note)).versions.keys())
    texts.push((await versionText(kv, tag, note, number))?.content ?? "");
  return texts.flatMap((text) => text.match(/[0-9a-f]{64,}/gu) ?? []).join();
}
