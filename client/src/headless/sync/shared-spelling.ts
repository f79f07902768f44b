/**
 * Decides which of a Markdown file's formatting choices (its "spelling", see spelling.ts) `skein
 * sync` stores in the note for other synced folders, and which it adopts. Pure.
 */
import {
  digestOf,
  isPlain,
  listIn,
  refersBeyond,
  shapesIn,
  similarKeys,
  type Spelling,
} from "./spelling.ts";

/** Undefined deletes an entry. */
export type SpellingChanges = ReadonlyMap<string, string | undefined>;

/** The target of an address as typed. */
export interface SharedLink {
  /** The id of a note or an attachment. */
  readonly id: string;
  /** The address was the target's relative path. */
  readonly isExact: boolean;
  /** An attachment's directory, relative to the synced folder. */
  readonly directory: string | undefined;
}

/** The key for the encoding and line ending (`formOf`) of the note's first file. */
export const formKey = "form";

/** A value must fit into one log entry. */
const valueBytesMax = 40_000;

export const linkEntry = (key: string, link: SharedLink): [string, string] => [
  `link ${digestOf(key)}`,
  JSON.stringify([link.id, link.isExact, link.directory]),
];

function linkIn(value: string | undefined): SharedLink | undefined {
  const [id, isExact, directory] = listIn(value);
  if (typeof id !== "string") return undefined;
  return {
    id,
    isExact: isExact === true,
    directory: typeof directory === "string" ? directory : undefined,
  };
}

export const sharedLink = (shared: Spelling, key: string): SharedLink | undefined =>
  shared.size === 0 ? undefined : linkIn(shared.get(`link ${digestOf(key)}`));

/** The directory of each attachment in the folder that it came from. */
export const directoriesIn = (shared: Spelling): Map<string, string> =>
  new Map(
    [...shared].flatMap(([key, value]) => {
      const link = key.startsWith("link ") ? linkIn(value) : undefined;
      return link?.directory === undefined ? [] : [[link.id, link.directory]];
    }),
  );

export interface Save {
  /** The file's spelling before and after the save. */
  readonly before: Spelling;
  readonly after: Spelling;
  /** The shared spelling that `before` was written with. */
  readonly seen: Spelling;
  /** Version 0.3 synced the file, so other folders may spell its passages differently. */
  readonly hasOwnSpelling: boolean;
}

/**
 * Shares only the passages that the save changed, those that have been edited in the app since, and
 * those whose stored entry refers to text that has changed.
 */
export function changesOf(save: Save, shared: Spelling): SpellingChanges {
  const { before, after, seen, hasOwnSpelling } = save;
  const isOutdated = (key: string): boolean => seen.has(key) && !after.has(key) && key !== formKey;
  const unshared = shapesIn(after, (key) => shared.size + before.size > 0 && !shared.has(key));
  const successors = similarKeys(unshared, shapesIn(shared, isOutdated));
  const own = similarKeys(
    unshared,
    shapesIn(before, (key) => hasOwnSpelling && !after.has(key) && !isPlain(before.get(key) ?? "")),
  );
  const changes = new Map<string, string | undefined>();
  for (const key of shared.keys()) if (isOutdated(key)) changes.set(key, undefined);
  for (const [key, value] of after) {
    const isChanged = before.get(key) !== value && !own.has(key);
    const isImplied = isPlain(value) && !before.has(key) && !shared.has(key);
    const isNewLink = key.startsWith("link ") && !shared.has(key);
    const isBroken = refersBeyond(shared.get(key), after);
    if (
      (isChanged || isNewLink || isBroken || successors.has(key)) &&
      !isImplied &&
      shared.get(key) !== value
    )
      changes.set(key, Buffer.byteLength(value) > valueBytesMax ? undefined : value);
  }
  return changes;
}

export function withChanges(spelling: Spelling, changes: SpellingChanges): Spelling {
  const changed = new Map(spelling);
  for (const [key, value] of changes) {
    if (value === undefined) changed.delete(key);
    else changed.set(key, value);
  }
  return changed;
}

export const differences = (before: Spelling, after: Spelling): SpellingChanges =>
  new Map(
    [...before.keys(), ...after.keys()].flatMap((key) =>
      before.get(key) === after.get(key) ? [] : [[key, after.get(key)]],
    ),
  );
