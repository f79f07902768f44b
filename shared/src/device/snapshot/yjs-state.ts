/** Merges stored updates into the state of a Yjs document. Loads Yjs. */
import { canonicalDocument } from "../../crdt/engine/yjs-canonical.ts";
import { YjsDocument } from "../../crdt/engine/yjs-document.ts";
import type { DocumentId } from "../../id/id.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import type { TailUpdate } from "../tail-rows.ts";
import { NoteAuthors } from "../update-authors.ts";
import type { EngineState } from "./checkpoint-builder.ts";

export const engineStateLabel = "skein/engine-state/1";

/** Undefined if the document is corrupted. */
export function advanceYjs(
  suite: VerifyingSuite,
  document: DocumentId,
  snapshot: Uint8Array | undefined,
  updates: readonly TailUpdate[],
  defineRoots?: (doc: YjsDocument["doc"]) => void,
): EngineState | undefined {
  const state = new YjsDocument();
  defineRoots?.(state.doc);
  try {
    if (snapshot !== undefined && !state.load(snapshot)) return undefined;
    state.apply(new NoteAuthors(suite, document).authored(updates));
    if (state.damage !== undefined) return undefined;
    const digest = suite.hash(engineStateLabel, canonicalDocument(state));
    return { bytes: state.snapshot(), digest };
  } finally {
    state.close();
  }
}
