/**
 * Paints over the text of a note (CSS custom highlights): neither the document nor the page has anything of it,
 * and the editor has no part in it. A browser that does not know them gets paint-overlay.ts.
 */
import type { Editor } from "@tiptap/core";
import { paintOverlay } from "./paint-overlay.ts";

const registry = (): HighlightRegistry | undefined =>
  (CSS as { readonly highlights?: HighlightRegistry }).highlights;

export const canPaint = (): boolean => registry() !== undefined;

/** In the place of what had this look. Of two that meet the greater priority is on top. */
export function paint(look: string, ranges: readonly Range[], priority = 0): void {
  const highlights = registry();
  if (highlights === undefined) return paintOverlay(look, ranges);
  // Each one that is set has the browser paint the page anew, and most notes have nothing of most looks.
  if (ranges.length === 0 && !highlights.get(look)?.size) return;
  const all = new Highlight(...ranges);
  all.priority = priority;
  highlights.set(look, all);
}

export function unpaint(looks: readonly string[]): void {
  for (const look of looks) {
    registry()?.delete(look);
    paintOverlay(look, []);
  }
}

/** From one position of the document to another. */
export function rangeIn(
  { view }: Editor,
  { from, to }: { readonly from: number; readonly to: number },
): Range {
  const range = new Range();
  const [start, end] = [view.domAtPos(from, 1), view.domAtPos(to, -1)];
  // Somebody's caret may stand before the first letter, with their name.
  const first = from < to ? view.domAtPos(from + 1, -1) : start;
  if (first.node instanceof Text && first.offset > 0) range.setStart(first.node, first.offset - 1);
  else range.setStart(start.node, start.offset);
  range.setEnd(end.node, end.offset);
  return range;
}

export interface Painting {
  readonly now: () => void;
  /** Once, however often it is asked for until then. */
  readonly soon: () => void;
  readonly end: () => void;
}

/** Paints anew a moment after each change. `ranges` has all of every look. */
export function keepPainted(
  editor: Editor,
  looks: readonly string[],
  afterMs: number,
  ranges: () => ReadonlyMap<string, readonly Range[]>,
): Painting {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const now = (): void => {
    if (editor.isDestroyed) return;
    const all = ranges();
    for (const look of looks) paint(look, all.get(look) ?? []);
  };
  const soon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(now, afterMs);
  };
  editor.on("update", soon);
  return {
    now,
    soon,
    end: () => {
      clearTimeout(timer);
      editor.off("update", soon);
      unpaint(looks);
    },
  };
}
