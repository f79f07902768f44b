/**
 * The deletions of programs' documents (docs/protocol/documents.md). A deleted document's id is
 * erased for good, so its name continues under the next id.
 */
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import { bytesOfId, documentId, type DocumentId, idBytes } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";
import { deletionKeyPrefix } from "./deletion-key.ts";

/** Each deleted document, with the value of its first deletion. */
export type DeletedDocuments = ReadonlyMap<DocumentId, Uint8Array>;

export const deletedDocuments = async (core: SpaceCore): Promise<DeletedDocuments> =>
  deletionsIn(await core.device.models.operations(core.tag, core.documents.settings));

export function deletionsIn(settings: readonly RawOperation[]): DeletedDocuments {
  const deleted = new Map<DocumentId, Uint8Array>();
  for (const operation of settings) {
    const read = understandSetting(operation);
    if (read.kind !== "known" || !read.op.key.startsWith(deletionKeyPrefix)) continue;
    const id = read.op.key.slice(deletionKeyPrefix.length) as DocumentId;
    if (read.op.value && !deleted.has(id)) deleted.set(id, read.op.value);
  }
  return deleted;
}

export const nextDocument = ({ device }: SpaceCore, id: DocumentId): DocumentId =>
  documentId(device.suite.hash("skein/next-document/1", bytesOfId(id)).slice(0, idBytes.document));

/** `id`, or the first of its successors that is not deleted. */
export function liveDocument(
  core: SpaceCore,
  deleted: DeletedDocuments,
  id: DocumentId,
): DocumentId {
  let live = id;
  while (deleted.has(live)) live = nextDocument(core, live);
  return live;
}
