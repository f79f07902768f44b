/** Lists the files that programs store beside their documents. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { OpId, RawOperation } from "@skein/shared/crdt/crdt.ts";
import { nameOfObject } from "@skein/shared/crypto/sealed-object.ts";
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

/** Oldest first, including deleted files. */
export async function programFiles(core: SpaceCore): Promise<ProgramFile[]> {
  const operations = await fileOperations(core);
  const deletions = operations.filter(({ kind }) => kind === deleteFileKind);
  const deleted = new Set(deletions.map(({ payload }) => decodeDeletedFile(payload)));
  const files = new Map<BlobId, ProgramFile>();
  for (const operation of operations) {
    const file = fileAddedBy(operation);
    if (file === undefined) continue;
    const id = nameOfObject(file.object);
    if (!files.has(id))
      files.set(id, { ...file, id, operation: operation.id, isDeleted: deleted.has(id) });
  }
  return [...files.values()];
}
