/**
 * What a note said earlier, in the database: of each version a row that tells of it, and one with its text,
 * which is read when somebody looks. Nothing else holds this: entries may be gone, and documents forget what
 * was deleted. Who fills these rows has the engine (client/src/history).
 */
import type { VersionVector } from "../clock/version-vector.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Kv, Reading, Writing } from "./kv.ts";
import { stores } from "./stores.ts";

/** What a version says of itself. Its number grows from one to the next. */
export interface KeptVersion {
  /** Stays the same however the version is kept: the first update that made it. */
  readonly key: string;
  /** Whose updates made it out of the version before. */
  readonly by: readonly ReplicaId[];
  readonly fromMs: number;
  readonly toMs: number;
  readonly bytes: number;
  /** Of each replica the last entry whose update is in it. */
  readonly vector: VersionVector;
  /** Another device has kept it, and handed it on: what it tells is that one's word. */
  readonly from?: ReplicaId;
  /** Of one that the device was given: which letters there were by then, as a state vector of Yjs. */
  readonly clocks?: Uint8Array;
}

export interface VersionText {
  /** A JSON list of ProseMirror nodes. */
  readonly content: string;
  /** Who wrote its letters, in the order of reading: how many, and the place of their author in `authors`. */
  readonly authors: readonly ReplicaId[];
  readonly letters: readonly (readonly [count: number, author: number])[];
}

/** Letters that somebody moved, and who had written them: under whose and which ids they stand now. */
export interface MovedLetters {
  readonly client: number;
  readonly clock: number;
  readonly length: number;
  /** The client id under which they were written first. */
  readonly from: number;
}

export interface KeptVersions {
  /** Oldest first, by their numbers. */
  readonly versions: ReadonlyMap<number, KeptVersion>;
  readonly moved: readonly MovedLetters[];
}

export interface VersionChange {
  /** The number of the newest version that this is built on; 0 for none. */
  readonly after: number;
  readonly gone: readonly number[];
  /** Of versions whose text stays. */
  readonly told: ReadonlyMap<number, KeptVersion>;
  readonly added: readonly (KeptVersion & { readonly text: VersionText })[];
  readonly moved: readonly MovedLetters[];
}

const textsKey = "text";
const movedKey = "moved";

export const keptVersions = (kv: Kv, space: SpaceTag, note: DocumentId): Promise<KeptVersions> =>
  kv.read([stores.versions], async (tx) => ({
    versions: await versionsOf(tx, space, note),
    moved: ((await tx.get(stores.versions, [space, note, movedKey])) ??
      []) as readonly MovedLetters[],
  }));

export const versionText = (
  kv: Kv,
  space: SpaceTag,
  note: DocumentId,
  number: number,
): Promise<VersionText | undefined> =>
  kv.read([stores.versions], async (tx) => {
    return (await tx.get(stores.versions, [space, note, textsKey, number])) as
      | VersionText
      | undefined;
  });

/** False if another tab has kept versions meanwhile: then nothing has happened. */
export const changeVersions = (
  kv: Kv,
  space: SpaceTag,
  note: DocumentId,
  { after, gone, told, added, moved }: VersionChange,
): Promise<boolean> =>
  kv.write([stores.versions], "relaxed", async (tx: Writing) => {
    const newest = [...(await versionsOf(tx, space, note)).keys()].at(-1) ?? 0;
    if (newest !== after) return false;
    for (const number of gone) {
      tx.delete(stores.versions, [space, note, number]);
      tx.delete(stores.versions, [space, note, textsKey, number]);
    }
    for (const [number, version] of told) tx.put(stores.versions, [space, note, number], version);
    let number = after;
    for (const { text, ...version } of added) {
      number++;
      tx.put(stores.versions, [space, note, number], version);
      tx.put(stores.versions, [space, note, textsKey, number], text);
    }
    tx.put(stores.versions, [space, note, movedKey], moved);
    return true;
  });

/** A version with its text, or the number under which that is here. */
export type PlacedVersion = KeptVersion & { readonly text: VersionText | number };

/**
 * All versions of a note anew, oldest first: where some come in between, those behind them get other numbers.
 * @param after as in `VersionChange`; false as with `changeVersions`.
 */
export const placeVersions = (
  kv: Kv,
  space: SpaceTag,
  note: DocumentId,
  after: number,
  versions: readonly PlacedVersion[],
  moved: readonly MovedLetters[],
): Promise<boolean> =>
  kv.write([stores.versions], "relaxed", async (tx: Writing) => {
    const before = await versionsOf(tx, space, note);
    if (([...before.keys()].at(-1) ?? 0) !== after) return false;
    const texts = await Promise.all(
      versions.map(async ({ text }) =>
        typeof text === "number" ? tx.get(stores.versions, [space, note, textsKey, text]) : text,
      ),
    );
    for (const number of before.keys()) {
      tx.delete(stores.versions, [space, note, number]);
      tx.delete(stores.versions, [space, note, textsKey, number]);
    }
    for (const [at, { text: _, ...version }] of versions.entries()) {
      const number = after + 1 + at;
      tx.put(stores.versions, [space, note, number], version);
      tx.put(stores.versions, [space, note, textsKey, number], texts[at]);
    }
    tx.put(stores.versions, [space, note, movedKey], moved);
    return true;
  });

/** Numbers sort before text. */
async function versionsOf(
  tx: Reading,
  space: SpaceTag,
  note: DocumentId,
): Promise<ReadonlyMap<number, KeptVersion>> {
  const rows = await tx.range(stores.versions, {
    from: beginningWith(space, note).from,
    before: [space, note, ""],
  });
  return new Map(
    rows.map(({ key, value }) => [partOf<number>(key, 2), value as KeptVersion] as const),
  );
}
