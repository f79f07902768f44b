/**
 * Keeps files that other notes use when a note is erased. A copied or pasted file has its key only
 * in the note that it was first added to.
 */
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { type ChannelFile, filesBefore } from "@skein/shared/read-models/file-rows.ts";
import { filesWithChunks } from "@skein/shared/read-models/file-search.ts";
import { readStoredVersions, versionText } from "@skein/shared/read-models/version-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { NoteFiles } from "../files/note-files.ts";
import { isProgramDocument } from "../notes/program-documents.ts";

/** The largest limit that IndexedDB accepts. */
const rowsMax = 0xffff_ffff;
const appliedMsMax = 10_000;

export async function filesOf(
  { device, tag }: SpaceCore,
  documents: readonly DocumentId[],
): Promise<ChannelFile[]> {
  if (documents.length === 0) return [];
  const lists = await device.kv.read([stores.files], (tx) =>
    Promise.all(
      [...new Set(documents)].sort().map(async (channel) => {
        const newestFirst = await filesBefore(tx, tag, channel, undefined, rowsMax);
        return newestFirst.reverse().map((placed) => ({ ...placed, channel }));
      }),
    ),
  );
  return lists.flat();
}

/** The documents that are not deleted, each with the number of its last update. */
export async function remainingNotes(core: SpaceCore): Promise<Map<DocumentId, number>> {
  const deleted = new Set(core.rules.deletions.notesAt("confirm", "erase"));
  const tails = await core.device.models.tails(core.tag);
  const remaining = tails.filter(
    ({ document }) => !core.isCatalog(document) && !deleted.has(document),
  );
  return new Map(remaining.map(({ document, upTo }) => [document, upTo]));
}

/**
 * Attaches each file to a remaining note whose text or history refers to it. If that note is
 * deleted, the file is passed on again.
 */
export const keepSharedFiles = (core: SpaceCore, going: readonly ChannelFile[]): Promise<void> =>
  handOver(core, going, async (note, files) => {
    const names = `${await namesInUpdates(core, note)} ${await namesInVersions(core, note)}`;
    return files.filter(({ file }) => names.includes(nameOfObject(file.object)));
  });

/** Attaches each file, unless it has another key, to the first remaining note that uses it. */
export async function handOver(
  core: SpaceCore,
  going: readonly ChannelFile[],
  usedBy: (note: DocumentId, files: readonly ChannelFile[], upTo: number) => Promise<ChannelFile[]>,
): Promise<void> {
  if (going.length === 0 || !core.mayWrite) return;
  const notes = await remainingNotes(core);
  const keys = new Set(going.map(orderKey));
  const files = new Map(going.map((placed) => [nameOfObject(placed.file.object), placed]));
  const firstChunks = going.flatMap(({ file }) => file.object.chunks.slice(0, 1));
  for (const placed of await filesWithChunks(core.device.kv, core.tag, firstChunks)) {
    if (notes.has(placed.channel) && !keys.has(orderKey(placed)))
      files.delete(nameOfObject(placed.file.object));
  }
  for (const [note, upTo] of notes) {
    if (files.size === 0) break;
    for (const { file } of await usedBy(note, [...files.values()], upTo)) {
      // A program's document is never erased, so it would keep the file forever.
      if (await isProgramDocument(core, note)) break;
      await new NoteFiles(core, note).attach([file]);
      files.delete(nameOfObject(file.object));
    }
  }
  const head = core.head.get();
  await core.untilApplied(head, appliedMsMax);
  if (!core.hasApplied(head))
    // Untranslated: an error for programs.
    throw new Error("Shared files are not saved yet.");
}

/**
 * Every stored format contains file names as plain hexadecimal text, so no document needs to be
 * loaded.
 */
const namesIn = (texts: readonly string[]): string =>
  texts.flatMap((text) => text.match(/[0-9a-f]{64,}/gu) ?? []).join();

/** The files in a note's text and named versions, and those that its stored updates have removed. */
export async function namesInUpdates(
  { device: { models }, tag }: SpaceCore,
  note: DocumentId,
): Promise<string> {
  const { snapshot, updates } = await models.document(tag, note);
  const named = await models.operations(tag, note);
  const decoder = new TextDecoder();
  const all = [snapshot?.bytes, ...[...updates, ...named].map(({ payload }) => payload)];
  return namesIn(all.map((bytes) => decoder.decode(bytes)));
}

export async function namesInVersions(
  { device: { kv }, tag }: SpaceCore,
  note: DocumentId,
): Promise<string> {
  const texts: string[] = [];
  for (const number of (await readStoredVersions(kv, tag, note)).versions.keys())
    texts.push((await versionText(kv, tag, note, number))?.content ?? "");
  return namesIn(texts);
}
