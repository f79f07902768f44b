/**
 * The files that a device has something of: sealed pieces as they travel, so that what came in part goes on
 * where it stopped, what a relay has lost is brought again, and other devices can be given any of it.
 *
 * Invariant: pieces are put in order, so a file is here up to a piece, and from there on it is not.
 */
import { nameOfObject } from "../chat/file.ts";
import type { Blob, ObjectRef } from "../crypto/sealed-object.ts";
import type { BlobId, SpaceTag } from "../id/id.ts";
import type { BlobShelf } from "../sync/blob-line.ts";
import { beginningWith } from "./key.ts";
import type { Kv } from "./kv.ts";
import { stores } from "./stores.ts";

/** @public */
export { outgoingFiles } from "./outgoing-files.ts";

/** A row of `keptFiles`. */
export interface KeptFile {
  readonly object: ObjectRef;
  /**
   * `chosen`: for a message that is not sent yet. `coming`: in part. `shared`: whole, and another device has
   * told that it has all of it as well.
   */
  readonly as: "chosen" | "coming" | "whole" | "shared";
  /** When it was last put or looked at. */
  readonly atMs: number;
}

/** Pieces that are put together while a file is being chosen. */
export const partPieces = 4;

export const isWhole = (kept: KeptFile | undefined): boolean =>
  kept !== undefined && kept.as !== "coming";

