/**
 * Deletes a program's document. Any writer can hide it, and an owner's device then has it erased
 * like a note.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { encodeNoteDeletion } from "@skein/shared/catalog/note-deletion.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import {
  bytesOfId,
  type DocumentId,
  idBytes,
  replicaId,
  type ReplicaId,
} from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { encodeSetting } from "@skein/shared/space/setting.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import {
  type DeletedDocuments,
  deletedDocuments,
  nextDocument,
} from "../../engine/core/deleted-documents.ts";
import { deletionKeyPrefix } from "../../engine/core/deletion-key.ts";
import { carrierOf } from "../../engine/core/read-carrier.ts";
import { documentNamed } from "../../engine/core/stored-document.ts";
import { lastEdits } from "./note-writers.ts";

/** The number of log positions that fit into one setting. */
const logsMax = 600;

/** Hides the document, and records which edits this device had. */
export async function markDeleted(core: SpaceCore, id: DocumentId): Promise<void> {
  const seen = [...(await lastEdits(core, id))].slice(0, logsMax);
  const value = new Writer()
    .list(seen, (to, [log, seq]) => to.raw(bytesOfId(log)).varint(seq))
    .finish();
  const after = core.membership.get().spokenAt;
  const operation = encodeSetting({ key: deletionKeyPrefix + id, value });
  await core.append(core.documents.settings, () => [operation], { after });
}

/** The last edit in `log` that the deleting device had, given the value of its deletion. */
export function seenByDeleter(value: Uint8Array, log: ReplicaId): number {
  const seen = decode(value, (reader) =>
    reader.list(logsMax, (from) => [replicaId(from.raw(idBytes.replica)), from.varint()] as const),
  );
  return isMalformed(seen) ? 0 : (new Map(seen).get(log) ?? 0);
}

/** An owner's step. Any editor could name a note or a channel, so each id must be proved. */
export async function confirmDeletedDocuments(core: SpaceCore): Promise<boolean> {
  const { deletions } = core.rules;
  if (!deletions.mayDelete) return true;
  const deleted = await deletedDocuments(core);
  const due: DocumentId[] = [];
  for (const id of deleted.keys()) {
    if (deletions.byNote.get().has(id)) continue;
    const carrier = await carrierOf(core, id);
    const name = carrier?.name;
    if (typeof name !== "string" || !idsOf(core, deleted, name).includes(id)) continue;
    // A modified app can give a new note or channel the id that a name leads to.
    if (!carrier?.doc.share.has("content") && !(await hasMessages(core, id))) due.push(id);
  }
  for (const operation of encodeNoteDeletion("erase", due))
    await core.rules.append(() => [operation]);
  return true;
}

/** Includes comments, and the messages that `skein/browser` has only deferred. */
function hasMessages({ device, tag }: SpaceCore, id: DocumentId): Promise<boolean> {
  return device.kv.read([stores.channels, stores.deferred], async (tx) => {
    for (const channel of [id, commentsOn(device.suite, id)]) {
      const deferred = await tx.range(stores.deferred, {
        ...beginningWith(tag, channel),
        limit: 1,
      });
      if (deferred.length > 0 || (await tx.get(stores.channels, [tag, channel]))) return true;
    }
    return false;
  });
}

/** The ids that the name has had. */
function idsOf(core: SpaceCore, deleted: DeletedDocuments, name: string): DocumentId[] {
  const ids: DocumentId[] = [];
  for (let id = documentNamed(core, name); deleted.has(id); id = nextDocument(core, id))
    ids.push(id);
  return ids;
}
