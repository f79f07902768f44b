/** Reports that the definition of a row's list may have changed. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { watchDocument } from "../../engine/core/watch-document.ts";
import type { Space } from "../../engine/space.ts";
import { derived, nested } from "../../platform/observable.ts";

/** Also reports when the note enters or leaves a list. Returns the unsubscribe function. */
export const watchListOf = (
  { core, catalog }: Space,
  row: DocumentId,
  onChange: () => void,
): (() => void) =>
  nested(
    derived([catalog.tree], (tree) => tree.listOf(row)),
    (list) => list && { get: () => list, subscribe: (each) => watchDocument(core, list, each) },
  ).subscribe(onChange);
