/**
 * Decides which notes and Markdown files `skein sync` creates, moves and deletes, by comparing both
 * with the records of the last sync. Pure.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { hasReceived } from "./history.ts";
import { isLeftAlone } from "./ignored.ts";
import { locateFiles } from "./locate.ts";
import {
  directoriesFor,
  fold,
  freePath,
  isNotePath,
  isSamePlace,
  numberedPath,
  shortPath,
  titleOf,
  within,
} from "./paths.ts";
import type { Listing, NoteRecord, Place } from "./records.ts";

export interface ListedNote {
  readonly place: Place;
  readonly isTrashed: boolean;
}

export interface Observed {
  readonly records: readonly NoteRecord[];
  /** Oldest first. */
  readonly notes: ReadonlyMap<DocumentId, ListedNote>;
  readonly listing: Listing;
  /** The text of unknown files, and of the files of trashed notes. */
  readonly texts: ReadonlyMap<string, string>;
  /** Notes without a file that have changed since they had one. */
  readonly edited: ReadonlySet<DocumentId>;
  /** Notes trashed by a device that had not received their file's last edit. */
  readonly trashedUnseen: ReadonlySet<DocumentId>;
  /** Notes in the trash because they moved to another space. They are never restored. */
  readonly movedAway: ReadonlySet<DocumentId>;
  readonly erased: ReadonlySet<DocumentId>;
  /** Notes that were created after their author's removal or demotion, and have gone again. */
  readonly undone?: ReadonlySet<DocumentId>;
  /** Git may be what removed the missing files. */
  readonly isByGit: boolean;
  /** The paths of missing files that git may have removed although no commit deletes them. */
  readonly removedByGit?: ReadonlySet<string>;
  /** Write missing files again instead of trashing their notes. */
  readonly restores: boolean;
}

export type Step =
  | { readonly kind: "create note"; readonly path: string }
  | {
      readonly kind: "move note" | "trash note" | "restore note" | "trash file" | "forget";
      readonly id: DocumentId;
      readonly path: string;
      readonly hasFile: boolean;
    }
  | {
      /** `pair` gives a note its path. Its text is synced afterwards. */
      readonly kind: "pair" | "move file";
      readonly id: DocumentId;
      readonly path: string;
      readonly place: Place;
    };

/** Steps can lead to further ones, so plan again until there are none. */
export function plan(observed: Observed): Step[] {
  const { notes, listing, texts } = observed;
  const records = observed.records.filter(({ path }) => !isLeftAlone(listing, path));
  const located = locateFiles(records, listing, texts);
  const recorded = new Set(observed.records.map(({ id }) => id));
  const steps: Step[] = [];
  const moved: NoteRecord[] = [];
  for (const record of records) {
    const { id } = record;
    const kind = decide(record, located.get(id), observed);
    if (kind === "pair") recorded.delete(id);
    else if (kind === "move file") moved.push(record);
    else if (kind !== undefined)
      steps.push({ kind, id, path: located.get(id) ?? record.path, hasFile: located.has(id) });
  }

  const claimed = new Set(located.values());
  const unknown = new Set(
    [...listing.files.keys()].filter((path) => isNotePath(path) && !claimed.has(path)),
  );
  const spellings = new Map(Array.from(unknown, (path) => [fold(path), path]));
  const uses = new Map<string, number>();
  const count = (path: string, by: number): void =>
    void uses.set(fold(path), (uses.get(fold(path)) ?? 0) + by);
  const isTaken = (path: string): boolean => Boolean(uses.get(fold(path)));
  for (const path of [...claimed, ...listing.blocked, ...listing.directories]) count(path, 1);
  for (const step of steps) if (step.kind === "trash file" && step.hasFile) count(step.path, -1);
  const directoryOf = directoriesFor(observed.records, listing);

  // Twice, because one move can free the name that an earlier one wanted.
  for (const [turn, { id, path: oldPath, place: old }] of [...moved, ...moved].entries()) {
    const [from, place] = [located.get(id), notes.get(id)?.place];
    if (from === undefined || place === undefined) continue;
    count(from, -1);
    const directory = directoryOf(place.folders);
    const isUsed = (each: string): boolean => isTaken(each) || spellings.has(fold(each));
    const wanted =
      place.title === old.title
        ? numberedPath(within(directory, titleOf(oldPath)), oldPath.slice(-".md".length), isUsed)
        : freePath(directory, place.title, ".md", isUsed, listing);
    const path = listing.isIgnored(wanted) ? from : wanted;
    count(path, 1);
    if (path !== wanted) continue;
    located.set(id, path);
    if (turn < moved.length || path !== from) steps.push({ kind: "move file", id, path, place });
  }

  const unwritten = new Map(
    records.filter(({ base, gone }) => !base && !gone).map((record) => [record.id, record]),
  );
  for (const [id, { place, isTrashed }] of notes) {
    if (isTrashed || recorded.has(id)) continue;
    const directory = directoryOf(place.folders);
    const names = [within(directory, `${place.title}.md`), shortPath(directory, place.title)];
    const free = freePath(directory, place.title, ".md", isTaken, listing);
    const path = names.find((each) => unknown.has(each)) ?? spellings.get(fold(free)) ?? free;
    if (listing.isIgnored(path)) continue;
    unknown.delete(path);
    count(path, 1);
    const before = unwritten.get(id);
    if (before?.path !== path || !isSamePlace(before.place, place))
      steps.push({ kind: "pair", id, path, place });
  }
  for (const path of [...unknown].sort())
    if (texts.has(path)) steps.push({ kind: "create note", path });
  return steps;
}

function decide(
  record: NoteRecord,
  file: string | undefined,
  observed: Observed,
): Exclude<Step["kind"], "create note"> | undefined {
  const { notes, texts, edited, erased, undone, movedAway, trashedUnseen, restores } = observed;
  const { id, path, place, base, gone, unsent } = record;
  const note = notes.get(id);
  if (erased.has(id)) return file === undefined ? "forget" : "trash file";
  // An edited file stays, and then counts as a new one.
  if (undone?.has(id))
    return file && base && !gone && texts.get(file) === base.text ? "trash file" : "forget";
  // The note's creation was interrupted, or the list of notes is still arriving.
  if (note === undefined) return base === undefined ? "forget" : undefined;
  if (note.isTrashed) {
    if (file === undefined && !gone) return "trash file";
    if (movedAway.has(id)) return file === undefined ? undefined : "trash file";
    if (file === undefined)
      return gone === "deleted" && edited.has(id) ? "restore note" : undefined;
    if (!texts.has(file)) return undefined;
    const isEdited = unsent || trashedUnseen.has(id) || texts.get(file) !== base?.text;
    return gone || isEdited ? "restore note" : "trash file";
  }
  if (file === undefined) {
    const isUnseen = edited.has(id) || (observed.isByGit && hasReceived(record));
    const isKept = restores || isUnseen || observed.removedByGit?.has(path);
    return gone || !base || isKept ? "pair" : "trash note";
  }
  if (file !== path || gone) return "move note";
  return isSamePlace(place, note.place) ? undefined : "move file";
}
