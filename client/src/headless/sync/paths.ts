/** Chooses file paths for notes that are valid on disk, and distinct even ignoring case. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { fileNames } from "../../model/export/file-names.ts";
import { nameOf } from "../../model/import/vault-map.ts";
import type { Listing, NoteRecord, Place } from "./records.ts";

export const fold = (path: string): string => path.normalize("NFC").toLowerCase();
export const isNotePath = (path: string): boolean => /\.md$/iu.test(path);
export const titleOf = (path: string): string => nameOf(path).slice(0, -".md".length);
export const within = (directory: string, name: string): string =>
  directory === "" ? name : `${directory}/${name}`;
export const isSamePlace = (a: Place, b: Place): boolean =>
  a.title === b.title && JSON.stringify(a.folders) === JSON.stringify(b.folders);

/** `a`, `a/b` and `a/b/c` for `a/b/c`. */
export const stepsTo = (path: string): string[] =>
  path === "" ? [] : path.split("/").map((_, at, parts) => parts.slice(0, at + 1).join("/"));

/** Leaves room for a number and an ending in the 255 bytes that a name may have. */
const nameBytesMax = 238;

type NameRules = Pick<Listing, "hasWindowsRules">;

/** The title itself if it is a visible name that the folder allows. Without a folder, every system must allow it. */
export function safeName(title: string, folder?: NameRules): string {
  const short = fileNames()(title);
  const isUnsafe = /^\.|^\s*$|[\p{Cc}\p{Cs}\p{Bidi_Control}/\\]/u.test(title);
  if (isUnsafe || Buffer.byteLength(title) > nameBytesMax) return short;
  const isPortable =
    !/[<>:"|?*]|[. ]$/u.test(title) && title.replaceAll(/\s+/gu, " ").startsWith(short);
  return isPortable || folder?.hasWindowsRules() === false ? title : short;
}

/** The path that an export, or version 0.3.0, gives a note. */
export const shortPath = (directory: string, title: string): string =>
  within(directory, `${fileNames()(title)}.md`);

export function numberedPath(
  base: string,
  ending: string,
  isTaken: (path: string) => boolean,
): string {
  for (let number = 1; ; number++) {
    const path = `${number === 1 ? base : `${base} ${number}`}${ending}`;
    if (!isTaken(path)) return path;
  }
}

export const freePath = (
  directory: string,
  title: string,
  ending: string,
  isTaken: (path: string) => boolean,
  folder?: NameRules,
): string => numberedPath(within(directory, safeName(title, folder)), ending, isTaken);

/** Some systems limit the length of a path. */
const depthMax = 12;

/** Maps a chain of note folder titles to a directory. An existing one keeps its exact name. */
export function directoriesFor(
  records: readonly NoteRecord[],
  listing: Listing,
): (folders: readonly string[]) => string {
  const known = new Map<string, string>([["[]", ""]]);
  for (const { path, place, gone } of records) {
    const steps = stepsTo(path).slice(0, -1);
    if (gone || steps.length !== place.folders.length) continue;
    for (const [at, step] of steps.entries())
      known.set(JSON.stringify(place.folders.slice(0, at + 1)), step);
  }
  const spellings = new Map(Array.from(listing.directories, (path) => [fold(path), path]));
  const names = new Set(Array.from(listing.directories, nameOf));
  const taken = new Set([...listing.files.keys(), ...listing.blocked].map(fold));
  const directoryOf = (folders: readonly string[]): string =>
    getOrInsert(known, JSON.stringify(folders), () => {
      const [above, title = ""] = [directoryOf(folders.slice(0, -1)), folders.at(-1)];
      if (listing.directories.has(within(above, title))) return within(above, title);
      if (folders.length > depthMax) return above;
      // A directory that moves keeps its name.
      const name = names.has(title) ? title : safeName(title, listing);
      const isTaken = (each: string): boolean => taken.has(fold(each)) || isNotePath(each);
      const path = numberedPath(within(above, name), "", isTaken);
      return getOrInsert(spellings, fold(path), () => path);
    });
  return directoryOf;
}
