/**
 * Applies CRDT updates while a snapshot is built: Automerge for the catalog (the list of notes and
 * channels) and Yjs for notes. This module bundles both, so import it lazily and never before the
 * first paint. Automerge's WebAssembly must already be loaded (automerge-document.ts).
 */
import { AutomergeDocument } from "../../crdt/engine/automerge-document.ts";
import type { DocumentId } from "../../id/id.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { defineNote } from "../../note/note-schema.ts";
import { catalogGenesis } from "../../catalog/catalog-genesis.ts";
import { authoredChanges } from "../authored-updates.ts";
import type { TailUpdate } from "../../device/tail-rows.ts";
import type { EngineState, SnapshotEngines } from "../../device/snapshot/checkpoint-builder.ts";
import { advanceYjs, engineStateLabel } from "../../device/snapshot/yjs-state.ts";

/** @param catalogs the space's only Automerge documents. */
export function snapshotEngines(
  suite: VerifyingSuite,
  ...catalogs: readonly DocumentId[]
): SnapshotEngines {
  return {
    advance: async (document, snapshot, updates) =>
      catalogs.includes(document)
        ? advanceCatalog(suite, document, snapshot, updates)
        : advanceYjs(suite, document, snapshot, updates, defineNote),
  };
}

function advanceCatalog(
  suite: VerifyingSuite,
  catalog: DocumentId,
  snapshot: Uint8Array | undefined,
  updates: readonly TailUpdate[],
): EngineState | undefined {
  const document = new AutomergeDocument(catalogGenesis, snapshot);
  try {
    document.apply(authoredChanges(suite, catalog, updates));
    if (document.damage !== undefined) return undefined;
    return {
      bytes: document.snapshot(),
      digest: suite.hash(engineStateLabel, document.canonicalState()),
    };
  } finally {
    document.close();
  }
}
