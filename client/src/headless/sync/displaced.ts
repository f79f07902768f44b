/**
 * `skein sync` moves a file aside before it writes the next version. An editor's save can still end
 * up in that "displaced" file, so this merges such saves. A "base" is a file's last synced text.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { likeness } from "../../model/content/places.ts";
import { wordSet } from "./align.ts";
import { attempt, type Context } from "./context.ts";
import { asideOf, savingMs } from "./disk.ts";
import { superseded } from "./history.ts";
import type { Displaced, NoteRecord } from "./records.ts";

const likenessMin = 0.5;

/** The changes to a note's sync record once the text in `incoming` is in its file. */
export const written = (record: NoteRecord): Partial<NoteRecord> => ({
  ...superseded(record),
  base: record.incoming?.base,
  isSaved: false,
  identity: record.incoming?.identity,
  writtenMs: record.incoming?.writtenMs,
  stamp: undefined,
});

/** Completes a write that a crash interrupted, or finds out what became of it. */
export async function recoverWrite(context: Context, record: NoteRecord): Promise<void> {
  const { disk, records, isDryRun } = context;
  const { id, path, incoming, base } = record;
  if (incoming === undefined) return;
  const { staged, identity } = incoming;
  let isWritten =
    disk.owner === undefined
      ? disk.info(path)?.identity === identity
      : !disk.info(staged) || disk.hasOtherName(staged);
  if (!isWritten && disk.info(asideOf(staged))) {
    isWritten =
      !isDryRun && (await attempt(context, path, () => disk.place(staged, path))) === true;
    // A save has taken the path, before or after the new file was there. `baseOfSave` decides which.
    isWritten ||= ((await readRival(context, record)) ?? base?.text) !== base?.text;
  }
  records.update(id, { incoming: undefined, ...(isWritten && written(record)) });
}

/**
 * Reads a file that was saved while the path was empty. If it does not resemble the old file, as
 * after `>>`, returns undefined and drops the base, so that file and note are combined.
 */
export async function readRival(
  context: Context,
  { id, path, base }: NoteRecord,
): Promise<string | undefined> {
  const file = await attempt(context, path, () => context.disk.read(path, base?.text));
  if (file && likeness(wordSet(file.text), wordSet(base?.text ?? "")) >= likenessMin)
    return file.text;
  context.records.update(id, { base: undefined, earlier: undefined, version: undefined });
  return undefined;
}

/**
 * Merges the saves in a note's displaced files, and deletes those that nobody can write to any more.
 * @param merge resolves to true once the text is in the note.
 */
export async function checkDisplaced(
  context: Context,
  id: DocumentId,
  merge: (displaced: Displaced, text: string) => Promise<boolean>,
): Promise<void> {
  const { disk, records } = context;
  const { path = "", displaced = [] } = records.get(id) ?? {};
  for (const each of displaced) {
    const { aside, base, atMs } = each;
    const isOld = Math.abs(Date.now() - atMs) >= savingMs;
    // Check for writers before reading, or a last write could be missed.
    const isOpen = isOld && disk.hasWriter(aside);
    const outcome = await attempt(context, path, async () => {
      const file = await disk.read(aside, base.text);
      if (file === undefined) return "gone";
      if (file.text !== base.text && file.text !== "")
        return (await merge(each, file.text)) ? "kept" : undefined;
      if (!isOld || isOpen) return "kept";
      disk.remove(aside);
      return "gone";
    });
    if (outcome === "kept" || (outcome === undefined && isOpen)) continue;
    if (outcome === undefined) await keep(context, aside, path);
    records.update(id, {
      displaced: records.get(id)?.displaced?.filter((one) => one.aside !== aside),
    });
  }
}

/** A displaced file without a record cannot be compared with anything, so it goes to the trash. */
export async function keepUnrecorded(context: Context): Promise<void> {
  const { disk, records } = context;
  const known = new Set(
    records.all().flatMap(({ displaced = [] }) => displaced.map(({ aside }) => aside)),
  );
  for (const aside of disk.listAside().filter((each) => !known.has(each))) {
    if (disk.hasOtherName(aside)) disk.remove(aside);
    else await keep(context, aside, "Recovered.md");
  }
}

const keep = (context: Context, aside: string, path: string): Promise<void> =>
  attempt(context, path, () => {
    const copy = context.disk.trashPath(`overwritten/${path}`);
    if (context.disk.place(aside, copy)) context.onChange("keep overwritten text", copy);
  });
