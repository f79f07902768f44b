/** Scrolls to a row that was just added or moved, once it is among the lines. */
import { type RefObject, useEffect, useEffectEvent } from "react";
import type { VirtualizerHandle } from "virtua";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Line } from "./table-lines.ts";

export function useReveal(
  list: RefObject<VirtualizerHandle | null>,
  lines: readonly Line[],
  row: DocumentId | undefined,
  offsetPx = 0,
): void {
  const at = row ? lines.findIndex((line) => line.kind === "row" && line.row.id === row) : -1;
  const isHere = at >= 0;
  const reveal = useEffectEvent(() =>
    list.current?.scrollToIndex(at, { align: offsetPx ? "end" : "nearest", offset: offsetPx }),
  );
  useEffect(() => {
    if (isHere) reveal();
  }, [row, isHere]);
}
