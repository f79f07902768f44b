/** Reads the files on disk and the space's notes, from which `skein sync` plans its steps. */
import { setTimeout as pause } from "node:timers/promises";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { attempt, type Context } from "./context.ts";
import { savingMs } from "./disk.ts";
import { isLeftAlone } from "./ignored.ts";
import { locateFiles } from "./locate.ts";
import { readNote, versionOf } from "./note-store.ts";
import { isNotePath } from "./paths.ts";
import type { ListedNote, Observed } from "./plan.ts";
import { Trashings } from "./trashings.ts";

/** A limit, because members control the depth of the tree. */
const depthMax = 100;

export function titlesTo(tree: NoteTree, id: DocumentId | undefined): string[] {
  const titles: string[] = [];
  for (let at = id; at !== undefined && titles.length < depthMax; at = tree.parentOf(at))
    titles.unshift(tree.get(at)?.title ?? "");
  return titles;
}

export const vanished = (root: string, what: string): SkeinError =>
  new SkeinError(
    "not-found",
    `${root} ${what}. Nothing was deleted. Put it back, or pass --restore to write the notes again.`,
  );

export async function observe(context: Context, restores: boolean): Promise<Observed> {
  const { space, disk } = context;
  const records = context.records.all();
  const located = await listAtRest(context, restores);
  const { listing } = context;
  const undone = await undoneNotes(context);
  const tree = space.catalog.tree.get();
  const notes = new Map<DocumentId, ListedNote>();
  for (const { id, kind, title } of tree.notes.toSorted((a, b) => a.createdMs - b.createdMs)) {
    if (kind === "folder") continue;
    notes.set(id, {
      place: { folders: titlesTo(tree, tree.parentOf(id)), title },
      isTrashed: tree.is("trashed", id),
    });
  }

  const settled = new Set(
    [...located].flatMap(([id, path]) => (tree.is("trashed", id) || undone.has(id) ? [] : [path])),
  );
  const texts = new Map<string, string>();
  const syncedTexts = new Map(records.map(({ path, base }) => [path, base?.text]));
  for (const path of listing.files.keys()) {
    if (!isNotePath(path) || settled.has(path)) continue;
    const file = await attempt(context, path, () => disk.read(path, syncedTexts.get(path)));
    if (file) texts.set(path, file.text);
  }

  const [edited, movedAway] = [new Set<DocumentId>(), new Set<DocumentId>()];
  const found = texts.size > 0 ? locateFiles(records, listing, texts) : located;
  const [trashings, trashedUnseen] = [new Trashings(space), new Set<DocumentId>()];
  for (const { id, path, base, gone, version, digest, lastEdit } of records) {
    const mayBeRestored = found.has(id)
      ? tree.is("trashed", id)
      : base && gone !== "trashed" && version !== (await versionOf(space, id));
    if (!mayBeRestored || !notes.has(id)) continue;
    const note = await attempt(context, path, () => readNote(space, id));
    if (note ? note.digest !== digest : !gone) edited.add(id);
    if (note?.hasMovedAway) movedAway.add(id);
    if (found.has(id) && lastEdit && space.core.mayWrite && !(await trashings.follow(id, lastEdit)))
      trashedUnseen.add(id);
  }
  const missing = records.flatMap(({ id, path, base, gone }) =>
    base && !gone && !found.has(id) && !isLeftAlone(listing, path) ? [path] : [],
  );
  const erased = space.catalog.deleted.get();
  return {
    records,
    notes,
    listing,
    texts,
    edited,
    movedAway,
    trashedUnseen,
    erased,
    undone,
    isByGit: context.git.hasRewritten,
    removedByGit: new Set(context.git.removedAmong(missing)),
    restores: restores || !space.core.mayWrite,
  };
}

/** The synced notes that the space lacks although every entry that counts is applied. */
async function undoneNotes({ space, records }: Context): Promise<Set<DocumentId>> {
  const { device, gate, tag } = space.core;
  const unlisted = (): DocumentId[] =>
    records.all().flatMap(({ id }) => (space.catalog.tree.get().get(id) ? [] : [id]));
  if (unlisted().length === 0 || (await device.store.isPartial(tag))) return new Set();
  const vector = space.core.vector.get();
  const unapplied = (await device.store.heads(tag)).flatMap(({ replica, to }) => {
    const seq = seqOf(vector, replica) + 1;
    return seq > to ? [] : [gate.passes({ replica, seq })];
  });
  await space.catalog.untilCurrent();
  const areLate = unapplied.length > 0 && unapplied.every((passage) => passage === "built on");
  return new Set(areLate && vector === space.core.vector.get() ? unlisted() : []);
}

/** Lists the files, waiting until missing ones have stayed away and no more are disappearing. */
async function listAtRest(context: Context, restores: boolean): Promise<Map<DocumentId, string>> {
  const { disk, space } = context;
  const records = context.records.all();
  const tree = space.catalog.tree.get();
  const written = records.filter(
    ({ id, base, gone }) => base && !gone && tree.get(id) && !tree.is("trashed", id),
  );
  for (let awaited = new Set<unknown>(); ; await pause(savingMs)) {
    const listing = disk.list((path) => context.records.at(path) !== undefined);
    context.listing = context.git.withoutAbsent(listing);
    const located = locateFiles(records, context.listing);
    const missing = written.filter(
      ({ id, path }) => !located.has(id) && !isLeftAlone(context.listing, path),
    );
    if (restores || context.git.hasMoved() || missing.length === 0) return located;
    if (missing.every((record) => awaited.has(record))) {
      if (![...context.listing.files.keys()].some(isNotePath))
        throw vanished(disk.root, disk.exists ? "has no notes any more" : "is missing");
      if (disk.owner === undefined)
        throw vanished(disk.root, "has lost files and its .skein folder");
      return located;
    }
    awaited = new Set(missing);
  }
}
