/** Exports the documents that programs store in a space, each as one file of its library. */
import * as Y from "yjs";
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import { fileNames } from "../../model/export/file-names.ts";
import type { SavedDocument } from "../../model/export/space-file.ts";
import type { ExportTarget } from "../api/transfer.ts";
import type { Space } from "../../engine/space.ts";
import { deletedDocuments, liveDocument } from "../../engine/core/deleted-documents.ts";
import { carrierOf } from "../../engine/core/read-carrier.ts";
import { documentNamed } from "../../engine/core/stored-document.ts";

export async function exportDocuments(
  { core, catalog: { tree } }: Space,
  target: ExportTarget,
): Promise<SavedDocument[]> {
  const deleted = await deletedDocuments(core);
  const nameFor = fileNames();
  const saved: SavedDocument[] = [];
  for (const { document: id } of await core.device.models.tails(core.tag)) {
    if (core.isCatalog(id) || tree.get().get(id) || deleted.has(id)) continue;
    const carrier = await carrierOf(core, id);
    const stated = carrier?.name;
    const isItsName =
      typeof stated === "string" && liveDocument(core, deleted, documentNamed(core, stated)) === id;
    // Version 0.4.0 stored no names.
    const name = isItsName ? stated : id;
    for (const format of ["yjs", "automerge"] as const) {
      const updates = (carrier?.read() ?? [])
        .filter((update) => update.format === updateFormats[format])
        .map(({ bytes }) => bytes);
      if (updates.length === 0) continue;
      const path = `documents/${nameFor(name, "documents", `.${format}`)}`;
      // Automerge loads a sequence of changes and saved documents.
      const bytes = format === "yjs" ? mergedYjs(updates) : concatBytes(...updates);
      await target.write(path, inOnePiece(bytes));
      saved.push({ name, format, path });
    }
  }
  return saved;
}

/** Unlike `Y.mergeUpdates`, a document discards deleted content. */
function mergedYjs(updates: readonly Uint8Array[]): Uint8Array {
  const doc = new Y.Doc();
  for (const update of updates) {
    try {
      Y.applyUpdate(doc, update);
    } catch {
      // Any editor can store a malformed update. Providers skip it too.
    }
  }
  const merged = Y.encodeStateAsUpdate(doc);
  doc.destroy();
  return merged;
}

async function* inOnePiece(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}
