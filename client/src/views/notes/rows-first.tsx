/** Paints a list's rows before the editor below them, which takes longer to load and start. */
import { type ReactNode, useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { afterFrames } from "../../ui/frames.ts";
import { Meanwhile } from "../../ui/later.tsx";
import { useShown } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { loadListParts } from "./note-list.tsx";

/** These would otherwise load one after another. The views report a failure when they ask again. */
const loadRows = (space: Space): Promise<unknown> =>
  Promise.allSettled([space.tasks(), space.lists(), loadListParts()]);

const useHasRows = (note: DocumentId): boolean =>
  useShown(useSpace().catalog.tree, (tree) => tree.childrenOf(note).length > 0);

/** Loads the rows while the note opens. */
export function usePreloadedRows(note: DocumentId): void {
  const space = useSpace();
  const hasRows = useHasRows(note);
  useEffect(() => {
    if (hasRows) void loadRows(space);
  }, [space, hasRows]);
}

interface RowsFirstProps {
  readonly note: DocumentId;
  readonly fallback: ReactNode;
  readonly children: ReactNode;
}

/** Delays `children` until the note's rows are painted, or have failed to load. */
export function RowsFirst({ note, fallback, children }: RowsFirstProps): ReactNode {
  const space = useSpace();
  // Adding the first row must not restart the editor.
  const [hadRows] = useState(useHasRows(note));
  const [isPainted, setPainted] = useState(false);
  useEffect(() => {
    if (!hadRows) return;
    void loadRows(space)
      .then(() => afterFrames(2))
      .then(() => setPainted(true));
  }, [space, hadRows]);
  if (!hadRows) return children;
  return <Meanwhile fallback={fallback}>{isPainted ? children : fallback}</Meanwhile>;
}
