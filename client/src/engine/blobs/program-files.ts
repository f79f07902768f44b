/** Lists the files that programs store beside their documents. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import {
  compareStamps,
  type OpId,
  type RawOperation,
  type Stamp,
} from "@skein/shared/crdt/crdt.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { addFileKind, deleteFileKind } from "@skein/shared/space/space-file-kinds.ts";
import {
  type AddedFile,
  decodeAddedFile,
  decodeDeletedFile,
} from "@skein/shared/space/space-file.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { fileOperations } from "./file-operations.ts";

export interface ProgramFile extends AddedFile {
  readonly id: BlobId;
  readonly operation: OpId;
  readonly isDeleted: boolean;
}

export function fileAddedBy({ kind, payload }: RawOperation): AddedFile | undefined {
  const file = kind === addFileKind ? decodeAddedFile(payload) : undefined;
  return isMalformed(file) ? undefined : file;
}

export function fileDeletedBy({ kind, payload }: RawOperation): BlobId | undefined {
  const id = kind === deleteFileKind ? decodeDeletedFile(payload) : undefined;
  return isMalformed(id) ? undefined : id;
}

/** Oldest first, including deleted files. */
export const programFiles = async (core: SpaceCore): Promise<ProgramFile[]> =>
  new ProgramFileTable().add(await fileOperations(core)).all();

export class ProgramFileTable {
  /** If a file is added twice, the earlier operation counts. */
  readonly #added = new Map<BlobId, AddedFile & { readonly stamp: Stamp }>();
  readonly #deleted = new Set<BlobId>();
  readonly #byChunk = new Map<BlobId, Set<BlobId>>();

  /** Takes operations in any order, and repeatedly. */
  add(operations: readonly (Stamp & RawOperation)[]): this {
    for (const operation of operations) {
      const deleted = fileDeletedBy(operation);
      if (deleted !== undefined) this.#deleted.add(deleted);
      const file = fileAddedBy(operation);
      if (file === undefined) continue;
      const id = nameOfObject(file.object);
      const before = this.#added.get(id);
      if (before !== undefined && compareStamps(before.stamp, operation) <= 0) continue;
      this.#added.set(id, { ...file, stamp: { id: operation.id, lamport: operation.lamport } });
      for (const chunk of file.object.chunks)
        getOrInsert(this.#byChunk, chunk, () => new Set()).add(id);
    }
    return this;
  }

  get(id: BlobId): ProgramFile | undefined {
    const added = this.#added.get(id);
    if (added === undefined) return undefined;
    const { stamp, ...file } = added;
    return { ...file, id, operation: stamp.id, isDeleted: this.#deleted.has(id) };
  }

  /** In the order in which the table learned of them. */
  all(): ProgramFile[] {
    return [...this.#added.keys()].flatMap((id) => this.get(id) ?? []);
  }

  /** The files that have one of these chunks. */
  withChunks(chunks: readonly BlobId[]): ProgramFile[] {
    const ids = new Set(chunks.flatMap((chunk) => [...(this.#byChunk.get(chunk) ?? [])]));
    return [...ids].flatMap((id) => this.get(id) ?? []);
  }
}
