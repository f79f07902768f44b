/**
 * Highlights text with the CSS Custom Highlight API, which changes neither the document nor the
 * DOM. A "look" is a highlight name. Browsers without the API use paint-overlay.ts.
 */
import type { Editor } from "@tiptap/core";
import { paintOverlay } from "./paint-overlay.ts";

const registry = (): HighlightRegistry | undefined =>
  (CSS as { readonly highlights?: HighlightRegistry }).highlights;

export const canPaint = (): boolean => registry() !== undefined;

/** Replaces the ranges of a highlight. Where two overlap, the higher priority is on top. */
export function paint(look: string, ranges: readonly Range[], priority = 0): void {
  const highlights = registry();
  if (highlights === undefined) return paintOverlay(look, ranges);
  // Setting a highlight causes a repaint, and most highlights are empty in most notes.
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

/** Converts document positions to a DOM range. */
export function rangeIn(
  { view }: Editor,
  { from, to }: { readonly from: number; readonly to: number },
): Range {
  const range = new Range();
  const [start, end] = [view.domAtPos(from, 1), view.domAtPos(to, -1)];
  // Skip a remote caret and its name label, which may precede the first character.
  const first = from < to ? view.domAtPos(from + 1, -1) : start;
  if (first.node instanceof Text && first.offset > 0) range.setStart(first.node, first.offset - 1);
  else range.setStart(start.node, start.offset);
  range.setEnd(end.node, end.offset);
  return range;
}

export interface Painting {
  readonly now: () => void;
  /** Schedules a debounced repaint. */
  readonly soon: () => void;
  readonly end: () => void;
}

/** Repaints shortly after each edit. `ranges` returns all ranges for every highlight name. */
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
