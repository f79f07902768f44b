/**
 * Stores this device's copy of a document whose own edits are about to go: the device that deleted
 * it had not seen them, or they crossed the user's demotion. The copy outlasts an erasure, until the
 * program discards it.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { decodeOperations } from "@skein/shared/device/snapshot/contents.ts";
import type { Installation } from "@skein/shared/device/snapshot/installation.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  type DeletedDocuments,
  deletedDocuments,
  deletionsIn,
} from "../../engine/core/deleted-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { carrierOf } from "../../engine/core/read-carrier.ts";
import { seenByDeleter } from "./document-deletion.ts";
import { lastEdits } from "./note-writers.ts";

interface Row {
  readonly name: string | undefined;
  readonly updates: readonly { readonly format: number; readonly bytes: Uint8Array }[];
}

export interface KeptDocument extends Row {
  readonly discard: () => Promise<void>;
}

const keptKey = "deleted documents";
/** Replaces a discarded copy, which would otherwise be stored again before the erasure. */
const discarded: Row = { name: undefined, updates: [] };

/** Call it before erasing `documents`. By default it covers all deleted documents. */
export async function keepUnseenEdits(
  core: SpaceCore,
  documents?: readonly DocumentId[],
): Promise<void> {
  const deleted = [...(await deletedDocuments(core))];
  await keep(core, new Map(deleted.filter(([id]) => documents?.includes(id) ?? true)));
}

/** Call it before installing a snapshot, which can both bring a deletion and omit its document. */
export async function keepDeletedIn(
  core: SpaceCore,
  { manifest, given }: Installation,
): Promise<void> {
  const replicas = manifest.logs.map(({ replica }) => replica);
  for (const part of manifest.parts) {
    if (part.kind !== "operations" || part.document !== core.documents.settings) continue;
    const settings = decodeOperations(given.get(part) ?? new Uint8Array(), replicas);
    if (!isMalformed(settings)) await keep(core, deletionsIn(settings));
  }
}

/** Call it before undoing this device's edits of `documents`. It skips all but programs' documents. */
export async function keepUndoneEdits(
  core: SpaceCore,
  documents: readonly DocumentId[],
): Promise<void> {
  const deleted = await deletedDocuments(core);
  for (const id of documents) {
    if (!core.isCatalog(id) && !deleted.has(id))
      await keepCopy(core, id, await lastOwnEdit(core, id));
  }
}

async function keep(core: SpaceCore, deleted: DeletedDocuments): Promise<void> {
  for (const [id, value] of deleted) {
    const own = await lastOwnEdit(core, id);
    if (own > seenByDeleter(value, core.log)) await keepCopy(core, id, own);
  }
}

const lastOwnEdit = async (core: SpaceCore, id: DocumentId): Promise<number> =>
  (await lastEdits(core, id)).get(core.log) ?? 0;

/** @param own the position of this device's last edit, which tells this copy from others. */
async function keepCopy(core: SpaceCore, id: DocumentId, own: number): Promise<void> {
  const carrier = await carrierOf(core, id);
  const updates = carrier?.read().map(({ format, bytes }) => ({ format, bytes })) ?? [];
  if (updates.length === 0) return;
  const row: Row = {
    name: typeof carrier?.name === "string" ? carrier.name : undefined,
    updates,
  };
  const key = [core.tag, keptKey, id, own];
  await core.device.kv.write([stores.versions], "strict", async (tx) => {
    if ((await tx.get(stores.versions, key)) === undefined) tx.put(stores.versions, key, row);
  });
}

/** Includes the documents that are not erased yet. */
export async function keptDocuments(core: SpaceCore): Promise<KeptDocument[]> {
  const { kv } = core.device;
  await keepUnseenEdits(core);
  const all = await kv.read([stores.versions], (tx) =>
    tx.range(stores.versions, beginningWith(core.tag, keptKey)),
  );
  const rows = all
    .map(({ key, value }) => ({ key, ...(value as Row) }))
    .filter(({ updates }) => updates.length > 0);
  // An edit that a closed page had backed up can be saved after the rest was erased.
  const byDocument = Map.groupBy(rows, ({ key }) => partOf<DocumentId>(key, 2));
  return Array.from(byDocument.values(), (same) => ({
    name: same.find(({ name }) => name !== undefined)?.name,
    updates: same.flatMap(({ updates }) => updates),
    discard: () =>
      kv.write([stores.versions], "strict", async (tx) => {
        for (const { key } of same) tx.put(stores.versions, key, discarded);
      }),
  }));
}