export class FileShelf {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    this.#kv = kv;
    this.#space = space;
  }

  piece(id: BlobId): Promise<Uint8Array | undefined> {
    return this.#kv.read([stores.pieces], async (tx) => {
      return (await tx.get(stores.pieces, [this.#space, id])) as Uint8Array | undefined;
    });
  }

  /** The next pieces of a file, in order. Relaxed: those that a power cut takes are fetched again. */
  async put(pieces: readonly Blob[]): Promise<void> {
    await this.#kv.write([stores.pieces], "relaxed", async (tx) => {
      for (const { id, bytes } of pieces) tx.put(stores.pieces, [this.#space, id], bytes);
    });
  }

  /**
   * The next `partPieces` of a file that is being chosen, while there are more. Each part has a row until all
   * are here: what nobody finishes is known, and goes with what was chosen and never sent.
   */
  async putPart(pieces: readonly Blob[], atMs: number): Promise<void> {
    const chunks = pieces.map(({ id }) => id);
    const part: KeptFile = { object: { ...nothing, chunks }, as: "chosen", atMs };
    await this.#kv.write([stores.keptFiles, stores.pieces], "relaxed", async (tx) => {
      for (const { id, bytes } of pieces) tx.put(stores.pieces, [this.#space, id], bytes);
      tx.put(stores.keptFiles, [this.#space, nameOfObject(part.object)], part);
    });
  }

  /** All of it is here with the last pieces. Strict. */
  async keepChosen(object: ObjectRef, last: readonly Blob[], atMs: number): Promise<void> {
    await this.#kv.write([stores.keptFiles, stores.pieces], "strict", async (tx) => {
      for (const { id, bytes } of last) tx.put(stores.pieces, [this.#space, id], bytes);
      for (const part of partsOf(object)) {
        tx.delete(stores.keptFiles, [this.#space, nameOfObject(part)]);
      }
      const kept: KeptFile = { object, as: "chosen", atMs };
      tx.put(stores.keptFiles, [this.#space, nameOfObject(object)], kept);
    });
  }

  /** Somebody has thought better of it before all were. */
  async dropParts(object: Pick<ObjectRef, "chunks">): Promise<void> {
    for (const part of partsOf(object)) await this.drop(part, "chosen");
  }

  /** All pieces of one file, asked for together, unless all of them are here. */
  async lacking(pieces: readonly BlobId[]): Promise<readonly BlobId[]> {
    if (pieces.length === 0) return [];
    return isWhole(await this.kept(nameOfObject({ chunks: pieces }))) ? [] : pieces;
  }

  /**
   * How many pieces of it are here, from the first one on. Each is looked for: later ones may be another file's.
   * @param known so many were found before.
   */
  async heldPieces({ chunks }: Pick<ObjectRef, "chunks">, known: number): Promise<number> {
    let held = known;
    for (const id of chunks.slice(known)) {
      if ((await this.piece(id)) === undefined) break;
      held++;
    }
    return held;
  }

  /** A piece is missing, or is not what it was: from there on it is to come again. The others may be another file's. */
  async spoilt(object: ObjectRef, piece: BlobId, atMs: number): Promise<void> {
    const name = [this.#space, nameOfObject(object)];
    const scope = [stores.keptFiles, stores.outgoing, stores.pieces];
    await this.#kv.write(scope, "relaxed", async (tx) => {
      tx.delete(stores.pieces, [this.#space, piece]);
      tx.delete(stores.outgoing, name);
      if ((await tx.get(stores.keptFiles, name)) === undefined) return;
      tx.put(stores.keptFiles, name, { object, as: "coming", atMs } satisfies KeptFile);
    });
  }

  /** Strict, and with it all pieces that were put before. */
  async keep(file: KeptFile): Promise<void> {
    await this.#kv.write([stores.keptFiles], "strict", async (tx) => {
      tx.put(stores.keptFiles, [this.#space, nameOfObject(file.object)], file);
    });
  }

  async kept(name: BlobId): Promise<KeptFile | undefined> {
    return this.#kv.read([stores.keptFiles], async (tx) => {
      const row = await tx.get(stores.keptFiles, [this.#space, name]);
      return row as KeptFile | undefined;
    });
  }

  async all(): Promise<readonly KeptFile[]> {
    return this.#kv.read([stores.keptFiles], async (tx) => {
      const rows = await tx.range(stores.keptFiles, beginningWith(this.#space));
      return rows.map(({ value }) => value as KeptFile);
    });
  }

  /**
   * Files that were chosen are in a message now, or about to be: they go out. Strict. Without effect if some
   * are not here any more: returns those.
   */
  async say(objects: readonly ObjectRef[], atMs: number): Promise<readonly ObjectRef[]> {
    return this.#kv.write([stores.keptFiles, stores.outgoing], "strict", async (tx) => {
      const rows = await Promise.all(
        objects.map((object) => tx.get(stores.keptFiles, [this.#space, nameOfObject(object)])),
      );
      const lost = objects.filter((_, at) => !isWhole(rows[at] as KeptFile | undefined));
      if (lost.length > 0) return lost;
      for (const object of objects) {
        const kept: KeptFile = { object, as: "whole", atMs };
        tx.put(stores.keptFiles, [this.#space, nameOfObject(object)], kept);
        tx.put(stores.outgoing, [this.#space, nameOfObject(object)], object);
      }
      return [];
    });
  }

  /** Their message was taken back, and may be said again: they are as they were before it, and go nowhere. Strict. */
  async unsay(objects: readonly ObjectRef[], atMs: number): Promise<void> {
    await this.#kv.write([stores.keptFiles, stores.outgoing], "strict", async (tx) => {
      for (const object of objects) {
        const name = [this.#space, nameOfObject(object)];
        if (!isWhole((await tx.get(stores.keptFiles, name)) as KeptFile | undefined)) continue;
        const kept: KeptFile = { object, as: "chosen", atMs };
        tx.put(stores.keptFiles, name, kept);
        tx.delete(stores.outgoing, name);
      }
    });
  }

  /** What no relay has all of. */
  async outgoing(): Promise<readonly ObjectRef[]> {
    return this.#kv.read([stores.outgoing], async (tx) => {
      const rows = await tx.range(stores.outgoing, beginningWith(this.#space));
      return rows.map(({ value }) => value as ObjectRef);
    });
  }

  /** A relay has all of it. Strict: what was told so stays so. */
  async sent(object: ObjectRef): Promise<void> {
    await this.#kv.write([stores.outgoing], "strict", async (tx) => {
      tx.delete(stores.outgoing, [this.#space, nameOfObject(object)]);
    });
  }

  /**
   * Nothing of it is here any more.
   * @param only where it is kept as that.
   * @param others pieces that stay, since other files have them too.
   */
  async drop(
    { chunks }: Pick<ObjectRef, "chunks">,
    only?: KeptFile["as"],
    others?: ReadonlySet<BlobId>,
  ): Promise<void> {
    if (chunks.length === 0) return;
    const name = nameOfObject({ chunks });
    const scope = [stores.keptFiles, stores.outgoing, stores.pieces];
    await this.#kv.write(scope, "relaxed", async (tx) => {
      const kept = (await tx.get(stores.keptFiles, [this.#space, name])) as KeptFile | undefined;
      if (only !== undefined && kept?.as !== only) return;
      tx.delete(stores.keptFiles, [this.#space, name]);
      tx.delete(stores.outgoing, [this.#space, name]);
      for (const id of chunks)
        if (others?.has(id) !== true) tx.delete(stores.pieces, [this.#space, id]);
    });
  }
}

const nothing = { key: new Uint8Array(), size: 0 };

function* partsOf({ chunks }: Pick<ObjectRef, "chunks">): Generator<Pick<ObjectRef, "chunks">> {
  for (let at = 0; at < chunks.length; at += partPieces) {
    yield { chunks: chunks.slice(at, at + partPieces) };
  }
}

/** What other devices are given: pieces of files beside those of snapshots. */
export const lendingFiles = (
  snapshots: BlobShelf,
  files: FileShelf,
  onLent: (piece: BlobId) => void,
): BlobShelf => ({
  put: (bytes) => snapshots.put(bytes),
  get: async (blob) => {
    const held = await snapshots.get(blob);
    if (held !== undefined) return held;
    onLent(blob);
    return files.piece(blob);
  },
  keep: (blobs) => files.lacking(blobs),
});
