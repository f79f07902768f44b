/** Reads a device's stored files. Every space serves them to peers, whereas file-store.ts can load later. */
import { nameOfObject } from "../crypto/encrypted-object.ts";
import type { ObjectRef } from "../crypto/encrypted-object.ts";
import type { BlobId, SpaceTag } from "../id/id.ts";
import type { BlobShelf } from "../sync/blob-requests.ts";
import type { Kv } from "./kv.ts";
import { stores } from "./stores.ts";

/** A row of `keptFiles`. */
export interface StoredFile {
  readonly object: ObjectRef;
  /**
   * The file's state. `chosen`: attached to an unsent message. `coming`: partly downloaded.
   * `whole`: complete. `shared`: complete, and another device has reported a complete copy too.
   */
  readonly as: "chosen" | "coming" | "whole" | "shared";
  /** When the file was last stored or viewed. */
  readonly atMs: number;
}

export const isWhole = (kept: StoredFile | undefined): boolean =>
  kept !== undefined && kept.as !== "coming";

export class FileReads {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    this.#kv = kv;
    this.#space = space;
  }

  chunk(id: BlobId): Promise<Uint8Array | undefined> {
    return this.#kv.read([stores.chunks], async (tx) => {
      return (await tx.get(stores.chunks, [this.#space, id])) as Uint8Array | undefined;
    });
  }

  /** Given all chunks of one file, returns none if the file is complete here, and otherwise all. */
  async lacking(chunks: readonly BlobId[]): Promise<readonly BlobId[]> {
    if (chunks.length === 0) return [];
    return isWhole(await this.kept(nameOfObject({ chunks: chunks }))) ? [] : chunks;
  }

  async kept(name: BlobId): Promise<StoredFile | undefined> {
    return this.#kv.read([stores.keptFiles], async (tx) => {
      const row = await tx.get(stores.keptFiles, [this.#space, name]);
      return row as StoredFile | undefined;
    });
  }
}

/** The blob store that serves other devices: snapshot chunks and file chunks. */
export const withFileChunks = (
  snapshots: BlobShelf,
  files: FileReads,
  onChunkRequested: (chunk: BlobId) => void,
): BlobShelf => ({
  put: (bytes) => snapshots.put(bytes),
  get: async (blob) => {
    const held = await snapshots.get(blob);
    if (held !== undefined) return held;
    onChunkRequested(blob);
    return files.chunk(blob);
  },
  keep: (blobs) => files.lacking(blobs),
});
