/**
 * Stores attached files on a device as encrypted chunks, in their wire form. This lets a
 * partial download resume, and lets the device serve chunks to other devices or to a relay that
 * lost them.
 *
 * Invariant: chunks are stored in order, so the device always has a prefix of a file.
 */
import { nameOfObject } from "../crypto/encrypted-object.ts";
import type { Blob, ObjectRef } from "../crypto/encrypted-object.ts";
import type { BlobId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Kv } from "./kv.ts";
import { stores } from "./stores.ts";
import { FileReads, isWhole, type StoredFile } from "./file-reads.ts";

/** Chunks written per transaction while a file is being attached. */
export const chunksPerPart = 4;
/** A file's time of last use is renewed at most this often. */
const touchEveryMs = 60_000;

export class DeviceFileStore extends FileReads {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    super(kv, space);
    this.#kv = kv;
    this.#space = space;
  }

  /** Stores a file's next chunks in order. Durability is relaxed, as they can be fetched again. */
  async put(fileChunks: readonly Blob[]): Promise<void> {
    await this.#kv.write([stores.chunks], "relaxed", async (tx) => {
      for (const { id, bytes } of fileChunks) tx.put(stores.chunks, [this.#space, id], bytes);
    });
  }

  /**
   * Stores the next `chunksPerPart` chunks of a file that is being attached. Each part has its own row
   * until the file is complete, so an abandoned file is cleaned up like any unsent attachment.
   */
  async putPart(fileChunks: readonly Blob[], atMs: number): Promise<void> {
    const chunks = fileChunks.map(({ id }) => id);
    const part: StoredFile = { object: { ...emptyObject, chunks }, as: "chosen", atMs };
    await this.#kv.write([stores.keptFiles, stores.chunks], "relaxed", async (tx) => {
      for (const { id, bytes } of fileChunks) tx.put(stores.chunks, [this.#space, id], bytes);
      tx.put(stores.keptFiles, [this.#space, nameOfObject(part.object)], part);
    });
  }

  /** Stores an attached file's last chunks and replaces its part rows, with strict durability. */
  async keepChosen(object: ObjectRef, last: readonly Blob[], atMs: number): Promise<void> {
    await this.#kv.write([stores.keptFiles, stores.chunks], "strict", async (tx) => {
      for (const { id, bytes } of last) tx.put(stores.chunks, [this.#space, id], bytes);
      for (const part of partsOf(object)) {
        tx.delete(stores.keptFiles, [this.#space, nameOfObject(part)]);
      }
      const kept: StoredFile = { object, as: "chosen", atMs };
      tx.put(stores.keptFiles, [this.#space, nameOfObject(object)], kept);
    });
  }

  /** Deletes the parts of an attachment that was cancelled before it was complete. */
  async dropParts(object: Pick<ObjectRef, "chunks">): Promise<void> {
    for (const part of partsOf(object)) await this.drop(part, "chosen");
  }

  /**
   * Counts the file's leading chunks that are stored. Each is checked, because a later one may be
   * here only as part of another file.
   * @param known the count from an earlier call.
   */
  async heldChunks({ chunks }: Pick<ObjectRef, "chunks">, known: number): Promise<number> {
    let held = known;
    for (const id of chunks.slice(known)) {
      if ((await this.chunk(id)) === undefined) break;
      held++;
    }
    return held;
  }

  /**
   * Deletes a missing or corrupted chunk and marks the file for download. Its other chunks are
   * kept, because other files may share them.
   */
  async spoilt(object: ObjectRef, chunk: BlobId, atMs: number): Promise<void> {
    const name = [this.#space, nameOfObject(object)];
    const scope = [stores.keptFiles, stores.outgoing, stores.chunks];
    await this.#kv.write(scope, "relaxed", async (tx) => {
      tx.delete(stores.chunks, [this.#space, chunk]);
      tx.delete(stores.outgoing, name);
      if ((await tx.get(stores.keptFiles, name)) === undefined) return;
      tx.put(stores.keptFiles, name, { object, as: "coming", atMs } satisfies StoredFile);
    });
  }

  /** Stores the file's row with strict durability, which also flushes the chunks stored before. */
  async keep(file: StoredFile): Promise<void> {
    await this.#kv.write([stores.keptFiles], "strict", async (tx) => {
      tx.put(stores.keptFiles, [this.#space, nameOfObject(file.object)], file);
    });
  }

  /** Records that a complete file was used. */
  async touch(object: ObjectRef, atMs: number): Promise<void> {
    const name = nameOfObject(object);
    const isDue = (kept: StoredFile | undefined): kept is StoredFile =>
      kept !== undefined && isSettled(kept) && Math.abs(atMs - kept.atMs) >= touchEveryMs;
    if (!isDue(await this.kept(name))) return;
    await this.#kv.write([stores.keptFiles], "relaxed", async (tx) => {
      const kept = (await tx.get(stores.keptFiles, [this.#space, name])) as StoredFile | undefined;
      if (isDue(kept)) tx.put(stores.keptFiles, [this.#space, name], { ...kept, atMs });
    });
  }

  async all(): Promise<readonly StoredFile[]> {
    return this.#kv.read([stores.keptFiles], async (tx) => {
      const rows = await tx.range(stores.keptFiles, beginningWith(this.#space));
      return rows.map(({ value }) => value as StoredFile);
    });
  }

  /**
   * Queues attached files for upload as their message is sent, with strict durability. If some are
   * no longer stored, it changes nothing and returns those.
   */
  async say(objects: readonly ObjectRef[], atMs: number): Promise<readonly ObjectRef[]> {
    return this.#kv.write([stores.keptFiles, stores.outgoing], "strict", async (tx) => {
      const rows = await Promise.all(
        objects.map((object) => tx.get(stores.keptFiles, [this.#space, nameOfObject(object)])),
      );
      const lost = objects.filter((_, at) => !isWhole(rows[at] as StoredFile | undefined));
      if (lost.length > 0) return lost;
      for (const object of objects) {
        const kept: StoredFile = { object, as: "whole", atMs };
        tx.put(stores.keptFiles, [this.#space, nameOfObject(object)], kept);
        tx.put(stores.outgoing, [this.#space, nameOfObject(object)], object);
      }
      return [];
    });
  }

  /** Reverses `say` for a cancelled message, with strict durability. The files stay attached. */
  async unsay(objects: readonly ObjectRef[], atMs: number): Promise<void> {
    await this.#kv.write([stores.keptFiles, stores.outgoing], "strict", async (tx) => {
      for (const object of objects) {
        const name = [this.#space, nameOfObject(object)];
        if (!isWhole((await tx.get(stores.keptFiles, name)) as StoredFile | undefined)) continue;
        const kept: StoredFile = { object, as: "chosen", atMs };
        tx.put(stores.keptFiles, name, kept);
        tx.delete(stores.outgoing, name);
      }
    });
  }

  /** The files that no relay has completely. */
  async outgoing(): Promise<readonly ObjectRef[]> {
    return this.#kv.read([stores.outgoing], async (tx) => {
      const rows = await tx.range(stores.outgoing, beginningWith(this.#space));
      return rows.map(({ value }) => value as ObjectRef);
    });
  }

  /** Records that a relay has the whole file. Durability is strict, so "sent" never reverts. */
  async sent(object: ObjectRef): Promise<void> {
    await this.#kv.write([stores.outgoing], "strict", async (tx) => {
      tx.delete(stores.outgoing, [this.#space, nameOfObject(object)]);
    });
  }

  /**
   * Deletes a file and its chunks.
   * @param only deletes it only if it is in this state.
   * @param others chunks to keep, because other files share them.
   */
  async drop(
    { chunks }: Pick<ObjectRef, "chunks">,
    only?: StoredFile["as"],
    others?: ReadonlySet<BlobId>,
  ): Promise<void> {
    if (chunks.length === 0) return;
    const name = nameOfObject({ chunks });
    const scope = [stores.keptFiles, stores.outgoing, stores.chunks];
    await this.#kv.write(scope, "relaxed", async (tx) => {
      const kept = (await tx.get(stores.keptFiles, [this.#space, name])) as StoredFile | undefined;
      if (only !== undefined && kept?.as !== only) return;
      tx.delete(stores.keptFiles, [this.#space, name]);
      tx.delete(stores.outgoing, [this.#space, name]);
      for (const id of chunks)
        if (others?.has(id) !== true) tx.delete(stores.chunks, [this.#space, id]);
    });
  }

  /**
   * Deletes the selected files, except those that are incomplete, attached to a draft or waiting for
   * upload, and returns their names. Chunks that a remaining file shares are kept.
   */
  async dropSent(isSelected: (file: StoredFile) => boolean): Promise<BlobId[]> {
    const scope = [stores.keptFiles, stores.outgoing, stores.chunks];
    return this.#kv.write(scope, "relaxed", async (tx) => {
      const [rows, outgoing] = await Promise.all([
        tx.range(stores.keptFiles, beginningWith(this.#space)),
        tx.range(stores.outgoing, beginningWith(this.#space)),
      ]);
      const unsent = new Set(outgoing.map(({ key }) => partOf<BlobId>(key, 1)));
      const { going = [], staying = [] } = Object.groupBy(
        rows.map(({ value }) => value as StoredFile),
        (file) =>
          isSettled(file) && !unsent.has(nameOfObject(file.object)) && isSelected(file)
            ? "going"
            : "staying",
      );
      const shared = new Set(staying.flatMap(({ object }) => object.chunks));
      for (const { object } of going) {
        tx.delete(stores.keptFiles, [this.#space, nameOfObject(object)]);
        for (const id of object.chunks)
          if (!shared.has(id)) tx.delete(stores.chunks, [this.#space, id]);
      }
      return going.map(({ object }) => nameOfObject(object));
    });
  }
}

const isSettled = ({ as }: StoredFile): boolean => as === "whole" || as === "shared";

const emptyObject = { key: new Uint8Array(), size: 0 };

function* partsOf({ chunks }: Pick<ObjectRef, "chunks">): Generator<Pick<ObjectRef, "chunks">> {
  for (let at = 0; at < chunks.length; at += chunksPerPart) {
    yield { chunks: chunks.slice(at, at + chunksPerPart) };
  }
}
